package org.etcdbench.diagnose.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.diagnose.rules.Conclusions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveMembersTest {
  @ParameterizedTest
  @CsvSource({"a1, a1, true", "a1, b2, false", "8e9e05c52164694d, 8e9e05c52164694d, false"})
  void runningMembersOutdateOnlyASnapshotWithTheirOwnId(String live, String saved, boolean same) {
    MemberEntry member =
        new MemberEntry(live, "a", List.of("http://a:2380"), List.of("http://a:2379"), false);
    Output list =
        new Output(
            Context.live(Instant.EPOCH), List.of(new Observation.Listed(member, true, null)));

    ClusterRules rules =
        new ClusterRules(List.of(list), List.of(), List.of(), Optional.empty(), new Conclusions());

    assertThat(rules.isLive(Set.of(saved))).isEqualTo(same);
  }
}
