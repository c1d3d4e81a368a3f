package org.etcdbench.diagnose.report;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCause;
import org.etcdbench.diagnose.log.result.LogFault;
import org.etcdbench.diagnose.log.result.LogTimeline;
import org.etcdbench.diagnose.rules.Evidence;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Ranking;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;

/** Turns the faults and the causes of slowness in logs into problems. */
final class LogProblems {
  /** The advice for an answer that is {@link #unexplained}. */
  static final String UNEXPLAINED_ADVICE =
      "Its cause is unknown, and the cluster may be unhealthy. Read the lines before it, and check the members: etcd-bench diagnose --endpoints URLS";

  private LogProblems() {}

  /** The problems, most serious first. */
  static List<Problem> of(LogAnalysis logs) {
    List<Problem> faults = logs.faults().stream().map(fault -> of(fault, logs)).toList();
    List<Problem> causes =
        logs.causes().stream()
            .map(cause -> of(CauseText.of(cause, logs), logs))
            // both rest on the same lines
            .filter(one -> !isLogged(one, logs))
            .toList();
    return Ranking.of(
        Stream.concat(faults.stream(), Ranking.keepingOrder(causes).stream()).toList());
  }

  private static boolean isLogged(Problem problem, LogAnalysis logs) {
    return logs.faults().stream().anyMatch(fault -> fault.code().equals(problem.code()));
  }

  /** Names the first problem, and says "cause" only of what explains slowness. */
  static Optional<String> headline(LogAnalysis logs) {
    return of(logs).stream()
        .filter(one -> one.severity() != Severity.NOTE)
        .findFirst()
        .map(first -> label(first, logs) + ": " + first.title());
  }

  /** Quotes the most significant of these warnings, if it is not known to be harmless. */
  static Optional<String> unexplained(List<LogAnalysis.Warning> warnings) {
    return warnings.stream()
        .filter(LogAnalysis.Warning::significant)
        .findFirst()
        .map(
            one ->
                "Unexplained %s%s: \"%s\""
                    .formatted(
                        one.error() ? "error" : "warning",
                        one.count() == 1 ? "" : ", logged " + CauseText.times(one.count()),
                        one.example()));
  }

  private static String label(Problem problem, LogAnalysis logs) {
    if (isLogged(problem, logs)) {
      return problem.severity() == Severity.CRITICAL ? "Critical" : "Warning";
    }
    return problem.fault() == Fault.UNEXPLAINED ? "No cause in the logs" : "Likely cause";
  }

  private static Problem of(LogFault logged, LogAnalysis logs) {
    Fault fault = Fault.withCode(logged.code()).orElseThrow();
    boolean endUnknown = isEndUnknown(fault, logged, logs);
    String sentence =
        sentence(fault, logged)
            + (endUnknown
                ? " This version does not log whether the alarm was disarmed since."
                : "");
    List<Evidence> evidence =
        logged.members().stream().map(member -> evidence(member, sentence)).toList();
    Problem problem =
        Problem.of(fault, evidence)
            .titled(logged.summary())
            .as(logged.critical() ? Severity.CRITICAL : fault.severity());
    problem =
        problem.advising(
            (endUnknown ? "Check with etcdctl alarm list that the alarm is still active. " : "")
                + Objects.requireNonNullElse(logged.advice(), problem.advice()));
    if (new BriefEvents(logs).includes(logged)) {
      return problem.as(Severity.NOTE);
    }
    if (fault == Fault.RESTARTS) {
      // a log reports only repeated ones, which cause elections and unreachable peers
      return problem.as(Severity.WARNING).rankedAs(Fault.KILLED);
    }
    if (fault == Fault.MEMBERSHIP && !logged.fatal()) {
      return problem.rankedAs(Ranking.FAILED_ADDITION);
    }
    if (logged.over()) {
      return problem.over(
          logged.fatal() ? "It has served clients again since." : "The alarm was disarmed later.");
    }
    // a member that keeps running may have repaired its WAL, or only refused a received file
    return fault == Fault.DAMAGED_DATA && !logged.fatal()
        ? problem.advising(Fault.KEEP_AND_COMPARE)
        : problem;
  }

  private static boolean isEndUnknown(Fault fault, LogFault logged, LogAnalysis logs) {
    boolean alarm = (fault == Fault.QUOTA || fault == Fault.CORRUPTION) && !logged.fatal();
    return alarm && !logged.over() && logs.notChecked().contains(LogAnalysis.NotChecked.ALARMS);
  }

  private static Evidence evidence(LogFault.Member member, String sentence) {
    Evidence lines =
        Source.LOG.on(member.name(), Signal.LOG_LINES, (double) member.lines(), sentence);
    Instant first = member.first();
    Instant last = member.last();
    return first == null || last == null ? lines : lines.during(first, last);
  }

  private static String sentence(Fault fault, LogFault logged) {
    String members =
        logged.members().stream().map(LogFault.Member::name).collect(Collectors.joining(", "));
    return switch (fault) {
      case KILLED -> members + " started" + when(logged) + ", and logged no shutdown before.";
      case MIXED_LOGS -> "The member ID changes within " + members + ".";
      default ->
          members
              + " logged"
              + (logged.lines() == 1
                  ? when(logged) + ":"
                  : " " + Units.count(logged.lines(), "line") + when(logged) + ", such as")
              + " \""
              + logged.example()
              + "\".";
    };
  }

  private static String when(LogFault logged) {
    List<Instant> times =
        logged.members().stream()
            .flatMap(member -> Stream.of(member.first(), member.last()))
            .filter(Objects::nonNull)
            .sorted()
            .toList();
    if (times.isEmpty()) {
      return "";
    }
    Instant first = times.get(0);
    Instant last = times.get(times.size() - 1);
    return (first.getEpochSecond() == last.getEpochSecond() ? " at " : " from ")
        + LogTimes.period(first, last);
  }

  private static Problem of(CauseText text, LogAnalysis logs) {
    LogCause cause = text.cause();
    LogTimeline timeline = logs.timeline();
    Fault fault = cause.slowCompactions().isEmpty() ? Fault.of(cause.kind()) : Fault.SLOW_DISK;
    return Problem.of(
            fault,
            evidence(cause, text.evidence())
                .map(one -> timeline == null ? one : one.during(timeline.first(), timeline.last()))
                .toList())
        .titled(text.title())
        .advising(text.advice())
        .as(new BriefEvents(logs).includes(cause) ? Severity.NOTE : fault.severity());
  }

  /** One observation for each affected member, beginning with the worst. */
  private static Stream<Evidence> evidence(LogCause cause, String sentence) {
    if (!cause.slowCompactions().isEmpty()) {
      return cause.slowCompactions().stream()
          .map(
              one ->
                  Source.LOG.on(
                      one.member(),
                      Signal.COMPACTION_MS,
                      (double) one.usual().toMillis(),
                      sentence));
    }
    return Stream.concat(
            Stream.of(new LogCause.Member(cause.member(), cause.held())), cause.members().stream())
        .distinct()
        .map(
            one ->
                Source.LOG.on(
                    one.name(), Signal.AFFECTED_MS, (double) one.held().toMillis(), sentence));
  }
}
