package org.etcdbench.core.verdict;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;

/**
 * Separates what the cluster did in a run from the effects of an early end: an interruption, a lost
 * host or a full heap.
 */
public record RunEnding(RunResult run) {
  /**
   * Marks a run that was stopped because the heap was full. The experiment's failure gives the
   * remedy.
   */
  public static final Finding OUT_OF_MEMORY =
      new Finding(Code.RUN_FAILED, "the load generator's heap was full");

  /** What members cause when they end. */
  private static final Set<Code> OF_ENDING_MEMBERS =
      EnumSet.of(Code.MEMBER_LOST, Code.MEMBER_LAGS, Code.NO_ANSWER, Code.RUN_FAILED);

  /** A host counts as lost only after a while, in which the other members react. */
  private static final Set<Code> OF_LOST_HOST =
      EnumSet.of(
          Code.LEADER_CHANGED,
          Code.MEMBER_SILENT,
          Code.TIMED_OUT,
          Code.OVERLOADED,
          Code.NOT_STEADY);

  /** Whether something other than the cluster ended the run early. */
  public boolean cutShort() {
    return lostHost() || outOfMemory() || has(Code.INTERRUPTED);
  }

  /** Whether this run was stopped because the heap was full. */
  public boolean outOfMemory() {
    return run.findings().contains(OUT_OF_MEMORY);
  }

  /** The findings that the early end does not explain. */
  public List<Finding> otherFindings() {
    return IntStream.range(0, run.findings().size())
        .filter(index -> !explains(index))
        .mapToObj(run.findings()::get)
        .toList();
  }

  /** The measured iterations that had their full length, on members that the end did not affect. */
  public List<IterationResult> wholeIterations() {
    List<IterationResult> measured = run.measured();
    if (lostHost() || measured.isEmpty()) {
      return List.of();
    }
    return cutShort() ? measured.subList(0, measured.size() - 1) : measured;
  }

  /** The measured iterations whose errors the early end does not explain. */
  public List<IterationResult> iterationsWithOwnErrors() {
    return lostHost() || reachedMembers() || outOfMemory() ? wholeIterations() : run.measured();
  }

  private boolean explains(int index) {
    Finding finding = run.findings().get(index);
    Code code = finding.code();
    if (code == Code.INTERRUPTED || finding.equals(OUT_OF_MEMORY)) {
      return true;
    }
    if (lostHost()) {
      return OF_ENDING_MEMBERS.contains(code) || OF_LOST_HOST.contains(code);
    }
    return reachedMembers()
        && (OF_ENDING_MEMBERS.contains(code)
            || (code == Code.LEADER_CHANGED && !has(code, index + 1)));
  }

  /**
   * Whether the signal also ended the members, as when a job is cancelled. A crash rarely takes a
   * majority, and members that failed before the interruption were seen to be silent.
   */
  private boolean reachedMembers() {
    ClusterSnapshot after = run.after();
    return has(Code.INTERRUPTED)
        && !has(Code.MEMBER_SILENT)
        && 2 * after.answered().size() < after.members().size() + after.others().size();
  }

  private boolean lostHost() {
    return !run.lostHosts().isEmpty();
  }

  private boolean has(Code code) {
    return has(code, 0);
  }

  private boolean has(Code code, int fromIndex) {
    return run.findings().stream().skip(fromIndex).anyMatch(finding -> finding.code() == code);
  }
}
