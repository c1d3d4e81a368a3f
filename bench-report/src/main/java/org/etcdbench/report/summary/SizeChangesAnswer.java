package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.quorum.Explanation;
import org.etcdbench.report.summary.ChangePair.Loss;
import org.etcdbench.report.summary.Sentences.Role;
import org.etcdbench.report.summary.SizeChanges.Side;
import org.etcdbench.report.util.ChangeFormat;
import org.etcdbench.report.util.Results;

/**
 * Says how much of the subject's loss the member count explains, and what could explain the rest.
 */
public final class SizeChangesAnswer {
  /** Writes bear the cost of more members, so they lead unless only other requests need a cause. */
  private static final Comparator<SizeRow> IMPORTANCE =
      Comparator.comparing((SizeRow row) -> writes(row) && row.isUnexplained())
          .thenComparing(row -> row.conclusion().needsOtherCause())
          .thenComparing(SizeChangesAnswer::writes)
          .thenComparingDouble(row -> row.subject().slowdown());

  private final SizeChanges changes;
  private final RowWords words;
  private final SizeRow lead;
  private final List<SizeRow> focus;

  /** The changes must have a row. */
  public SizeChangesAnswer(SizeChanges changes) {
    this.changes = changes;
    this.words = RowWords.of(changes.subject().result().scenarios(), Set.of(ScenarioKey.MEMBERS));
    this.lead = changes.rows().stream().max(IMPORTANCE).orElseThrow();
    this.focus = changes.rows().stream().filter(row -> topic(row).equals(topic(lead))).toList();
  }

  private static boolean writes(SizeRow row) {
    return row.subject().row().scenario().writes();
  }

  private static List<Object> topic(SizeRow row) {
    HeadlineChange change = row.subject().change();
    return List.of(
        RowWords.operation(row.subject().row()),
        change.other().value(),
        change.metric(),
        row.subject().isLoss());
  }

  /** The rows that the sentences are about, which have the same requests, sizes and direction. */
  public List<SizeRow> focus() {
    return focus;
  }

  /** The conclusion from the pairs that the sentences name. */
  public SizeRow.Conclusion conclusion() {
    SizeRow.Conclusion ofPairs = new SizeRow(lead.subject(), telling()).conclusion();
    // that the member count explains a smaller loss says nothing about a larger one
    SizeRow.Conclusion known =
        ofPairs == SizeRow.Conclusion.MEMBER_COUNT ? lead.conclusion() : ofPairs;
    boolean allClear =
        known == SizeRow.Conclusion.MEMBER_COUNT || known == SizeRow.Conclusion.NO_LOSS;
    return allClear && largerLoss().isPresent() ? SizeRow.Conclusion.UNDECIDED : known;
  }

  public Sentences sentences() {
    Sentences sentences = new Sentences().add(Role.ANSWER, subjectSentence());
    List<ChangePair> pairs = telling();
    if (pairs.size() == 1) {
      sentences.add(Role.CAUSE, referenceSentence(pairs.get(0), true));
    } else {
      sentences.add(Role.CAUSE, conclusionSentence());
      pairs.forEach(
          pair -> sentences.add(Role.CONDITION, referenceSentence(pair, pair.share().isPresent())));
    }
    return sentences
        .add(Role.CONDITION, explainedLosses())
        .add(Role.CONDITION, largerLoss())
        .add(
            Role.CONDITION,
            pairs.stream()
                .filter(pair -> !pair.reference().sharedCpus())
                .flatMap(pair -> pair.source().summary().headline().conditions().stream())
                .distinct()
                .toList());
  }

  private String conclusionSentence() {
    boolean beyondEqual = telling().stream().anyMatch(pair -> pair.share().isPresent());
    String notCount = "The member count alone does not explain this";
    return switch (conclusion()) {
      case NO_LOSS -> "";
      case MEMBER_COUNT -> "The member count could explain this.";
      case NOT_MEMBER_COUNT -> notCount + ".";
      case SLOW_MEMBERS ->
          beyondEqual ? notCount + ", but slow members could." : "Slow members could explain this.";
      case MORE_THAN_SIMULATED ->
          beyondEqual
              ? notCount + ", and the loss exceeds that of the simulated slow members."
              : "The loss exceeds that of the simulated slow members.";
      case LESS_THAN_SIMULATED -> "Shorter delays than the simulated ones could explain this.";
      case UNDECIDED -> "The other results cannot say why.";
    };
  }

