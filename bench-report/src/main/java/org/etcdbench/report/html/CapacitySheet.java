package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.chart.ValueBar;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.html.Sheet.Badge;
import org.etcdbench.report.html.Sheet.Fact;
import org.etcdbench.report.internal.doc.BarTable;
import org.etcdbench.report.internal.doc.BarTable.Entry;
import org.etcdbench.report.internal.doc.BarTable.Line;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Tone;
import org.etcdbench.report.summary.CapacityAnswer;
import org.etcdbench.report.summary.CapacityAnswer.Standing;
import org.etcdbench.report.summary.CapacityChange;
import org.etcdbench.report.table.CapacityCells;

/** Lays out what searches for the capacity have found. */
final class CapacitySheet {
  /** Of the room of a bar: the rest is for its figure. */
  private static final double LONGEST_BAR = 0.8;

  /** The first of these that an answer has is that of all: how far to rely on the weakest. */
  private static final List<Standing> WEAKEST_FIRST =
      List.of(
          Standing.PARTIAL,
          Standing.UNDECIDED,
          Standing.NONE,
          Standing.PRELIMINARY,
          Standing.GENERATOR,
          Standing.RESULT);

  private final BenchResult result;
  private final List<CapacityAnswer> answers;

  private CapacitySheet(BenchResult result) {
    this.result = result;
    this.answers = CapacityAnswer.of(result);
  }

  static Sheet of(BenchResult result, String title) {
    return new CapacitySheet(result).sheet(title);
  }

  private Sheet sheet(String title) {
    return new Sheet(
        title.isBlank() ? CapacityCells.title(result) : title,
        SheetPart.circumstances(result),
        badge(),
        answer(),
        List.of(),
        drawn() ? List.of(picture()) : List.of(),
        "",
        answers.stream().map(this::fact).toList());
  }

  private Badge badge() {
    Standing standing =
        answers.stream()
            .map(CapacityAnswer::standing)
            .min(Comparator.comparingInt(WEAKEST_FIRST::indexOf))
            .orElse(Standing.PARTIAL);
    Tone tone =
        switch (standing) {
          case RESULT -> Tone.GOOD;
          case NONE -> Tone.BAD;
          case PRELIMINARY, UNDECIDED, GENERATOR, PARTIAL -> Tone.WARN;
        };
    return new Badge(tone, standing.name(), reason(standing), "");
  }

  private static String reason(Standing standing) {
    return switch (standing) {
      case RESULT -> "The estimate is precise, and a rate near it passed for minutes.";
      case PRELIMINARY -> "The estimate has a wide interval, or rests on short trials.";
      case UNDECIDED -> "The trials were too inconsistent for a useful interval.";
      case NONE -> "A target was missed at every rate tested.";
      case GENERATOR ->
          "The load generator reached its limit, so the cluster's capacity is at least this rate.";
      case PARTIAL -> "The search was stopped before it finished.";
    };
  }

  /** Between cluster sizes where there are several, or else of each test. */
  private String answer() {
    List<CapacityChange> changes = CapacityChange.bySize(result);
    return changes.isEmpty()
        ? answers.stream().map(CapacityAnswer::sentence).collect(Collectors.joining(" "))
        : changes.stream()
            .map(change -> RowWords.capitalized(change.sentence()))
            .collect(Collectors.joining(" "));
  }

  private boolean drawn() {
    return answers.stream().anyMatch(answer -> answer.capacityPerSec().isPresent());
  }

  private BarTable picture() {
    double greatest =
        answers.stream()
            .flatMap(answer -> answer.capacityPerSec().stream())
            .mapToDouble(perSec -> perSec)
            .max()
            .orElse(1);
    List<Integer> sizes = answers.stream().map(CapacityAnswer::members).distinct().toList();
    Map<String, List<CapacityAnswer>> byTest =
        answers.stream()
            .collect(
                Collectors.groupingBy(
                    CapacityAnswer::test, LinkedHashMap::new, Collectors.toList()));
    List<Entry> tests = new ArrayList<>();
    byTest.forEach(
        (test, ofTest) ->
            tests.add(
                new Entry(
                    RowWords.capitalized(test),
                    ofTest.stream()
                        .map(answer -> line(answer, sizes.indexOf(answer.members()), greatest))
                        .toList())));
    return new BarTable("", "members", "capacity (requests/s)", "90% interval", false, tests);
  }

  private static Line line(CapacityAnswer answer, int series, double greatest) {

    return new Line(
        Integer.toString(answer.members()),
        answer
            .capacityPerSec()
            .map(perSec -> ValueBar.svg(series, LONGEST_BAR * perSec / greatest))
            .orElse(""),
        CapacityCells.capacity(answer),
        Table.Cell.EMPTY,
        CapacityCells.interval(answer));
  }

  private Fact fact(CapacityAnswer answer) {
    boolean several = answers.stream().map(CapacityAnswer::test).distinct().count() > 1;
    String name = Units.count(answer.members(), "member");
    return new Fact(
        several ? name + ", " + answer.test() : name,
        String.join(
            " ",
            CapacityChange.bySize(result).isEmpty()
                ? answer.remarks()
                : CapacityCells.sentences(answer)),
        "");
  }
}
