package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObservedStepsTest {
  private static final long MS = 1_000_000;

  private final RequestLog log = new RequestLog();

  private void requests(long fromMs, long toMs, Outcome outcome, long responseMs) {
    for (long dueMs = fromMs; dueMs < toMs; dueMs += 20) {
      log.add("m1", dueMs * MS, outcome, responseMs * MS);
    }
  }

  private void outage(long fromMs, long toMs) {
    requests(0, fromMs, Outcome.OK, 2);
    requests(fromMs, toMs, Outcome.UNAVAILABLE, 2);
    requests(toMs, 40_000, Outcome.OK, 2);
  }

  /** The only step of 40 s with changes at these times. */
  private RequestImpact impact(Double... seenSeconds) {
    Map<RequestKind, RequestLog> logs = Map.of(new RequestKind(Operation.PUT, null), log);
    List<SeenChange> changes =
        List.of(seenSeconds).stream()
            .map(at -> new SeenChange(at, "a change", null, null))
            .toList();
    List<DisturbStep> steps =
        ObservedSteps.of(changes, logs, 40_000 * MS).measure(logs, new TreeMap<>());
    assertThat(steps).hasSize(1);
    return steps.get(0).impacts().get(0);
  }

  @Test
  void aLeaderChangeIncludesTheElectionBeforeIt() {
    outage(2_000, 3_400);

    RequestImpact impact = impact(3.5);

    assertThat(impact.gapMs()).isEqualTo(1420);
    assertThat(impact.failed()).isEqualTo(70);
    assertThat(impact.recovery()).hasValue(1.0);
  }

  @Test
  void changesDuringOneOutageFormOneStepInAnyOrder() {
    outage(10_000, 17_000);

    assertThat(impact(17.1, 10.1, 15.0).gapMs()).isEqualTo(7020);
  }

  @Test
  void aChangeDuringAPauseIsNeitherHarmlessNorUnrecovered() {
    requests(0, 20_000, Outcome.OK, 2);
    log.paused(20_000 * MS, 30_000 * MS);
    requests(30_000, 40_000, Outcome.OK, 2);

    RequestImpact impact = impact(24.0);

    assertThat(impact.checked().map(StepEffect::conclusion))
        .hasValue(StepEffect.Conclusion.TOO_SHORT);
    assertThat(impact.loadPausedSeconds()).isEqualTo(6);
    assertThat(impact.recovery()).isEmpty();
    assertThat(impact.recoveryUnknown()).isTrue();
  }

  @Test
  void recoveryIsUnknownIfTheLoadEndsSoonAfterTheOutage() {
    outage(35_000, 37_000);

    assertThat(impact(37.1).recoveryUnknown()).isTrue();
  }

  @Test
  void aClusterThatStaysSlowHasNotRecovered() {
    requests(0, 20_000, Outcome.OK, 2);
    requests(20_000, 40_000, Outcome.OK, 10);

    RequestImpact impact = impact(20.0);

    assertThat(impact.recovery()).isEmpty();
    assertThat(impact.recoveryUnknown()).isNull();
  }

  /** A join at 24 s, during a pause from 20 s to 30 s, and a promotion at 38 s. */
  private List<DisturbStep> joinDuringAPause(PauseReads reads) {
    requests(0, 8_000, Outcome.OK, 2);
    // noise in the undisturbed period
    requests(8_000, 9_000, Outcome.OK, 150);
    requests(9_000, 20_000, Outcome.OK, 2);
    log.paused(20_000 * MS, 30_000 * MS);
    requests(30_000, 50_000, Outcome.OK, 2);
    Map<RequestKind, RequestLog> logs = Map.of(new RequestKind(Operation.PUT, null), log);
    StepImpacts steps =
        ObservedSteps.of(
            List.of(
                new SeenChange(24, "added", null, null),
                new SeenChange(38, "promoted", null, null)),
            logs,
            50_000 * MS);
    return steps.withReads(steps.measure(logs, new TreeMap<>()), reads);
  }

  @Test
  void aJoinDuringAPauseHasTheProbesReadsAndIsNotTooNoisy() {
    PauseReads reads = new PauseReads(1_000 * MS);
    reads.add(
        Map.of(21_500 * MS, 900 * MS, 25_000 * MS, 240 * MS, 29_000 * MS, 3 * MS), Duration.ZERO);

    List<DisturbStep> steps = joinDuringAPause(reads);

    assertThat(steps.get(0).probeReads()).isEqualTo(Latency.ofValues(240 * MS, 3 * MS));
    assertThat(steps.get(0).impacts().get(0).checked().map(StepEffect::conclusion))
        .hasValue(StepEffect.Conclusion.TOO_SHORT);
    assertThat(steps.get(1).probeReads()).isNull();
    assertThat(steps.get(1).impacts().get(0).checked().map(StepEffect::conclusion))
        .hasValue(StepEffect.Conclusion.TOO_NOISY);
  }

  @Test
  void aJoinHasNoReadsIfTheProbeHadNone() {
    assertThat(joinDuringAPause(new PauseReads(0)).get(0).probeReads()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"2, 500ms", "125, 500ms", "126, 1s", "500, 1s"})
  void aPauseSuggestsALimitWellAboveTheSlowestRead(long slowestMs, String limit) {
    PauseReads reads = new PauseReads(0);
    reads.add(Map.of(0L, MS, 200 * MS, slowestMs * MS), Duration.ZERO);

    assertThat(reads.finding(10_000 * MS).message()).endsWith("--stop-if 'p99>" + limit + "'");
  }

  @ParameterizedTest
  @CsvSource({"501", "828", "45000"})
  void aPauseSuggestsNoLimitNearTheTimeoutsOfClients(long slowestMs) {
    PauseReads reads = new PauseReads(0);
    reads.add(Map.of(0L, slowestMs * MS), Duration.ZERO);

    assertThat(reads.finding(10_000 * MS).message()).doesNotContain("stop-if");
  }
}
