package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.quorum.MemberChecks;
import org.etcdbench.report.summary.Sentences.Role;
import org.etcdbench.report.summary.SizeChanges.Side;
import org.etcdbench.report.util.ChangeFormat;
import org.etcdbench.report.util.Results;
import org.etcdbench.report.util.Texts;

/** Says whether the reference's change explains the subject's. */
public record SizeChangesAnswer(SizeChanges changes) {
  /** A short name for a result, such as {@code imported}. */
  public String name(Side side) {
    if (side.result().imported()) {
      return "imported";
    }
    if (side.result().id().equals(changes.reference().result().id())
        && Results.isLocal(side.result())) {
      return simulation().isPresent() ? "simulated" : "equal members";
    }
    return side.result().id();
  }

  private static String longName(Side side) {
    return side.result().imported() ? "the imported results" : side.result().id();
  }

  /** Names a test of the subject, with its target even if no other test has another. */
  public String test(HeadlineChange change) {
    List<Scenario> compared =
        changes.pairs().stream().map(pair -> pair.subject().scenario()).toList();
    List<ScenarioResult> rows =
        changes.subject().result().scenarios().stream()
            .filter(row -> compared.contains(row.scenario()))
            .toList();
    ScenarioResult row =
        rows.stream()
            .filter(one -> one.scenario().equals(change.scenario()))
            .findFirst()
            .orElseThrow();
    RowWords words = RowWords.of(rows, Set.of(ScenarioKey.MEMBERS));
    return Texts.join(", ", words.subject(row), words.details(row));
  }

  private Optional<String> simulation() {
    return Simulation.of(changes.reference().result());
  }

  public Sentences sentences() {
    ChangePair main = main();
    Sentences sentences =
        new Sentences()
            .add(Role.ANSWER, subjectSentence(main.subject()))
            .add(Role.CAUSE, referenceSentence(main))
            .add(Role.CONDITION, changes.reference().summary().headline().conditions());
    if (isSlowdown(main) && (main.exceedsReference() || simulation().isPresent())) {
      sentences.add(Role.NEXT_STEP, MemberChecks.DISKS_AND_DISTANCE);
    }
    return sentences;
  }

  /** Writes bear the cost of more members, and those to the leader come first in a headline. */
  private ChangePair main() {
    return changes.pairs().stream()
        .min(
            Comparator.comparing((ChangePair pair) -> !pair.subject().scenario().writes())
                .thenComparing(pair -> !(isSlowdown(pair) && pair.exceedsReference())))
        .orElseThrow();
  }

  /** Whether writes are slower with the larger of the two sizes. */
  private static boolean isSlowdown(ChangePair pair) {
    HeadlineChange change = pair.subject();
    boolean grew = change.scenario().members() > Integer.parseInt(change.base().value());
    boolean lost = change.ratio() < 1 == (change.metric().better() == Metric.Better.HIGHER);
    return change.scenario().writes() && grew == lost;
  }

  private String subjectSentence(HeadlineChange change) {
    return "From "
        + change.base().value()
        + " to "
        + Units.count(change.scenario().members(), "member")
        + ", the "
        + change.metric().title()
        + " of "
        + test(change)
        + " "
        + moved(change, "fell", "rose", "")
        + " in "
        + longName(changes.subject())
        + (change.decision() == Change.Kind.UNCLEAR ? ", which " + ChangeFormat.MEANING : "")
        + ".";
  }

  private String referenceSentence(ChangePair pair) {
    BenchResult result = changes.reference().result();
    String where =
        simulation()
            .map(delays -> "With simulated " + delays)
            .orElse(Results.isLocal(result) ? "With equal members" : "In " + result.id());
    HeadlineChange change = pair.reference();
    String amount =
        change.change().significant() || change.interval().isEmpty()
            ? moved(change, "falls", "rises", "about ")
            : "changes by " + change.change().interval();
    return where + " it " + amount + ", " + conclusion(pair) + ".";
  }

  /**
   * The size of a simulated delay is arbitrary, so a smaller effect does not rule out its cause.
   */
  private String conclusion(ChangePair pair) {
    boolean simulated = simulation().isPresent();
    if (pair.decision() == ChangePair.Decision.UNCLEAR) {
      return simulated
          ? "so such members could explain it"
          : "so the member count could explain it";
    }
    if (!pair.exceedsReference()) {
      return "which is a larger change";
    }
    return simulated
        ? "so it would take longer delays to explain it"
        : "so the member count alone does not explain it";
  }

  private static String moved(HeadlineChange change, String down, String up, String about) {
    return (change.ratio() < 1 ? down : up)
        + " by "
        + about
        + Units.percent(100 * Math.abs(change.ratio() - 1), 0);
  }

  /** Invalid rows do not lower the status, because no change is computed from them. */
  public Standing.Badge badge() {
    if (sides().anyMatch(side -> side.result().status() != BenchResult.Status.COMPLETE)) {
      return Standing.Badge.PARTIAL;
    }
    return fewestRuns() < ReliableResult.MIN_RUNS
        ? Standing.Badge.PRELIMINARY
        : Standing.Badge.RESULT;
  }

  /** Explains the {@link #badge}, and says what was left out. */
  public String reason() {
    Side fewer =
        runs(ChangePair::subject) == fewestRuns() ? changes.subject() : changes.reference();
    String runs =
        Units.count(fewestRuns(), "run")
            + " per test in "
            + longName(fewer)
            + (fewestRuns() < ReliableResult.MIN_RUNS
                ? "; a reliable result needs at least " + ReliableResult.MIN_RUNS + "."
                : ".");
    long invalid = changes.invalidRows();
    return Texts.join(
        " ",
        badge() == Standing.Badge.PARTIAL ? "One of the results is not complete." : "",
        runs,
        invalid == 0
            ? ""
            : Units.count(invalid, "invalid measurement")
                + (invalid == 1 ? " is" : " are")
                + " left out.");
  }

  private Stream<Side> sides() {
    return Stream.of(changes.subject(), changes.reference());
  }

  private int runs(Function<ChangePair, HeadlineChange> side) {
    return changes.pairs().stream().map(side).mapToInt(HeadlineChange::runs).min().orElseThrow();
  }

  private int fewestRuns() {
    return Math.min(runs(ChangePair::subject), runs(ChangePair::reference));
  }
}