  /** The checks for the subject's cluster; empty unless its writes need another cause. */
  public Optional<String> check() {
    return writes(lead) && focus.stream().anyMatch(row -> row.conclusion().needsOtherCause())
        ? Optional.of(Explanation.CHECK_DISKS_AND_DISTANCE)
        : Optional.empty();
  }

  private String subjectSentence() {
    HeadlineChange change = lead.subject().change();
    boolean inMultiples =
        focus.stream().anyMatch(row -> row.subject().change().ratio() >= Units.MANY_TIMES);
    List<String> amounts =
        focus.stream()
            .map(row -> row.subject().change().ratio())
            .sorted(Comparator.comparingDouble(ratio -> Math.abs(Math.log(ratio))))
            .map(ratio -> inMultiples ? Units.multiple(ratio) : amount(ratio))
            .distinct()
            .toList();
    return "From "
        + change.base().value()
        + " to "
        + Units.count(change.scenario().members(), "member")
        + ", the "
        + change.metric().title()
        + " of "
        + (focus.size() == 1
            ? words.of(lead.subject().row())
            : RowWords.operation(lead.subject().row()))
        + (change.ratio() < 1 ? " fell by " : inMultiples ? " rose " : " rose by ")
        + amounts.get(0)
        + (amounts.size() > 1 ? " to " + amounts.get(amounts.size() - 1) : "")
        + " in "
        + longName(changes.subject())
        + (focus.stream()
                .allMatch(row -> row.subject().change().change().kind() == Change.Kind.UNCLEAR)
            ? ", which " + ChangeFormat.MEANING
            : "")
        + ".";
  }

  /** Such as {@code 75%}, as in the table. */
  private static String amount(double ratio) {
    return ratio >= Units.MANY_TIMES
        ? Units.multiple(ratio)
        : Units.percent(100 * Math.abs(ratio - 1), 0);
  }

  private String longName(Side side) {
    return changes.isOnlyImport(side) ? "the imported results" : side.result().id();
  }

  private List<ChangePair> telling() {
    return changes.references().stream().flatMap(side -> telling(side).stream()).toList();
  }

  /**
   * The pair that says most about a result. With equal members, that is their largest loss that is
   * still too small. With slow members, it is a loss that they match. Otherwise it is the pair of
   * the subject's largest loss.
   */
  private Optional<ChangePair> telling(Side side) {
    List<ChangePair> pairs = focus.stream().flatMap(row -> row.with(side).stream()).toList();
    Comparator<ChangePair> bySubject =
        Comparator.comparingDouble(pair -> pair.subject().slowdown());
    Optional<ChangePair> preferred =
        side.hasSlowMembers()
            ? pairs.stream()
                .filter(pair -> pair.loss() == Loss.SIMILAR || pair.loss() == Loss.SMALLER)
                .max(bySubject)
            : pairs.stream()
                .filter(pair -> pair.loss() == Loss.LARGER)
                .max(
                    Comparator.comparing((ChangePair pair) -> !pair.isBound())
                        .thenComparingDouble(pair -> pair.reference().slowdown()));
    return preferred.or(() -> pairs.stream().max(bySubject));
  }

  private String referenceSentence(ChangePair pair, boolean withInference) {
    Side side = pair.source();
    String where =
        side.hasSlowMembers()
            ? "With simulated " + Simulation.of(side.result()).orElseThrow()
            : Results.isLocal(side.result()) ? "With equal members" : "In " + side.result().id();
    ScenarioResult row = pair.subject().row();
    if (pair.isUnknown()) {
      return where
          + ", "
          + Units.count(pair.reference().change().runs(), "run")
          + " cannot show the change"
          + (focus.size() == 1 ? "" : " of " + words.of(row))
          + (pair.isBound() ? ", and the members queued for the same CPUs." : ".");
    }
    return where
        + (focus.size() == 1 ? " it " : ", that of " + words.of(row) + " ")
        + moves(pair)
        + (focus.size() == 1
            ? ""
            : " ("
                + changes.subject().name()
                + ": "
                + amount(pair.subject().change().ratio())
                + ")")
        + (withInference && pair.subject().isLoss() ? ", " + inference(pair) : "")
        + ".";
  }

