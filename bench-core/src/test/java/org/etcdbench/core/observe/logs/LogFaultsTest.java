package org.etcdbench.core.observe.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.log.LogAnalysis;
import org.etcdbench.core.result.log.LogCause;
import org.etcdbench.core.result.log.LogCause.Kind;
import org.etcdbench.core.result.log.LogFault;
import org.etcdbench.core.result.log.SlowRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogFaultsTest {
  private static LogAnalysis analyze(String... lines) throws Exception {
    return Lines.analyze(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
  }

  private static Stream<Kind> causes(LogAnalysis logs) {
    return logs.causes().stream().map(LogCause::kind);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          corruption          | ab12       | alarm raised                     | "alarm":"CORRUPT","from":"ab12"
          certificate-expired | 2025-01-02 | prober detected unhealthy status | "error":"x509: certificate has expired or is not yet valid: current time 2025-03-05T10:00:00Z is after 2025-01-02T03:04:05Z"
          tls-rejected        | 1 client   | rejected connection              | "remote-addr":"192.0.2.1:5","error":"x509: certificate signed by unknown authority"
          cluster-mismatch    | cc22       | request cluster ID mismatch      | "local-member-cluster-id":"cc11","remote-peer-cluster-id":"cc22"
          few-files           | 4096       | 80% of file descriptors are used | "used":4000,"limit":4096
          snapshot-failed     | 3.2 GB     | failed to send database snapshot | "remote-peer-id":"b2","size":"3.2 GB","error":"EOF"
          clock-drift         | 1m5s       | prober found high clock drift    | "remote-peer-id":"b2","clock-drift":"1m5.3s"
          disk-full           | disk       | failed to write a snap file      | "error":"no space left on device"
          """)
  void findsAFaultWithItsDetailsBesideASlowRead(
      String code, String detail, String message, String fields) throws Exception {
    LogAnalysis logs = analyze(Lines.smallRead(1, "110ms"), Lines.json(2, message, fields));

    assertThat(logs.faults()).extracting(LogFault::code).containsExactly(code);
    assertThat(logs.faults().get(0).summary()).contains(detail);
    assertThat(causes(logs)).doesNotContain(Kind.PEERS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          panic: runtime error: invalid memory address => crash
          panic: tocommit(9) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost? => damaged-data
          fatal error: runtime: out of memory => out-of-memory
          Mar 05 10:00:09 cp1 systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL => crash
          2025-03-05 10:00:09.000000 C | etcdmain: member a1 has already been bootstrapped => membership-rejected
          2025-03-05 10:00:09.000000 W | rafthttp: the clock difference against peer b2 is too high [3.2s > 1s] => clock-drift
          """)
  void findsFaultsInLinesThatAreNotJson(String line, String code) throws Exception {
    assertThat(analyze(Lines.smallRead(1, "110ms"), line).faults())
        .extracting(LogFault::code)
        .containsExactly(code);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Mar 05 10:00:09 cp1 shop[7]: panic: nil map",
        "Mar 05 10:00:09 cp1 systemd[1]: etcd.service: Main process exited, code=killed, status=15/TERM",
        "2025-03-05 10:00:09.000000 I | embed: rejected connection from \"192.0.2.1:5\" (error \"EOF\", ServerName \"\")"
      })
  void otherProgramsAPlannedStopAndAPortProbeAreNoFault(String line) throws Exception {
    assertThat(analyze(Lines.smallRead(1, "110ms"), line).faults()).isEmpty();
  }

  @Test
  void anUnknownWarningKeepsItsFigures() throws Exception {
    assertThat(
            analyze(Lines.json(1, "something new", "\"peer\":\"b2\",\"bytes\":4711"))
                .otherWarnings())
        .extracting(LogAnalysis.Warning::example)
        .containsExactly("something new bytes=4711 peer=b2");
  }

  @ParameterizedTest
  @CsvSource({"6, WAITING", "8, WAITING", "9, UNCLEAR", "10, EXPENSIVE"})
  void theSizeOfAResponseBoundsItsCount(int bytes, SlowRequest.Cost cost) throws Exception {
    LogAnalysis logs =
        analyze(
            Lines.read(
                1,
                "200ms",
                Lines.LIST + "count_only:true ",
                "range_response_count:0 size:" + bytes),
            Lines.trace(
                    1, "200ms", "/registry/pods/shop/", "count revisions from in-memory index tree")
                .replace("range_end:x;", "range_end:x; response_revision:70000;"));

    assertThat(logs.requests().count(cost)).isEqualTo(1);
  }

  @Test
  void aPageThatIsNotFullIsNoLargeList() throws Exception {
    LogAnalysis logs =
        analyze(
            Lines.read(1, "200ms", Lines.LIST + "limit:500 ", "range_response_count:3 size:900"),
            Lines.trace(
                1, "200ms", "/registry/pods/shop/", "range keys from in-memory index tree"));

    assertThat(causes(logs)).containsExactly(Kind.UNEXPLAINED);
  }

  @ParameterizedTest
  @CsvSource({"2, UNEXPLAINED", "8, AUTHENTICATION"})
  void onlyManySlowLoginsAreACause(int logins, Kind cause) throws Exception {
    String[] lines =
        IntStream.range(0, logins)
            .mapToObj(i -> Lines.stats(i, "700ms", "Authenticate", "", -1, -1))
            .toArray(String[]::new);

    assertThat(causes(analyze(lines))).containsExactly(cause);
  }

  @ParameterizedTest
  @CsvSource({"120ms, UNEXPLAINED", "3s, LEASE_REVOCATIONS"})
  void onlyALongRevocationIsACause(String took, Kind cause) throws Exception {
    assertThat(
            causes(
                analyze(Lines.write(5, took, "lease_revoke:<id:7>"), Lines.smallRead(5, "110ms"))))
        .containsExactly(cause);
  }

  static Stream<Arguments> exports() {
    String line = Lines.sync(1, "2s");
    return Stream.of(
        Arguments.of("cp-2: " + line, "cp-2"),
        Arguments.of("2025-03-05T10:00:01Z {job=\"etcd\", pod=\"etcd-1\"} " + line, "etcd-1"),
        Arguments.of(
            "{\"labels\":{\"pod\":\"etcd-3\"},\"line\":" + Lines.quoted(line) + "}", "etcd-3"),
        Arguments.of(
            "Mar 05 10:00:01 c1 k0s[9]: time=\"2025-03-05 10:00:01\" level=info msg="
                + Lines.quoted(line)
                + " component=etcd",
            "c1"),
        Arguments.of("17;\"" + ("cp-4: " + line).replace("\"", "\"\"") + "\";\"x\"", "cp-4"));
  }

  @ParameterizedTest
  @MethodSource("exports")
  void readsTheMemberAndTheLineOfAnExport(String line, String member) throws Exception {
    assertThat(analyze(line).causes())
        .extracting(LogCause::kind, LogCause::member)
        .containsExactly(tuple(Kind.SLOW_DISK, member));
  }

  @Test
  void aLogWithTheNewestLineFirstGivesTheSameCauses() throws Exception {
    List<String> lines = new ArrayList<>(List.of(Lines.raft(0, "lost leader b2", 6)));
    IntStream.range(1, 300).mapToObj(Lines::campaign).forEach(lines::add);
    lines.add(Lines.raft(300, "elected leader b2", 7));
    List<LogCause> forwards = analyze(lines.toArray(String[]::new)).causes();

    Collections.reverse(lines);

    assertThat(analyze(lines.toArray(String[]::new)).causes()).isNotEmpty().isEqualTo(forwards);
  }
}
