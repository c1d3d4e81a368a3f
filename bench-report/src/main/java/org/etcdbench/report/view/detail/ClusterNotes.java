package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterChange;
import org.etcdbench.core.result.ClusterChange.MemberChange;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.util.Results;

/** Reports diverging database sizes, lagging members and large amounts of reclaimable space. */
final class ClusterNotes {
  /** Free space is reported when it exceeds this percentage of the database. */
  private static final long MAX_FREE_PCT = 50;

  /** Free space is not reported for databases up to this size. */
  private static final long SMALL_BYTES = 100L << 20;

  private static final long PERCENT = 100;

  private final List<ScenarioResult> rows;
  private final RowLabels labels;

  ClusterNotes(BenchResult result) {
    this.rows = result.scenarios();
    this.labels = RowLabels.of(rows, Set.of());
  }

  /** One line per remark, prefixed with its test and run. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (ScenarioResult row : rows) {
      for (RunResult run : row.runs()) {
        for (String remark : remarks(run)) {
          lines.add(labels.of(row) + ", run " + run.run() + ": " + remark);
        }
      }
    }
    return lines;
  }

  private static List<String> remarks(RunResult run) {
    List<String> remarks = new ArrayList<>();
    run.clusterChange()
        .ifPresent(
            change -> {
              if (change.sizesDiverge()) {
                remarks.add(divergence(run, change));
              }
              if (lags(run)) {
                change.members().forEach(member -> lag(member, remarks));
              }
            });
    run.after().answered().forEach(member -> free(member, remarks));
    return remarks;
  }

  private static String divergence(RunResult run, ClusterChange change) {
    List<String> sizes =
        run.after().answered().stream()
            .map(
                member ->
                    member.name()
                        + " "
                        + Units.bytes(member.dbSizeBytes())
                        + " ("
                        + Units.bytes(member.dbSizeInUseBytes())
                        + " in use)")
            .toList();
    return "databases differ in size: "
        + String.join(", ", sizes)
        + (change.inUseDiverges()
            ? "; the sizes in use also differ, so the members have compacted or written different amounts"
            : "; the sizes in use match, so defragmentation would remove the difference");
  }

  /**
   * Whether a member failed to catch up in time. The indexes alone can mislead: members are polled
   * at slightly different moments, while other clients may be writing.
   */
  private static boolean lags(RunResult run) {
    return Results.has(run.findings(), Finding.Code.MEMBER_LAGS);
  }

  private static void lag(MemberChange member, List<String> remarks) {
    if (member.lag() > 0) {
      remarks.add(member.name() + " was " + member.lag() + " entries behind when the run ended");
    }
  }

  private static void free(MemberStatus member, List<String> remarks) {
    long bytes = member.dbSizeBytes();
    if (bytes > SMALL_BYTES && PERCENT * member.freeBytes() > MAX_FREE_PCT * bytes) {
      remarks.add(
          "defragmenting "
              + member.name()
              + " would free about "
              + Units.bytes(member.freeBytes())
              + " of "
              + Units.bytes(bytes));
    }
  }
}
