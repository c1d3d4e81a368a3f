package org.etcdbench.report.capacity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.CurveChart;
import org.etcdbench.report.chart.RateChart;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.FaultTolerance;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.StoredTexts;

/**
 * The first screen of a check of one rate at several sizes: the answer, and a row for each size.
 */
final class SizeChoiceView {
  /** Compactions and snapshots occur only every few minutes. */
  private static final double SHORT_TRIAL_SECONDS = 120;

  private final SizeChoice choice;

  /** The highest percentile that has a target. */
  private final Slo.Figure latency;

  SizeChoiceView(SizeChoice choice) {
    this.choice = choice;
    this.latency =
        targets()
            .map(Slo::figure)
            .filter(figure -> figure != Slo.Figure.ERRORS)
            .max(Comparator.naturalOrder())
            .orElse(Slo.Figure.P99);
  }

  private Stream<Slo> targets() {
    return choice.answers().stream().flatMap(one -> one.targetsHeld().stream()).distinct();
  }

  List<Block> blocks() {
    CapacityAnswer.Standing standing = choice.standing();
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        new Block.Answer(
            CapacityView.tone(standing),
            standing.name(),
            choice.sentence(),
            choice.conditions(),
            List.of(),
            List.of(),
            List.of(),
            "",
            ""));
    blocks.add(table());
    blocks.add(new Block.Prose("A request is late if it fails or exceeds the target."));
    if (standing == CapacityAnswer.Standing.UNDECIDED) {
      blocks.add(
          new Block.Prose("An undecided size was close to the target, or its trials disagreed."));
    }
    shortTrials().map(Block.Prose::new).ifPresent(blocks::add);
    choice.result().searches().stream()
        .filter(search -> !search.why().isEmpty())
        .map(
            search ->
                "With "
                    + Units.count(search.scenario().members(), "member")
                    + ", "
                    + StoredTexts.clause(search.why())
                    + ".")
        .distinct()
        .map(Block.Prose::new)
        .forEach(blocks::add);
    blocks.add(new Block.Graphic(this::chart, List.of()));
    return blocks;
  }

  private Optional<String> shortTrials() {
    return choice.answers().stream()
        .filter(one -> one.askedVerdict() == TrialVerdict.HOLDS)
        .map(CapacityAnswer::heldSeconds)
        .min(Comparator.naturalOrder())
        .filter(seconds -> seconds < SHORT_TRIAL_SECONDS)
        .map(seconds -> "A pass after " + Units.fixed(seconds, 0) + " s can miss rare stalls.");
  }

  private Table table() {
    List<CapacityTrial> trials = trials();
    List<Table.Head> heads =
        new ArrayList<>(
            List.of(
                Table.Head.figures("members"),
                Table.Head.text("verdict"),
                Table.Head.figures("served/s"),
                Table.Head.figures(latency.label() + " (ms)"),
                Table.Head.figures("failures tolerated").asOptional(),
                Table.Head.figures("late")));
    if (TrialTable.namesOperations(trials)) {
      heads.add(Table.Head.text(TrialTable.OPERATION));
    }
    return new Table(
        "",
        TrialTable.note(trials),
        heads,
        Table.bodies(choice.answers(), this::label, this::line));
  }

  private List<CapacityTrial> trials() {
    return choice.answers().stream().flatMap(answer -> answer.askedTrials().stream()).toList();
  }

  private String label(CapacityAnswer answer) {
    return choice.tests().size() == 1
        ? ""
        : RowWords.capitalized(answer.test()) + " (" + answer.targetsText() + "):";
  }

  private Table.Line line(CapacityAnswer answer) {
    List<CapacityTrial> trials = answer.askedTrials();
    List<Table.Cell> cells =
        new ArrayList<>(
            List.of(
                Table.Cell.of(Integer.toString(answer.members())),
                verdict(answer),
                cell(
                    answer.atAskedRate(choice.result()).map(Measured::servedPerSec), Units::number),
                cell(latencyMs(answer), ms -> TrialTable.marked(Units.ms(ms), trials)),
                Table.Cell.of(Integer.toString(FaultTolerance.tolerated(answer.members()))),
                cell(latePct(trials), pct -> Units.percent(pct, pct < 9.95 ? 2 : 0))));
    if (TrialTable.namesOperations(trials())) {
      cells.add(Table.Cell.of(TrialTable.operation(decidingOperation(answer))));
    }
    return new Table.Line(false, cells);
  }

  /** The operation of the trial with the most late requests; empty for all requests. */
  private static Optional<Operation> decidingOperation(CapacityAnswer answer) {
    return answer.askedTrials().stream()
        .max(Comparator.comparingDouble(CapacityTrial::latePct))
        .flatMap(CapacityTrial::only);
  }

  private static Table.Cell cell(Optional<Double> figure, Function<Double, String> text) {
    return Table.Cell.of(figure.filter(Double::isFinite).map(text).orElse("-"));
  }

  /** An overload is named, because it fails a trial whatever the latency. */
  private static Table.Cell verdict(CapacityAnswer answer) {
    long overloads = answer.askedTrials().stream().filter(CapacityTrial::overloaded).count();
    String why = overloads == 0 ? "" : " (" + Units.count(overloads, "overload") + ")";
    return switch (answer.askedVerdict()) {
      case HOLDS -> new Table.Cell("passed", "", Tone.GOOD);
      case FAILS -> new Table.Cell("failed" + why, "", Tone.BAD);
      case UNDECIDED -> new Table.Cell("undecided" + why, "", Tone.WARN);
    };
  }

  private Optional<Double> latencyMs(CapacityAnswer answer) {
    return answer
        .atAskedRate(choice.result(), decidingOperation(answer))
        .map(all -> Metrics.byName(latency.metric()).ifSupported(all) / Units.NS_PER_MS)
        .filter(Double::isFinite);
  }

  private static Optional<Double> latePct(List<CapacityTrial> trials) {
    double seconds = trials.stream().mapToDouble(CapacityTrial::seconds).sum();
    return Optional.of(seconds)
        .filter(all -> all > 0)
        .map(all -> trials.stream().mapToDouble(one -> one.latePct() * one.seconds()).sum() / all);
  }

  private List<Block> chart() {
    List<CurveChart.Line> lines =
        Groups.map(
            choice.answers(),
            CapacityAnswer::test,
            (test, answers) ->
                new CurveChart.Line(
                    RowWords.capitalized(test), answers.stream().map(this::point).toList()));
    List<RateChart.Target> limits =
        targets()
            .filter(slo -> slo.figure() == latency)
            .map(slo -> new RateChart.Target(slo.text(), slo.limit()))
            .toList();
    CurveChart chart =
        new CurveChart(
            "Latency at " + Units.number(choice.perSec()) + " requests/s",
            "members",
            latency.label() + " latency",
            Unit.MS,
            lines,
            limits);
    return chart.isEmpty()
        ? List.of()
        : List.of(new Block.Plots(List.of(Figure.of(chart, "sizes"))));
  }

  private CurveChart.Value point(CapacityAnswer answer) {
    double ms = latencyMs(answer).orElse(Double.NaN);
    return new CurveChart.Value(answer.members(), ms, ms, ms, false);
  }
}
