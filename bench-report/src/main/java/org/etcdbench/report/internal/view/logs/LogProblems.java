package org.etcdbench.report.internal.view.logs;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.internal.diagnosis.Fault;
import org.etcdbench.core.internal.diagnosis.Problem;
import org.etcdbench.core.internal.diagnosis.Severity;
import org.etcdbench.core.result.log.LogAnalysis;
import org.etcdbench.core.result.log.LogCause;
import org.etcdbench.core.result.log.LogFault;
import org.etcdbench.report.summary.LogAnswer;

/** Ranks the faults and the causes of slowness in logs together. */
public final class LogProblems {
  private LogProblems() {}

  /** The problems, most serious first. */
  public static List<Problem> of(LogAnalysis logs) {
    return Problem.ranked(
        Stream.concat(
                logs.faults().stream().map(LogProblems::of),
                LogAnswer.of(logs).diagnoses().stream().map(LogProblems::of))
            .toList());
  }

  /** The first sentence of the report, which says "cause" only of what explains slowness. */
  public static String headline(LogAnalysis logs) {
    Problem first = of(logs).stream().findFirst().orElse(null);
    if (first == null || first.severity() == Severity.NOTE) {
      return LogAnswer.of(logs).headline();
    }
    if (logs.faults().stream().anyMatch(fault -> fault.code().equals(first.code()))) {
      return (first.severity() == Severity.CRITICAL ? "Critical: " : "Warning: ") + first.title();
    }
    boolean explained = !first.code().equals(LogCause.Kind.UNEXPLAINED.label());
    return (explained ? "Likely cause: " : "No cause in the logs: ") + first.title();
  }

  private static Problem of(LogFault logged) {
    Fault fault = Fault.withCode(logged.code()).orElseThrow();
    String evidence =
        String.join(", ", logged.members())
            + " logged "
            + (logged.lines() == 1 ? "" : Units.count(logged.lines(), "line") + " like ")
            + '"'
            + logged.example()
            + "\".";
    return new Problem(
        fault.code(),
        fault.severity(),
        fault,
        logged.summary(),
        logged.members(),
        List.of(evidence),
        fault.advice());
  }

  private static Problem of(LogAnswer.Diagnosis diagnosis) {
    LogCause.Kind kind = diagnosis.cause().kind();
    // the other causes keep their order, which is by the delay that they caused
    Fault rank =
        switch (kind) {
          case QUOTA -> Fault.QUOTA;
          case NO_LEADER -> Fault.NO_LEADER;
          case PEERS, UNEXPLAINED -> Fault.MEMBERSHIP;
          default -> Fault.SLOW_DISK;
        };
    return new Problem(
        kind.label(),
        rank.severity(),
        rank,
        diagnosis.title(),
        List.of(diagnosis.cause().member()),
        List.of(diagnosis.evidence()),
        diagnosis.advice());
  }
}
