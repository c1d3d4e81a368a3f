package org.etcdbench.report.view;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.SharedCluster;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.ProbeReads;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.util.Results;

/** The first screen of a run or comparison: the answer, targets, figures and caveats. */
public final class SummaryView {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH).withZone(ZoneOffset.UTC);

  private static final Block.Fact NEXT_STEP =
      new Block.Fact(
          "Next",
          "Measure the request rates that your own cluster can sustain:",
          "",
          "./etcd-bench run open-load --endpoints URL,...");

  private final Summary summary;

  private SummaryView(Summary summary) {
    this.summary = summary;
  }

  public static Document of(Summary summary) {
    return new SummaryView(summary).document(figures(summary), false);
  }

  /** Adds the next step, which only the HTML page shows. */
  public static Document of(Summary summary, BenchResult result) {
    boolean local = Results.isLocal(result);
    return new SummaryView(summary)
        .document(figures(summary), local && summary.standing().badge() == Standing.Badge.RESULT);
  }

  /**
   * The first screen of a comparison as a page or as Markdown, with bars for the tests and the
   * probe.
   */
  public static Document withCharts(Summary summary, Comparison comparison) {
    SummaryBars tests = new SummaryBars(summary);
    ProbeBars probe = new ProbeBars(summary, ProbeReads.mostAffected(comparison));
    Block contrast = AnswerView.contrast(summary);
    Block bars =
        new Block.Graphic(
            () -> Stream.concat(Stream.of(contrast), tests.blocks(probe.table()).stream()).toList(),
            Stream.concat(tests.text(), probe.text().stream()).toList());
    Block.Answer answer = AnswerView.of(summary);
    // a page would otherwise begin with the method instead of the answer
    boolean answered =
        !summary.headline().isEmpty()
            && Set.of(Standing.Badge.RESULT, Standing.Badge.PRELIMINARY)
                .contains(summary.standing().badge());
    return new SummaryView(summary)
        .document(answered ? answer.withReasonAsRemark() : answer, bars, false);
  }

  /** Summarizes two interleaved variants, with an interval for each change. */
  public static Document ofVariants(Summary summary) {
    return new SummaryView(summary).document(VariantTable.of(summary), false);
  }

  /** Short phrases that state when and where a result was measured. */
  public static List<String> context(BenchResult result) {
    Environment environment = result.environment();
    List<String> parts = new ArrayList<>();
    parts.add((result.imported() ? "imported " : "") + DAY.format(result.startedAt()));
    // the first screen is meant to be shared, so it omits the cluster's addresses
    parts.add(
        environment.existingCluster()
            ? "existing cluster"
            : environment.cluster().replace(SharedCluster.TOLD, ""));
    if (!environment.usableCpus().isEmpty()) {
      String model = environment.cpuModel().isBlank() ? "" : " (" + environment.cpuModel() + ")";
      boolean elsewhere = environment.existingCluster() || environment.hosts() != null;
      parts.add(
          (elsewhere ? "load generator with " : "") + environment.usableCpus() + " CPUs" + model);
    }
    List<Integer> sizes =
        result.scenarios().stream()
            .map(row -> row.scenario().data())
            .filter(data -> data.existing() == null)
            .map(Data::valueSizeBytes)
            .distinct()
            .toList();
    if (sizes.size() == 1 && !result.imported()) {
      parts.add(sizes.get(0) + "-byte values");
    }
    return parts.stream().filter(part -> !part.isBlank()).toList();
  }

  /**
   * Bars on the page, and a table in the terminal. Full text reports have their own tables, and
   * need this one only to contrast it with an estimate.
   */
  private static Block figures(Summary summary) {
    SummaryRows rows = new SummaryRows(summary);
    Block bars =
        new Block.Graphic(
            () -> new SummaryBars(summary).blocks(Optional.empty()),
            EstimateTable.of(summary).isPresent()
                ? new SummaryTable(summary, rows, 0).blocks(SummaryLabels.measuredTitle(summary))
                : List.of());
    return summary.tests().isEmpty()
        ? bars
        : new Block.Fitted(
            List.of(AnswerView.contrast(summary), bars),
            rows.variants(),
            variant -> new SummaryTable(summary, rows, variant).brief());
  }

  private Document document(Block figures, boolean suggestNextStep) {
    return document(AnswerView.of(summary), figures, suggestNextStep);
  }

  private Document document(Block.Answer answer, Block figures, boolean suggestNextStep) {
    return Document.of(
        summary.title(),
        List.of(
            answer,
            TargetNotes.of(Targets.of(summary)),
            figures,
            new Block.Graphic(() -> facts(suggestNextStep), remarks())));
  }

  private List<Block> facts(boolean suggestNextStep) {
    List<Block.Fact> facts = new ArrayList<>();
    facts.add(new Block.Fact("Fault tolerance", summary.separateFaultTolerance()));
    facts.add(new Block.Fact("Bottleneck", summary.bottleneck()));
    facts.add(new Block.Fact("Machine", String.join(" ", summary.conditions())));
    facts.addAll(warnings(summary));
    facts.removeIf(fact -> fact.value().isBlank());
    if (suggestNextStep) {
      facts.add(NEXT_STEP);
    }
    return List.of(new Block.Facts(facts));
  }

  private List<Block> remarks() {
    String bottleneck =
        summary.bottleneck().isEmpty() ? "" : "Bottleneck: " + summary.bottleneck() + ". ";
    return List.of(
        new Block.Prose(summary.separateFaultTolerance()),
        new Block.Prose(bottleneck + String.join(" ", summary.conditions())),
        new Block.Facts(warnings(summary)));
  }

  static List<Block.Fact> warnings(Summary summary) {
    return summary.warnings().stream().map(text -> new Block.Fact("Warning", text)).toList();
  }
}
