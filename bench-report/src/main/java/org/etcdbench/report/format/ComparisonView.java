package org.etcdbench.report.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.capacity.CapacityChange;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.SideNames;
import org.etcdbench.report.compare.SizeSentence;
import org.etcdbench.report.compare.SizeSentences;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.scaleout.PredictionCheck;
import org.etcdbench.report.scaleout.PredictionCheckView;
import org.etcdbench.report.summary.SizeChanges;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.view.AnswerView;
import org.etcdbench.report.view.SizeChangesView;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.report.view.SweepCurves;
import org.etcdbench.report.view.detail.BottleneckSection;
import org.etcdbench.report.view.detail.CheckSection;
import org.etcdbench.report.view.detail.ClientSection;
import org.etcdbench.report.view.detail.ComparisonSection;
import org.etcdbench.report.view.detail.CostSection;
import org.etcdbench.report.view.detail.EnvironmentFacts;
import org.etcdbench.report.view.detail.EnvironmentSection;
import org.etcdbench.report.view.detail.FindingNotes;
import org.etcdbench.report.view.detail.GeneratorNotes;
import org.etcdbench.report.view.detail.OmissionView;
import org.etcdbench.report.view.detail.ProbeSection;
import org.etcdbench.report.view.detail.QuorumSection;
import org.etcdbench.report.view.detail.ReportContext;
import org.etcdbench.report.view.detail.Row;
import org.etcdbench.report.view.detail.RunNotes;
import org.etcdbench.report.view.detail.SetupDifferenceView;

/** The full report of a comparison, within one result or across several. */
public final class ComparisonView {
  private ComparisonView() {}

  public static Document of(Comparison comparison, List<BenchResult> results) {
    boolean several = results.size() > 1;
    Comparison compared = several ? comparison.shared() : comparison;
    Comparison shown = CompletedRuns.of(compared, results);
    List<Block> opening = new ArrayList<>();
    opening.add(
        new Block.Notes(
            results.stream()
                .flatMap(
                    result -> FindingNotes.partial(result, several ? result.id() : "").stream())
                .toList()));
    Summary summary = Summary.of(compared, results);
    opening.addAll(
        SizeChanges.ofMeasured(comparison, results)
            .map(changes -> SizeChangesView.of(changes).summary())
            .orElseGet(() -> AnswerView.ofComparison(summary)));
    opening.add(SetupDifferenceView.of(results));
    opening.addAll(Groups.map(SizeSentences.of(shown), SizeSentence::step, ComparisonView::step));
    if (shown.groups().isEmpty()) {
      opening.add(new Block.Prose("There is nothing to compare."));
    }
    opening.addAll(new OmissionView(comparison, results).full());
    return Document.of("", opening).plus(() -> sections(ReportContext.of(shown, summary), results));
  }

  /**
   * The report as a page or as Markdown. It is passed on to others, so it includes what a terminal
   * prints beside it, and omits commands, which name the cluster's addresses.
   *
   * @param checks earlier predictions for the last result; may be empty
   * @param warnings how the results differ, apart from the compared key
   */
  public static Document page(
      Comparison comparison,
      List<BenchResult> results,
      List<PredictionCheck> checks,
      List<String> warnings) {
    Comparison compared = results.size() > 1 ? comparison.shared() : comparison;
    Comparison shown = CompletedRuns.of(compared, results);
    Summary summary = Summary.of(compared, results);
    Optional<Document> ofChanges =
        SizeChanges.ofMeasured(comparison, results).map(SizeChangesView::of);
    Document first = ofChanges.orElseGet(() -> SummaryView.withCharts(summary, shown));
    List<Block> blocks =
        new ArrayList<>(
            PredictionCheckView.lead(first, summary, checks)
                .withoutCommand()
                .withRemarks(PredictionCheckView.verdicts(checks))
                .afterAnswer(SetupDifferenceView.of(results))
                .summary());
    blocks.add(warnings(warnings));
    blocks.addAll(new OmissionView(comparison, results).full());
    Document page = Document.of(first.title(), blocks);
    return (ofChanges.isPresent() ? page : SweepCurves.lead(page, shown, results, summary))
        .withContext(context(results))
        .plus(() -> checks.isEmpty() ? List.of() : List.of(PredictionCheckView.section(checks)))
        .plus(() -> sections(ReportContext.of(shown, summary), results));
  }

