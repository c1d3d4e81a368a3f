package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.InvocationSpread;
import org.etcdbench.report.compare.QuotaBoundary;
import org.etcdbench.report.doc.ChangeCells;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.Mark;

/** Explains the notation of the comparison table. Each note appears only if the table needs it. */
final class ComparisonNotes {
  static final String QUOTIENT = "the ratio of the two values above it";

  private ComparisonNotes() {}

  static String of(ReportContext context) {
    List<String> notes = new ArrayList<>();
    if (context.summary().headline().changes().stream()
        .anyMatch(change -> change.basis() == HeadlineChange.Basis.ESTIMATED)) {
      notes.add(
          "These figures were measured on this machine, so their changes differ from the estimate for separate machines.");
    }
    addChanges(
        context.pairs().filter(Pair::valid).flatMap(ComparisonNotes::shown).toList(),
        QUOTIENT,
        notes);
    QuotaBoundary.explanation(context.comparison()).ifPresent(notes::add);
    InvocationSpread.allowance(context.comparison())
        .ifPresent(text -> notes.add("The intervals " + text + "."));
    context
        .summary()
        .marks()
        .forEach(
            mark ->
                notes.add(
                    (mark == Mark.THROTTLED ? "Throttled: " : "Shared CPUs: ")
                        + mark.explanation()));
    if (context.rows().anyMatch(row -> row.open() && row.result().importedRow().isEmpty())) {
      notes.add("Under an open load, latency is measured from the scheduled send time.");
    }
    if (context.rows().anyMatch(ComparisonNotes::lacksPercentile)) {
      notes.add(
          "A percentile is blank if fewer than "
              + Metrics.LEAST_BEYOND_QUANTILE
              + " successful requests were slower.");
    }
    if (context.rows().anyMatch(row -> row.result().breaksLittlesLaw())) {
      notes.add(
          "! marks a violation of Little's law: throughput and latency were not measured on the same requests.");
    }
    if (context.rows().map(Row::result).anyMatch(ComparisonNotes::deviatesHarmlessly)) {
      notes.add(
          "A deviation above 2% without ! can be explained by idle clients or by rounding in the imported values.");
    }
    return String.join(" ", notes);
  }

  private static Stream<Difference> shown(Pair pair) {
    return pair.differences().stream()
        .filter(difference -> !pair.base().open() || !difference.metric().equals(Metrics.QPS));
  }

  /**
   * Adds the notes that explain how these differences are printed.
   *
   * @param definition completes "Each change is"
   */
  static void addChanges(List<Difference> differences, String definition, List<String> notes) {
    List<Change> changes = differences.stream().map(Change::of).toList();
    if (changes.stream().anyMatch(change -> Double.isFinite(change.low()))) {
      boolean paired = differences.stream().anyMatch(one -> one.has(RatioEstimate.Design.PAIRED));
      notes.add(
          "Each change is "
              + definition
              + ", with its 95% confidence interval from the "
              + (paired ? "paired runs." : "individual runs."));
    }
    ChangeCells.legend(changes.stream()).ifPresent(notes::add);
    if (differences.stream()
        .anyMatch(one -> one.unconfirmed() && !one.has(RatioEstimate.Design.WITHIN_RUN))) {
      notes.add(
          "Where only the number of comparisons or the histograms' resolution leaves a change in doubt, its interval allows for that too.");
    }
  }

  private static boolean lacksPercentile(Row row) {
    return Stream.of(Metrics.LATENCY_P50, Metrics.LATENCY_P99)
        .filter(metric -> !metric.withheldBy(row.result().verdict()))
        .anyMatch(
            metric -> Double.isNaN(row.value(metric)) && !Double.isNaN(metric.of(row.measured())));
  }

  private static boolean deviatesHarmlessly(ScenarioResult row) {
    return row.importedRow().isPresent()
        && !row.breaksLittlesLaw()
        && Math.abs(row.littlesLawPct()) > ScenarioResult.LITTLES_LAW_LIMIT_PCT;
  }
}
