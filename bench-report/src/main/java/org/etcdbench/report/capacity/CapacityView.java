package org.etcdbench.report.capacity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.capacity.CapacityAnswer.Standing;
import org.etcdbench.report.chart.RateChart;
import org.etcdbench.report.compare.OtherWrites;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.summary.FailedCalls;
import org.etcdbench.report.summary.KubernetesSetup;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.util.Texts;

/** The answers and trials of a capacity result. */
public final class CapacityView {
  private static final int MAX_TABLE_ROWS = 14;

  /** The page shows the weakest status of its answers. */
  private static final List<Standing> WEAKEST_FIRST =
      List.of(
          Standing.PARTIAL,
          Standing.UNDECIDED,
          Standing.NONE,
          Standing.PRELIMINARY,
          Standing.GENERATOR,
          Standing.RESULT);

  private final List<CapacityAnswer> answers;
  private final List<String> changes;
  private final List<String> mistakes;

  /** The conditions of a Kubernetes answer, and the traffic of other clients; may be empty. */
  private final String setup;

  /** How much a summary shows of each answer, from most to least. */
  private enum Detail {
    ALL_TRIALS,
    DECIDING_TRIALS,
    REMARKS,
    SENTENCE
  }

  private CapacityView(BenchResult result) {
    this.answers = CapacityAnswer.of(result);
    this.mistakes = FailedCalls.ofTrials(result.scenarios());
    this.setup =
        Texts.join(
            " ",
            KubernetesSetup.sentence(
                    result.searches().stream().map(CapacityResult::scenario).toList(),
                    result.environment())
                .orElse(""),
            OtherWrites.of(result).map(OtherWrites::sentence).orElse(""));
    this.changes =
        CapacityChange.bySize(result).stream()
            .map(change -> RowWords.capitalized(change.sentence()))
            .toList();
  }

  /**
   * The report with a terminal's form of any suggested command.
   *
   * @param commands returns an empty text for a command that cannot be run
   */
  public static Document of(BenchResult result, Function<ResultCommand, String> commands) {
    CapacityView view = new CapacityView(result);
    Optional<SizeChoice> choice = SizeChoice.of(result);
    List<Block> blocks =
        new ArrayList<>(choice.map(view::summary).orElseGet(() -> List.of(view.summary())));
    DecidingCheck.of(result, choice.map(SizeChoice::ofUndecidedSizes).orElse(view.answers))
        .map(next -> new Block.Verbatim(next.purpose(), commands.apply(next.command())))
        .filter(next -> !next.text().isEmpty())
        .ifPresent(blocks::add);
    return Document.of(CapacityCells.title(result), blocks)
        .plus(() -> choice.isPresent() ? List.of(view.details()) : List.of())
        .plus(() -> List.of(view.allTrials(choice.isEmpty())));
  }

  private Section details() {
    return new Section(
        "each-size",
        "Each size",
        "The outcome of each check, and its bottleneck.",
        List.of(new Block.Facts(answers.stream().map(this::fact).toList())));
  }

  private List<Block> summary(SizeChoice choice) {
    return Stream.concat(new SizeChoiceView(choice).blocks().stream(), closing()).toList();
  }

  private Stream<Block> closing() {
    return Stream.concat(Stream.of(setup), mistakes.stream())
        .filter(sentence -> !sentence.isEmpty())
        .map(Block.Prose::new);
  }

  /**
   * If even a sentence for each answer is too long, the summary is a table with ever fewer rows.
   */
  private Block summary() {
    Detail[] details = Detail.values();
    int variants = details.length + Math.min(answers.size(), MAX_TABLE_ROWS);
    return new Block.Fitted(
        List.of(new Block.Graphic(this::firstScreen, describe(Detail.REMARKS))),
        variants,
        variant ->
            variant < details.length ? brief(details[variant]) : overview(variants - variant));
  }

  private List<Block> describe(Detail detail) {
    List<Block> blocks = new ArrayList<>(changes.stream().map(Block.Prose::new).toList());
    for (CapacityAnswer answer : answers) {
      List<String> sentences =
          detail == Detail.SENTENCE ? List.of(answer.sentence()) : CapacityCells.sentences(answer);
      blocks.add(Block.Answer.of(tone(answer.standing()), answer.standing().name(), sentences, ""));
      answer.searches().stream()
          .map(search -> trials(search, detail))
          .filter(trials -> !trials.isEmpty())
          .forEach(trials -> blocks.add(TrialTable.summary(trials)));
    }
    closing().forEach(blocks::add);
    return blocks;
  }

  private List<Block> brief(Detail detail) {
    List<Block> blocks = describe(detail);
    int omitted =
        answers.stream()
            .flatMap(answer -> answer.searches().stream())
            .mapToInt(search -> search.trials().size() - trials(search, detail).size())
            .sum();
    if (omitted > 0) {
      blocks.add(
          new Block.Prose(
              detail == Detail.DECIDING_TRIALS
                  ? Block.Fitted.omitted(omitted, "trial")
                  : "The full report (--full) lists " + Units.count(omitted, "trial") + "."));
    }
    return blocks;
  }

