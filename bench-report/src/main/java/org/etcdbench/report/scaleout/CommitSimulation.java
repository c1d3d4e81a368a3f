package org.etcdbench.report.scaleout;

import static org.etcdbench.core.util.Units.MS_PER_S;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;

/**
 * Simulates how long writes wait for a cluster's disks and round trips. Each member syncs all
 * entries that arrived during its previous sync together. The leader applies nothing while it
 * commits its database, and its raft loop hands over no committed entry while it syncs later ones
 * ({@code raftNode.start} in etcd). {@link ClientSimulation} continues to the other members.
 */
final class CommitSimulation {

  /** Longer pauses and higher rates hardly change the waits, but would take long to simulate. */
  private static final double MAX_PAUSE_MS = 100;

  private static final double MAX_OTHERS_PER_SEC = 2_000;

  private static final int WRITES_FOR_MEAN = 4_000;

  /** Other traffic is simulated too, so above this rate a mean covers fewer writes. */
  private static final double LIGHT_OTHERS_PER_SEC = 100;

  private final SplittableRandom random;
  private final Quorum cluster;
  private final long writesPerRun;
  private final List<MemberTiming> members;
  private final List<SimulatedLog> logs;
  private final List<SimulatedDatabase> databases;
  private int entries;

  /** The timed writes that a further sync of the leader may still delay, the oldest first. */
  private final Deque<Write> pending = new ArrayDeque<>();

  private final DoubleStream.Builder waitsMs = DoubleStream.builder();

  private static final class Write {
    private final double arrivalMs;
    private double committedMs;

    Write(double arrivalMs, double committedMs) {
      this.arrivalMs = arrivalMs;
      this.committedMs = committedMs;
    }
  }

  /** The distributions of a run's members, by their mean in milliseconds. */
  private record Disks(
      DoubleFunction<DiskDistribution> syncs, DoubleFunction<DiskDistribution> commits) {
    static Disks of(QuorumRun run) {
      List<MemberMetrics> measured =
          Stream.concat(Stream.of(run.leader()), run.followers().stream()).toList();
      return new Disks(
          DiskDistribution.like(measured, EtcdMetric.WAL_SYNC.id()),
          DiskDistribution.like(measured, EtcdMetric.BACKEND_COMMIT.id()));
    }
  }

  /** Takes the shapes of the distributions from the members of a run. */
  CommitSimulation(QuorumRun run, Quorum cluster) {
    this(run, Disks.of(run), cluster);
  }

  private CommitSimulation(QuorumRun run, Disks disks, Quorum cluster) {
    this.random = new SplittableRandom(run.run().run());
    this.cluster = cluster;
    this.writesPerRun = run.run().ok().count();
    this.members = cluster.inOrder();
    this.logs =
        members.stream()
            .map(one -> new SimulatedLog(disks.syncs().apply(one.syncMs()), random))
            .toList();
    this.databases =
        members.stream()
            .map(one -> new SimulatedDatabase(disks.commits().apply(one.backendCommitMs()), random))
            .toList();
  }

  /** Creates simulations of any cluster, and fits the distributions of a run only once. */
  static Function<Quorum, CommitSimulation> like(QuorumRun run) {
    Disks disks = Disks.of(run);
    return cluster -> new CommitSimulation(run, disks, cluster);
  }

  /** The mean wait in any cluster, with the distributions of a run. Each is simulated only once. */
  static ToDoubleFunction<Quorum> meanWaitMs(QuorumRun run, boolean oneClient) {
    Function<Quorum, CommitSimulation> simulations = like(run);
    Map<Quorum, Double> known = new HashMap<>();
    return cluster ->
        known.computeIfAbsent(cluster, any -> simulations.apply(cluster).meanMs(oneClient));
  }

  private double meanMs(boolean oneClient) {
    int count = (int) (WRITES_FOR_MEAN / Math.max(1, othersPerSec() / LIGHT_OTHERS_PER_SEC));
    return DoubleStream.of(waitsMs(count, oneClient)).average().orElseThrow();
  }

  Quorum cluster() {
    return cluster;
  }

  /** The log of a member, by its position in {@link Quorum#inOrder}. */
  SimulatedLog log(int member) {
    return logs.get(member);
  }

