package org.etcdbench.diagnose.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCause;
import org.etcdbench.diagnose.log.result.LogFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults that only info lines, or the order of lines, show. */
class OrdinaryLinesTest {
  private static final long DEFAULT_QUOTA_BYTES = 2L << 30;
  private static final String BLOCKED =
      Lines.leveled(
          "error",
          1,
          "Validation on configuration change failed",
          "\"error\":\"membership: too many learner members in cluster\"");

  private static String size(double sec, double shareOfDefault) {
    return Lines.leveled(
        "info",
        sec,
        "finished scheduled compaction",
        "\"current-db-size-bytes\":" + (long) (shareOfDefault * DEFAULT_QUOTA_BYTES));
  }

  private static String journal(String time, String line) {
    return "Mar 05 " + time + " cp1 etcd[7]: " + line;
  }

  @ParameterizedTest
  @CsvSource({"0.79, 0, 0", "0.81, 1, 1", "1.009, 1, 1", "1.011, 0, 1"})
  void aSizeWithoutAQuotaIsAtMostAWarning(double share, int faults, int notChecked)
      throws Exception {
    LogAnalysis logs = Lines.analyze(size(1, share));

    assertThat(logs.faults()).hasSize(faults).noneMatch(LogFault::critical);
    assertThat(logs.notChecked()).hasSize(notChecked);
  }

  @ParameterizedTest
  @CsvSource({
    "8589934592, 1, 0, false",
    "8589934592, 3.4, 1, false",
    "8589934592, 3.9, 1, true",
    "-1, 1, 0, false"
  })
  void aSizeIsComparedWithTheLoggedQuota(
      long quotaBytes, double share, int faults, boolean critical) throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.leveled(
                "info", 0, "starting an etcd server", "\"quota-backend-bytes\":" + quotaBytes),
            size(1, share));

    assertThat(logs.faults()).hasSize(faults).allMatch(fault -> fault.critical() == critical);
    assertThat(logs.notChecked()).isEmpty();
  }

  @Test
  void onlyTheLatestSizeOfAMemberCountsInAnyOrderOfItsFiles() throws Exception {
    byte[] full = Lines.log(journal("10:00:01", size(1, 0.99)));
    byte[] freed = Lines.log(journal("10:00:03", size(3, 0.1)));

    assertThat(Lines.analyze(size(1, 0.99), size(1, 0.1)).faults()).isEmpty();
    assertThat(Lines.analyze(full, freed).faults()).isEmpty();
    assertThat(Lines.analyze(freed, full).faults()).isEmpty();
    assertThat(Lines.analyze(full, Lines.log(size(3, 0.1))).faults()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"60, 3, 0", "60, 4, 4", "400, 9, 9", "3600, 9, 0"})
  void onlyFrequentStopsByASignalAreAFault(int stepSec, int stops, long reported) throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.every(
                stepSec,
                stops,
                sec ->
                    Lines.ready(sec)
                        + "\n"
                        + Lines.info(sec + 9, "received signal; shutting down")));

    assertThat(logs.faults().stream().mapToLong(LogFault::lines).sum()).isEqualTo(reported);
  }

  @ParameterizedTest
  @CsvSource({"promote member, 0", "removed member, 0", "ready to serve client requests, 1"})
  void aLearnerBlocksMembersUntilItIsPromotedOrRemoved(String next, int faults) throws Exception {
    assertThat(Lines.analyze(BLOCKED, Lines.info(9, next)).faults()).hasSize(faults);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10:00:09", "02:00:09", "18:00:09"})
  void thePositionDecidesWhetherACrashIsOverInAnyZoneOfTheJournal(String time) throws Exception {
    String ready = journal(time, Lines.ready(9.4));
    String panic = journal(time, "panic: nil map");

    assertThat(Lines.analyze(ready, panic).faults())
        .extracting(LogFault::over)
        .containsExactly(false);
    assertThat(Lines.analyze(panic, ready).faults())
        .extracting(LogFault::over)
        .containsExactly(true);
  }

  @Test
  void anOlderFileThatIsReadLaterDoesNotEndACrash() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.log(journal("10:00:09", "panic: nil map")),
            Lines.log(journal("10:00:08", Lines.ready(8))));

    assertThat(logs.faults()).extracting(LogFault::over).containsExactly(false);
  }

  @Test
  void aCrashQuotesThePanicThatEtcdWrapped() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.leveled("panic", 1, "execute job failed", ""),
            "panic: nil map [recovered]",
            "\tpanic: execute job failed");

    assertThat(logs.faults())
        .extracting(LogFault::example)
        .containsExactly("panic: nil map [recovered]");
  }

  @ParameterizedTest
  @CsvSource({"20ms, MEMBER_STALLED", "1.5s, UNEXPLAINED"})
  void aSmallTransactionStalledInTheMemberUnlessItWaitedForRaft(String raft, LogCause.Kind cause)
      throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.write(5, "1.2s", "txn:<success:<request_put:<key:\"/a\" value_size:8 >>>"),
            Lines.leveled(
                "info",
                5,
                "trace",
                "\"detail\":\"{read_only:false; }\",\"duration\":\"2s\",\"steps\":[\"'process raft request'  (duration: "
                    + raft
                    + ")\"]"));

    assertThat(logs.causes()).extracting(LogCause::kind).containsExactly(cause);
  }
}
