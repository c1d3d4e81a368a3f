package org.etcdbench.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OpenSamples;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;

/** The results of a nightly job with the gentle load: 3 runs of 500 writes at 50 writes/s. */
final class GentleNights {
  /** The medians of real nights on three local members, in ms. */
  static final double[] HEALTHY = {1.8, 1.77, 2.06, 2.15, 2.23, 1.94};

  static final double SLOW = 13.1;

  private static final Scenario GENTLE = OpenSamples.put(DriverKind.LEAN, 50, Arrival.CONSTANT);
  private static final int REQUESTS = 500;

  private final Path results;
  private int nights;

  GentleNights(Path results) {
    this.results = results;
  }

  /** Saves and judges the next nights. */
  List<Integer> codes(double... mediansMs) throws IOException {
    List<Integer> codes = new ArrayList<>();
    for (double medianMs : mediansMs) {
      codes.add(gate(keep(medianMs)).code());
    }
    return codes;
  }

  CliRun gate(Path result, String... options) {
    return CliRun.runBare(
        Stream.concat(
                Stream.of("gate", "--baseline", results.toString(), result.toString()),
                Stream.of(options))
            .toArray(String[]::new));
  }

  static JsonNode json(CliRun run) throws IOException {
    return new ObjectMapper().readTree(run.out());
  }

  /** Saves the next nights, and returns the last. */
  Path keep(double... mediansMs) throws IOException {
    Path last = results;
    for (double medianMs : mediansMs) {
      last = keepIn(results, medianMs);
    }
    return last;
  }

  /** Saves the next night in any folder. */
  Path keepIn(Path folder, double medianMs) throws IOException {
    ResultSamples samples = new ResultSamples();
    List<RunResult> runs =
        IntStream.rangeClosed(1, 3)
            .mapToObj(run -> samples.run(run, List.of(iteration(medianMs * (0.98 + 0.01 * run)))))
            .toList();
    Instant night = Instant.parse("2026-01-01T00:00:00Z").plus(Duration.ofDays(nights++));
    return KeptResults.keep(folder, night.toString(), samples.row(GENTLE, runs).build());
  }

  private static IterationResult iteration(double medianMs) {
    long ns = Math.round(medianMs * 1e6);
    Histogram histogram = Latency.newHistogram();
    histogram.recordValueWithCount(ns, REQUESTS);
    Latency latency = Latency.of(histogram, ns * REQUESTS, ns, ns);
    return ResultParts.iteration(
            Duration.ofSeconds(10).toNanos(),
            List.of(new OutcomeResult(Outcome.OK, latency, latency, null)))
        .build();
  }
}
