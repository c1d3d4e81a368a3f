package org.etcdbench.report.disturb;

import com.google.common.base.Strings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.summary.DisturbedEvent;
import org.etcdbench.report.summary.DisturbedEvent.Range;
import org.etcdbench.report.util.StoredTexts;

/** Compares disturb results, with a column for each side. */
public final class DisturbComparisonView {
  private static final String INDENT = "  ";

  private record Leases(LeaseAudit audit, boolean untested) {}

  private DisturbComparisonView() {}

  public static Document of(DisturbComparison comparison) {
    List<String> names = comparison.sides().stream().map(DisturbComparison.Side::name).toList();
    List<List<String>> rows = new ArrayList<>();
    List<List<DisturbedEvent>> sides =
        comparison.sides().stream().map(side -> side.answer().events()).toList();
    int events = sides.stream().mapToInt(List::size).min().orElseThrow();
    for (int i = 0; i < events; i++) {
      int position = i;
      addEvent(rows, sides.stream().map(side -> side.get(position)).toList());
    }
    List<Leases> audits = leaseAudits(comparison);
    if (!audits.stream().allMatch(Leases::untested)) {
      addLeases(rows, audits);
    }
    String note =
        (comparison.runs() > 1 ? "Figures are medians, with their range in parentheses. " : "")
            + "A figure is listed if it exceeded the undisturbed variation in most runs of a configuration."
            + (audits.stream().anyMatch(Leases::untested)
                ? " Leases were not tested where no leader stalled for their whole TTL."
                : "");
    List<Block> blocks = new ArrayList<>();
    comparison.sentences().forEach(sentence -> blocks.add(new Block.Prose(sentence)));
    blocks.add(Table.of("", note, headers(names), 1, rows));
    String runs = Units.count(comparison.runs(), "run");
    return Document.of(
        "Impact of each event: " + String.join(" vs ", names) + ", " + runs + " each", blocks);
  }

  /**
   * Names such as {@code election-timeout_1000} state their setting once, so that all sides fit.
   */
  private static List<String> headers(List<String> names) {
    String shared = names.stream().reduce(Strings::commonPrefix).orElseThrow();
    int end = shared.lastIndexOf('_');
    return Stream.concat(
            Stream.of(shared.substring(0, Math.max(0, end))),
            names.stream().map(name -> name.substring(end + 1)))
        .toList();
  }

  private static void addEvent(List<List<String>> rows, List<DisturbedEvent> sides) {
    boolean evident =
        sides.stream()
            .allMatch(
                side ->
                    !side.failed() && side.runs().size() == 1 && side.mostly(Conclusion.EFFECT));
    addLine(rows, sides.get(0).first().event(), sides, side -> evident ? "" : effect(side));
    boolean watches = sides.stream().anyMatch(side -> WatchCosts.of(side.runs()).isPresent());
    if (watches) {
      for (WatchFigure figure : WatchFigure.values()) {
        addLine(
            rows,
            INDENT + figure.heading(),
            sides,
            side ->
                cell(
                    side,
                    WatchCosts.of(side.runs())
                        .flatMap(costs -> Range.of(DoubleStream.of(costs.during(figure)))),
                    figure::digits));
      }
    }
    for (Figure figure : Figure.values()) {
      // the median of a lagging watch has its own line
      if (figure != Figure.MEDIAN_MS || !watches) {
        addFigure(rows, sides, figure);
      }
    }
    if (StoredTexts.hasAction(sides.get(0).first(), "stall", "pause", "cut-off")
        || sides.stream().map(DisturbComparisonView::leaderChanged).distinct().count() > 1) {
      addLine(rows, INDENT + "leader changed", sides, DisturbComparisonView::leaderChanged);
    }
    if (sides.stream().anyMatch(side -> side.mostly(Conclusion.EFFECT))) {
      addLine(
          rows,
          INDENT + "recovery (s)",
          sides,
          side ->
              cell(
                  side,
                  side.recoverySeconds(),
                  seconds -> Double.isFinite(seconds) ? Units.number(seconds) : "unknown"));
    }
  }

