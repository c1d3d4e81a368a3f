package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.CompletedRuns;

/**
 * What the clients of an invalid test suffered, from the least to the most serious. A fault of the
 * load generator or of the measurement is none of these.
 */
public enum Trouble {
  /** The cluster changed or was unsteady, which need not have harmed any client. */
  DISTURBED(
      Code.LEADER_CHANGED,
      Code.NOT_STEADY,
      Code.MEMBER_SILENT,
      Code.MEMBER_RESTARTED,
      Code.MEMBER_LAGS,
      Code.MEMBERS_CHANGED,
      Code.QUOTA_NEAR,
      Code.ALARM),
  FELL_BEHIND(Code.OVERLOADED),
  STOPPED(Code.PROBE_LATENCY),
  FAILED(
      Code.ERRORS,
      Code.NO_ANSWER,
      Code.TIMED_OUT,
      Code.MEMBER_LOST,
      Code.NO_SPACE,
      Code.PROMISE_BROKEN,
      Code.DATA_DIFFERS,
      Code.ASSERTION_FAILED);

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
  private final Set<Code> codes;

  Trouble(Code... codes) {
    this.codes = Set.of(codes);
  }

  /** The most serious trouble of a test; empty if it has none. */
  public static Optional<Trouble> of(ScenarioResult row) {
    return Stream.of(values()).filter(one -> !one.codesIn(row).isEmpty()).max(Enum::compareTo);
  }

  /** The runs that fell behind; older results do not record that. */
  public static List<RunResult> runsBehind(ScenarioResult row) {
    return row.measuredRuns().stream().filter(RunResult::fellBehind).toList();
  }

  /** Whether the members compacted during each run that fell behind, and there is such a run. */
  public static boolean behindOnlyInCompactions(ScenarioResult row) {
    return !runsBehind(row).isEmpty()
        && runsBehind(row).stream().allMatch(CompletedRuns::compacted);
  }

  /** A verb phrase for the test, such as {@code fell behind}. */
  public String happened(ScenarioResult row) {
    return switch (this) {
      case DISTURBED -> "became invalid: " + ProblemWords.of(codesIn(row));
      case FELL_BEHIND -> "fell behind";
      case STOPPED -> "had to be stopped to protect other clients";
      case FAILED -> "failed: " + ProblemWords.of(codesIn(row));
    };
  }

  /** Such as {@code in 1 of 5 runs}; empty unless the test fell behind in only some runs. */
  public String when(ScenarioResult row) {
    int behind = runsBehind(row).size();
    return this != FELL_BEHIND || behind == 0 || behind == row.runCount()
        ? ""
        : (behindOnlyInCompactions(row) ? "during a compaction in " : "in ")
            + behind
            + " of "
            + Units.count(row.runCount(), "run");
  }

  private List<Code> codesIn(ScenarioResult row) {
    return row.verdict().findings().stream()
        .map(Finding::code)
        .filter(codes::contains)
        .distinct()
        .toList();
  }
}
