package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.table.FigureColumn;
import org.etcdbench.report.table.PhaseLine;
import org.etcdbench.report.table.Row;

/** The phases of loads that have them, each over all runs. */
final class PhasePart {
  private PhasePart() {}

  /** Empty where no load has phases. */
  static Optional<Section> of(Reading reading) {
    List<Table.Body> bodies = new ArrayList<>();
    for (Reading.Group group : reading.groups()) {
      for (Row row : group.rows()) {
        if (!row.scenario().phases().isEmpty() && row.hasData()) {
          List<Table.Line> lines =
              PhaseLine.of(row.result()).stream().map(PhasePart::line).toList();
          bodies.add(new Table.Body(reading.name(group, row), lines));
        }
      }
    }
    List<Table.Head> heads = new ArrayList<>(List.of(Table.Head.text("phase")));
    FigureColumn.ALL.forEach(column -> heads.add(Table.Head.figures(column.heading())));
    heads.add(Table.Head.figures("backlog", "peak number of overdue requests not yet sent"));
    heads.add(Table.Head.figures("errors"));
    Table table = new Table("Results by phase, all runs combined", "", heads, bodies);
    return bodies.isEmpty()
        ? Optional.empty()
        : Optional.of(new Section("phases", "By phase", "", List.of(table)));
  }

  private static Table.Line line(PhaseLine phase) {
    List<String> cells = new ArrayList<>();
    FigureColumn.ALL.forEach(column -> cells.add(column.cell(phase.measured())));
    cells.add(phase.backlog());
    cells.add(Units.fixed(phase.measured().errors(), 0));
    return Table.Line.of(phase.label(), cells.toArray(String[]::new));
  }
}
