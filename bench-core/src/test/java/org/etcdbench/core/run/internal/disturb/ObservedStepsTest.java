package org.etcdbench.core.run.internal.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.etcdbench.core.disturb.RequestLog;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.internal.RequestKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.junit.jupiter.api.Test;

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
        List.of(seenSeconds).stream().map(at -> new SeenChange(at, "a change")).toList();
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
}
