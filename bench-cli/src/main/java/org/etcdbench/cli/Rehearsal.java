package org.etcdbench.cli;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.StandardStreams;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.run.loopback.LoopbackCluster;
import org.etcdbench.core.time.Time;

/**
 * Runs common commands once, so that the JVM records their classes for class data sharing. Contacts
 * no external server.
 */
final class Rehearsal {
  private static final String RUN =
      "run quick --driver loopback -p load=1/1 -p operation=range -p generator-warmup=0s"
          + " -p warmup.iterations=0 -p measurement.time=10ms --out";

  private Rehearsal() {}

  /**
   * Saves the results under the directory {@code args[0]}. Further arguments may name results of
   * real members, whose reports need code that no result without members reaches.
   */
  public static void main(String[] args) throws ClusterException {
    // the gRPC server below logs a stack trace whenever a command asks it for metrics
    Main.silenceGrpc();
    String out = args[0];
    String latest = Path.of(out, "latest").toString();
    call("--help");
    call("run --help");
    if (call(RUN, out) == ExitCode.FAILED) {
      throw new IllegalStateException("the class-loading run failed in " + out);
    }
    call("report", latest);
    Stream.of(args)
        .skip(1)
        .filter(path -> Files.exists(Path.of(path)))
        .forEach(path -> call("report", path));
    call("compare --full", latest);
    call("trend", out);
    try (LoopbackCluster own = LoopbackCluster.start(List.of("m1"))) {
      String url = own.endpoints().get(0).uri().toString();
      call("cluster status --endpoints", url);
      call("benchmark range key --target-leader --total=100 --endpoints", url, "--out", out);
      call("benchmark put --conns=2 --clients=2 --total=100 --endpoints", url, "--out", out);
    }
    Main.main(new String[] {"--version"});
  }

  private static int call(String words, String... more) {
    String[] args =
        Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(more)).toArray(String[]::new);
    StandardStreams nowhere =
        new StandardStreams(OutputStream.nullOutputStream(), OutputStream.nullOutputStream(), args);
    return new Cli(new Surroundings(Map.of(), Path.of(""), Time.SYSTEM), nowhere).run(args);
  }
}
