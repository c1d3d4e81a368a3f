package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.summary.MeasuredGaps;

/** The text of a disturbance's event table, shared by all formats. */
final class DisturbCells {
  /** The column headings for {@link #lines}. */
  static final List<String> HEADERS =
      List.of(
          "time",
          "event",
          "operation",
          "unavailable",
          "errors",
          "max latency",
          "p99 before",
          "p99 during",
          "p99 after",
          "recovery time",
          "conclusion");

  /** The index of the first numeric column. */
  static final int FIRST_FIGURE = 3;

  /** How the figures are measured, without a final period. */
  static final String LEGEND =
      "These figures cover the whole time until the next event, including noise. Unavailable is the longest time in which no request succeeded on any member; it omits times in which a quorum served without any client."
          + " Errors in parentheses come from clients connected only to a member that was down. Max latency includes failed requests."
          + " Recovery time runs from the start of the event until latency is back to its previous level."
          + " The p99 during an event covers the recovery time, but at least 10 s; the p99 after it covers the rest";

  static final String NOT_MEASURED = "not measured";

  static final String PAUSED = "load paused";

  private DisturbCells() {}

  /** One line per step and operation. Only a step's first line shows its time and name. */
  static List<List<String>> lines(DisturbAnswer answer) {
    List<List<String>> lines = new ArrayList<>();
    for (DisturbStep step : answer.steps()) {
      String at = run(answer, step) + Units.minutesAndSeconds(step.atSeconds());
      String what = step.failed().isPresent() ? step.what() + " (failed)" : step.what();
      if (step.impacts().isEmpty()) {
        lines.add(List.of(at, what, "", "", "", "", "", "", "", "", ""));
      }
      for (List<String> cells : operations(step)) {
        List<String> line = new ArrayList<>(List.of(at, what));
        line.addAll(cells);
        lines.add(line);
        at = "";
        what = "";
      }
    }
    return lines;
  }

  /** During a pause, the probe's reads replace the operations that had no requests. */
  private static List<List<String>> operations(DisturbStep step) {
    Latency reads = step.probeReads();
    if (reads == null) {
      return step.impacts().stream().map(impact -> cells(impact, false)).toList();
    }
    List<List<String>> lines = new ArrayList<>();
    for (RequestImpact impact : step.impacts()) {
      if (impact.requests() > 0) {
        lines.add(cells(impact, true));
      }
    }
    String slowest = Units.time(reads.maxNs() / Units.NS_PER_MS);
    lines.add(List.of("probe reads", "-", "-", slowest, "-", "-", "-", "-", PAUSED));
    return lines;
  }

  /** The cells of one operation, which follow the time and event columns. */
  static List<String> cells(RequestImpact impact, boolean paused) {
    if (impact.requests() == 0) {
      return List.of(RequestKind.of(impact).noun(), NOT_MEASURED, "-", "-", "-", "-", "-", "-", "");
    }
    return List.of(
        RequestKind.of(impact).noun(),
        MeasuredGaps.saysNothing(impact) ? NOT_MEASURED : gap(impact.gapMs(), List.of(impact)),
        failed(impact),
        Units.time(impact.longestMs()),
        time(impact.p99Before()),
        time(impact.p99Meanwhile()),
        time(impact.p99After()),
        recovery(List.of(impact)),
        impact.checked().map(effect -> words(effect.conclusion(), paused)).orElse(""));
  }

  private static String words(Conclusion conclusion, boolean paused) {
    return paused && conclusion == Conclusion.TOO_SHORT ? PAUSED : DisturbRows.words(conclusion);
  }

  private static String run(DisturbAnswer answer, DisturbStep step) {
    return answer.runs() == 1 ? "" : "run " + step.runNumber() + ", ";
  }

  /** A recovery time in seconds; an empty one means that latency did not recover. */
  static String recovery(Optional<Double> seconds) {
    return seconds
        .map(time -> time < 1 ? "< 1 s" : Units.fixed(time, 0) + " s")
        .orElse("not recovered");
  }

  /** The recovery time of the slowest of these operations. */
  static String recovery(List<RequestImpact> impacts) {
    List<RequestImpact> missing =
        impacts.stream().filter(impact -> impact.recovery().isEmpty()).toList();
    if (missing.isEmpty()) {
      return recovery(
          impacts.stream().flatMap(impact -> impact.recovery().stream()).max(Double::compare));
    }
    return missing.stream().allMatch(impact -> Boolean.TRUE.equals(impact.recoveryUnknown()))
        ? "unknown"
        : recovery(Optional.empty());
  }

  /** An unavailability, which is a lower bound if it was not measured throughout. */
  static String gap(double gapMs, List<RequestImpact> impacts) {
    return (partlyMeasured(impacts) ? ">= " : "") + Units.time(gapMs);
  }

  /** Whether the load was paused, or not connected to the quorum, for some of the time. */
  static boolean partlyMeasured(List<RequestImpact> impacts) {
    return impacts.stream()
        .anyMatch(
            impact -> impact.loadPausedSeconds() != null || impact.unmeasuredSeconds() != null);
  }

  private static String failed(RequestImpact impact) {
    String down =
        impact.failedWhereDown().entrySet().stream()
            .map(member -> Units.number(member.getValue()) + " on " + member.getKey())
            .collect(Collectors.joining(", "));
    return Units.number(impact.failed()) + (down.isEmpty() ? "" : " (" + down + ")");
  }

  private static String time(Optional<Double> ms) {
    return ms.map(Units::time).orElse("-");
  }

  /** The observed cluster changes in chronological order, with timestamps. */
  static List<String> seen(DisturbAnswer answer) {
    return answer.steps().stream()
        .flatMap(step -> seen(step).stream().map(line -> run(answer, step) + line))
        .toList();
  }

  /** The changes observed until the next step. Simultaneous changes share a line. */
  static List<String> seen(DisturbStep step) {
    Map<String, String> lines = new LinkedHashMap<>();
    step.seen().stream()
        .sorted(Comparator.comparingDouble(SeenChange::atSeconds))
        .forEach(
            one ->
                lines.merge(
                    exactly(one.atSeconds()), one.what(), (all, more) -> all + "; " + more));
    return lines.entrySet().stream().map(line -> line.getKey() + "  " + line.getValue()).toList();
  }

  private static String exactly(double seconds) {
    return String.format(
        Locale.ROOT, "%s.%d", Units.minutesAndSeconds(seconds), (long) (seconds * 10) % 10);
  }
}