  /**
   * The report of results whose figures must not be compared. It has a table for each of them.
   *
   * @param warnings how the results differ; may be empty
   */
  public static Document page(SizeChanges changes, List<String> warnings) {
    List<BenchResult> results = changes.sides().stream().map(SizeChanges.Side::result).toList();
    Document first = SizeChangesView.of(changes);
    List<Block> blocks = new ArrayList<>(first.summary());
    blocks.add(warnings(warnings));
    return Document.of(first.title(), blocks)
        .withContext(context(results))
        .plus(
            () ->
                List.of(
                    new Section(
                        "comparison",
                        "Figures of each result",
                        "Compare them only within a table.",
                        changes.sides().stream().map(ComparisonView::figures).toList()),
                    CheckSection.findings(findings(results)),
                    environments(results)));
  }

  private static Block figures(SizeChanges.Side side) {
    Comparison shown = CompletedRuns.of(side.bySize(), List.of(side.result()));
    return new Block.Group(
        side.result().id(),
        List.of(ComparisonSection.table(ReportContext.of(shown, side.summary()))));
  }

  private static List<String> context(List<BenchResult> results) {
    return results.stream()
        .flatMap(result -> SummaryView.context(result).stream())
        .distinct()
        .toList();
  }

  /** The page for results of capacity searches. */
  public static Document page(
      List<CapacityChange> changes, List<BenchResult> results, List<String> warnings) {
    return Document.of(
        "Comparison of capacities",
        List.of(
            new Block.Items(changes.stream().map(CapacityChange::sentence).toList()),
            SetupDifferenceView.of(results),
            warnings(warnings)));
  }

  private static Block warnings(List<String> warnings) {
    return new Block.Notes(
        warnings.stream().map(text -> new Block.Note(Tone.WARN, "WARNING", "", text, "")).toList());
  }

  private static Block step(String title, List<SizeSentence> sentences) {
    List<String> items = sentences.stream().map(SizeSentence::item).toList();
    return new Block.Group(title + ":", List.of(new Block.Items(items)));
  }

  private static List<Section> sections(ReportContext context, List<BenchResult> results) {
    List<Section> sections = new ArrayList<>();
    if (!context.groups().isEmpty()) {
      sections.add(ComparisonSection.of(context));
    }
    List<Block> findings = findings(results);
    sections.add(CheckSection.findings(findings));
    QuorumSection.of(context, results).ifPresent(sections::add);
    ClientSection.of(context).ifPresent(sections::add);
    ProbeSection.of(context).ifPresent(sections::add);
    CostSection.of(context).ifPresent(sections::add);
    BottleneckSection.of(context).ifPresent(sections::add);
    List<String> generator = GeneratorNotes.sentences(context.rows().map(Row::result).toList());
    sections.add(
        CheckSection.of(
            context,
            new RunNotes(commonFacts(results), generator, List.of(), List.of(), findings)));
    sections.add(environments(results));
    return sections;
  }

  private static List<Block> findings(List<BenchResult> results) {
    List<String> names = SideNames.of(results);
    List<Block> findings = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String title = results.size() == 1 ? "" : "Findings for " + names.get(i);
      findings.add(new Block.Group(title, new FindingNotes(results.get(i)).findings()));
    }
    return findings;
  }

  private static List<Block.Fact> commonFacts(List<BenchResult> results) {
    List<Block.Fact> common = new ArrayList<>(new EnvironmentFacts(results.get(0)).list());
    results.forEach(result -> common.retainAll(new EnvironmentFacts(result).list()));
    return common;
  }

  private static Section environments(List<BenchResult> results) {
    List<Block.Fact> common = commonFacts(results);
    List<String> names = SideNames.of(results);
    List<Block> environments = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      List<Block.Fact> own = new ArrayList<>(new EnvironmentFacts(results.get(i)).list());
      own.removeAll(common);
      environments.add(new Block.Group(names.get(i), List.of(new Block.Facts(own))));
    }
    return EnvironmentSection.of(common, environments);
  }
}
