package org.etcdbench.diagnose.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnexplainedLinesTest {
  private static final String WAITING = "failed to publish local member to cluster through raft";
  private static final String AWAY = "failed to reach the peer URL";
  private static final String TIMEOUT = "Failed to get etcd status: context deadline exceeded";

  private static List<String> significant(String... lines) throws Exception {
    return Lines.analyze(lines).otherWarnings().stream()
        .filter(LogAnalysis.Warning::significant)
        .map(LogAnalysis.Warning::message)
        .toList();
  }

  private static String warnings(String message, double stepSec, int count) {
    return Lines.every(stepSec, count, sec -> Lines.json(sec, message, ""));
  }

  @ParameterizedTest
  @CsvSource({"info, 9, 0", "warn, 2, 0", "warn, 3, 1", "error, 1, 1"})
  void anUnknownMessageIsSignificantAsAnErrorOrARepeatedWarning(
      String level, int lines, int expected) throws Exception {
    assertThat(significant(Lines.every(600, lines, sec -> Lines.leveled(level, sec, "new", ""))))
        .hasSize(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "found different compact revision values from remote peer",
        "--experimental-initial-corrupt-check is deprecated in v3.6",
        "rejected connection on client endpoint: EOF",
        "failed to apply request: lease not found"
      })
  void aHarmlessWarningIsNeverSignificant(String message) throws Exception {
    assertThat(significant(warnings(message, 5, 500))).isEmpty();
  }

  @Test
  void aWarningThatEachMemberLogsOnceIsNotRepeated() throws Exception {
    byte[] log = Lines.log(Lines.json(1, "new", ""));

    assertThat(Lines.analyze(log, log, log).unusualWarnings())
        .hasSize(1)
        .noneMatch(LogAnalysis.Warning::significant);
  }

  @Test
  void theLevelRanksBeforeTheCount() throws Exception {
    String error = Lines.leveled("error", 20, "worse", "");

    assertThat(
            significant(
                warnings("bad", 1, 9), error, error, Lines.k3s("fatal", 21, "etcd is gone")))
        .containsExactly("etcd is gone", "worse", "bad");
  }

  @ParameterizedTest
  @CsvSource({"5, 40, 0", "5, 3600, 1", "60, 420, 1"})
  void waitingForTheClusterIsHarmlessOnlyIfTheMemberSoonServes(
      int lines, int readySec, int expected) throws Exception {
    assertThat(significant(warnings(WAITING, 7, lines))).containsExactly(WAITING);
    assertThat(significant(warnings(WAITING, 7, lines), Lines.ready(readySec))).hasSize(expected);
  }

  @ParameterizedTest
  @CsvSource({"4, 3, 0", "20, 3, 1", "0.1, 200, 1"})
  void aPeerThatDoesNotReturnIsSignificantIfTheWarningsPersist(
      double stepSec, int lines, int expected) throws Exception {
    assertThat(significant(warnings(AWAY, stepSec, lines))).hasSize(expected);
    assertThat(significant(warnings(AWAY, stepSec, lines), Lines.info(45, "peer became active")))
        .isEmpty();
  }

  @Test
  void aYearOfDailyRestartsHasNothingSignificant() throws Exception {
    String log =
        Lines.every(
            86_400,
            365,
            sec ->
                String.join(
                    "\n",
                    Lines.json(sec, "simple token is not cryptographically signed", ""),
                    Lines.json(sec + 1, AWAY, ""),
                    Lines.json(sec + 7, WAITING, ""),
                    Lines.ready(sec + 9),
                    Lines.info(sec + 80_000, "received signal; shutting down"),
                    Lines.leveled("error", sec + 80_000, "interrupted", "")));

    assertThat(significant(log)).isEmpty();
    assertThat(Lines.analyze(log).faults()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | time="2025-03-05T10:09:00Z" level=error msg="Failed to save etcd snapshot: no space left on device"
          1 | time="2025-03-05T10:09:00Z" level=error msg=failed error="etcdserver: request timed out"
          1 | FATA[0003] etcd cluster join failed: duplicate node name found
          1 | E0305 10:09:00.000000     812 status.go:71] an error: etcdserver: request timed out
          1 | Mar 05 10:09:00 cp1 systemd[1]: etcd.service: start operation timed out. Terminating.
          0 | time="2025-03-05T10:09:00Z" level=error msg="Failed to pull an image on node etcd-1"
          0 | time="2025-03-05T10:09:00Z" level=info msg="Saving etcd snapshot"
          0 | time="2025-03-05T10:09:00Z" level=fatal msg="etcd stopped: context canceled"
          0 | Mar 05 10:09:00 cp1 shop[7]: {"level":"fatal","caller":"shop/main.go:7","msg":"no stock"}
          """)
  void theErrorOfAnotherProgramCountsOnlyIfItIsAboutEtcd(int expected, String line)
      throws Exception {
    assertThat(significant(Lines.ready(0), line)).hasSize(expected);
    LogAnalysis logs = Lines.analyze(Lines.ready(0), line);
    assertThat(logs.faults()).isEmpty();
    assertThat(logs.members()).hasSize(1);
  }

  @Test
  void theTimeoutsOfK3sAtItsStartAreHarmlessOnceEtcdIsReady() throws Exception {
    String timeout = Lines.k3s("error", 15, TIMEOUT);

    assertThat(significant(timeout)).containsExactly(TIMEOUT);
    assertThat(significant(timeout, Lines.ready(20))).isEmpty();
    assertThat(significant(timeout, Lines.k3s("info", 20, "etcd data store connection OK")))
        .isEmpty();
  }

  @Test
  void aShutdownDoesNotExplainTheFailureOfTheNextStart() throws Exception {
    assertThat(
            significant(
                "Mar 05 10:00:01 cp1 etcd[7]: " + Lines.info(1, "received signal; shutting down"),
                "Mar 05 10:00:02 cp1 systemd[1]: Failed to start etcd.service."))
        .hasSize(1);
  }

  @Test
  void anErrorFromAnUnknownFileIsEtcdsIfItsStackIs() throws Exception {
    String stack = "\"stacktrace\":\"go.etcd.io/etcd/server/v3/other.Run\"";

    assertThat(
            significant(Lines.leveled("error", 1, "new", stack).replace("etcdserver/", "other/")))
        .containsExactly("new");
  }

  @Test
  void manyClientsDoNotCountAsMembers() throws Exception {
    String clients =
        Lines.every(1, 2000, i -> "[pod/app-" + i + "/app] " + Lines.k3s("error", 1, TIMEOUT));

    LogAnalysis logs = Lines.analyze(clients, Lines.ready(2));

    assertThat(logs.members()).hasSize(1);
    assertThat(logs.unusualWarnings())
        .extracting(LogAnalysis.Warning::count)
        .containsExactly(2000L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://root:hidden@db:2379",
        "--token=hidden",
        "password=\"a hidden\"",
        "ETCD_ROOT_PASSWORD=hidden"
      })
  void secretsInErrorsAreNotQuoted(String secret) throws Exception {
    String error = "\"error\":" + Lines.quoted(secret);
    LogAnalysis logs =
        Lines.analyze(
            Lines.k3s("error", 1, "etcd refused " + secret),
            Lines.leveled("error", 2, "new", error),
            Lines.leveled("fatal", 3, "discovery failed", error));

    assertThat(logs.unusualWarnings()).hasSize(2);
    assertThat(logs.toString()).doesNotContain("hidden");
  }

  @ParameterizedTest
  @CsvSource({"0.001, 0", "5, 1", "600, 1"})
  void aFailureIsSignificantFromItsSecondOccasion(double stepSec, int expected) throws Exception {
    assertThat(significant(warnings("failed to purge a file", stepSec, 2))).hasSize(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "Failed to test data store connection, 1, 0",
    "Failed to test data store connection, 2, 1",
    "Failed to test data store connection, 200, 1",
    "Waiting to retrieve etcd cluster member list, 2, 1"
  })
  void aRepeatedFailureThatK3sLogsAsInfoIsSignificant(String message, int lines, int expected)
      throws Exception {
    String failure = message + ": context deadline exceeded";

    assertThat(significant(Lines.every(15, lines, sec -> Lines.k3s("info", (int) sec, failure))))
        .hasSize(expected);
  }
}
