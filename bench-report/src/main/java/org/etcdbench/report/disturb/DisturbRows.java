package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.summary.DisturbedEvent;
import org.etcdbench.report.summary.DisturbedEvent.Range;
import org.etcdbench.report.util.Texts;

/** The table of each event's effects, shared by all formats. */
final class DisturbRows {

  private static final String NONE = "-";

  /** Marks a figure of the probe. */
  private static final String PROBED = "*";

  private final boolean repeated;

  DisturbRows(int runs) {
    this.repeated = runs > 1;
  }

  List<String> headers() {
    return repeated
        ? List.of(
            "event", "effect", "unavailable (ms)", "errors", "max latency (ms)", "recovery (s)")
        : List.of("time", "event", "unavailable", "errors", "max latency", "recovery time");
  }

  /** The index of the column that names the event. The columns after it hold figures. */
  int eventColumn() {
    return repeated ? 0 : 1;
  }

  /** How to read the table; empty if it needs no explanation. */
  Optional<String> legend(List<DisturbedEvent> events) {
    if (repeated) {
      return Optional.of(
          "Figures are medians, with their range below. Effect counts the runs that exceeded their undisturbed variation.");
    }
    boolean dash =
        events.stream()
            .filter(DisturbedEvent::checked)
            .anyMatch(event -> once(event).contains(NONE));
    boolean probed = events.stream().anyMatch(event -> slowestRead(event).isPresent());
    return Optional.of(
            Texts.join(
                " ",
                probed ? PROBED + " The slowest probe read during a pause of the load." : "",
                dash ? "A dash is within the variation." : ""))
        .filter(text -> !text.isEmpty());
  }

  List<List<String>> lines(DisturbedEvent event) {
    return repeated ? overRuns(event) : List.of(once(event));
  }

  /** A conclusion in a few words. */
  static String words(Conclusion conclusion) {
    return switch (conclusion) {
      case EFFECT -> "effect";
      case BEGAN_EARLIER -> "began earlier";
      case TOO_NOISY -> "too noisy";
      case TOO_SHORT -> "too short";
      case NO_EFFECT -> "no effect";
    };
  }

  private static List<String> once(DisturbedEvent event) {
    DisturbStep step = event.first();
    String time = Units.minutesAndSeconds(step.atSeconds());
    String name = event.failed() ? step.event() + " failed" : step.what();
    List<RequestImpact> impacts = step.impacts();
    if (step.probeReads() != null && !showsLoad(event)) {
      return List.of(time, name, DisturbCells.PAUSED, "", slowestRead(event).orElse(""), "");
    }
    boolean noRequests =
        !impacts.isEmpty() && impacts.stream().allMatch(impact -> impact.requests() == 0);
    boolean hiddenByPause =
        DisturbCells.partlyMeasured(impacts) && event.mostly(Conclusion.TOO_SHORT);
    boolean unseen = noRequests || (event.unmeasured() && event.checked());
    if (hiddenByPause || (unseen && !event.mostly(Conclusion.EFFECT))) {
      return List.of(time, name, DisturbCells.NOT_MEASURED, "", "", "");
    }
    Optional<Conclusion> other =
        Stream.of(Conclusion.values())
            .filter(one -> one != Conclusion.EFFECT && event.mostly(one))
            .filter(one -> one != Conclusion.NO_EFFECT || !WatchCosts.slowedWrites(event.runs()))
            .findFirst();
    if (other.isPresent()) {
      return List.of(time, name, words(other.get()), "", "", "");
    }
    return List.of(
        time,
        name,
        gap(event),
        attributed(event, Figure.ERRORS).map(Units::number).orElse(NONE),
        slowestRead(event)
            .or(() -> attributed(event, Figure.LONGEST_MS).map(Units::time))
            .orElse(NONE),
        impacts.isEmpty() ? NONE : DisturbCells.recovery(impacts));
  }

  /** Whether the row of an event with a pause has figures of the load. */
  private static boolean showsLoad(DisturbedEvent event) {
    return event.mostly(Conclusion.EFFECT)
        || (!event.checked() && event.range(Figure.LONGEST_MS).isPresent());
  }

  /** The probe's slowest read, unless the row shows a slower request of the load. */
  private static Optional<String> slowestRead(DisturbedEvent event) {
    double shownMs = showsLoad(event) ? attributed(event, Figure.LONGEST_MS).orElse(0.0) : 0;
    return Optional.ofNullable(event.first().probeReads())
        .map(reads -> reads.maxNs() / Units.NS_PER_MS)
        .filter(ms -> ms > shownMs)
        .map(ms -> Units.time(ms) + PROBED);
  }

  /** A dash would imply no outage, which is unknown if it was not measured throughout. */
  private static String gap(DisturbedEvent event) {
    List<RequestImpact> impacts = event.first().impacts();
    String unknown =
        event.first().probeReads() == null ? DisturbCells.NOT_MEASURED : DisturbCells.PAUSED;
    return attributed(event, Figure.GAP_MS)
        .map(ms -> DisturbCells.gap(ms, impacts))
        .orElse(DisturbCells.partlyMeasured(impacts) ? unknown : NONE);
  }

  private static Optional<Double> attributed(DisturbedEvent event, Figure figure) {
    return event
        .range(figure)
        .filter(range -> !event.checked() || event.caused(figure))
        .map(Range::median);
  }

  private static List<List<String>> overRuns(DisturbedEvent event) {
    int noisy = event.count(Conclusion.TOO_NOISY);
    List<String> medians = new ArrayList<>();
    List<String> ranges = new ArrayList<>();
    medians.add(event.first().event() + (event.failed() ? " failed" : ""));
    ranges.add("");
    medians.add(
        event.checked() ? event.count(Conclusion.EFFECT) + " of " + event.runs().size() : NONE);
    ranges.add(noisy == 0 ? "" : noisy + " noisy");
    Optional<Range> gapMs = event.range(Figure.GAP_MS);
    medians.add(
        gapMs
            .map(range -> (event.unmeasured() ? ">= " : "") + whole(range.median()))
            .orElse(event.unmeasured() ? DisturbCells.NOT_MEASURED : NONE));
    ranges.add(gapMs.map(DisturbRows::extremes).orElse(""));
    for (Optional<Range> figure :
        List.of(
            event.range(Figure.ERRORS), event.range(Figure.LONGEST_MS), event.recoverySeconds())) {
      medians.add(figure.map(range -> whole(range.median())).orElse(NONE));
      ranges.add(figure.map(DisturbRows::extremes).orElse(""));
    }
    return List.of(medians, ranges);
  }

  private static String extremes(Range range) {
    return whole(range.min()) + "-" + whole(range.max());
  }

  /** Only a recovery time can be infinite. */
  private static String whole(double value) {
    return Double.isFinite(value) ? Units.number(Math.rint(value)) : "unknown";
  }
}
