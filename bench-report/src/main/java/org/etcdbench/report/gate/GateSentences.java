package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.metric.WalCounter;
import org.etcdbench.report.stats.RatioEstimate.Design;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Targets;

/** The sentences that state and explain a gate decision. */
final class GateSentences {
  /** The reason why a test that both sides have was not checked. */
  static final String NO_METRIC = "no metric could show a slowdown";

  static final String TARGET_MISSED = "TARGET MISSED";

  private GateSentences() {}

  /** The decision line, such as {@code PASS: no regression in 6 metrics.} */
  static String decision(GateAnswer answer) {
    Block.Fact verdict = verdict(answer);
    return verdict.name() + ": " + verdict.value();
  }

  static Block.Fact verdict(GateAnswer answer) {
    Block.Fact compared = verdict(answer.report());
    Targets targets = answer.targets();
    if (targets.verdict() == Objective.Verdict.MET) {
      return compared;
    }
    boolean missed = targets.verdict() == Objective.Verdict.MISSED;
    String names = names(missed ? targets.missed() : targets.unknown());
    if (answer.report().verdict() == GateVerdict.REGRESSION) {
      return missed
          ? new Block.Fact(compared.name(), compared.value() + " Target missed: " + names + ".")
          : compared;
    }
    return missed
        ? new Block.Fact(TARGET_MISSED, names + ".")
        : new Block.Fact("INCONCLUSIVE", "could not check " + names + ".");
  }

  /**
   * The verdict on the comparison alone, if the decision line is about targets; otherwise empty.
   */
  static String comparison(GateAnswer answer) {
    if (answer.targets().verdict() == Objective.Verdict.MET
        || answer.report().verdict() == GateVerdict.REGRESSION) {
      return "";
    }
    return "Comparison: " + verdict(answer.report()).value();
  }

  private static String names(List<Objective> targets) {
    return Words.list(targets.stream().map(target -> target.slo().text()).toList());
  }

  private static Block.Fact verdict(GateReport report) {
    String all = Units.count(report.figures().size(), "metric");
    return switch (report.verdict()) {
      case REGRESSION -> failed(report, all);
      case INCONCLUSIVE ->
          new Block.Fact(
              "INCONCLUSIVE",
              Suspicion.of(report)
                      .map(GateSentences::suspicious)
                      .orElseGet(() -> unknown(report, all))
                  + ".");
      case PASS, IMPROVEMENT ->
          new Block.Fact(
              "PASS",
              (report.loss() instanceof LossStatus.Accepted
                      ? "this result is accepted as the new baseline"
                      : "no regression in " + all)
                  + skipped(report)
                  + ".");
    };
  }

  /** Fits 80 columns, because jobs print only the first line. */
  private static String suspicious(Suspicion suspicion) {
    String size = Units.share(suspicion.factor() - 1);
    return "suspicious; "
        + suspicion
            .figure()
            .map(
                figure ->
                    figure.candidate().difference().metric().name()
                        + " of one test is "
                        + size
                        + " worse")
            .orElse("the tests are on average " + size + " slower")
        + " than usual";
  }

  /** Qualifies a pass. The notes below the table name these metrics. */
  private static String skipped(GateReport report) {
    int skipped =
        report.errors().stream()
            .map(GatedErrors::row)
            .map(report.skipped())
            .mapToInt(List::size)
            .sum();
    return skipped == 0 ? "" : "; " + Units.count(skipped, "other metric") + " not checked";
  }

  /** Too many errors are not called a regression, because the baseline may have had more. */
  private static Block.Fact failed(GateReport report, String all) {
    long worse = report.count(GateVerdict.REGRESSION);
    long rows = report.rows(GateVerdict.REGRESSION);
    String slower = worse + " of " + all + " got worse";
    String errors = Units.count(rows, "test") + " had over " + errorLimit(report) + " errors";
    if (worse == 0) {
      return new Block.Fact("TOO MANY ERRORS", errors + "; " + slower + ".");
    }
    String confidence = report.samplesAreResults() ? " (99% confidence)" : " (95% confidence)";
    return new Block.Fact(
        "REGRESSION", slower + confidence + (rows == 0 ? "" : "; " + errors) + ".");
  }

  private static String unknown(GateReport report, String all) {
    List<String> parts = new ArrayList<>();
    if (!report.unchecked().isEmpty()) {
      parts.add(Units.count(report.unchecked().size(), "test") + " not checked");
    }
    int rows = (int) report.rows(GateVerdict.INCONCLUSIVE);
    if (rows > 0) {
      parts.add("the error rate of " + Units.count(rows, "test") + " is unknown");
    }
    int withheld = report.errors().stream().mapToInt(of -> of.row().withheld().size()).sum();
    if (withheld > 0) {
      parts.add(Units.count(withheld, "metric") + " could not be checked");
    }
    long figures = report.count(GateVerdict.INCONCLUSIVE);
    boolean tooFewResults =
        report.samplesAreResults()
            && report.figures().stream()
                .filter(figure -> figure.verdict() == GateVerdict.INCONCLUSIVE)
                .allMatch(figure -> figure.candidate().estimate().interval95().isEmpty());
    if (figures > 0 && tooFewResults) {
      long worse = report.figures().stream().filter(UsualRanges::exceeded).count();
      parts.add(
          worse == 0
              ? "too few earlier results to check " + figures + " of " + all
              : worse + " of " + all + " may be worse; too few earlier results to tell");
    } else if (figures > 0) {
      parts.add(figures + " of " + all + " may be worse than the tolerance allows");
    }
    return String.join("; ", parts);
  }

