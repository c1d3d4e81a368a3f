package org.etcdbench.runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.RowPattern;
import org.etcdbench.report.gate.GateBaseline;
import org.etcdbench.report.gate.GateRefusal;
import org.etcdbench.report.gate.GateRefusal.Kind;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateRules;
import org.etcdbench.report.gate.GatedResults;
import org.etcdbench.report.gate.ResultGate;
import org.etcdbench.report.gate.StartSpreads;
import org.etcdbench.report.gate.Tolerances;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.view.TargetNotes;

/**
 * Compares a result with a baseline, for the {@code gate} command and the library.
 *
 * @param rows the rows to compare; empty for all
 * @param last the most results of a folder that form the baseline
 * @param ignoreFingerprint whether to compare results of different clusters, machines or workloads
 */
public record GateRunner(
    GateRules rules,
    StartSpreads spreads,
    List<RowPattern> rows,
    int last,
    boolean ignoreFingerprint) {

  /** How many results of a folder form the baseline by default. */
  public static final int DEFAULT_LAST = 10;

  /** The defaults of the {@code gate} command. */
  public static final GateRunner DEFAULT =
      new GateRunner(
          new GateRules(
              GateRules.DEFAULT_METRICS,
              Tolerances.parse(List.of()),
              GateRules.DEFAULT_MAX_ERROR_RATE),
          StartSpreads.MEASURED,
          List.of(),
          DEFAULT_LAST,
          false);

  /** A decision, or why none is possible. */
  public sealed interface Answer {

    /** The results were compared. */
    record Decided(GateReport report, GatedResults results, List<String> warnings)
        implements Answer {}

    /** The results cannot be compared. */
    record Refused(GateRefusal refusal) implements Answer {}
  }

  /**
   * Finds the baseline, and compares the result with it.
   *
   * @param baseline a pinned name, a result's directory, or a folder of results
   * @param resultsFolder holds the pinned names
   * @param skipped receives each result that cannot be the baseline, with the reason
   * @throws RunRefusedException if a file cannot be read, or a row pattern matches nothing
   */
  public Answer judge(
      BenchResult result, String baseline, Path resultsFolder, Consumer<String> skipped) {
    List<String> reasons = new ArrayList<>();
    Optional<GateBaseline> found =
        new BaselineSearch(
                resultsFolder,
                result,
                ignoreFingerprint,
                last,
                spreads.usual().isPresent(),
                reasons::add)
            .find(baseline);
    reasons.forEach(skipped);
    if (found.isEmpty()) {
      reasons.add(whyNoBaseline(baseline, reasons.isEmpty()));
    }
    Answer answer =
        found
            .map(known -> judge(result, known))
            .orElseGet(() -> refuse(result, Kind.NOT_COMPARABLE, "no baseline", reasons));
    if (answer instanceof Answer.Decided decided) {
      Stream<String> stale = StaleLatest.warning(resultsFolder, result).stream();
      return new Answer.Decided(
          decided.report(),
          decided.results(),
          Stream.concat(stale, decided.warnings().stream()).toList());
    }
    return answer;
  }

  private static String whyNoBaseline(String baseline, boolean noneSkipped) {
    if (!Files.isDirectory(Path.of(baseline))) {
      return baseline + " is not a result, a directory, or a pinned name of an existing result";
    }
    return noneSkipped
        ? baseline
            + " has no earlier result yet, which is normal for a first run; keep this result there as the baseline of the next"
        : "none of the earlier results in " + baseline + " can be the baseline";
  }

  /** Compares the result with a baseline that is already loaded. */
  public Answer judge(BenchResult result, GateBaseline baseline) {
    List<String> otherKinds =
        baseline.results().stream()
            .filter(other -> other.kind() != result.kind())
            .map(
                other ->
                    other.id()
                        + " is "
                        + other.kind().noun()
                        + ", and "
                        + result.id()
                        + " is "
                        + result.kind().noun())
            .toList();
    if (!otherKinds.isEmpty()) {
      return refuse(
          result,
          Kind.NOT_COMPARABLE,
          "the result and the baseline are different kinds of result",
          otherKinds);
    }
    ResultGate gate = gate(result, baseline);
    if (!gate.ofAnotherProfile().isEmpty()) {
      return refuse(
          result,
          Kind.NOT_COMPARABLE,
          "the result and the baseline use different profiles",
          gate.ofAnotherProfile());
    }
    if (!gate.invalid().isEmpty()
        && result.searches().stream().anyMatch(search -> search.asked().isEmpty())) {
      return refuse(
          result,
          Kind.NOT_COMPARABLE,
          "gate cannot check a capacity search, because each search tries different rates",
          List.of(
              "use compare or trend --fail-on-regression, or check a fixed rate with capacity --at-least RATE"));
    }
    if (!gate.invalid().isEmpty()) {
      return refuse(result, Kind.INVALID, "invalid result", gate.invalid());
    }
    // a result compared with itself would always pass
    List<String> unusable =
        baseline.results().stream().anyMatch(other -> other.id().equals(result.id()))
            ? List.of("the baseline is the result itself: " + result.id())
            : gate.invalidBaseline();
    if (!unusable.isEmpty()) {
      return refuse(result, Kind.NOT_COMPARABLE, "cannot compare with the baseline", unusable);
    }
    List<String> mismatches = gate.mismatches();
    if (!mismatches.isEmpty() && !ignoreFingerprint) {
      return refuse(
          result,
          Kind.NOT_COMPARABLE,
          "not comparable with the baseline (use --ignore-fingerprint to compare anyway)",
          mismatches);
    }
    return decided(gate, new GatedResults(baseline.newest(), result));
  }

  private static Answer decided(ResultGate gate, GatedResults results) {
    Stream<String> warnings = Stream.concat(gate.mismatches().stream(), gate.notes().stream());
    return new Answer.Decided(gate.judge(), results, warnings.distinct().toList());
  }

  private ResultGate gate(BenchResult result, GateBaseline baseline) {
    ResultGate gate =
        checked("--rows", () -> new ResultGate(baseline, result, rules, spreads, rows));
    return checked("--tolerance", gate::requireUsedTolerances);
  }

  private static ResultGate checked(String option, Supplier<ResultGate> gate) {
    try {
      return gate.get();
    } catch (IllegalArgumentException e) {
      throw new RunRefusedException(option + ": " + e.getMessage());
    }
  }

  /** A result that missed a target fails, even if it has no baseline. */
  private static Answer refuse(BenchResult result, Kind kind, String what, List<String> reasons) {
    Targets targets = kind == Kind.NOT_COMPARABLE ? Targets.of(result) : Targets.NONE;
    if (!targets.missed().isEmpty()) {
      return refuse(
          result,
          Kind.TARGET_MISSED,
          "a target was missed; " + what,
          Stream.concat(TargetNotes.text(targets).stream(), reasons.stream()).toList());
    }
    return new Answer.Refused(
        new GateRefusal(result.id(), result.profile().name(), kind, what, reasons));
  }
}
