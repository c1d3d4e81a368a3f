package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.metric.Metric;

/** The sentences that explain a regression. */
final class ExplanationText {

  private static final int MAX_CHANGES = 3;

  /** Below this share of a slowdown, naming the members' times would mislead. */
  private static final double MIN_EXPLAINED = 0.2;

  private static final double LARGE_RATIO = 1.5;

  private static final Set<String> TIME_UNITS =
      Set.of(Metric.Unit.NS.scaledSymbol(), Metric.Unit.CPU_NS.scaledSymbol());

  private ExplanationText() {}

  static List<Block> summary(GateReport report, Function<GatedRow, String> names) {
    return sentences(report, names).stream().<Block>map(Block.Prose::new).toList();
  }

  /** Explains the worst test of each cause. */
  static List<String> sentences(GateReport report, Function<GatedRow, String> names) {
    Set<GateExplanation.Cause> seen = EnumSet.noneOf(GateExplanation.Cause.class);
    List<String> sentences = new ArrayList<>();
    for (GateExplanation explanation : report.explanations()) {
      if (informs(explanation) && seen.add(explanation.cause())) {
        sentences.add(names.apply(explanation.row()) + ": " + of(explanation));
      }
    }
    return sentences;
  }

  /** Whether it names a change, or rules out the members' times. */
  static boolean informs(GateExplanation explanation) {
    return !explanation.changes().isEmpty() || tooSmall(explanation);
  }

  private static boolean tooSmall(GateExplanation explanation) {
    return Stream.ofNullable(explanation.rise()).anyMatch(ExplanationText::tooSmall);
  }

  private static boolean tooSmall(GateExplanation.Rise rise) {
    return rise.explainedMs() < MIN_EXPLAINED * rise.totalMs();
  }

  /** The cause, the largest changes and how much they explain, starting in lower case. */
  static String of(GateExplanation explanation) {
    if (!informs(explanation)) {
      return "no member metric changed clearly.";
    }
    List<String> changes =
        explanation.changes().stream()
            .filter(change -> matters(change, explanation))
            .limit(MAX_CHANGES)
            .map(ExplanationText::of)
            .toList();
    Optional<String> size = Optional.ofNullable(explanation.rise()).map(ExplanationText::of);
    if (changes.isEmpty()) {
      return size.orElseThrow();
    }
    String cause =
        switch (explanation.cause()) {
          case MACHINE -> "the machine was busier, so etcd may not be the cause. ";
          case DISK -> "the disk was slower. ";
          case OTHER -> "";
        };
    return cause
        + String.join("; ", changes)
        + "."
        + size.map(text -> " " + RowWords.capitalized(text)).orElse("");
  }

  /**
   * If the members' times are too small, only the evidence for a cause and other large increases
   * remain.
   */
  private static boolean matters(GateExplanation.Change change, GateExplanation explanation) {
    return !tooSmall(explanation)
        || (explanation.cause() != GateExplanation.Cause.OTHER
            && change.equals(explanation.changes().get(0)))
        || (!TIME_UNITS.contains(change.unit())
            && change.value() >= LARGE_RATIO * change.baseline());
  }

  private static String of(GateExplanation.Rise rise) {
    String total = "the rise of " + Units.time(rise.totalMs()) + " in " + rise.latency().name();
    String part = Units.time(rise.explainedMs());
    return "the members' mean disk, apply and CPU times "
        + (tooSmall(rise)
            ? "do not explain " + total + "; they account for " + part
            : "can explain "
                + (rise.explainedMs() < rise.totalMs() ? part : "all")
                + " of "
                + total)
        + ".";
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
