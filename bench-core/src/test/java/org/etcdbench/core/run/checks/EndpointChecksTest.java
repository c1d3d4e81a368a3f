package org.etcdbench.core.run.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.scenario.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointChecksTest {

  private static MemberStatus member(String name, String scheme, String version) {
    return ResultParts.member(name, scheme + "://" + name + ":2379", name)
        .with(MemberStatus::version, version)
        .with(MemberStatus::leader, name.equals("m1"))
        .build();
  }

  @ParameterizedTest
  @CsvSource({
    "https, 3.4.24, false", "https, 3.4.25, true", "https, 3.5.7, false", "https, 3.5.8, true",
    "https, 3.6.0-rc.1, true", "https, 3.3.27, false", "https, '', false", "http, 3.5.16, false"
  })
  void reportsASharedPortOnlyOverTlsAndForVersionsWithTheFlag(
      String scheme, String version, boolean reported) {
    assertThat(
            EndpointChecks.sharedTlsPort(List.of(member("m1", scheme, version)), url -> true, false)
                .isPresent())
        .isEqualTo(reported);
  }

  @Test
  void namesTheFlagAndTheMembersThatStillShareTheirPort() {
    List<MemberStatus> members =
        List.of(member("m1", "https", "3.5.16"), member("m2", "https", "3.5.16"));

    assertThat(EndpointChecks.sharedTlsPort(members, url -> false, false)).isEmpty();
    assertThat(EndpointChecks.sharedTlsPort(members, url -> url.getHost().equals("m2"), false))
        .contains(
            new Finding(
                Finding.Code.SHARED_TLS_PORT,
                "one TLS port serves both gRPC and HTTP on m2, which limits throughput; separate them with etcd's --listen-client-http-urls"));
  }

  @Test
  void namesTheMembersOfTheTargetThatHaveNoEndpoint() {
    ClusterSnapshot cluster =
        new ClusterSnapshot(
            null,
            List.of(member("m2", "http", "3.5.16")),
            List.of(member("m3", "http", "3.5.16"), member("m1", "http", "3.5.16")),
            null,
            null,
            null,
            "");

    assertThat(EndpointChecks.leftOut(Target.ALL, cluster).orElseThrow().message())
        .startsWith("no requests were sent to m1, m3,");
    assertThat(EndpointChecks.leftOut(Target.FOLLOWERS, cluster).orElseThrow().message())
        .startsWith("no requests were sent to m3,");
    assertThat(EndpointChecks.leftOut(Target.of("m2"), cluster)).isEmpty();
  }
}
