package org.etcdbench.cli;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command that failed against etcd counts until a success of the same kind follows. */
class DiagnoseFailedCommandsTest {
  private static final String TIMEOUT = "Error: context deadline exceeded";
  private static final String RETRY =
      "{\"level\":\"warn\",\"ts\":\"2026-03-04T10:00:00.1Z\",\"logger\":\"etcd-client\",\"caller\":\"v3/retry_interceptor.go:63\",\"msg\":\"retrying of unary invoker failed\",\"target\":\"etcd-endpoints://0xc0/%s\",\"error\":\"%s\"}\n";
  private static final String REFUSED =
      "rpc error: code = DeadlineExceeded desc = transport: Error while dialing: connection refused";

  /** The parts of which the tests make transcripts. Those of failures end with "!". */
  private static final Map<String, String> PARTS =
      Map.ofEntries(
          entry(
              "status",
              "$ etcdctl endpoint status\nhttp://a:2379, a1, 3.5.30, 20 MB, true, false, 4, 90, 90, "),
          entry(
              "health",
              "$ etcdctl endpoint health\nhttp://a:2379 is healthy: successfully committed proposal: took = 2ms"),
          entry(
              "list",
              "$ etcdctl member list\na1, started, m1, http://a:2380, http://a:2379, false"),
          entry("list!", "$ etcdctl member list\n" + TIMEOUT),
          entry("put", "$ etcdctl put a 1\nOK"),
          entry("put-json", "$ etcdctl put a 1 -w json\n{\"header\":{\"revision\":7}}"),
          entry("put-silent", "$ etcdctl put a 1 2>/dev/null"),
          entry("put!", "$ etcdctl --user root:hunter2 put a 1\n" + TIMEOUT),
          entry("pod-put", "$ kubectl exec etcd-0 -- etcdctl put a 1\nOK"),
          entry("pod-put!", "$ kubectl exec etcd-0 -- etcdctl put a 1\n" + TIMEOUT),
          entry("alias-put!", "$ e put a 1\n" + RETRY.formatted("a:2379", "EOF") + "Error: EOF"),
          entry("refused-a!", "$ etcdctl put a 1\n" + RETRY.formatted("a:2379", REFUSED) + TIMEOUT),
          entry("refused-b!", "$ etcdctl put a 1\n" + RETRY.formatted("b:2379", REFUSED) + TIMEOUT),
          entry(
              "no-endpoints!",
              "$ etcdctl put a 1\n" + RETRY.formatted("127.0.0.1:2379", REFUSED) + TIMEOUT),
          entry("full!", "$ etcdctl put a 1\nError: etcdserver: mvcc: database space exceeded"),
          entry("exit-code", "$ etcdctl del a 2>/dev/null; echo $?\n1"),
          entry("chain!", "$ etcdctl endpoint status && etcdctl put a 1\n" + TIMEOUT),
          entry("del", "$ etcdctl del a\n1"),
          entry("get", "$ etcdctl get a\na\n1"),
          entry("get-missing", "$ etcdctl get b\n$ clear"),
          entry("get-local", "$ etcdctl get a --consistency=s\na\n1"),
          entry("get!", "$ etcdctl get a\nError: etcdserver: no leader"),
          entry("pasted!", "Error: etcdserver: something new"),
          entry(
              "defrag-a",
              "$ etcdctl defrag\nFinished defragmenting etcd member[http://a:2379]. took 1s"),
          entry("defrag-b", "Finished defragmenting etcd member[http://b:2379]"),
          entry(
              "defrag-a!",
              "$ etcdctl defrag\nFailed to defragment etcd member[http://a:2379]. took 5s. (context deadline exceeded)"),
          entry("check", "$ etcdctl check perf\nPASS: Throughput is 150 writes/s\nPASS"),
          entry(
              "check!",
              "$ etcdctl check perf\nPASS: Throughput is 150 writes/s\nStddev too high: 0.2s\nFAIL"),
          entry("check-large!", "$ etcdctl check perf --load=l\nFAIL: too many errors\nFAIL"),
          entry("snapshot", "$ etcdctl snapshot save s.db\nSnapshot saved at s.db"),
          entry(
              "snapshot!",
              "$ etcdctl snapshot save s.db\nError: rpc error: code = Unavailable desc = EOF"),
          entry("pods", "$ kubectl get pods\nNAME   READY"),
          entry("pods!", "$ kubectl get pods\nError from server: etcdserver: leader changed"),
          entry("apply", "$ kubectl apply -f a.yaml\ndeployment.apps/a configured"),
          entry(
              "apply!",
              "$ kubectl apply -f a.yaml\nError from server: error when applying patch:\n{\"data\":\"hunter2\"}\nfor: \"a.yaml\": etcdserver: request timed out"),
          entry(
              "join",
              "# kubeadm join\nThis node has joined the cluster and a new control plane instance was created:"),
          entry(
              "join!",
              "# kubeadm join\nerror execution phase check-etcd: error syncing endpoints with etcd: EOF"));

