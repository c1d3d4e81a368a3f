package org.etcdbench.report.format;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.Difference.Shown;
import org.etcdbench.report.digits.Decimals;
import org.etcdbench.report.digits.RatioText;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.table.Pair;
import org.etcdbench.report.table.RowGroup;

/** What the figures of a comparison come to, where no sentence says it better. */
final class Headline {
  private final Comparison comparison;
  private final List<RowGroup> groups;

  /** Of a comparison; {@code groups} are the comparison's. */
  Headline(Comparison comparison, List<RowGroup> groups) {
    this.comparison = comparison;
    this.groups = List.copyOf(groups);
  }

  /** For each value but the base, how far the ratios of valid rows reach. */
  List<String> ratios() {
    Map<String, List<Pair>> pairs = new LinkedHashMap<>();
    comparison.values().forEach(value -> pairs.put(value, new ArrayList<>()));
    groups.stream()
        .flatMap(group -> group.pairs().stream())
        .filter(Pair::valid)
        .filter(pair -> comparison.base().filter(pair.base().value()::equals).isPresent())
        .forEach(
            pair -> pairs.computeIfAbsent(pair.other().value(), v -> new ArrayList<>()).add(pair));
    return pairs.entrySet().stream()
        .filter(entry -> !entry.getValue().isEmpty())
        .map(entry -> sentence(entry.getKey(), entry.getValue()))
        .toList();
  }

  private String sentence(String value, List<Pair> pairs) {
    return value
        + " compared with "
        + comparison.base().orElse("")
        + " ("
        + Decimals.count(pairs.size(), "pair")
        + "): qps "
        + range(pairs, Metrics.QPS)
        + ", mean latency "
        + range(pairs, Metrics.LATENCY_MEAN)
        + ", p99 "
        + range(pairs, Metrics.LATENCY_P99);
  }

  private static String range(List<Pair> pairs, Metric metric) {
    List<Difference> differences =
        pairs.stream()
            .map(pair -> pair.by(metric))
            .filter(difference -> difference.estimate().isPresent())
            .toList();
    double[] ratios =
        differences.stream()
            .flatMap(difference -> difference.estimate().stream())
            .mapToDouble(RatioEstimate::ratio)
            .sorted()
            .toArray();
    if (ratios.length == 0) {
      return "unknown";
    }
    String least = new RatioText(ratios[0]).ratio();
    String most = new RatioText(ratios[ratios.length - 1]).ratio();
    return (least.equals(most) ? least : least + " to " + most) + doubt(differences);
  }

  /** In how many of them the ratio may be chance, or how few runs there are. */
  private static String doubt(List<Difference> differences) {
    List<String> doubts = new ArrayList<>();
    long all = differences.size();
    add(doubts, "too few runs", count(differences, of -> of.shown() == Shown.TOO_FEW_RUNS), all);
    add(doubts, "based on single runs", count(differences, Headline::withinRun), all);
    long chance = count(differences, of -> of.shown() == Shown.NOTHING && !withinRun(of));
    add(doubts, "not statistically significant", chance, all);
    return doubts.isEmpty() ? "" : " (" + String.join(", ", doubts) + ")";
  }

  private static boolean withinRun(Difference difference) {
    return difference.has(RatioEstimate.Design.WITHIN_RUN);
  }

  private static long count(List<Difference> differences, Predicate<Difference> which) {
    return differences.stream().filter(which).count();
  }

  private static void add(List<String> doubts, String what, long some, long all) {
    if (some > 0) {
      doubts.add(some == all ? what : what + " in " + some + " of " + all);
    }
  }
}
