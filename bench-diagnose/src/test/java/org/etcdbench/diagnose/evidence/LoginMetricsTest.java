package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.diagnose;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.resource;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.serious;

import org.etcdbench.diagnose.rules.ClusterDiagnosis;
import org.etcdbench.diagnose.rules.Evidence;
import org.etcdbench.diagnose.rules.Signal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginMetricsTest {
  /** An excerpt in which all logins lie in one bucket. */
  private static String logins(int count, double fromSec, double toSec) {
    return """
        grpc_server_handling_seconds_bucket{%1$s,le="%3$s"} 0
        grpc_server_handling_seconds_bucket{%1$s,le="%4$s"} %2$s
        grpc_server_handling_seconds_bucket{%1$s,le="+Inf"} %2$s
        grpc_server_handling_seconds_sum{%1$s} %5$s
        grpc_server_handling_seconds_count{%1$s} %2$s
        """
        .formatted(
            "grpc_method=\"Authenticate\",grpc_service=\"etcdserverpb.Auth\"",
            count,
            fromSec,
            toSec,
            count * toSec);
  }

  @Test
  void anExcerptWithSlowLoginsNamesAuthentication() throws Exception {
    ClusterDiagnosis diagnosis = diagnose(resource("slow-logins.txt"));

    assertThat(serious(diagnosis)).containsExactly("authentication");
    assertThat(diagnosis.problems().get(0).evidence())
        .extracting(Evidence::signal, Evidence::value)
        .containsExactly(tuple(Signal.LOGIN_P99_MS, 2500.0));
  }

  @ParameterizedTest
  @CsvSource({"0.1, 0.25, 0", "0.5, 1, 0", "1, 2.5, 1"})
  void loginsAreAProblemOnlyAboveOneSecond(double fromSec, double toSec, int problems)
      throws Exception {
    assertThat(diagnose(logins(100, fromSec, toSec)).problems()).hasSize(problems);
  }

  @Test
  void fewLoginsAreMissingEvidenceOnlyIfTheyWereSlow() throws Exception {
    ClusterDiagnosis slow = diagnose(logins(99, 1, 2.5));

    assertThat(slow.problems()).isEmpty();
    assertThat(slow.gaps()).anyMatch(gap -> gap.what().contains("logins"));
    assertThat(diagnose(logins(99, 0.1, 0.25)).gaps())
        .noneMatch(gap -> gap.what().contains("logins"));
  }

  @Test
  void theServiceOfAnotherProgramIsNoEvidence() throws Exception {
    assertThat(diagnose(logins(100, 1, 2.5).replace("etcdserverpb", "shop")).inputs()).isEmpty();
  }
}