  static String compared(GateReport report) {
    List<String> all = report.baselines();
    int most =
        report.figures().stream().mapToInt(one -> one.candidate().baseRuns()).max().orElse(0);
    String count =
        report.samplesAreResults() && most < all.size()
            ? "up to " + most + " results for each metric,"
            : all.size() + " results";
    String baseline =
        all.size() == 1
            ? all.get(0)
            : count + " from " + all.get(0) + " to " + all.get(all.size() - 1);
    return "Compared " + report.result() + " with " + baseline + "." + leftOut(report);
  }

  private static String leftOut(GateReport report) {
    if (report.loss() instanceof LossStatus.Open open && !open.since().equals(report.result())) {
      return " The loss first failed in " + open.since() + ".";
    }
    return report.outliers().isEmpty() || report.loss() instanceof LossStatus.Accepted
        ? ""
        : " Left out as outliers: " + String.join(", ", report.outliers()) + ".";
  }

  /** States the smallest detectable regression; empty if it is unknown or one was found. */
  static String detectable(GateReport report) {
    if (report.verdict() == GateVerdict.REGRESSION) {
      return "";
    }
    List<GatedFigure> figures =
        report.figures().stream().filter(GatedFigure::showsSlowdown).toList();
    if (figures.isEmpty() || figures.stream().anyMatch(figure -> figure.visible().isEmpty())) {
      return report.advice().isPresent() ? "There is too little data to detect a regression." : "";
    }
    List<GatedFigure> best = Sensitivity.bestOfEachTest(figures);
    DoubleSummaryStatistics sizes =
        best.stream().mapToDouble(Sensitivity::detectable).summaryStatistics();
    String min = Units.share(sizes.getMin());
    String max = Units.share(sizes.getMax());
    return "The smallest detectable "
        + (Sensitivity.isTime(best.get(0)) ? "slowdown" : "increase")
        + " is "
        + (min.equals(max) ? max : min + " to " + max + ", depending on the test")
        + ".";
  }

  /** Explains the full table and the rules behind its verdicts. */
  static List<String> legend(GateReport report) {
    List<String> notes = new ArrayList<>();
    runsNote(report).ifPresent(notes::add);
    if (report.figures().stream().anyMatch(figure -> figure.visible().isPresent())) {
      notes.add(
          "A regression counts as detectable if the gate has an 80% chance of finding it. Sizes are factors: 7% means latency x 1.07 or throughput / 1.07.");
    }
    double alpha = report.figures().isEmpty() ? 0 : report.figures().get(0).candidate().alpha();
    notes.add(
        "A metric is a regression if its p-value, adjusted for "
            + families(report)
            + ", is at most "
            + GateCells.percent(alpha)
            + " and the change exceeds its tolerance ("
            + tolerances(report)
            + "). So is a figure other than a tail latency whose whole interval is at least twice as bad. At most "
            + errorLimit(report)
            + " of requests may fail.");
    if (report.loss() instanceof LossStatus.Open) {
      notes.add(
          "A metric that has failed is still worse if it exceeds its tolerance, and is nearer to the results that failed than to the baseline.");
    }
    notes.add(
        report.samplesAreResults()
            ? "Each result counts as one sample, regardless of its number of runs. The pairwise column compares this result with each earlier result and shows how often its value is larger or smaller."
            : "The pairwise column compares each new run with each baseline run, or with its partner if runs are paired, and shows how often the new value is larger or smaller.");
    return notes;
  }

  /** Metrics that are compared in pairs are adjusted apart from the others. */
  private static String families(GateReport report) {
    long paired =
        report.figures().stream()
            .filter(figure -> figure.candidate().estimate().design() == Design.PAIRED)
            .count();
    long others = report.figures().size() - paired;
    return paired == 0 || others == 0
        ? Units.count(paired + others, "metric")
        : Units.count(paired, "member cost") + " or " + Units.count(others, "other metric");
  }

  /** Advice for a more conclusive result, and notes on skipped or throttled metrics. */
  static List<String> actions(GateReport report) {
    List<String> notes = new ArrayList<>();
    if (report.advice().isEmpty() && Suspicion.of(report).isPresent()) {
      notes.add(
          "Fewer than 1 in 10 unchanged results look this bad, but it may still be noise. Measure again to find out.");
    }
    advice(report).ifPresent(notes::add);
    notes.addAll(notChecked(report));
    if (report.figures().stream().anyMatch(GateCells::throttled)) {
      notes.add("Latencies marked * include pauses imposed by a CPU quota.");
    }
    if (report.figures().stream()
        .anyMatch(figure -> figure.candidate().difference().metric().equals(Metrics.BYTES_WAL))) {
      notes.add("Note that " + WalCounter.DIFFERS + ".");
    }
    if (report.figures().stream().anyMatch(GatedFigure::lowerBound)) {
      notes.add("A percentile marked >= is a lower bound, because its runs had few requests.");
    }
    return notes;
  }

