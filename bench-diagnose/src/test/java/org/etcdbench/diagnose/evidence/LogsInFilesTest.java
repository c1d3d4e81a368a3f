package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.diagnose;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.time.Time;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.LogFault;
import org.etcdbench.diagnose.log.result.LoggedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs among other text, joined, repeated and in bundles. */
class LogsInFilesTest {
  private static final String OTHER =
      "I0203 10:00:00.000001 1 controller.go:12] synced\n".repeat(50);

  private static String line(String time, String level, String message, String id) {
    return "{\"level\":\"%s\",\"ts\":\"2024-02-03T%sZ\",\"caller\":\"etcdserver/server.go:1\",\"msg\":\"%s\",\"took\":\"2s\",\"local-member-id\":\"%s\"}\n"
        .formatted(level, time, message, id);
  }

  private static String slowLog(String id) {
    return line("10:00:00", "warn", "slow fdatasync", id)
        + line("10:01:00", "warn", "slow fdatasync", id);
  }

  private static LogAnalysis logs(String... files) throws Exception {
    return Objects.requireNonNull(diagnose(files).logs());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"level\":\"info\",\"caller\":\"membership/cluster.go:1\",\"msg\":\"added member\"}",
        "{\"level\":\"info\",\"logger\":\"raft\",\"msg\":\"became follower\"}",
        "{\"log\":\"{\\\"level\\\":\\\"info\\\",\\\"caller\\\":\\\"embed/etcd.go:1\\\",\\\"msg\\\":\\\"x\\\"}\\n\"}",
        "2025-03-05 10:00:09.000000 I | rafthttp: started peer",
        "raft2025/03/05 10:00:09 INFO: a1 became follower",
        "Mar  5 10:00:09 node etcd[12]: ready to serve client requests",
        "Mar  5 10:00:09 node systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE",
        "wal: sync duration of 2.1s, expected less than 1s",
        "panic: oops\n\ngoroutine 1 [running]:\ngo.etcd.io/etcd/server/v3/etcdserver.NewServer()"
      })
  void findsALogOfEachFormatFarIntoAFile(String log) throws Exception {
    Diagnoser diagnoser = new Diagnoser(Time.SYSTEM);

    diagnoser.readBundled("bundle/messages", bytes(OTHER + log + "\n" + OTHER));

    assertThat(Objects.requireNonNull(diagnoser.finish(Optional.empty()).logs()).members())
        .hasSize(1);
  }

  @Test
  void joinedLogsAreSplitByIdAndARepeatedOneCountsOnce() throws Exception {
    LogAnalysis joined = logs(slowLog("a1") + slowLog("b2") + slowLog("a1"), slowLog("b2"));

    assertThat(joined.members()).extracting(LoggedMember::name).containsExactly("f0", "f0 #2");
    assertThat(joined.count(LogCount.SLOW_SYNCS)).isEqualTo(4);
    assertThat(joined.faults()).isEmpty();
  }

  @Test
  void aCommandNamesTheMemberOfItsLog() throws Exception {
    assertThat(
            logs("$ kubectl logs -n kube-system etcd-0\n"
                    + slowLog("a1")
                    + "[me@jump ~]$ ssh -p 22 root@node-2 journalctl -o cat\n"
                    + slowLog("b2"))
                .members())
        .extracting(LoggedMember::name)
        .containsExactly("etcd-0", "node-2");
  }

  @ParameterizedTest
  @CsvSource({
    "true, 'Feb  3 10:05:00', 2024-02-03T10:05:00Z",
    "false, 'Dec 31 23:59:00', 2023-12-31T23:59:00Z",
    "true, 'Feb 29 10:05:00', 2024-02-29T10:05:00Z"
  })
  void aLineWithoutAYearTakesThatOfItsNeighbor(boolean after, String time, Instant expected)
      throws Exception {
    String dated =
        "Feb  3 10:00:00 node etcd[12]: " + line("10:00:00", "info", "saved snapshot", "a1");
    String crash =
        time + " node systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL\n";

    assertThat(logs(after ? dated + crash : crash + dated).faults().get(0).members().get(0).last())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"1, 10:30:00, true", "1, 09:30:00, false", "3, 10:30:00, false"})
  void aCrashIsOverIfThePodServedLaterAndItIsNoLoop(int crashes, String served, boolean over)
      throws Exception {
    String previous =
        IntStream.range(0, crashes)
            .mapToObj(i -> line("10:0" + i + ":00", "fatal", "failed", "a1"))
            .collect(Collectors.joining());
    Diagnoser diagnoser = new Diagnoser(Time.SYSTEM);

    diagnoser.readBundled(
        "x/pods/etcd-0/etcd/logs/current.log",
        bytes(line(served, "info", "ready to serve client requests", "a1")));
    diagnoser.readBundled("x/pods/etcd-0/etcd/logs/previous.log", bytes(previous));

    LogAnalysis logs = Objects.requireNonNull(diagnoser.finish(Optional.empty()).logs());
    assertThat(logs.members()).extracting(LoggedMember::name).containsExactly("etcd-0");
    assertThat(logs.faults()).extracting(LogFault::over).containsExactly(over);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "panic: page 7 already freed\n\ngoroutine 1 [running]:\ngo.etcd.io/bbolt.(*freelist).free()",
        "2025-03-05 10:00:09.000000 C | op-mon: no space left on device",
        "{\"level\":\"fatal\",\"caller\":\"cmd/main.go:1\",\"msg\":\"out of memory\"}",
        "| ID | NAME |\n| 1 | a | b |\nweb:8080 is unhealthy: timeout\nmain.go:12, 34",
        "etcd_request_duration_seconds_count 3\nprocess_open_fds 99\nprocess_max_fds 100",
        "[{\"name\":\"a\",\"health\":\"bad\"}]",
        "\0\0\0\4\0\0 2025-03-05 10:00:09.000000 C | wal: crc mismatch"
      })
  void aBundledFileOfAnotherProgramIsSkipped(String text) throws Exception {
    Diagnoser diagnoser = new Diagnoser(Time.SYSTEM);

    diagnoser.readBundled("etcd-case/other.log", bytes(text));

    assertThat(diagnoser.hasEvidence()).isFalse();
    assertThat(diagnoser.finish(Optional.empty()).skipped()).hasSize(1);
  }

  private static InputStream bytes(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }
}
