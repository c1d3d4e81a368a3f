package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.etcdbench.core.load.KnownServer;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures code whose speed is known, through the library and in real time. */
@TimingTest
class KnownSpeedIT {
  private static Members members;

  @BeforeAll
  static void startOneMemberAndLoadClasses() {
    members = EtcdBench.start(1, "");
    calls(KnownServer.fixed(10), 1000).clients(100).run();
  }

  @AfterAll
  static void stopIt() {
    members.close();
  }

  private static Bench calls(KnownServer server, long windowMs) {
    AtomicLong firstNs = new AtomicLong();
    return members
        .bench()
        .measure(
            "known",
            test -> server,
            (state, index) -> {
              long nowNs = Time.SYSTEM.nanoTime();
              firstNs.compareAndSet(0, nowNs);
              double nowMs = (nowNs - firstNs.get()) / 1e6;
              long delayNs = Math.round((state.doneMs(0, nowMs) - nowMs) * 1e6);
              return new CompletableFuture<String>()
                  .completeOnTimeout("", delayNs, TimeUnit.NANOSECONDS);
            })
        .set("generator-warmup", "0s")
        .set("warmup.iterations", 0)
        .time(Duration.ofMillis(windowMs))
        .runs(1);
  }

  private static ScenarioResult valid(Bench bench) {
    ScenarioResult row = bench.run().rows().get(0).details();
    assertThat(row.verdict().valid()).as("%s", row.verdict()).isTrue();
    return row;
  }

  private static void assertClose(String figure, double reported, double truth) {
    System.out.printf(Locale.ROOT, "%s: %.1f, true %.1f%n", figure, reported, truth);
    assertThat(reported).as(figure).isCloseTo(truth, withinPercentage(2));
  }

  @ParameterizedTest
  @CsvSource({"188, 940", "188, 2500", "260, 1500"})
  void clientsThatCompleteTogetherShowTheirRate(double periodMs, long windowMs) {
    KnownServer commits = (connection, nowMs) -> nowMs + periodMs - nowMs % periodMs;

    ScenarioResult row = valid(calls(commits, windowMs).clients(100));

    assertClose("calls/s", row.okPerSec(), 100_000 / periodMs);
    assertClose("mean in ms", row.ok().meanNs() / 1e6, periodMs);
  }

  @ParameterizedTest
  @ValueSource(longs = {940, 2000})
  void aServedOpenLoadShowsItsRate(long windowMs) {
    ScenarioResult row = valid(calls(KnownServer.fixed(188), windowMs).rate(200));

    assertClose("calls/s", row.okPerSec(), 200);
    assertClose("mean in ms", row.ok().meanNs() / 1e6, 188);
  }

  @ParameterizedTest
  @ValueSource(doubles = {90, 1000, 2500, 2990})
  void aStallSetsTheP99WhereverItFalls(double atMs) {
    ScenarioResult row = valid(calls(KnownServer.fixed(50).stalled(atMs, 1000), 3000).clients(100));

    assertClose("p99 in ms", row.ok().percentileNs(99) / 1e6, 1050);
  }
}