  /** How to decide a pair whose intervals are too wide; otherwise empty. */
  static String moreRuns(GateReport report) {
    if (report.verdict() != GateVerdict.INCONCLUSIVE
        || report.samplesAreResults()
        || report.blind()) {
      return "";
    }
    return report.figures().stream()
        .filter(figure -> figure.verdict() == GateVerdict.INCONCLUSIVE)
        // an estimate near the tolerance needs more runs than its variation alone suggests
        .map(
            figure ->
                Math.max(
                    2 * figure.candidate().runs(),
                    figure.runsNeeded().map(RunsAdvice::perSide).orElse(0)))
        .max(Comparator.naturalOrder())
        .map(
            runs ->
                "For a decision, measure the pair again with "
                    + (runs > RunsAdvice.MOST
                        ? "longer runs, or on a quieter machine."
                        : "--runs " + runs + "."))
        .orElse("");
  }

  static Optional<String> advice(GateReport report) {
    return report.advice().map(advice -> RowWords.capitalized(advice) + ".");
  }

  /** The tests and metrics that were skipped, a sentence each. */
  static List<String> notChecked(GateReport report) {
    List<String> notes = new ArrayList<>();
    if (!report.notGated().isEmpty()) {
      notes.add(
          "Not checked (missing from the baseline): " + String.join(", ", report.notGated()) + ".");
    }
    Set<String> notGated = Set.copyOf(report.notGated());
    List<String> blind =
        report.unchecked().stream().filter(test -> !notGated.contains(test)).toList();
    if (!blind.isEmpty()) {
      notes.add(
          "Not checked ("
              + NO_METRIC
              + "): "
              + String.join(", ", blind)
              + "."
              + (report.rules().metrics().equals(GateRules.DEFAULT_METRICS)
                  ? ""
                  : " Add a latency to --metrics."));
    }
    List<Metric> skipped =
        report.errors().stream()
            .map(GatedErrors::row)
            .map(report.skipped())
            .flatMap(List::stream)
            .toList();
    for (Metric metric : Metrics.all()) {
      long tests = Collections.frequency(skipped, metric);
      if (tests > 0) {
        notes.add(
            "Not checked ("
                + whySkipped(metric)
                + "): "
                + metric.name()
                + " of "
                + Units.count(tests, "test")
                + (metric.cost().isPresent() ? "." : ". To check it, increase measurement.time."));
      }
      long withheld =
          report.errors().stream().filter(of -> of.row().withheld().contains(metric)).count();
      if (withheld > 0) {
        notes.add(
            "Not checked (distorted by load generator delays): "
                + metric.name()
                + " of "
                + Units.count(withheld, "test")
                + ". To check it, run on an idle machine.");
      }
    }
    return notes;
  }

  /** The reason why a metric is among the skipped ones of a test. */
  static String whySkipped(Metric metric) {
    if (metric.cost().isEmpty()) {
      return "too few requests in a run";
    }
    if (metric.equals(Metrics.BYTES_WAL)) {
      return "missing from a result, or " + WalCounter.DIFFERS;
    }
    return metric.aggregation() == Metric.Aggregation.MEAN_OF_PEAKS
        ? "missing from a result, or the members stored different amounts"
        : "missing from a result";
  }

  /** Explains the run counts that verdicts suggest; empty if none does. */
  private static Optional<String> runsNote(GateReport report) {
    List<RunsAdvice> advice =
        report.figures().stream().flatMap(figure -> figure.runsNeeded().stream()).toList();
    List<String> parts = new ArrayList<>();
    if (advice.stream().anyMatch(RunsAdvice::tooMany)) {
      parts.add(
          "Where more than "
              + RunsAdvice.MOST
              + " runs per side would be needed, use longer runs or a quieter machine.");
    }
    if (advice.stream().anyMatch(of -> !of.leastOnly() && !of.tooMany())) {
      parts.add(
          "The number of runs needed is per side, and gives an 80% chance of detecting a difference as large as the tolerance.");
    }
    if (advice.stream().anyMatch(RunsAdvice::leastOnly)) {
      parts.add(
          "\"At least\" means that run-to-run variation is unknown, and that no difference can be significant with fewer runs per side.");
    }
    return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", parts));
  }

  private static String errorLimit(GateReport report) {
    return GateCells.percent(report.rules().maxErrorRate());
  }

  private static String tolerances(GateReport report) {
    GateCells cells = new GateCells(report);
    return report.figures().stream()
        .map(figure -> tolerance(figure.candidate(), cells))
        .distinct()
        .collect(Collectors.joining("; "));
  }

  private static String tolerance(Candidate candidate, GateCells cells) {
    return candidate.difference().metric().name()
        + " "
        + GateCells.percent(candidate.tolerance())
        + (candidate.ratioLimit() < 1 ? ": ratio below " : ": ratio above ")
        + cells.ratio(candidate.ratioLimit());
  }
}
