package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three simulated members, led by m1, whose clients are all connected to m2. Times are in ms. */
class UnmeasuredOutageTest {
  private static final long MS = 1_000_000;
  private static final int END_MS = 40_000;
  private static final List<String> MEMBERS = List.of("m1", "m2", "m3");

  private enum Fault {
    /** Fails its requests and polls. */
    KILLED,
    /** Leaves its polls unanswered. */
    PAUSED,
    /** Reports that it has no leader. */
    CUT_OFF,
    /** Reports a healthy status. */
    STALLED
  }

  private record Event(String member, Fault fault, int fromMs, int toMs) {}

  @ParameterizedTest
  @EnumSource(Fault.class)
  void aFaultOfTheOnlyConnectedMemberIsNeitherAnOutageNorALastingSlowdown(Fault fault) {
    RequestImpact impact =
        impacts(fault == Fault.STALLED, new Event("m2", fault, 20_000, END_MS)).get(0);

    assertThat(impact.unmeasuredSeconds()).isCloseTo(20, within(0.1));
    assertThat(impact.gapMs()).isLessThan(20);
    assertThat(gap(impact).attributed()).isFalse();
    assertThat(impact.recoveryUnknown()).isTrue();
    assertThat(impact.memberGapsMs()).containsEntry("m2", 20_000.0);
  }

  @Test
  void aLostQuorumIsAnOutageWhicheverMemberFailsFirst() {
    Random random = new Random(115);
    for (int i = 0; i < 40; i++) {
      List<String> order = new ArrayList<>(List.of("m2", "m3"));
      Collections.shuffle(order, random);
      int fromMs = 20_000 + random.nextInt(1000);
      int lengthMs = 2000 + random.nextInt(8000);
      List<Fault> faults = List.of(Fault.KILLED, Fault.PAUSED, Fault.CUT_OFF);
      Event second =
          new Event(
              order.get(1), faults.get(random.nextInt(faults.size())), fromMs, fromMs + lengthMs);

      List<RequestImpact> impacts =
          impacts(
              random.nextBoolean(), new Event(order.get(0), Fault.KILLED, 12_000, END_MS), second);

      assertThat(impacts)
          .as("%s", second)
          .map(impact -> gap(impact).attributed())
          .containsExactly(false, true);
      assertThat(gap(impacts.get(1)).value()).isBetween(lengthMs - 700.0, lengthMs + 110.0);
    }
  }

  @Test
  void aStalledLeaderIsAnOutageAlthoughEveryStatusIsHealthy() {
    RequestImpact impact = impacts(true, new Event("m1", Fault.STALLED, 20_000, 23_000)).get(0);

    assertThat(impact.unmeasuredSeconds()).isNull();
    assertThat(gap(impact).value()).isCloseTo(3000, within(20.0));
  }

  @Test
  void onlyAHarmlessEventThatClientsCouldSeeHasNoEffect() {
    List<RequestImpact> impacts =
        impacts(
            true,
            new Event("m3", Fault.KILLED, 12_000, 13_000),
            new Event("m2", Fault.KILLED, 20_000, END_MS),
            new Event("m3", Fault.KILLED, 30_000, 30_000));

    assertThat(impacts)
        .map(impact -> impact.checked().orElseThrow().conclusion())
        .containsExactly(Conclusion.NO_EFFECT, Conclusion.EFFECT, Conclusion.TOO_SHORT);
    assertThat(impacts.get(0).unmeasuredSeconds()).isNull();
  }

  private static StepEffect.Check gap(RequestImpact impact) {
    return impact.checked().orElseThrow().check(StepEffect.Figure.GAP_MS);
  }

  private static List<RequestImpact> impacts(boolean audited, Event... events) {
    RequestLog log = new RequestLog();
    RequestLog audit = new RequestLog();
    QuorumHistory history = new QuorumHistory();
    for (int ms = 0; ms < END_MS; ms += 10) {
      Map<String, Fault> faults = faultsAt(ms, events);
      log.add("m2", ms * MS, outcome("m2", faults), 2 * MS);
      if (ms % 100 == 0) {
        poll(history, faults, ms);
        if (audited) {
          String member = MEMBERS.get(ms / 100 % MEMBERS.size());
          audit.add(member, ms * MS, outcome(member, faults), 2 * MS);
        }
      }
    }
    log.markUnmeasured(history.quorums(), audit, END_MS * MS);
    List<StepRecord> steps =
        Stream.of(events)
            .map(
                event ->
                    new StepRecord(
                        "event",
                        "what",
                        null,
                        event.fromMs() * MS,
                        event.fromMs() * MS,
                        null,
                        null,
                        null))
            .toList();
    return new StepImpacts(steps, List.of(), END_MS * MS, Duration.ZERO)
        .measure(Map.of(new RequestKind(Operation.PUT, null), log), new TreeMap<>()).stream()
            .map(step -> step.impacts().get(0))
            .toList();
  }

  private static Map<String, Fault> faultsAt(int ms, Event... events) {
    return Stream.of(events)
        .filter(event -> event.fromMs() <= ms && ms < event.toMs())
        .collect(Collectors.toMap(Event::member, Event::fault));
  }

  private static Outcome outcome(String member, Map<String, Fault> faults) {
    return faults.size() > 1 || faults.containsKey("m1") || faults.containsKey(member)
        ? Outcome.UNAVAILABLE
        : Outcome.OK;
  }

  private static void poll(QuorumHistory history, Map<String, Fault> faults, int ms) {
    for (String member : MEMBERS) {
      Fault fault = faults.get(member);
      if (fault != Fault.PAUSED) {
        String id = fault == Fault.KILLED ? "" : member;
        List<String> errors = fault == Fault.CUT_OFF ? List.of("etcdserver: no leader") : List.of();
        history.note(
            new MemberStatus(
                member,
                "",
                id,
                "3.5.16",
                "m1".equals(member),
                false,
                2,
                1,
                1,
                0,
                0,
                errors,
                null,
                null),
            MEMBERS.size(),
            ms * MS);
      }
    }
  }
}
