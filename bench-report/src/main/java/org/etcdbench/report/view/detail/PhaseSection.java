package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.summary.PhaseLine;

/** Shows the figures of each load phase, combined across runs. */
final class PhaseSection {
  private PhaseSection() {}

  /** Empty if no load has phases. */
  static Optional<Section> of(ReportContext context) {
    List<Table.Body> bodies = new ArrayList<>();
    for (ReportContext.Group group : context.groups()) {
      for (Row row : group.rows()) {
        if (!row.scenario().phases().isEmpty() && row.hasData()) {
          List<Table.Line> lines =
              PhaseLine.of(row.result()).stream().map(PhaseSection::line).toList();
          bodies.add(new Table.Body(context.name(group, row), lines));
        }
      }
    }
    List<Table.Head> heads = new ArrayList<>(List.of(Table.Head.text("phase")));
    FigureColumn.ALL.forEach(column -> heads.add(Table.Head.figures(column.heading())));
    heads.add(Table.Head.figures("backlog", "peak number of overdue requests not yet sent"));
    heads.add(Table.Head.text("remarks"));
    Table table = new Table("Results by phase, all runs combined", "", heads, bodies);
    return bodies.isEmpty()
        ? Optional.empty()
        : Optional.of(new Section("phases", "By phase", "", List.of(table)));
  }

  private static Table.Line line(PhaseLine phase) {
    List<String> cells = new ArrayList<>();
    FigureColumn.ALL.forEach(column -> cells.add(column.cell(phase.measured())));
    cells.add(phase.backlog());
    cells.add(phase.remarks());
    return Table.Line.of(phase.label(), cells.toArray(String[]::new));
  }
}
