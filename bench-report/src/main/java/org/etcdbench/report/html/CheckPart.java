package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.report.html.Remarks.FindingRemark;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Tone;
import org.etcdbench.report.table.GeneratorColumns;

/** Says how far the figures can be trusted: what the load generator found out about itself. */
final class CheckPart {
  private CheckPart() {}

  static Section of(Reading reading) {
    Remarks remarks = reading.remarks();
    List<Block> blocks = new ArrayList<>();
    blocks.add(findings(remarks.findings()));
    Table generator =
        new RowTable(reading).figures(GeneratorColumns.all()).table("Load generator", "");
    if (!generator.bodies().isEmpty()) {
      blocks.add(generator);
    }
    addItems(blocks, remarks.generator());
    Table clusters = ClusterTable.of(reading);
    if (!clusters.bodies().isEmpty()) {
      blocks.add(clusters);
    }
    addItems(blocks, remarks.clusters());
    if (!remarks.logs().isEmpty()) {
      List<Block> lines = List.of(new Block.Items(remarks.logs()));
      blocks.add(new Block.Folded("Member logs during the runs", lines));
    }
    return new Section(
        "checks",
        "Checks",
        "Findings, load generator metrics, and cluster state before and after the runs.",
        blocks);
  }

  private static void addItems(List<Block> blocks, List<String> items) {
    if (!items.isEmpty()) {
      blocks.add(new Block.Items(items));
    }
  }

  private static Block findings(List<FindingRemark> findings) {
    if (findings.isEmpty()) {
      return new Block.Prose("No findings.");
    }
    return new Block.Notes(
        findings.stream()
            .map(
                finding ->
                    new Block.Note(
                        finding.invalidates() ? Tone.BAD : Tone.WARN,
                        finding.invalidates() ? "invalid" : "note",
                        finding.code(),
                        finding.text(),
                        finding.scope()))
            .toList());
  }
}
