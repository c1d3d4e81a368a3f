package org.etcdbench.diagnose.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.diagnose.fault.Severity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpeedRulesTest {
  private final Conclusions found = new Conclusions();

  /** The leader, m1, and a follower for each round trip, all with fast disks. */
  private void check(String roundTripsMs) {
    List<MemberSpeeds.Member> members = new ArrayList<>(List.of(member(1, Optional.empty())));
    for (String ms : roundTripsMs.split(" ", -1)) {
      members.add(member(members.size() + 1, Optional.of(Double.valueOf(ms))));
    }
    new SpeedRules(new MemberSpeeds(members, true, false), found).check();
  }

  private static MemberSpeeds.Member member(int number, Optional<Double> roundTripMs) {
    return new MemberSpeeds.Member(
        "m" + number, number == 1, 1, Optional.empty(), Optional.empty(), roundTripMs);
  }

  @ParameterizedTest
  @CsvSource({"1 1 1 40, NOTE, m5", "1 40 40 40, WARNING, m3 m4 m5", "40 40, WARNING, m2 m3"})
  void farMembersAreAWarningOnlyIfTheQuorumNeedsThem(
      String roundTripsMs, Severity severity, String far) {
    check(roundTripsMs);

    assertThat(found.problems())
        .extracting(Problem::code, Problem::severity, one -> String.join(" ", one.members()))
        .containsExactly(tuple("slow-network", severity, far));
  }

  @Test
  void roundTripsBetweenZonesAreNoProblem() {
    check("0.2 2 2 6");

    assertThat(found.problems()).isEmpty();
    assertThat(found.facts()).hasSize(1);
  }

  @Test
  void theSizesOfTheStatusAndOfTheMetricsAreOneFact() {
    new SpaceRules(Source.STATUS, found).compare(Map.of("m1", 262_000L, "m2", 270_000L));
    new SpaceRules(Source.METRICS, found).compare(Map.of("m1", 229_000L, "m2", 238_000L));

    assertThat(found.facts()).hasSize(1);
  }
}
