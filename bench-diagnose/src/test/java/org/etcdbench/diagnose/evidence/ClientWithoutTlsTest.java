package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.diagnose;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.resource;

import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientWithoutTlsTest {
  private static final String TIMED_OUT = "a:2379 is unhealthy: context deadline exceeded\n";

  private static boolean advisesTls(String... files) throws Exception {
    return diagnose(files).problems().get(0).advice().contains("--cacert, --cert and --key");
  }

  @Test
  void advisesTlsFirstIfEveryMemberTimedOutWithoutIt() throws Exception {
    Problem problem = diagnose(resource("client-without-tls.txt")).problems().get(0);

    assertThat(problem.code()).isEqualTo("member-down");
    assertThat(problem.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(problem.advice()).containsSubsequence("https://", "--cacert", "log");
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', true",
    "'', https://, false",
    "--cacert ca.pem, '', false",
    "--cacert ca.pem, http://, true",
    "--cluster, http://, false"
  })
  void advisesTlsOnlyIfTheCommandMayLackIt(String options, String scheme, boolean advised)
      throws Exception {
    assertThat(advisesTls("$ etcdctl endpoint health " + options + "\n" + scheme + TIMED_OUT))
        .isEqualTo(advised);
  }

  @ParameterizedTest
  @CsvSource({
    "<nil>, connection closed, true",
    "<nil>, error reading server preface: EOF, true",
    "<nil>, transport: connection refused, false",
    "<nil>, transport: no route to host, false",
    "'''192.0.2.11:2379''', context deadline exceeded, false"
  })
  void advisesTlsOnlyIfTheReasonAllowsIt(String peer, String reason, boolean advised)
      throws Exception {
    String logged =
        "{\"caller\":\"v3/retry_interceptor.go:68\",\"target\":\"passthrough:///a:2379\",\"peer\":\"Peer{Addr: %s}\",\"error\":\"%s\"}\n";

    assertThat(advisesTls(logged.formatted(peer, reason) + TIMED_OUT)).isEqualTo(advised);
  }

  @Test
  void doesNotAdviseTlsAfterACertificateWasExported() throws Exception {
    assertThat(
            advisesTls("$ export ETCDCTL_CACERT=ca.pem\n$ etcdctl endpoint health\n" + TIMED_OUT))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s://b:2379 is healthy: took = 1ms",
        "a1, started, a, https://a:2380, %s://a:2379, false"
      })
  void advisesTlsUnlessOtherOutputShowsAMemberWithoutIt(String other) throws Exception {
    assertThat(advisesTls(other.formatted("https"), TIMED_OUT)).isTrue();
    assertThat(advisesTls(other.formatted("http"), TIMED_OUT)).isFalse();
  }
}
