package org.etcdbench.imports.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.scenario.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OriginalLayoutTest {
  private static final OriginalLayout USUAL = new OriginalLayout(false);

  private static Latency latency(long... us) {
    Histogram histogram = Latency.newHistogram();
    long[] ns = Arrays.stream(us).map(one -> one * 1000).sorted().toArray();
    Arrays.stream(ns).forEach(histogram::recordValue);
    return Latency.of(histogram, Arrays.stream(ns).sum(), ns[0], ns[ns.length - 1]);
  }

  private static IterationResult iteration(Outcome outcome, Map<String, Long> errors, long... us) {
    Latency all = latency(us);
    return ResultParts.iteration(all.sumNs(), List.of(new OutcomeResult(outcome, all, all, null)))
        .with(IterationResult::startedAt, Instant.ofEpochSecond(1_800_000_000))
        .with(IterationResult::errorTexts, errors)
        .build();
  }

  @Test
  void hasTheLinesOfTheOriginal() {
    IterationResult ten =
        iteration(Outcome.OK, Map.of(), 1000, 1190, 1300, 1310, 1400, 1420, 1600, 1700, 3200, 3500);

    assertThat(USUAL.report(ten, new TreeMap<>()))
        .isEqualTo(
            """

            Summary:
              Total:\t0.0176 secs.
              Slowest:\t0.0035 secs.
              Fastest:\t0.0010 secs.
              Average:\t0.0018 secs.
              Stddev:\t0.0008 secs.
              Requests/sec:\t567.5369

            Response time histogram:
              0.0010 [1]\t|∎∎∎∎∎∎∎∎∎∎
              0.0013 [1]\t|∎∎∎∎∎∎∎∎∎∎
              0.0015 [4]\t|∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎
              0.0018 [2]\t|∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎∎
              0.0020 [0]\t|
              0.0022 [0]\t|
              0.0025 [0]\t|
              0.0027 [0]\t|
              0.0030 [0]\t|
              0.0032 [1]\t|∎∎∎∎∎∎∎∎∎∎
              0.0035 [1]\t|∎∎∎∎∎∎∎∎∎∎

            Latency distribution:
              10% in 0.0010 secs.
              25% in 0.0013 secs.
              50% in 0.0014 secs.
              75% in 0.0017 secs.
              90% in 0.0032 secs.
            """);
  }

  @ParameterizedTest
  @CsvSource({"1,0,0", "5,0,4", "99,7,6", "100,1,7", "999,13,7", "1000,100000,8"})
  void countsEveryRequestOnceAndShowsTheSupportedPercentiles(int count, long stepUs, int shown) {
    long[] us = LongStream.range(0, count).map(i -> 500 + i * i % 97 * stepUs).toArray();

    String report = USUAL.report(iteration(Outcome.OK, Map.of(), us), new TreeMap<>());

    assertThat(
            Pattern.compile("\\[(\\d+)]")
                .matcher(report)
                .results()
                .mapToInt(row -> Integer.parseInt(row.group(1)))
                .sum())
        .isEqualTo(count);
    assertThat(report.lines().filter(line -> line.contains("% in "))).hasSize(shown);
  }

  @ParameterizedTest
  @CsvSource({"0,2.0000,500.0000", "360,3.1250,320.0000", "1000,2.5000,400.0000"})
  void theTotalTimesTheRateIsTheCountIfAnOpenLoadFellBehind(
      long behind, String total, String rate) {
    Latency ok = latency(LongStream.rangeClosed(1, 1000).map(i -> i * 500).toArray());
    long windowNs = 2_000_000_000;
    ScheduleResult schedule =
        new ScheduleResult(1000, 1000 - behind, behind, behind, 0, 0, behind, null, null);
    IterationResult iteration =
        ResultParts.iteration(windowNs, List.of(new OutcomeResult(Outcome.OK, ok, ok, null)))
            .with(
                IterationResult::generator,
                ResultParts.generator(windowNs, 0, 0, 1000, null, schedule))
            .build();

    assertThat(USUAL.report(iteration, new TreeMap<>()))
        .contains("Total:\t" + total + " ", "Requests/sec:\t" + rate + "\n");
  }

  @Test
  void listsOnlyErrorsIfNoRequestSucceeded() {
    IterationResult failed = iteration(Outcome.UNAVAILABLE, Map.of("too large", 2L), 10, 20);

    assertThat(USUAL.report(failed, new TreeMap<>()))
        .isEqualTo("\nError distribution:\n  [2]\ttoo large\n");
  }

  @Test
  void samplesIncludeSecondsWithoutRequests() {
    NavigableMap<Long, Latency> seconds =
        new TreeMap<>(Map.of(0L, latency(900, 1100), 2L, latency(1_500_000)));

    assertThat(USUAL.report(iteration(Outcome.OK, Map.of(), 900, 1100, 1_500_000), seconds))
        .endsWith(
            """
            UNIX-SECOND,MIN-LATENCY-MS,AVG-LATENCY-MS,MAX-LATENCY-MS,AVG-THROUGHPUT
            1800000000,900µs,1ms,1.1ms,2
            1800000001,0s,0s,0s,0
            1800000002,1.5s,1.5s,1.5s,1

            """);
  }

  @ParameterizedTest
  @CsvSource({
    "0,0",
    "0.0001,0.0001",
    "0.00009876,9.876e-05",
    "0.00001,1e-05",
    "7503.25,7503.25",
    "500,500",
    "999999.5,999999.5",
    "1234567.25,1.23456725e+06"
  })
  void preciseNumbersAreWrittenAsGoDoes(double value, String text) {
    assertThat(GoFormat.shortest(value)).isEqualTo(text);
  }
}