  private String moves(ChangePair pair) {
    HeadlineChange change = pair.reference().change();
    Optional<Double> bound =
        pair.reference()
            .worstRatio()
            .filter(worst -> pair.reference().slowdown(worst) > 1)
            .filter(any -> pair.isBound() || !change.change().significant());
    double ratio = bound.orElse(change.ratio());
    String about = change.basis() == HeadlineChange.Basis.ESTIMATED ? "an estimated " : "about ";
    return (ratio < 1 ? "falls by " : "rises by ")
        + (bound.isPresent() ? "at most " : about)
        + amount(ratio);
  }

  /** The size of a simulated delay is arbitrary, so another effect does not rule out its cause. */
  private static String inference(ChangePair pair) {
    boolean slow = pair.source().hasSlowMembers();
    return switch (pair.loss()) {
      case LARGER ->
          pair.share()
              .map(
                  share -> "so the member count explains " + share.text() + " of the added latency")
              .orElse("so it would take more slow members or longer delays to explain that loss");
      case SIMILAR -> couldExplain(slow ? "such members" : "the member count");
      case SMALLER -> couldExplain(slow ? "shorter delays" : "the member count");
      case UNKNOWN -> "but these members queued for the same CPUs; to decide, use separate --hosts";
    };
  }

  private static String couldExplain(String cause) {
    return "so " + cause + " could explain that loss";
  }

  /** Keeps one open loss from hiding that the others are normal. */
  private Optional<String> explainedLosses() {
    long explained =
        focus.stream().filter(row -> row.conclusion() == SizeRow.Conclusion.MEMBER_COUNT).count();
    return Optional.of(
            "The member count could explain "
                + explained
                + " of these "
                + focus.size()
                + " losses.")
        .filter(any -> explained > 0 && explained < focus.size());
  }

  /** Keeps a conclusion about a small loss from being taken for one about the whole result. */
  private Optional<String> largerLoss() {
    return changes.changes().stream()
        .max(Comparator.comparingDouble(row -> row.subject().slowdown()))
        .filter(row -> row.subject().isLoss() && row.pairs().isEmpty())
        .map(
            row ->
                "The largest loss is not compared: "
                    + row.subject().change().change().format().change()
                    + " in the "
                    + row.subject().change().metric().title()
                    + " of "
                    + words.of(row.subject().row())
                    + ", with "
                    + Units.count(row.subject().row().scenario().members(), "member")
                    + ".");
  }

  /** Invalid rows do not lower the status, because no change is computed from them. */
  public Standing.Badge badge() {
    if (changes.sides().stream()
        .anyMatch(side -> side.result().status() != BenchResult.Status.COMPLETE)) {
      return Standing.Badge.PARTIAL;
    }
    return fewestRuns().getValue() < ReliableResult.MIN_RUNS
        ? Standing.Badge.PRELIMINARY
        : Standing.Badge.RESULT;
  }

  /** Explains the {@link #badge}. */
  public String reason() {
    Map.Entry<Side, Integer> fewest = fewestRuns();
    return (badge() == Standing.Badge.PARTIAL ? "One of the results is not complete. " : "")
        + (fewest.getKey().result().imported()
            ? Units.count(fewest.getValue(), "imported run") + " per test"
            : Units.count(fewest.getValue(), "run")
                + " per test in "
                + fewest.getKey().result().id())
        + (fewest.getValue() < ReliableResult.MIN_RUNS
            ? "; a reliable result needs at least " + ReliableResult.MIN_RUNS + "."
            : ".");
  }

  /** The result with the fewest runs behind the sentences, and their number. */
  private Map.Entry<Side, Integer> fewestRuns() {
    return Stream.concat(
            focus.stream().map(row -> Map.entry(changes.subject(), row.subject().change().runs())),
            telling().stream()
                .map(pair -> Map.entry(pair.source(), pair.reference().change().runs())))
        .min(Map.Entry.comparingByValue())
        .orElseThrow();
  }
}
