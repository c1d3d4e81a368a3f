package org.etcdbench.diagnose.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restarts, crashes and unreachable peers, which differ in their order and length. */
class MemberOutagesTest {
  private final List<String> lines = new ArrayList<>();

  private void info(double sec, String message, String fields) {
    lines.add(Lines.json(sec, message, fields).replace("\"warn\"", "\"info\""));
  }

  private void start(double sec, String id) {
    info(sec, "server has been already initialized", "");
    info(sec, "starting etcd server", "\"local-member-id\":\"" + id + "\"");
    info(sec, "ready to serve client requests", "");
  }

  private void inactive(double sec, String error) {
    lines.add(
        Lines.json(sec, "peer became inactive", "\"peer-id\":\"b2\",\"error\":\"" + error + "\""));
  }

  private void outage(int fromSec, int toSec, String error, boolean over) {
    inactive(fromSec, error);
    for (int sec = fromSec + 5; sec <= toSec; sec += 5) {
      lines.add(
          Lines.json(
              sec,
              "prober detected unhealthy status",
              "\"remote-peer-id\":\"b2\",\"error\":\"" + error + "\""));
    }
    if (over) {
      info(toSec, "peer became active", "\"peer-id\":\"b2\"");
    }
  }

  private LogAnalysis analyze() throws Exception {
    return Lines.analyze(lines.toArray(String[]::new));
  }

  private String faults() throws Exception {
    return String.join(" ", analyze().faults().stream().map(LogFault::code).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "connection refused, 120, true, ''",
    "connection refused, 400, true, peers",
    "connection refused, 60, false, peers",
    "i/o timeout, 20, true, ''",
    "i/o timeout, 120, true, peers"
  })
  void anUnreachablePeerIsAFaultUnlessItRestarted(
      String error, int seconds, boolean over, String fault) throws Exception {
    outage(0, seconds, error, over);

    assertThat(faults()).isEqualTo(fault);
    assertThat(analyze().causes()).hasSize(fault.isEmpty() ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({"4, ''", "5, peers"})
  void shortOutagesAreAFaultIfTheyRepeat(int outages, String fault) throws Exception {
    for (int i = 0; i < outages; i++) {
      outage(60 * i, 60 * i + 10, "connection refused", true);
    }

    assertThat(faults()).isEqualTo(fault);
  }

  @Test
  void aPeerOfAnotherClusterIsNotAlsoUnreachable() throws Exception {
    lines.add(Lines.json(0, "request cluster ID mismatch", "\"remote-peer-id\":\"b2\""));
    outage(0, 90, "EOF", false);

    assertThat(faults()).isEqualTo("cluster-mismatch");
    assertThat(analyze().causes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"10.3, EOF, 0", "9, EOF, 1", "10.3, i/o timeout, 1", "20, EOF, 1"})
  void aFollowerSeesATransferInALeaderThatStopsJustAfterTheElection(
      double stopSec, String error, int lost) throws Exception {
    if (stopSec < 10) {
      inactive(stopSec, error);
    }
    lines.add(Lines.raft(10, "lost leader b2", 7));
    lines.add(Lines.raft(10.01, "elected leader c3", 7));
    if (stopSec > 10) {
      inactive(stopSec, error);
    }

    assertThat(analyze().lostLeaders()).isEqualTo(lost);
  }

  @ParameterizedTest
  @CsvSource({
    "received signal; shutting down, 60, a1, ''",
    "saved snapshot, 60, a1, killed",
    "saved snapshot, 60, d4, ''",
    "saved snapshot, -60, d4, ''"
  })
  void aStartWithoutAShutdownOfTheSameMemberIsAFault(
      String last, int startSec, String id, String fault) throws Exception {
    start(0, "a1");
    info(30, last, "");
    start(startSec, id);

    assertThat(faults()).isEqualTo(fault);
  }

  @Test
  void allLinesOfACrashCountOnceForItsMostSpecificFault() throws Exception {
    for (int sec = 0; sec <= 1; sec++) {
      start(sec, "a1");
      lines.add("fatal error: fault");
      lines.add("[signal SIGBUS: bus error code=0x2 addr=0x7f00 pc=0xa500]");
      lines.add("goroutine 1 [running]:");
      lines.add("go.etcd.io/bbolt.(*Tx).page(0x1?)");
      lines.add("\tgo.etcd.io/bbolt/tx.go:83 +0x2a");
    }

    assertThat(faults()).isEqualTo("damaged-data");
    assertThat(analyze().faults().get(0).members())
        .containsExactly(new LogFault.Member("m1", 2, Lines.at(0), Lines.at(1)));
    assertThat(analyze().unknownLines()).isZero();
  }

  @Test
  void aMemberThatIsKilledWhileItStartsIsAFault() throws Exception {
    for (int sec = 0; sec < 90; sec += 30) {
      info(sec, "server has been already initialized", "");
    }

    assertThat(analyze().faults())
        .extracting(LogFault::code, LogFault::lines)
        .containsExactly(tuple("killed", 2L));
  }

  @ParameterizedTest
  @CsvSource({"1, '', 0", "100, maintenance-failed, 1"})
  void warningsAreRoutineOnlyDuringAShutdown(int sec, String fault, int unusual) throws Exception {
    info(0, "received signal; shutting down", "");
    lines.add(Lines.json(sec, "Failed compaction", ""));
    lines.add(Lines.json(sec, "something new", ""));

    assertThat(faults()).isEqualTo(fault);
    assertThat(analyze().unusualWarnings()).hasSize(unusual);
  }

  @Test
  void aNameThatResolvesAfterAWhileIsNoFault() throws Exception {
    lines.add(Lines.json(0, "failed to resolve URL Host", ""));
    assertThat(faults()).isEqualTo("unresolved-name");

    start(2, "a1");
    assertThat(faults()).isEmpty();
  }
}
