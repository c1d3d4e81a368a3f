package org.etcdbench.report.gate;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.compare.SideNames;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Block.KeyLine;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.HeadlineChange.Basis;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Title;
import org.etcdbench.report.util.Texts;

/**
 * The answer of a measurement in progress, in a few lines. It has no intervals and no verdicts: a
 * reader who stopped as soon as a change looked significant would often stop at a false alarm.
 */
public final class InterimView {
  private InterimView() {}

  /**
   * What a capacity search has found so far.
   *
   * @param passedPerSec the highest rate that met the targets
   * @param failedPerSec the lowest rate that missed them
   */
  public record Search(String test, Optional<Double> passedPerSec, Optional<Double> failedPerSec) {}

  /**
   * The answer of one result, or of the variants of a comparison; empty if there is none yet.
   *
   * @param done the number of completed runs of each test
   * @param all the number of planned runs of each test
   */
  public static Optional<Document> of(List<BenchResult> results, int done, int all) {
    String runs = done + " of " + all + " runs";
    if (results.size() == 1) {
      Summary summary = Summary.of(results.get(0));
      // extra runs on one CPU give an estimate or nothing
      boolean measured =
          results.get(0).scenarios().stream().anyMatch(ScenarioResult::measuredAnything);
      return measured || !summary.headline().isEmpty() ? of(summary, runs) : Optional.empty();
    }
    Comparison comparison =
        SideNames.in(Comparison.by(new ComparedKey.OfResult(), results), results);
    boolean sideBySide =
        results.get(0).environment().sharesOfMembers().filter(MemberCpus::sideBySide).isPresent();
    return sideBySide
        ? ofCpuTime(comparison, results, runs)
        : of(Summary.of(comparison, results), runs);
  }

  private static Optional<Document> of(Summary summary, String runs) {
    if (summary.headline().changes().isEmpty()) {
      return Optional.of(
              summary.headline().isEmpty() ? summary.answer() : summary.headline().conclusion())
          .filter(answer -> !answer.isEmpty())
          .map(answer -> document("After " + runs + ": " + answer, List.of()));
    }
    List<HeadlineChange> changes = summary.headline().changes();
    boolean allEstimated = changes.stream().allMatch(one -> one.basis() == Basis.ESTIMATED);
    return Optional.of(
        document(
            Title.compared(summary.key(), summary.values())
                + (allEstimated ? " (estimate from " : " (")
                + runs
                + ")",
            changes.stream().map(one -> line(one, summary, allEstimated)).toList()));
  }

  private static KeyLine line(HeadlineChange change, Summary summary, boolean allEstimated) {
    String qualifier = "";
    if (change.decision() == Change.Kind.UNKNOWN) {
      qualifier = "(shared CPUs)";
    } else if (change.basis() == Basis.ESTIMATED && !allEstimated) {
      qualifier = "(estimate)";
    }
    return new KeyLine(
        label(change.test(), change.other().value(), summary.values()),
        Texts.join(" ", change.metric().title(), Units.change(change.ratio()), qualifier),
        Tone.NEUTRAL);
  }

  private static String label(String test, String value, List<String> values) {
    return values.size() > 2 ? test + " (" + value + ")" : test;
  }

  /**
   * Variants that are loaded at the same time compete for CPUs, so throughput says little. The
   * largest increase comes first, because a small window omits the last lines.
   */
  private static Optional<Document> ofCpuTime(
      Comparison comparison, List<BenchResult> results, String runs) {
    Differences costs = Differences.ofCosts(comparison);
    ToDoubleFunction<Comparison.Row> ratio =
        row -> costs.of(row, Metrics.CPU).map(Change::of).orElse(Change.NONE).ratio();
    List<Function<ScenarioResult, String>> names =
        results.stream().map(result -> SideBySideView.namesIn(result.scenarios())).toList();
    List<KeyLine> lines =
        ComparedRows.of(comparison)
            .filter(row -> row.result().scenario().saturates() && row.result().verdict().valid())
            .filter(row -> !row.result().scenario().partOfAnother())
            .filter(row -> Double.isFinite(ratio.applyAsDouble(row)))
            .sorted(Comparator.comparingDouble(ratio).reversed())
            .map(
                row ->
                    new KeyLine(
                        label(
                            names.get(row.source()).apply(row.result()),
                            row.value(),
                            comparison.values()),
                        Units.change(ratio.applyAsDouble(row)),
                        Tone.NEUTRAL))
            .toList();
    String heading = Title.compared(comparison) + ": CPU time per request (" + runs + ")";
    return lines.isEmpty() ? Optional.empty() : Optional.of(document(heading, lines));
  }

  /** The bounds of capacity searches; empty until a rate has passed or failed. */
  public static Optional<Document> ofSearches(List<Search> searches) {
    List<KeyLine> lines =
        searches.stream()
            .map(
                search ->
                    new KeyLine(RowWords.capitalized(search.test()), bounds(search), Tone.NEUTRAL))
            .filter(line -> !line.text().isEmpty())
            .toList();
    return lines.isEmpty() ? Optional.empty() : Optional.of(document("Rates so far", lines));
  }

  private static String bounds(Search search) {
    return Texts.join(
        ", ",
        search.passedPerSec().map(perSec -> Units.number(perSec) + "/s passed").orElse(""),
        search.failedPerSec().map(perSec -> Units.number(perSec) + "/s failed").orElse(""));
  }

  private static Document document(String text, List<KeyLine> figures) {
    String status = Standing.Badge.PRELIMINARY.name();
    return Document.of(
        "",
        List.of(
            new Block.Answer(
                Tone.WARN, status, text, List.of(), figures, List.of(), List.of(), "", "")));
  }
}
