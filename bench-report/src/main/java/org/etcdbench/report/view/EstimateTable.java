package org.etcdbench.report.view;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.HeadlineChange.Basis;
import org.etcdbench.report.summary.HeadlineChange.Quantity;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.util.ComparedFigures;
import org.etcdbench.report.util.Texts;

/**
 * The changes that are expected on separate machines, each beside the two figures that give it.
 *
 * @param estimates at least one
 */
record EstimateTable(List<HeadlineChange> estimates) {
  /** The room for both figures in 80 columns, beside the usual names and the longest verdict. */
  private static final int MAX_FIGURES_LENGTH = 10;

  /** Empty if the headline has no estimate. */
  static Optional<EstimateTable> of(Summary summary) {
    List<HeadlineChange> estimates =
        summary.headline().changes().stream()
            .filter(change -> change.basis() == Basis.ESTIMATED)
            .toList();
    return estimates.isEmpty() ? Optional.empty() : Optional.of(new EstimateTable(estimates));
  }

  String title() {
    int runs = estimates.stream().mapToInt(HeadlineChange::runs).min().orElseThrow();
    return "Expected with one machine for each member (estimate from "
        + Units.count(runs, "run")
        + ")";
  }

  /** The load that all estimates share; empty if they differ. */
  String load() {
    return Texts.common(estimates.stream().map(HeadlineChange::load));
  }

  Table table(String caption) {
    boolean cpuTime = has(Quantity.BUSIEST_MEMBER_CPU_US);
    String figures = cpuTime ? "CPU (\u00b5s)" : "members";
    List<Head> heads =
        List.of(
            Head.text(Texts.join(", ", load(), valueSize())),
            Head.figures(estimates.get(0).base().value()).under(figures),
            Head.figures(String.join(" or ", sizes())).under(figures),
            Head.figures("change").under("throughput"),
            Head.figures("95% interval").under("throughput"),
            Head.text("verdict"));
    return new Table(caption, "", heads, Table.bodies(estimates, this::size, EstimateTable::line));
  }

  /** Labels the rows of one size, if there are several. */
  private String size(HeadlineChange change) {
    return sizes().size() > 1 ? Units.count(change.scenario().members(), "member") + ":" : "";
  }

  /** For each kind of figure, says how it gives the estimate. */
  List<String> calculations() {
    List<String> sentences = new ArrayList<>();
    if (has(Quantity.BUSIEST_MEMBER_CPU_US)) {
      sentences.add("Throughput is estimated from the busiest member's CPU time per request.");
    }
    if (has(Quantity.SERVING_MEMBERS)) {
      sentences.add("Serializable reads grow with the number of serving members, in parentheses.");
    }
    return sentences;
  }

  private static Table.Line line(HeadlineChange estimate) {
    Change change = estimate.change();
    List<Cell> cells = new ArrayList<>();
    cells.add(Cell.of(estimate.test()));
    for (String figure : figures(estimate)) {
      boolean members = estimate.quantity() == Quantity.SERVING_MEMBERS;
      cells.add(Cell.of(members ? "(" + figure + ")" : figure));
    }
    cells.add(new Cell(Units.change(change.ratio()), "", Tone.of(change)));
    cells.add(Cell.of(change.interval()));
    cells.add(new Cell(estimate.verdict(), "", Tone.of(change)));
    return new Table.Line(false, cells);
  }

  /** The baseline's figure and the other one, with enough digits to reproduce the change. */
  private static List<String> figures(HeadlineChange change) {
    double base = change.base().figure();
    double other = change.other().figure();
    return change.quantity() == Quantity.SERVING_MEMBERS
        ? ComparedFigures.rates(base, other)
        : Lists.reverse(ComparedFigures.compactMs(other, base, MAX_FIGURES_LENGTH));
  }

  private List<String> sizes() {
    return estimates.stream().map(change -> change.other().value()).distinct().toList();
  }

  /** Value size affects the cost of more members, because the leader sends each value to all. */
  private String valueSize() {
    String bytes =
        Texts.common(
            estimates.stream()
                .map(HeadlineChange::scenario)
                .filter(Scenario::writes)
                .map(
                    test ->
                        test.mixed().isPresent()
                            ? ""
                            : ScenarioKey.VALUE_SIZE.of(test).orElse("")));
    return bytes.isEmpty() ? "" : bytes + " bytes";
  }

  private boolean has(Quantity quantity) {
    return estimates.stream().anyMatch(change -> change.quantity() == quantity);
  }
}
