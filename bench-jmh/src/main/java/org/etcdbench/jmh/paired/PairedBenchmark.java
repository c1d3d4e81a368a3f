package org.etcdbench.jmh.paired;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.local.WorkDirectory;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.Time;
import org.etcdbench.jmh.Members;

/** The entry point of the paired benchmark. */
public final class PairedBenchmark {
  /** The estimated overhead of starting, connecting and stopping a client. */
  private static final double SECONDS_PER_MEASUREMENT = 1;

  private static final int SECONDS_PER_ROUND = 3;
  private static final int SECONDS_PER_DRIVER = 25;

  private PairedBenchmark() {}

  /** Prints the table to stdout. See {@link Options#USAGE} for the arguments. */
  public static void main(String[] args) throws Exception {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    if (List.of(args).contains("--help")) {
      out.print(Options.USAGE);
      out.flush();
      System.exit(0);
    }
    Options options;
    try {
      options = Options.parse(List.of(args), System.getenv().getOrDefault("PATH", ""));
    } catch (IllegalArgumentException e) {
      err.println("paired: " + e.getMessage() + "\n\n" + Options.USAGE);
      System.exit(2);
      return;
    }
    run(options, out, err);
    // exit despite the client libraries' non-daemon threads
    System.exit(0);
  }

  private static void run(Options options, PrintWriter out, PrintWriter err) throws Exception {
    Path scratch = Files.createTempDirectory("etcd-bench-paired");
    List<Peer> peers = new ArrayList<>();
    try (ClusterProvider clusters = Members.prepare(options.etcdVersion, scratch, options.tls)) {
      addPeers(peers, options, scratch);
      err.println("# " + options.describe(clusters.etcdOrigin()));
      err.printf(
          Locale.ROOT,
          "# This takes %s %.0f minutes.%n",
          options.withinPct.isPresent() ? "at most" : "about",
          seconds(options, peers.size()) / 60);
      Samples samples =
          new PairedRun(clusters, Time.SYSTEM, peers, options.lengths(), err)
              .rounds(options.rounds, options.cells, options.withinPct);
      PairedTable table = new PairedTable(samples, peers.stream().map(Peer::name).toList());
      Grid grid = table.grid(options.cells);
      out.print(grid.text());
      options.h2load.ifPresent(program -> out.print("\n" + table.intervals(options.cells).text()));
      out.flush();
      if (options.markdown.isPresent()) {
        Files.writeString(
            options.markdown.get(),
            options.describe(clusters.etcdOrigin()) + "\n\n" + grid.markdown());
      }
    } finally {
      peers.forEach(Peer::close);
      WorkDirectory.delete(scratch);
    }
  }

  private static void addPeers(List<Peer> peers, Options options, Path scratch) throws IOException {
    for (DriverKind kind : options.drivers) {
      peers.add(DriverPeer.start(kind));
    }
    if (options.control) {
      peers.add(new H2loadPeer("control", options.h2load.orElseThrow(), scratch));
    }
    options.h2load.ifPresent(path -> peers.add(new H2loadPeer(H2loadPeer.NAME, path, scratch)));
    options.go.ifPresent(path -> peers.add(new GoPeer(path)));
  }

  private static double seconds(Options options, int peers) {
    double each = options.lengths().both().toMillis() / 1e3 + SECONDS_PER_MEASUREMENT;
    double round = options.cells.size() * peers * each + SECONDS_PER_ROUND;
    return options.rounds * round + options.drivers.size() * SECONDS_PER_DRIVER;
  }
}
