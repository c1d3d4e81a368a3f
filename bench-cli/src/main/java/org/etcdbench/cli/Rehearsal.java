package org.etcdbench.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.StandardStreams;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.run.loopback.LoopbackCluster;
import org.etcdbench.core.run.loopback.LoopbackMetrics;
import org.etcdbench.core.time.Time;

/**
 * Runs common commands once, so that the JVM records their classes for class data sharing. Contacts
 * no external server.
 */
final class Rehearsal {
  private static final String RUN =
      "run quick --driver loopback -p load=1/1 -p operation=range -p generator-warmup=0s"
          + " -p warmup.iterations=0 -p measurement.time=10ms --out";

  private final List<String> failed = new ArrayList<>();

  private Rehearsal() {}

  /**
   * Saves the results under the directory {@code args[0]}. Further arguments may name results of
   * real members, whose reports need code that no result without members reaches.
   */
  public static void main(String[] args) throws ClusterException, IOException {
    Main.silenceGrpc();
    List<Path> realResults = Stream.of(args).skip(1).map(Path::of).filter(Files::exists).toList();
    // the launcher keeps this in a log; an incomplete archive is still faster than none
    PrintWriter err = StandardStreams.ofProcess().err();
    rehearse(Path.of(args[0]), realResults).forEach(command -> err.println("failed: " + command));
    err.flush();
    Main.main(new String[] {"--version"});
  }

  /** Returns the commands that were refused or failed, and so left their classes out. */
  static List<String> rehearse(Path directory, List<Path> realResults)
      throws ClusterException, IOException {
    Rehearsal rehearsal = new Rehearsal();
    String out = directory.toString();
    String latest = directory.resolve(LatestLink.NAME).toString();
    rehearsal.call("--help");
    rehearsal.call("run --help");
    rehearsal.call(RUN, out);
    rehearsal.call("report", latest);
    realResults.forEach(path -> rehearsal.call("report -o summary,md,html", path.toString()));
    rehearsal.call("compare --full", latest);
    rehearsal.call("trend", out);
    try (LoopbackCluster own = LoopbackCluster.start(List.of("m1"));
        LoopbackMetrics metrics = LoopbackMetrics.start()) {
      String url = own.endpoints().get(0).uri().toString();
      String[] where = {"--endpoints", url, "--metrics-urls", metrics.url(), "--out", out};
      rehearsal.call("cluster status --endpoints", url);
      rehearsal.call("benchmark range key --target-leader --total=100 --yes", where);
      rehearsal.call("benchmark put --conns=2 --clients=40 --total=1000 --yes", where);
    }
    return rehearsal.failed;
  }

  private void call(String words, String... more) {
    String[] args =
        Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(more)).toArray(String[]::new);
    StandardStreams nowhere =
        new StandardStreams(OutputStream.nullOutputStream(), OutputStream.nullOutputStream(), args);
    int code = new Cli(new Surroundings(Map.of(), Path.of(""), Time.SYSTEM), nowhere).run(args);
    // a busy machine may spoil the figures, which does not matter here
    if (code != ExitCode.OK && code != ExitCode.INVALID) {
      failed.add(words);
    }
  }
}
