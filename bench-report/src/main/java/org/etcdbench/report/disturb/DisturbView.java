package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.summary.DisturbedEvent;
import org.etcdbench.report.summary.DisturbedEvent.Range;
import org.etcdbench.report.summary.ReliableResult;
import org.etcdbench.report.util.Texts;

/** The impact of each event of a disturb result. */
public final class DisturbView {
  private static final int MIN_ROWS = 3;
  private static final int MAX_ROWS = 20;

  private final List<DisturbedEvent> events;
  private final DisturbRows rows;
  private final boolean repeated;
  private final List<Block> answerTables;

  private DisturbView(DisturbAnswer answer) {
    this.events = answer.events();
    this.rows = new DisturbRows(answer.runs());
    this.repeated = answer.runs() > 1;
    this.answerTables = AnswerTables.of(answer);
  }

  /** Builds the document. An observation of an existing cluster is not {@code repeatable}. */
  public static Document of(DisturbAnswer answer, boolean repeatable) {
    Block.Answer status = status(answer.standing(), answer.sentences(), answer.runs(), repeatable);
    return answer.steps().isEmpty()
        ? Document.of(answer.title(), List.of(status))
        : Document.of(
                answer.title(),
                List.of(new DisturbView(answer).summary(status, answer.sentences())))
            .plus(() -> List.of(details(answer)));
  }

  static Block.Answer status(
      DisturbAnswer.Standing standing, List<String> sentences, int runs, boolean repeatable) {
    if (standing == DisturbAnswer.Standing.RESULT && repeatable && runs < ReliableResult.MIN_RUNS) {
      String reason =
          Units.count(runs, "run")
              + "; a reliable result needs at least "
              + ReliableResult.MIN_RUNS
              + " (--runs).";
      return Block.Answer.of(Tone.WARN, "PRELIMINARY", sentences, reason);
    }
    Tone tone =
        switch (standing) {
          case RESULT -> Tone.GOOD;
          case PARTIAL, NOISY -> Tone.WARN;
          case LOST, INVALID -> Tone.BAD;
        };
    return Block.Answer.of(tone, standing.name(), sentences, "");
  }

