package org.etcdbench.jmh.paired;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.local.WorkDirectory;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Median;
import org.etcdbench.jmh.Asked;
import org.etcdbench.jmh.Members;

/**
 * Measures the time to the first measured iteration, with and without the class archive, and the
 * number of requests that each driver needs to warm up.
 */
public final class StartupBenchmark {
  private static final int WINDOWS = 80;
  private static final Lengths WINDOW =
      new Lengths(Duration.ZERO, Duration.ofMillis(1000 / Steadiness.WINDOWS_PER_SECOND));

  private final Path launcher;
  private final int rounds;

  private StartupBenchmark(Path launcher, int rounds) {
    this.launcher = launcher;
    this.rounds = rounds;
  }

  /** Arguments: the launcher's path and the number of rounds. */
  public static void main(String[] args) throws Exception {
    if (args.length != 2 || !args[1].matches("[1-9]\\d?")) {
      System.err.println("startup: give the number of rounds, 1..99");
      System.exit(2);
    }
    Path scratch = Files.createTempDirectory("etcd-bench-startup");
    try {
      StartupBenchmark startup = new StartupBenchmark(Path.of(args[0]), Integer.parseInt(args[1]));
      startup.firstIterations(scratch);
      startup.steadiness(scratch);
    } finally {
      WorkDirectory.delete(scratch);
    }
    System.exit(0);
  }

  private void firstIterations(Path scratch) throws IOException, InterruptedException {
    System.out.println(
        "From Enter to the first measured iteration, medians of " + rounds + " rounds");
    Map<String, List<String>> runs = new LinkedHashMap<>();
    runs.put("run quick", List.of());
    runs.put(
        "run quick, no warm-up",
        List.of("-p", "generator-warmup=0s", "-p", "warmup.iterations=0", "-p", "members=1"));
    for (Map.Entry<String, List<String>> run : runs.entrySet()) {
      List<String> args = new ArrayList<>(List.of("run", "quick", "--verbose"));
      args.addAll(run.getValue());
      args.addAll(List.of("--out", scratch.resolve("results").toString()));
      compare(run.getKey(), args);
    }
  }

  /** Alternates runs with and without the archive, so that machine noise affects both equally. */
  private void compare(String name, List<String> args) throws IOException, InterruptedException {
    Map<String, List<FirstIteration>> measured = new LinkedHashMap<>();
    for (int round = 0; round < rounds; round++) {
      for (String archive : List.of("off", "on")) {
        measured
            .computeIfAbsent(archive, a -> new ArrayList<>())
            .add(FirstIteration.of(launcher, args, archive, Time.SYSTEM));
      }
    }
    measured.forEach(
        (archive, firsts) ->
            System.out.printf(
                Locale.ROOT,
                "  %-24s archive %-3s  %6.2f s  %5.2f s of CPU%n",
                name,
                archive,
                median(firsts, FirstIteration::seconds),
                median(firsts, FirstIteration::cpuSeconds)));
  }

  private static <T> double median(List<T> values, ToDoubleFunction<T> value) {
    return Median.upper(values.stream().mapToDouble(value).toArray());
  }

  private void steadiness(Path scratch) throws Exception {
    System.out.println("From the first request until steady, range linearizable 100/100");
    try (ClusterProvider clusters = Members.prepare("", scratch);
        TestBed bed = new TestBed(clusters.open(PairedRun.MEMBERS, "startup"), Time.SYSTEM)) {
      for (int round = 0; round < rounds; round++) {
        for (DriverKind kind : DriverKind.ours()) {
          if (kind != DriverKind.LOOPBACK) {
            steadiness(bed, kind);
          }
        }
      }
    }
  }

  private void steadiness(TestBed bed, DriverKind kind) throws IOException, ClusterException {
    try (DriverPeer peer = DriverPeer.start(kind)) {
      Optional<Steadiness> steady =
          Steadiness.of(peer.measure(bed, Cell.of(Asked.LINEARIZABLE, 100, 100), WINDOW, WINDOWS));
      System.out.println(
          steady
              .map(
                  s ->
                      String.format(
                          Locale.ROOT,
                          "  %-8s %5.2f s  %7d requests  then %5.1f us of CPU per request",
                          kind.label(),
                          s.seconds(),
                          s.requests(),
                          s.finalCpuNs() / 1e3))
              .orElse("  " + kind.label() + " did not reach a steady state"));
    }
  }
}
