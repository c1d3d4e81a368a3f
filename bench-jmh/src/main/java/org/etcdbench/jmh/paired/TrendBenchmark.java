package org.etcdbench.jmh.paired;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;
import org.etcdbench.cluster.local.WorkDirectory;
import org.etcdbench.core.time.Time;

/** Measures the end-to-end time and peak memory of {@code trend} over many results. */
public final class TrendBenchmark {
  private static final Instant FIRST = Instant.parse("2000-01-01T02:00:00Z");
  private static final int ROUNDS = 5;
  private static final double NOISE = 0.03;

  /** Limits the results written with per-run data, which takes nearly all their disk space. */
  private static final int MAX_WHOLE = 500;

  private static final Pattern RUNS = Pattern.compile("(?s)\n {6}\"runs\": \\[\n.*?\n {6}]");
  private static final Pattern HISTOGRAM = Pattern.compile("\"HISTF[^\"]+\"");
  private static final Pattern SCORE =
      Pattern.compile("(\n {6}\"okPerSec\": |\n {8}\"p\\d+Ns\": )([\\d.]+)");
  private static final Pattern PEAK = Pattern.compile("VmHWM:\\s+(\\d+) kB");

  private final Path launcher;
  private final Path scratch;
  private final Random random = new Random(1);
  private final Histogram resolution = new Histogram(3);

  private TrendBenchmark(Path launcher, Path scratch) {
    this.launcher = launcher;
    this.scratch = scratch;
  }

  /** Arguments: the launcher's path, a template {@code run.json} and the number of results. */
  public static void main(String[] args) throws Exception {
    if (args.length != 3 || !args[2].matches("[1-9]\\d{0,4}")) {
      System.err.println("trend: give the number of results, 1..99999");
      System.exit(2);
    }
    Path scratch = Files.createTempDirectory("etcd-bench-trend");
    try {
      new TrendBenchmark(Path.of(args[0]), scratch)
          .measure(Files.readString(Path.of(args[1])), Integer.parseInt(args[2]));
    } finally {
      WorkDirectory.delete(scratch);
    }
  }

  private void measure(String template, int count) throws IOException, InterruptedException {
    int few = Math.min(count, MAX_WHOLE);
    Path whole = results("whole", template, few);
    launch(few + " whole results, without summaries", whole);
    WorkDirectory.delete(whole);
    String withoutRuns = RUNS.matcher(template).replaceAll("\n      \"runs\": []");
    Path many = results("many", HISTOGRAM.matcher(withoutRuns).replaceAll("\"\""), count);
    launch(count + " results less their runs, without summaries", many);
    for (int round = 0; round < ROUNDS; round++) {
      launch(count + " results with summaries", many);
    }
  }

  private Path results(String name, String template, int count)
      throws IOException, InterruptedException {
    Path results = scratch.resolve(name);
    for (int night = 0; night < count; night++) {
      Instant startedAt = FIRST.plus(Duration.ofDays(night));
      String id = startedAt.toString().replaceAll("[-:]", "") + "-nightly";
      String json =
          template
              .replaceFirst("\"id\": \"[^\"]+\"", "\"id\": \"" + id + "\"")
              .replaceFirst("\"startedAt\": \"[^\"]+\"", "\"startedAt\": \"" + startedAt + "\"");
      Files.writeString(
          Files.createDirectories(results.resolve(id)).resolve("run.json"),
          SCORE.matcher(json).replaceAll(this::withNoise));
    }
    // flush now, so that writeback does not disturb the measurement
    new ProcessBuilder("sync", "-f", results.toString()).start().waitFor();
    return results;
  }

  private String withNoise(MatchResult score) {
    long value =
        Math.round(Double.parseDouble(score.group(2)) * Math.exp(NOISE * random.nextGaussian()));
    return score.group(1) + resolution.highestEquivalentValue(value);
  }

  private void launch(String what, Path results) throws IOException, InterruptedException {
    Path output = scratch.resolve("output");
    long beforeNs = Time.SYSTEM.nanoTime();
    Process process =
        new ProcessBuilder(launcher.toString(), "trend", results.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    long peakBytes = 0;
    while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
      peakBytes = peakBytes(process).orElse(peakBytes);
    }
    double seconds = (Time.SYSTEM.nanoTime() - beforeNs) / 1e9;
    if (process.exitValue() != 0) {
      throw new IOException("trend failed:\n" + Files.readString(output));
    }
    System.out.printf(Locale.ROOT, "%6.2f s  %4.0f MB  %s%n", seconds, peakBytes / 1e6, what);
  }

  /** Returns the peak resident memory so far; empty if the process has exited. */
  private static Optional<Long> peakBytes(Process process) {
    try {
      return PEAK.matcher(Files.readString(Path.of("/proc/" + process.pid() + "/status")))
          .results()
          .findFirst()
          .map(peak -> 1024 * Long.parseLong(peak.group(1)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