  private static List<CapacityTrial> trials(CapacityResult search, Detail detail) {
    return switch (detail) {
      case ALL_TRIALS ->
          search.trials().stream()
              .sorted(Comparator.comparingDouble(CapacityTrial::perSec))
              .toList();
      case DECIDING_TRIALS ->
          Stream.of(search.longestHeld(), search.holds(), search.fails(), search.asked())
              .flatMap(Optional::stream)
              .distinct()
              .flatMap(perSec -> search.trialsAt(perSec).stream())
              .toList();
      case REMARKS, SENTENCE -> List.of();
    };
  }

  private List<Block> overview(int rows) {
    List<String> headings =
        List.of("status", "test", "members", "capacity/s", "90% interval", "plan for");
    String targets =
        answers.stream()
            .flatMap(answer -> answer.targetsHeld().stream())
            .map(Slo::text)
            .distinct()
            .collect(Collectors.joining(", ", "Targets: ", "."));
    return List.of(
        Table.of(
            "", "", headings, 2, answers.stream().limit(rows).map(CapacityView::cells).toList()),
        new Block.Prose(Texts.join(" ", targets, setup)),
        new Block.Prose(
            rows < answers.size()
                ? Block.Fitted.omitted(answers.size() - rows, "row")
                : "The full report (--full) has the details and all trials."));
  }

  private static List<String> cells(CapacityAnswer answer) {
    return List.of(
        answer.standing().name(),
        answer.test(),
        Integer.toString(answer.members()),
        CapacityCells.capacity(answer),
        CapacityCells.interval(answer),
        answer.planningPerSec().map(Units::number).orElse("-"));
  }

  private List<Block> firstScreen() {
    Standing standing =
        answers.stream()
            .map(CapacityAnswer::standing)
            .min(Comparator.comparingInt(WEAKEST_FIRST::indexOf))
            .orElse(Standing.PARTIAL);
    String text =
        String.join(
            " ",
            changes.isEmpty() ? answers.stream().map(CapacityAnswer::sentence).toList() : changes);
    boolean found = answers.stream().anyMatch(answer -> answer.capacityPerSec().isPresent());
    return List.of(
        Block.Answer.of(
            tone(standing),
            standing.name(),
            List.of(Texts.join(" ", text, setup)),
            reason(standing)),
        new Block.Bars("", found ? List.of(CapacityCharts.bars(answers)) : List.of()),
        new Block.Facts(answers.stream().map(this::fact).toList()));
  }

  private Block.Fact fact(CapacityAnswer answer) {
    boolean several = answers.stream().map(CapacityAnswer::test).distinct().count() > 1;
    String name = Units.count(answer.members(), "member");
    return new Block.Fact(
        several ? name + ", " + answer.test() : name,
        String.join(" ", changes.isEmpty() ? answer.remarks() : CapacityCells.sentences(answer)));
  }

  static Tone tone(Standing standing) {
    return switch (standing) {
      case RESULT -> Tone.GOOD;
      case NONE -> Tone.BAD;
      case PRELIMINARY, UNDECIDED, GENERATOR, PARTIAL -> Tone.WARN;
    };
  }

  private String reason(Standing standing) {
    boolean estimated = answers.stream().allMatch(answer -> answer.estimate().isPresent());
    return switch (standing) {
      case RESULT ->
          estimated ? "The estimate is precise, and a rate near it passed for minutes." : "";
      case PRELIMINARY -> "The estimate has a wide interval, or rests on short trials.";
      case UNDECIDED -> "The trials were too few or too inconsistent to narrow the answer down.";
      case NONE -> "A target was missed at every rate tested.";
      case GENERATOR ->
          "The load generator reached its limit, so the cluster's capacity is at least this rate.";
      case PARTIAL -> "The search was stopped before it finished.";
    };
  }

  private Section allTrials(boolean open) {
    List<Figure> charts = new ArrayList<>();
    List<Block> blocks = new ArrayList<>();
    for (CapacityAnswer answer : answers) {
      for (int i = 0; i < answer.searches().size(); i++) {
        CapacityResult search = answer.searches().get(i);
        String name =
            Units.count(answer.members(), "member")
                + ", "
                + answer.test()
                + (answer.searches().size() > 1 ? ", search " + (i + 1) : "");
        if (!search.trials().isEmpty()) {
          for (RateChart chart : CapacityCharts.latencyByRate(name, search)) {
            charts.add(Figure.of(chart, "capacity-" + charts.size()));
          }
          blocks.add(TrialTable.full("Trials in the order they ran: " + name, search.trials()));
        }
      }
    }
    blocks.add(0, new Block.Plots(charts));
    return new Section(
        "capacity",
        "Response time by rate",
        "Each point is a trial at one request rate. Trials in which the cluster could not keep up are drawn at the top.",
        open,
        blocks);
  }
}
