package org.etcdbench.diagnose.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCause;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.LogTimeline;
import org.etcdbench.diagnose.log.result.SlowRequest.Cost;
import org.etcdbench.diagnose.log.result.SlowRequests;

/**
 * The diagnosis of a log analysis, as text that all formats share.
 *
 * @param headline the most serious fault or the likely cause, else an unexplained error, or a
 *     statement that none was found
 * @param diagnoses the most likely first
 * @param counts a sentence that counts the events
 * @param coverage sentences on the period covered and on unrecognized lines
 */
public record LogAnswer(
    String headline, List<Diagnosis> diagnoses, String counts, List<String> coverage) {
  public LogAnswer {
    diagnoses = List.copyOf(diagnoses);
    coverage = List.copyOf(coverage);
  }

  /** One cause, with its evidence and advice. */
  public record Diagnosis(LogCause cause, String evidence, String advice) {}

  public static LogAnswer of(LogAnalysis logs) {
    List<Diagnosis> diagnoses =
        logs.causes().stream()
            .map(cause -> CauseText.of(cause, logs))
            .map(text -> new Diagnosis(text.cause(), text.evidence(), text.advice()))
            .toList();
    return new LogAnswer(
        LogProblems.headline(logs)
            .or(() -> LogProblems.unexplained(logs.otherWarnings()))
            .orElseGet(() -> nothingFound(logs)),
        diagnoses,
        counts(logs),
        coverage(logs));
  }

  private static String nothingFound(LogAnalysis logs) {

    if (logs.members().isEmpty()) {
      return "No line of the etcd server; pass the logs of the members";
    }
    return (logs.requests().count() == 0
            ? "No known fault or slow request in "
            : "No known fault and only rare, brief delays in ")
        + Units.groupedCount(logs.lines() - logs.unknownLines(), "etcd line")
        + (logs.unusualWarnings().isEmpty() ? "" : ", but other warnings");
  }

  private static String counts(LogAnalysis logs) {
    Set<LogCount> always =
        Set.of(LogCount.SLOW_APPLIES, LogCount.SLOW_SYNCS, LogCount.LEADER_CHANGES);
    String events =
        Stream.of(LogCount.values())
            .filter(kind -> always.contains(kind) || logs.count(kind) > 0)
            .map(
                kind ->
                    Units.number(logs.count(kind))
                        + " "
                        + kind.noun(logs.count(kind))
                        + (kind == LogCount.LEADER_CHANGES ? planned(logs) : ""))
            .collect(Collectors.joining(", ", "", "."));
    SlowRequests requests = logs.requests();
    if (requests.count() == 0) {
      return events;
    }
    return events
        + " Of "
        + Units.groupedCount(requests.count(), "slow request")
        + ": "
        + Stream.of(Cost.values())
            .filter(cost -> requests.count(cost) > 0)
            .map(cost -> Units.number(requests.count(cost)) + " " + words(cost))
            .collect(Collectors.joining(", ", "", "."));
  }

  private static String planned(LogAnalysis logs) {
    long planned = logs.leaderChanges() - logs.lostLeaders();
    return planned == 0
        ? ""
        : " (" + (logs.lostLeaders() == 0 ? "" : planned + " ") + "by a start or transfer)";
  }

  private static String words(Cost cost) {
    return switch (cost) {
      case EXPENSIVE -> "expensive";
      case WAITING -> "waiting";
      case UNCLEAR -> "of unknown size";
    };
  }

  private static List<String> coverage(LogAnalysis logs) {
    LogTimeline timeline = logs.timeline();
    List<String> sentences = new ArrayList<>();
    if (logs.members().isEmpty()) {
      return List.of(
          Units.groupedCount(logs.lines(), "line")
              + " of other programs, and none of the etcd server.");
    }
    sentences.add(
        Units.groupedCount(logs.lines(), "line")
            + " of "
            + Units.groupedCount(logs.members().size(), "member")
            + (timeline == null
                ? ", without times."
                : ", "
                    + LogTimes.period(timeline.first(), timeline.last())
                    + (logs.assumedUtc() ? " (times without a zone are read as UTC)." : " UTC.")));
    sentences.add(
        "Not understood: "
            + Units.groupedCount(logs.unknownLines(), "line")
            + logs.sources().stream()
                .filter(source -> source.firstUnknownLine() != null)
                .findFirst()
                .map(
                    source ->
                        ", from other programs or in an unknown format (first: "
                            + source.name()
                            + ":"
                            + source.firstUnknownLine()
                            + ")")
                .orElse("")
            + ".");
    if (logs.cutLines() > 0) {
      sentences.add(
          "Cut short and read in part: " + Units.groupedCount(logs.cutLines(), "line") + ".");
    }
    logs.sources().stream()
        .filter(source -> source.failure() != null)
        .forEach(source -> sentences.add("In " + source.name() + ", " + source.failure() + "."));
    return sentences;
  }
}
