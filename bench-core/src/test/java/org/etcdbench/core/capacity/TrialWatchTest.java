package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.load.FakeDriver;
import org.etcdbench.core.load.KnownServer;
import org.etcdbench.core.load.LimitSamples;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.load.SimulatedLoad;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.SimulatedTime;
import org.etcdbench.core.workload.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The load of a trial: 1,000 requests a second, each of which takes 5 ms on a connection. */
class TrialWatchTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Proposal TRIAL =
      new Proposal(1000, Duration.ofSeconds(10), MINUTE, TrialReason.FIRST);

  private final SimulatedTime time = new SimulatedTime();
  private final TrialWatch watch =
      new TrialWatch(TRIAL, List.of(Criterion.of(Slo.parse("p99<20ms"))));

  private LoopResult run(int maxInFlight) {
    OpenLoad load = new OpenLoad(2, new Rate.Constant(1000), Arrival.POISSON, maxInFlight);
    Scenario scenario =
        Scenarios.put(3, Target.LEADER, load, 0, 1, new IterationLength.Time(MINUTE));
    return new Loops(time, scenario, new Workload(scenario, ""), 1, watch)
        .measurement(
            FakeDriver.answeringAfter(time, Duration.ofMillis(5))
                .connections(2, new Endpoint("m1", URI.create("http://localhost:1"))),
            scenario.measurement().length(),
            1,
            LimitSamples.of(Duration.ofSeconds(30), MINUTE, Optional::empty))
        .run()
        .get(0);
  }

  @Test
  void endsTheLoadAsSoonAsItHolds() {
    LoopResult result = run(1000);
    Trial trial = watch.trial(false);

    assertThat(result.windowNs()).isBetween(10_000_000_000L, 10_100_000_000L);
    assertThat(trial.overloaded()).isFalse();
    assertThat(trial.lateness().get(0).episodes()).isZero();
    assertThat(result.unanswered()).isZero();
  }

  @ParameterizedTest
  @ValueSource(doubles = {2000, 9700, 9900})
  void theLateShareAgreesWithTheHistogramWhereverAStallFalls(double atMs) {
    Duration length = Duration.ofSeconds(10);
    TrialWatch whole =
        new TrialWatch(
            new Proposal(1000, length, length, TrialReason.FIRST),
            List.of(Criterion.of(Slo.parse("p99<100ms"))));
    Scenario load = SimulatedLoad.open(1000, Arrival.POISSON, 10_000);

    Latency ok =
        new SimulatedLoad(load, KnownServer.fixed(5).stalled(atMs, 300), 1, whole)
            .measure()
            .runs()
            .get(0)
            .ok();

    double lateShare = (double) ok.countAbove(100_000_000) / ok.count();
    assertThat(lateShare).isGreaterThan(0.005);
    assertThat(whole.trial(false).lateness().get(0).share()).isCloseTo(lateShare, within(0.0002));
  }

  @Test
  void endsAnOverloadWithinSecondsAndDropsWhatWaits() {
    // two slots serve 400 a second
    LoopResult result = run(2);
    ScheduleResult schedule = result.generator().openSchedule().orElseThrow();

    assertThat(watch.trial(false).overloaded()).isTrue();
    assertThat(result.windowNs()).isBetween(5_000_000_000L, 7_000_000_000L);
    assertThat(schedule.sent()).isLessThan(schedule.due() / 2);
    assertThat(result.unanswered()).isZero();
    assertThat(time.passed()).isLessThan(Duration.ofSeconds(8));
  }
}
