package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FewConnectionsTest {
  @ParameterizedTest
  @CsvSource({
    "3, 3, all, 1, true",
    "3, 3, m2, 6, true",
    "3, 1, all, 6, true",
    "7, 7, followers, 3, true",
    "3, 3, followers, 2, false",
    "7, 7, all, 4, false",
    "1, 1, all, 1, false"
  })
  void warnsOnlyIfAQuorumCanLackClients(
      int members, int endpoints, String target, int conns, boolean warns) throws ProfileException {
    String profile =
        "{ members: "
            + members
            + ", scenarios: [{ operation: put, rate: 100, target: "
            + target
            + ", conns: "
            + conns
            + " }] }";
    Plan plan = Profiles.parse("few.yaml", profile, List.of(), MemberNames.ours());

    assertThat(FewConnections.warning(plan, endpoints).isPresent()).isEqualTo(warns);
  }
}