  private static Section details(DisturbAnswer answer) {
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        Table.of(
            "All measurements",
            DisturbCells.LEGEND + ".",
            DisturbCells.HEADERS,
            DisturbCells.FIRST_FIGURE,
            DisturbCells.lines(answer)));
    List<String> seen = DisturbCells.seen(answer);
    if (!seen.isEmpty()) {
      blocks.add(new Block.Group("Member events", List.of(new Block.Items(seen))));
    }
    return new Section("steps", "Impact of each event", "", true, blocks);
  }

  /** A summary that is too long drops its status's reason, its other tables, then events. */
  private Block summary(Block.Answer status, List<String> sentences) {
    Block brief = Block.Answer.of(status.tone(), status.word(), sentences, "");
    int most = Math.min(events.size(), MAX_ROWS);
    return new Block.Fitted(
        blocks(
            status,
            table(
                events,
                Texts.join(
                    " ",
                    rows.legend(events).orElse(""),
                    repeated ? "" : errorsWhereDown(events).orElse("")))),
        3 + Math.max(0, most - MIN_ROWS),
        variant -> {
          List<DisturbedEvent> shown = worst(most - Math.max(0, variant - 2));
          Block answer = variant == 0 ? status : brief;
          Table impacts = table(shown, String.join(" ", notes(shown)));
          return variant < 2 ? blocks(answer, impacts) : List.of(answer, impacts);
        });
  }

  private List<Block> blocks(Block status, Table impacts) {
    List<Block> blocks = new ArrayList<>(List.of(status));
    blocks.addAll(answerTables);
    blocks.add(impacts);
    return blocks;
  }

  private Table table(List<DisturbedEvent> shown, String note) {
    List<List<String>> lines = shown.stream().flatMap(event -> rows.lines(event).stream()).toList();
    return Table.of("", note, rows.headers(), rows.eventColumn() + 1, lines);
  }

  /**
   * Failed events, then those with an effect, a pause and the longest unavailability, in their
   * original order.
   */
  private List<DisturbedEvent> worst(int count) {
    Comparator<DisturbedEvent> byImpact =
        Comparator.comparing(DisturbedEvent::failed)
            .thenComparingInt(event -> event.count(Conclusion.EFFECT))
            .thenComparingLong(DisturbView::slowestProbeReadNs)
            .thenComparing(event -> event.range(Figure.GAP_MS).map(Range::median).orElse(0.0));
    return IntStream.range(0, events.size())
        .boxed()
        .sorted(Comparator.comparing(events::get, byImpact.reversed()))
        .limit(count)
        .sorted()
        .map(events::get)
        .toList();
  }

  private static long slowestProbeReadNs(DisturbedEvent event) {
    return Optional.ofNullable(event.first().probeReads()).map(Latency::maxNs).orElse(0L);
  }

  private static Optional<Double> max(
      Stream<DisturbedEvent> of, Function<RequestImpact, Optional<Double>> figure) {
    return of.flatMap(event -> event.first().impacts().stream())
        .map(figure)
        .flatMap(Optional::stream)
        .max(Double::compare);
  }

  private Optional<String> p99() {
    Optional<String> before =
        max(events.stream().limit(1), RequestImpact::p99Before)
            .map(ms -> Units.time(ms) + " before the first event");
    Optional<String> during =
        max(
                events.stream()
                    .filter(event -> !event.checked() || event.mostly(Conclusion.EFFECT)),
                RequestImpact::p99Meanwhile)
            .map(ms -> "up to " + Units.time(ms) + " during an event");
    return Stream.concat(before.stream(), during.stream())
        .reduce((first, second) -> first + " and " + second)
        .map(text -> "The p99 latency was " + text + ".");
  }

  /** Explains the rows that have an effect but show no figure. */
  private static Stream<String> slowdowns(List<DisturbedEvent> shown) {
    return shown.stream()
        .filter(
            event ->
                event.first().watch() == null
                    && !event.caused(Figure.GAP_MS)
                    && !event.caused(Figure.LONGEST_MS)
                    && event.caused(Figure.MEDIAN_MS))
        .map(
            event ->
                "The median latency rose to "
                    + Units.time(event.range(Figure.MEDIAN_MS).orElseThrow().median())
                    + " at "
                    + Units.minutesAndSeconds(event.first().atSeconds())
                    + ".");
  }

  private static Optional<String> errorsWhereDown(List<DisturbedEvent> shown) {
    double down =
        shown.stream()
            .filter(event -> !event.checked() || event.caused(Figure.ERRORS))
            .flatMap(event -> event.first().impacts().stream())
            .mapToDouble(DisturbView::errorsWhereDown)
            .sum();
    return down > 0
        ? Optional.of(
            "Clients connected only to a member that was down account for "
                + Units.number(down)
                + " of the errors.")
        : Optional.empty();
  }

  /** Counts only errors in the table, which omits members that were already down. */
  static double errorsWhereDown(RequestImpact impact) {
    double shown =
        impact
            .checked()
            .map(effect -> effect.check(Figure.ERRORS).value())
            .orElse((double) impact.failed());
    return impact.failedWhereDown().isEmpty() ? 0 : Math.max(0, shown - impact.failedElsewhere());
  }

  private List<String> notes(List<DisturbedEvent> shown) {
    List<String> notes = new ArrayList<>();
    rows.legend(shown).ifPresent(notes::add);
    slowdowns(shown).forEach(notes::add);
    if (!repeated) {
      // a watch has its own p99
      p99()
          .filter(text -> events.stream().anyMatch(event -> event.first().watch() == null))
          .ifPresent(notes::add);
      errorsWhereDown(shown).ifPresent(notes::add);
    }
    if (shown.stream().anyMatch(event -> event.first().impacts().size() > 1)) {
      notes.add("Times are for the worst operation.");
    }
    notes.add(
        shown.size() < events.size()
            ? Block.Fitted.omitted(events.size() - shown.size(), "event")
            : "See --full for all figures.");
    return notes;
  }
}
