package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.diagnose;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.serious;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import org.etcdbench.diagnose.rules.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientErrorsTest {
  private static final String TIMEOUT = "context deadline exceeded";
  private static final String UNHEALTHY =
      " is unhealthy: failed to commit proposal: " + TIMEOUT + "\n";

  /** The line that etcdctl logs if it has no connection. */
  private static String logged(String target, String error) {
    return JsonNodeFactory.instance
            .objectNode()
            .put("level", "warn")
            .put("caller", "v3/retry_interceptor.go:68")
            .put("target", "etcd-endpoints://0xc0/" + target)
            .put("peer", "Peer{Addr: <nil>, LocalAddr: <nil>, AuthInfo: <nil>}")
            .put("method", "/etcdserverpb.Maintenance/Status")
            .put(
                "error",
                "rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = \""
                    + error
                    + "\"")
        + "\n";
  }

  private static String noStatus(String endpoint) {
    return "Failed to get the status of endpoint " + endpoint + " (" + TIMEOUT + ")\n";
  }

  private static List<String> evidence(String output) throws Exception {
    return diagnose(output).problems().stream().flatMap(one -> one.sentences().stream()).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dial tcp b:2379: connect: connection refused",
        "dial tcp 192.0.2.12:2379: connect: no route to host",
        "x509: certificate has expired"
      })
  void onlyTheFailedStatusGetsTheReasonIfTheTargetIsTheFirstEndpoint(String reason)
      throws Exception {
    assertThat(
            evidence(
                logged("a:2379", "transport: " + reason)
                    + noStatus("b:2379")
                    + noStatus("c:2379")
                    + "a:2379"
                    + UNHEALTHY))
        .containsExactlyInAnyOrder(
            "b:2379: " + reason + ".", "c:2379: " + TIMEOUT + ".", "a:2379: " + TIMEOUT + ".");
  }

  @Test
  void concurrentHealthChecksGetTheReasonsOfTheirTargets() throws Exception {
    String output =
        logged("b:2379", "error reading server preface: remote error: tls: bad certificate")
            + logged("a:2379", "transport: x509: certificate has expired")
            + "https://a:2379"
            + UNHEALTHY
            + "https://b:2379"
            + UNHEALTHY;

    assertThat(diagnose(output).problems())
        .extracting(Problem::code, Problem::members)
        .containsExactly(
            tuple("certificate-expired", List.of("https://a:2379")),
            tuple("tls-rejected", List.of("https://b:2379")));
  }

  @Test
  void aLaterStatusEndsARefusedHealthCheck() throws Exception {
    assertThat(
            serious(
                diagnose(
                    logged("a:2379", "transport: connection refused")
                        + "a:2379"
                        + UNHEALTHY
                        + "a:2379, a1, 3.5.30, 20 MB, true, false, 4, 9, 9, \n")))
        .isEmpty();
  }

  @Test
  void aFailureStandsIfItsLoggedLineIsCut() throws Exception {
    assertThat(
            serious(diagnose(logged("a:2379", "").substring(0, 100) + "\n" + noStatus("a:2379"))))
        .containsExactly("member-down");
  }
}
