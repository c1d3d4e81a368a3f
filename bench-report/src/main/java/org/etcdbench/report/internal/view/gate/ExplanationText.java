package org.etcdbench.report.internal.view.gate;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.gate.GateExplanation;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GatedRow;
import org.etcdbench.report.internal.doc.Block;

/** The sentences that explain a regression. */
public final class ExplanationText {

  private static final int MAX_CHANGES = 3;

  private ExplanationText() {}

  /** Explains the worst test of each cause. */
  public static List<Block> summary(GateReport report, Function<GatedRow, String> names) {
    Set<GateExplanation.Cause> seen = EnumSet.noneOf(GateExplanation.Cause.class);
    List<Block> blocks = new ArrayList<>();
    for (GateExplanation explanation : report.explanations()) {
      if (!explanation.changes().isEmpty() && seen.add(explanation.cause())) {
        blocks.add(new Block.Prose(names.apply(explanation.row()) + ": " + of(explanation)));
      }
    }
    return blocks;
  }

  /** The cause and the largest changes, starting in lower case. */
  public static String of(GateExplanation explanation) {
    List<String> changes =
        explanation.changes().stream().limit(MAX_CHANGES).map(ExplanationText::of).toList();
    if (changes.isEmpty()) {
      return "no member metric changed clearly.";
    }
    String cause =
        switch (explanation.cause()) {
          case MACHINE -> "the machine was busier, so etcd may not be the cause. ";
          case DISK -> "the disk was slower. ";
          case OTHER -> "";
        };
    return cause + String.join("; ", changes) + ".";
  }

  private static String of(GateExplanation.Change change) {
    String unit =
        change.unit().isEmpty() || change.unit().equals("%") ? change.unit() : " " + change.unit();
    double larger = Math.max(change.baseline(), change.value());
    int decimals = larger >= 100 || unit.equals("%") ? 0 : larger >= 10 ? 1 : larger >= 0.1 ? 2 : 4;
    return change.name()
        + (change.value() > change.baseline() ? " rose from " : " fell from ")
        + number(change.baseline(), decimals)
        + " to "
        + number(change.value(), decimals)
        + unit;
  }

  private static String number(double value, int decimals) {
    return decimals == 0 ? Units.number(Math.round(value)) : Units.fixed(value, decimals);
  }
}