  private static void addFigure(
      List<List<String>> rows, List<DisturbedEvent> sides, Figure figure) {
    if (sides.stream()
        .noneMatch(side -> side.caused(figure) || (figure == Figure.GAP_MS && side.unmeasured()))) {
      return;
    }
    addLine(rows, INDENT + label(figure), sides, side -> figure(side, figure));
    if (figure == Figure.ERRORS
        && sides.stream()
            .flatMap(side -> errorsWhereDown(side).stream())
            .anyMatch(errors -> errors.max() > 0)) {
      addLine(
          rows,
          INDENT + INDENT + "on a member that was down",
          sides,
          side -> cell(side, errorsWhereDown(side), Units::number));
    }
  }

  private static String figure(DisturbedEvent event, Figure figure) {
    String text =
        cell(event, event.range(figure), figure == Figure.ERRORS ? Units::number : Units::ms);
    if (figure == Figure.GAP_MS && event.unmeasured()) {
      return event.range(figure).isPresent() ? ">= " + text : "not measured";
    }
    return text;
  }

  private static Optional<Range> errorsWhereDown(DisturbedEvent event) {
    return Range.of(
        event.runs().stream()
            .mapToDouble(
                step -> step.impacts().stream().mapToDouble(DisturbView::errorsWhereDown).sum()));
  }

  private static String leaderChanged(DisturbedEvent event) {
    long runs = LeaderChanges.count(event.runs());
    if (event.runs().size() == 1) {
      return runs == 1 ? "yes" : "no";
    }
    return "in " + runs + " of " + event.runs().size();
  }

  /** Empty unless every side has one. */
  private static List<Leases> leaseAudits(DisturbComparison comparison) {
    List<Leases> audits = new ArrayList<>();
    for (DisturbComparison.Side side : comparison.sides()) {
      DisturbResult result = side.result().disturbed().orElseThrow();
      LeaseAudit audit = result.leases();
      if (audit == null) {
        return List.of();
      }
      audits.add(new Leases(audit, LeaseSentences.untested(audit, result.steps())));
    }
    return audits;
  }

  private static void addLeases(List<List<String>> rows, List<Leases> sides) {
    List<LeaseAudit> audits = sides.stream().map(Leases::audit).toList();
    addLine(
        rows,
        "leases checked",
        audits,
        audit -> audit.leases() + " (TTL " + audit.ttlSeconds() + " s)");
    addLine(
        rows,
        INDENT + "lost although renewed",
        sides,
        side -> side.untested() ? "not tested" : expired(side.audit(), true));
    addLine(rows, INDENT + "expired, renewals failed", audits, audit -> expired(audit, false));
    addLine(
        rows,
        INDENT + "failed listings",
        audits,
        audit -> Objects.toString(audit.failedListings(), "-"));
  }

  private static String expired(LeaseAudit audit, boolean lost) {
    return Units.number(audit.expired().stream().filter(one -> one.lost() == lost).count());
  }

  private static <T> void addLine(
      List<List<String>> rows, String label, List<T> sides, Function<T, String> cell) {
    rows.add(Stream.concat(Stream.of(label), sides.stream().map(cell)).toList());
  }

  private static String effect(DisturbedEvent event) {
    if (event.failed() || !event.checked()) {
      return event.failed() ? "failed" : "not checked";
    }
    Conclusion shown =
        event.count(Conclusion.EFFECT) > 0
            ? Conclusion.EFFECT
            : Collections.max(List.of(Conclusion.values()), Comparator.comparingInt(event::count));
    int runs = event.runs().size();
    return DisturbRows.words(shown)
        + (runs == 1 ? "" : " in " + event.count(shown) + " of " + runs);
  }

  private static String label(Figure figure) {
    return switch (figure) {
      case GAP_MS -> "unavailable (ms)";
      case ERRORS -> "errors";
      case LONGEST_MS -> "max latency (ms)";
      case MEDIAN_MS -> "median latency (ms)";
    };
  }

  private static String cell(
      DisturbedEvent event, Optional<Range> figure, DoubleFunction<String> digits) {
    return figure
        .map(
            range ->
                digits.apply(range.median())
                    + (event.runs().size() == 1
                        ? ""
                        : " (" + digits.apply(range.min()) + "-" + digits.apply(range.max()) + ")"))
        .orElse("-");
  }
}
