package org.etcdbench.diagnose.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCause;
import org.etcdbench.diagnose.log.result.LogCause.Kind;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.LogFault;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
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
          SIGSEGV: segmentation violation => crash
          2025-03-05 10:00:09.000000 C | etcdmain: tls: private key does not match public key => bad-configuration
          Mar 05 10:00:09 cp1 kernel: Memory cgroup out of memory: Killed process 7 (etcd) total-vm:9kB => out-of-memory
          Mar 05 10:00:09 cp1 systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE => crash
          2025-03-05 10:00:09.000000 W | etcdserver: hash 7 at revision 9 from member b2, expected hash 8 => corruption
          2025-03-05 10:00:09.000000 C | mvcc: range cannot find rev (5,0) => damaged-data
          2025-03-05 10:00:09.000000 C | etcdserver/membership: cluster cannot be downgraded (current version: 3.3.1 is lower than determined cluster version: 3.4). => version-mismatch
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
        "shop-1  | panic: nil map",
        "Mar 05 10:00:09 cp1 kernel: Out of memory: Killed process 7 (java) total-vm:9kB",
        "Mar 05 10:00:09 cp1 systemd[1]: etcd.service: Main process exited, code=exited, status=0/SUCCESS",
        "Mar 05 10:00:09 cp1 etcd[7]: recognized and used environment variable ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME=1h",
        "2025-03-05 10:00:09.000000 W | etcdserver: failed to apply request,took 9µs,request put:<key:\"disk quota exceeded\">,resp ,err is lease not found",
        "Mar 05 10:00:09 cp1 systemd[1]: etcd.service: Main process exited, code=killed, status=15/TERM",
        "2025-03-05 10:00:09.000000 I | embed: rejected connection from \"192.0.2.1:5\" (error \"EOF\", ServerName \"\")"
      })
  void linesThatOnlyResembleAFaultAreNone(String line) throws Exception {
    assertThat(analyze(Lines.smallRead(1, "110ms"), line).faults()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bad-configuration   | own the whole  | cannot access data directory: open /data/.touch: permission denied
          bad-configuration   | --cert-file    | open /pki/server.crt: no such file or directory
          bad-configuration   | member update  | listen tcp 192.0.2.1:2380: bind: cannot assign requested address
          bad-configuration   | firewall       | cannot fetch cluster info from peer urls: could not retrieve cluster information
          membership-rejected | member add     | error validating peerURLs {}: member count is unequal
          membership          | --max-learners | membership: too many learner members in cluster
          """)
  void aFatalErrorThatAnOperatorCanCauseHasItsOwnAdvice(String code, String advice, String error)
      throws Exception {
    List<LogFault> faults =
        analyze(Lines.leveled("fatal", 1, "discovery failed", "\"error\":" + Lines.quoted(error)))
            .faults();

    assertThat(faults)
        .extracting(LogFault::code, LogFault::critical)
        .containsExactly(tuple(code, true));
    assertThat(faults.get(0).advice()).contains(advice);
  }

  @Test
  void anUnknownFlagIsEtcdsOnlyWithItsUsageOrItsOtherLines() throws Exception {
    String flag = "flag provided but not defined: -enable-v2";

    assertThat(analyze(flag, "Usage:", "  etcd [flags]").faults())
        .extracting(LogFault::code)
        .containsExactly("bad-configuration");
    assertThat(analyze(Lines.ready(1), flag).faults()).hasSize(1);
    assertThatThrownBy(() -> analyze(flag, "Usage of shop:")).isInstanceOf(LogException.class);
  }

  @Test
  void aCrashBeforeAnyOtherLineIsEtcdsIfItsStackOrTheNextLinesAre() throws Exception {
    String panic = "panic: nil map\n\ngoroutine 1 [running]:";

    assertThat(analyze(panic, "go.etcd.io/etcd/server/v3/mvcc.(*store).Put(0x1)").faults())
        .hasSize(1);
    assertThat(analyze(panic, Lines.smallRead(1, "110ms")).faults()).hasSize(1);
    assertThatThrownBy(() -> analyze(panic, "go.etcd.io/etcd/client/v3.(*kv).Put(0x1)"))
        .isInstanceOf(LogException.class);
  }

  @Test
  void anExcerptWithOnlyALineOfTheBackendIsRead() throws Exception {
    String line =
        Lines.json(1, "failed to commit tx", "\"error\":\"input/output error\"")
            .replace("etcdserver/util.go", "backend/batch_tx.go");

    assertThat(analyze(line).faults()).extracting(LogFault::code).containsExactly("disk-error");
  }

  @Test
  void aJsonArrayOfEntriesIsRefusedInsteadOfReadInPart() {
    String array = "[" + Lines.sync(1, "2s") + "," + Lines.sync(5, "2s") + "]";

    assertThatThrownBy(() -> analyze(array))
        .isInstanceOf(LogException.class)
        .hasMessageContaining("jq -c");
  }

  @Test
  void anUnknownWarningKeepsItsFigures() throws Exception {
    assertThat(
            analyze(Lines.json(1, "something new", "\"peer\":\"b2\",\"bytes\":4711"))
                .otherWarnings())
        .extracting(LogAnalysis.Warning::example)
        .containsExactly("something new bytes=4711 peer=b2");
  }

  @Test
  void anUnknownWarningPrecedesRoutineOnesThatAreMoreFrequent() throws Exception {
    String routine = Lines.json(1, "lost TCP streaming connection with remote peer", "");
    LogAnalysis logs = analyze(routine, routine, Lines.json(2, "something new", ""));

    assertThat(logs.otherWarnings())
        .extracting(LogAnalysis.Warning::routine, LogAnalysis.Warning::count)
        .containsExactly(tuple(false, 1L), tuple(true, 2L));
  }

  @ParameterizedTest
  @CsvSource({"100, 0", "101, 1"})
  void aRoutineWarningIsUnusualIfItKeepsRepeating(int lines, int unusual) throws Exception {
    String routine = Lines.json(1, "failed to find remote peer in cluster", "") + "\n";

    assertThat(analyze(routine.repeat(lines)).unusualWarnings()).hasSize(unusual);
  }

  @Test
  void tokensAndTheValuesOfVariablesAreNotQuoted() throws Exception {
    LogAnalysis logs =
        analyze(
            Lines.json(1, "invalid auth token", "\"token\":\"hidden\""),
            Lines.json(
                1,
                "unrecognized environment variable",
                "\"environment-variable\":\"ETCD_ROOT_PASSWORD=hidden\""),
            "2025-03-05 10:00:02.000000 W | auth: invalid auth token: hidden",
            "2025-03-05 10:00:02.000000 W | pkg/flags: unrecognized environment variable ETCD_ROOT_PASSWORD=hidden");

    assertThat(logs.otherWarnings()).hasSize(4);
    assertThat(logs.toString()).doesNotContain("hidden");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2025-03-05 10:00:01.000000 I | save failed: etcdserver: mvcc: database space exceeded",
        "E0305 10:00:01.000000 1 status.go:71] received an error: etcdserver: mvcc: database space exceeded",
        "2025-03-05 10:00:01.000000 I | shop: saving\nio.grpc.StatusRuntimeException: etcdserver: mvcc: database space exceeded"
      })
  void aClientsLogIsRefusedWithItsError(String log) {
    assertThatThrownBy(() -> analyze(log))
        .isInstanceOf(LogException.class)
        .hasMessageContainingAll("client", "database space exceeded", Fault.QUOTA.title());
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void everyCauseIsDeclaredAsAFaultWithItsCode(Kind kind) {
    assertThat(Fault.of(kind).code()).isEqualTo(kind.label());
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
    assertThat(causes(logs)).containsExactly(Kind.MEMBER_STALLED);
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

  @ParameterizedTest
  @CsvSource({
    "70, 700ms, 40, false",
    "130, 700ms, 40, false",
    "130, 400ms, 40, true",
    "30, 700ms, 40, true",
    "170, 700ms, 40, true",
    "130, 700ms, 1500000, true"
  })
  void aRevocationIsACauseUnlessASmallWriteWithinAMinuteWasNearlyAsSlow(
      int putSec, String took, int bytes, boolean blamed) throws Exception {
    String put = Lines.write(putSec, took, "put:<key:\"/a\" value_size:" + bytes + " >");
    String revocation =
        Lines.write(100, "1.4s", "lease_revoke:<id:7>") + "\n" + Lines.smallRead(100, "1s");

    LogAnalysis logs = putSec < 100 ? analyze(put, revocation) : analyze(revocation, put);

    assertThat(logs.causes())
        .filteredOn(cause -> cause.kind() == Kind.LEASE_REVOCATIONS)
        .extracting(cause -> cause.waitingRequests())
        .isEqualTo(blamed ? List.of(1L) : List.of());
  }

  private static String cell(String text) {
    return '"' + text.replace("\"", "\"\"") + '"';
  }

  static Stream<Arguments> exports() {
    String line = Lines.sync(1, "2s");
    return Stream.of(
        Arguments.of("cp-2: " + line + "  ", "cp-2"),
        Arguments.of("kube-system etcd-cp5 etcd " + line, "etcd-cp5"),
        Arguments.of(line.replace("{", "{\"kubernetes\":{\"pod_name\":\"etcd-6\"},"), "etcd-6"),
        Arguments.of(
            "labels,Time,Line\n"
                + cell("{\"pod\":\"etcd-7\",\"uid\":\"" + "a".repeat(300) + "\"}")
                + ",1,"
                + cell(line),
            "etcd-7"),
        Arguments.of(
            "@timestamp;log;kubernetes.pod_name\n1;" + cell(line + "\n") + ";etcd-8", "etcd-8"),
        Arguments.of(
            "Host,Message\nh9,"
                + cell(
                    "2025-03-05 10:00:01.000000 W | wal: sync duration of 2s, expected less than 1s"),
            "h9"),
        Arguments.of(cell("{\"uid\":\"" + "a".repeat(300) + "\"}") + "," + cell(line), "m1"),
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
    LogAnalysis logs = analyze(line);

    assertThat(logs.unknownLines()).isZero();
    assertThat(logs.causes())
        .extracting(LogCause::kind, LogCause::member)
        .containsExactly(tuple(Kind.SLOW_DISK, member));
  }

  @Test
  void aCsvRowThatIsCutShortIsReadAndHidesNoOther() throws Exception {
    LogAnalysis logs =
        analyze(
            "pod,line",
            "etcd-1,\"2025-03-05 10:00:01.000000 W | wal: sync duration of 2s, expected",
            "etcd-1," + cell(Lines.sync(9, "2s")),
            "etcd-1,\"panic: nil map");

    assertThat(logs.count(LogCount.SLOW_SYNCS)).isEqualTo(2);
    assertThat(logs.faults()).extracting(LogFault::code).containsExactly("crash");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tls: use of closed connection",
        "tls: failed to send closeNotify alert (but connection was closed anyway): broken pipe"
      })
  void closingATlsConnectionToAPeerIsRoutine(String error) throws Exception {
    LogAnalysis logs =
        analyze(
            Lines.json(
                1,
                "failed to close remote peer connection",
                "\"remote-peer-id\":\"b2\",\"error\":\"" + error + "\""),
            "2025-03-05 10:00:02.000000 E | rafthttp: peer 8e9e05c52164694d (writer) connection close error: "
                + error);

    assertThat(logs.faults()).isEmpty();
    assertThat(logs.otherWarnings()).hasSize(2).allMatch(LogAnalysis.Warning::routine);
  }

  @Test
  void theHeaderOfACsvExportMayFollowATitle() throws Exception {
    assertThat(analyze("sep=;", "pod;line", "etcd-1;" + cell(Lines.sync(1, "2s"))).causes())
        .extracting(LogCause::member)
        .containsExactly("etcd-1");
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