  @TempDir private Path directory;

  private JsonNode diagnose(String parts) throws IOException {
    return Diagnoses.json(
        directory, Stream.of(parts.split(" ")).map(PARTS::get).collect(Collectors.joining("\n")));
  }

  @ParameterizedTest
  @CsvSource({
    "put!, failed-requests",
    "status put!, failed-requests",
    "put put!, failed-requests",
    "put! list status health get pods, failed-requests",
    "put! put-silent status, failed-requests",
    "put! exit-code, failed-requests",
    "chain! status health, failed-requests",
    "pod-put! status, failed-requests",
    "pod-put! put, failed-requests",
    "alias-put! status, failed-requests",
    "refused-b! status, failed-requests",
    "get! status get-local, failed-requests",
    "pasted! list status, failed-requests",
    "status pasted! status, failed-requests",
    "status list!, failed-requests",
    "defrag-a! defrag-b status health put, maintenance-failed",
    "check! status health put, slow-requests",
    "check-large! check, slow-requests",
    "snapshot! status, failed-requests",
    "pods! status, failed-requests",
    "apply! pods, failed-requests",
    "join! status health, failed-requests"
  })
  void aFailureIsAWarningUnlessASuccessOfItsKindFollows(String parts, String code)
      throws IOException {
    JsonNode json = diagnose(parts);

    assertThat(Diagnoses.problems(json)).isEqualTo("warning " + code);
    assertThat(json.toString()).doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "put! put! put",
        "put! put-json",
        "put! del",
        "put! apply",
        "put! check",
        "pod-put! pod-put",
        "alias-put! put",
        "refused-a! status",
        "no-endpoints! list",
        "get! get",
        "get! get-missing",
        "get! health",
        "pasted! health",
        "defrag-a! defrag-a",
        "check! check",
        "snapshot! snapshot",
        "pods! pods",
        "apply! apply",
        "join! join"
      })
  void aFailureIsANoteAfterASuccessOfItsKind(String parts) throws IOException {
    JsonNode json = diagnose(parts);

    assertThat(Diagnoses.problems(json)).isEqualTo("note resolved");
    assertThat(json.path("unrecognized")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"list! list, ''", "full! put status, ''", "status full! del, critical quota"})
  void aQueryOrAFullDatabaseEndsWithWhatItPrevented(String parts, String problems)
      throws IOException {
    assertThat(Diagnoses.problems(diagnose(parts))).isEqualTo(problems);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcdctl put a             | Error: put command needs 1 argument and input from stdin or 2 arguments
          etcdctl pot a 1           | Error: unknown command "pot" for "etcdctl"
          etcdctl get a --prefx     | Error: unknown flag: --prefx
          etcdctl --cacert x get a  | Error: open x: no such file or directory
          etcdctl member remove 12  | Error: etcdserver: member not found
          etcdctl compact 99999     | Error: etcdserver: mvcc: required revision is a future revision
          etcdctl --user a:b get a  | Error: etcdserver: authentication failed, invalid user ID or password
          kubectl get pod etcd      | Error from server (NotFound): pods "etcd" not found
          kubeadm join              | error execution phase preflight: couldn't validate the identity of the API Server
          helm install a            | Error: context deadline exceeded
          """)
  void aMistakeOrTheErrorOfAnotherProgramIsNoProblem(String command, String error)
      throws IOException {
    JsonNode json =
        Diagnoses.json(directory, PARTS.get("status") + "\n$ " + command + "\n" + error);

    assertThat(json.path("problems")).isEmpty();
  }

  @Test
  void theErrorOfAStartScriptBelongsToTheLogButThatOfAnEarlierCommandDoesNot() throws IOException {
    String log = "\n" + Diagnoses.line(0, "info", "ready to serve client requests", "");

    assertThat(Diagnoses.json(directory, TIMEOUT + log).path("problems")).isEmpty();
    assertThat(
            Diagnoses.problems(
                Diagnoses.json(directory, PARTS.get("put!") + "\n$ journalctl -u etcd" + log)))
        .isEqualTo("warning failed-requests");
  }

  @Test
  void theLoggedRefusalOfAMistypedMemberIdIsHarmless() throws IOException {
    String log =
        Diagnoses.line(
            0,
            "error",
            "Validation on configuration change failed",
            "'error':'membership: ID not found'");

    assertThat(Diagnoses.json(directory, log).path("unrecognized")).isEmpty();
  }

  @Test
  void aTimeoutInAnUnrelatedFileOfABundleDoesNotCount() throws IOException {
    Files.writeString(directory.resolve("app.log"), TIMEOUT);
    Files.writeString(directory.resolve("status.txt"), PARTS.get("status"));

    assertThat(DiagnoseCommandTest.json(directory.toString()).path("problems")).isEmpty();
  }
}