  int randomMember() {
    return random.nextInt(members.size());
  }

  SimulatedDatabase database(int member) {
    return databases.get(member);
  }

  private double othersPerSec() {
    return Math.min(MAX_OTHERS_PER_SEC, cluster.traffic().randomPerSec());
  }

  /**
   * The waits of consecutive writes. Call once.
   *
   * @param oneClient whether each write is sent when the previous one has completed
   */
  double[] waitsMs(int count, boolean oneClient) {
    for (long left = count; left > 0; left -= writesPerRun) {
      // each run finds the members idle, so followers begin to sync in step
      double startMs =
          1
              + logs.stream()
                  .mapToDouble(log -> log.last().endMs())
                  .reduce(database(0).committedMs(), Math::max);
      if (oneClient) {
        sendInTurn(startMs, Math.min(left, writesPerRun));
      } else {
        sendAtRate(startMs, Math.min(left, writesPerRun));
      }
    }
    return waitsMs.build().toArray();
  }

  private void sendInTurn(double startMs, long count) {
    double nowMs = startMs;
    double otherMs = nowMs + gapMs(othersPerSec());
    for (long i = 0; i < count; i++) {
      otherMs = sendOthers(otherMs, nowMs);
      Write own = new Write(nowMs, write(nowMs));
      pending.add(own);
      while (otherMs < own.committedMs) {
        otherMs = sendOthers(otherMs, own.committedMs);
      }
      nowMs = applyOldest();
    }
  }

  private void sendAtRate(double startMs, long count) {
    double evenPerSec = cluster.traffic().evenPerSec();
    double nowMs = startMs;
    for (long i = 0; i < count; i++) {
      pending.add(new Write(nowMs, write(nowMs)));
      double nextMs =
          nowMs
              + Math.min(
                  MAX_PAUSE_MS, evenPerSec == 0 ? gapMs(othersPerSec()) : MS_PER_S / evenPerSec);
      if (evenPerSec > 0) {
        sendOthers(nowMs + gapMs(othersPerSec()), nextMs);
      }
      nowMs = nextMs;
      while (!pending.isEmpty() && (pending.element().committedMs <= nowMs || i == count - 1)) {
        applyOldest();
      }
    }
  }

  /** Sends the writes of other clients in a period, and returns the time of their next one. */
  private double sendOthers(double firstMs, double untilMs) {
    double atMs = firstMs;
    for (; atMs < untilMs; atMs += gapMs(othersPerSec())) {
      write(atMs);
    }
    return atMs;
  }

  /** The random time until the next of several independent requests. */
  double gapMs(double perSec) {
    return perSec > 0 ? random.nextExponential() * MS_PER_S / perSec : Double.POSITIVE_INFINITY;
  }

  /** Returns the time at which the leader and a quorum have synced a write. */
  double write(double arrivalMs) {
    int entry = entries++;
    SimulatedLog.Sync ofLeader = log(0).append(entry, arrivalMs);
    if (ofLeader.firstEntry() == entry) {
      for (Write earlier : pending) {
        if (earlier.committedMs > ofLeader.startMs()) {
          earlier.committedMs = Math.max(earlier.committedMs, ofLeader.endMs());
        }
      }
    }
    // the leader sends its entries when it starts to sync them
    return quorumMs(
        ofLeader.endMs(),
        one -> log(one).append(entry, ofLeader.startMs()).endMs() + members.get(one).roundTripMs());
  }

  /** The time at which the leader and enough followers have responded. */
  double quorumMs(double leaderMs, IntToDoubleFunction followerMs) {
    double[] respondedMs = new double[members.size() - 1];
    Arrays.setAll(respondedMs, i -> followerMs.applyAsDouble(i + 1));
    Arrays.sort(respondedMs);
    return cluster.size() == 1 ? leaderMs : Math.max(leaderMs, respondedMs[cluster.size() - 2]);
  }

  /** Records the wait of the oldest pending write, and returns the time at which it is applied. */
  private double applyOldest() {
    Write oldest = pending.remove();
    double appliedMs = database(0).apply(oldest.committedMs);
    waitsMs.add(appliedMs - oldest.arrivalMs);
    return appliedMs;
  }
}
