package org.etcdbench.jmh.paired;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.time.Time;

/** Runs the rounds. Each round measures every client on a fresh cluster. */
final class PairedRun {
  static final int MEMBERS = 3;

  /** A measurement is retried if the leader changes. */
  private static final int MAX_ATTEMPTS = 3;

  private final ClusterProvider clusters;
  private final Time time;
  private final List<Peer> peers;
  private final Lengths lengths;
  private final PrintWriter progress;
  private final Samples samples = new Samples();

  PairedRun(
      ClusterProvider clusters,
      Time time,
      List<Peer> peers,
      Lengths lengths,
      PrintWriter progress) {
    this.clusters = clusters;
    this.time = time;
    this.peers = List.copyOf(peers);
    this.lengths = lengths;
    this.progress = progress;
  }

  Samples rounds(int rounds, List<Cell> cells, OptionalInt withinPct)
      throws ClusterException, IOException, InterruptedException {
    List<Cell> open = new ArrayList<>(cells);
    for (int round = 1; round <= rounds && !open.isEmpty(); round++) {
      try (TestBed bed = new TestBed(clusters.open(MEMBERS, "round" + round), time)) {
        if (round == 1) {
          prepare(bed);
        }
        for (Cell cell : open) {
          for (Peer peer : rotated(round + cells.indexOf(cell))) {
            measure(bed, round, cell, peer);
          }
        }
      }
      withinPct.ifPresent(
          pct -> open.removeIf(cell -> samples.within(cell, peers.get(0).name(), pct)));
    }
    return samples;
  }

  private void prepare(TestBed bed) throws IOException, InterruptedException {
    progress.println("# Warming up ...");
    for (Peer peer : peers) {
      peer.prepare(bed);
    }
  }

  /** Rotates the order, so that no client always runs first, when the raft log is shortest. */
  private List<Peer> rotated(int by) {
    List<Peer> order = new ArrayList<>(peers);
    Collections.rotate(order, by);
    return order;
  }

  private void measure(TestBed bed, int round, Cell cell, Peer peer)
      throws IOException, InterruptedException {
    for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      Endpoint leader = bed.leader();
      long badBefore = bed.failedCalls();
      Sample sample = peer.measure(bed, cell, lengths);
      if (bed.leader().equals(leader)) {
        long seen = bed.failedCalls() - badBefore - peer.abandonedRequests(cell);
        long bad = Math.max(sample.failed(), seen);
        samples.add(cell, peer.name(), sample.withFailed(bad));
        progress.printf(
            Locale.ROOT,
            "# round %d  %-28s %-8s %8.0f/s  client %6.1f us  members %6.1f us  mean %8.3f ms"
                + "  failed %d%n",
            round,
            cell.label(),
            peer.name(),
            sample.okPerSec(),
            sample.clientCpuNs() / 1e3,
            sample.serverCpuNs() / 1e3,
            sample.meanNs() / 1e6,
            bad);
        return;
      }
      progress.println("# the leader changed; repeating the run");
    }
    throw new IOException(
        "the leader changed in each of " + MAX_ATTEMPTS + " tries of " + cell.label());
  }
}
