package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.util.RatioText;
import org.etcdbench.report.util.Results;

/** Describes a comparison of cluster sizes, with one sentence per test and compared size. */
public final class SizeSentences {
  private final Comparison comparison;
  private final RowWords words;
  private final Differences differences;

  private SizeSentences(Comparison comparison) {
    this.comparison = comparison;
    this.differences = Differences.of(comparison);
    List<ScenarioResult> naming =
        comparison.groups().stream()
            .map(group -> group.rows().stream().map(Comparison.Row::result).toList())
            .flatMap(rows -> Results.preferMeasured(rows).stream())
            .toList();
    this.words = RowWords.of(naming, Set.of(ScenarioKey.MEMBERS));
  }

  /**
   * Returns the sentences by size and then by test, ending each size with its fault tolerance.
   * Empty unless at least two cluster sizes are compared.
   */
  public static List<SizeSentence> of(Comparison comparison) {
    boolean sizes =
        comparison.key().ofScenario().filter(key -> key == ScenarioKey.MEMBERS).isPresent();
    return sizes && comparison.values().size() > 1
        ? new SizeSentences(comparison).all()
        : List.of();
  }

  private List<SizeSentence> all() {
    List<SizeSentence> sentences = new ArrayList<>();
    String from = comparison.values().get(0);
    for (String to : comparison.values().subList(1, comparison.values().size())) {
      int before = sentences.size();
      for (Comparison.Group group : comparison.groups()) {
        Optional<Comparison.Row> base = row(group, from);
        Optional<Comparison.Row> other = row(group, to);
        if (base.isPresent() && other.isPresent()) {
          sentences.add(sentence(base.get(), other.get()));
        }
      }
      if (sentences.size() > before) {
        sentences.add(new SizeSentence(from, to, "", tolerance(from, to)));
      }
    }
    return sentences;
  }

  private static Optional<Comparison.Row> row(Comparison.Group group, String value) {
    return group.rows().stream().filter(row -> row.value().equals(value)).findFirst();
  }

  private static String tolerance(String from, String to) {
    int before = tolerated(Integer.parseInt(from));
    int after = tolerated(Integer.parseInt(to));
    return "the cluster tolerates "
        + (before == after
            ? Units.count(before, "failed member") + ", as before"
            : Units.count(after, "failed member") + " instead of " + before);
  }

  /** A cluster stays available while a majority of its members is up. */
  private static int tolerated(int members) {
    return (members - 1) / 2;
  }

  private SizeSentence sentence(Comparison.Row base, Comparison.Row other) {
    List<String> parts = new ArrayList<>();
    parts.add(figures(base, other));
    if (base.result().throttled() || other.result().throttled()) {
      parts.add("latency is throttled");
    }
    if (base.result().verdict().valid() && other.result().verdict().valid()) {
      beyondCpuShares(base, other).ifPresent(parts::add);
    }
    new CauseWords(other.result()).text().ifPresent(parts::add);
    Growth.of(base.result(), other.result()).ifPresent(parts::add);
    Stream.of(base, other).flatMap(row -> invalidNote(row).stream()).forEach(parts::add);
    return new SizeSentence(
        base.value(), other.value(), words.of(other.result()), String.join("; ", parts));
  }

  /** A gain above the size ratio looks like an error, so link to the docs that explain it. */
  private Optional<String> beyondCpuShares(Comparison.Row base, Comparison.Row other) {
    double shares =
        (double) other.result().scenario().members() / base.result().scenario().members();
    return differences
        .of(other, Metrics.QPS)
        .flatMap(Difference::estimate)
        .filter(estimate -> other.result().throttled() && shares > 1 && estimate.ratio() > shares)
        .filter(estimate -> other.result().scenario().consistency() == Consistency.SERIALIZABLE)
        .map(
            estimate ->
                "the CPU shares explain "
                    + new RatioText(shares).ratio()
                    + " (for the rest, see docs/reference/validation.md)");
  }

  private String figures(Comparison.Row base, Comparison.Row other) {
    if (!base.result().measuredAnything() || !other.result().measuredAnything()) {
      return "nothing was measured";
    }
    if (!base.result().verdict().valid() || !other.result().verdict().valid()) {
      return "not compared";
    }
    // an open load has the same throughput at every size, so compare latency
    boolean open = other.result().scenario().load() instanceof OpenLoad;
    Metric first = open ? Metrics.LATENCY_P50 : Metrics.QPS;
    Difference one = differences.of(other, first).orElseThrow();
    Difference p99 = differences.of(other, Metrics.LATENCY_P99).orElseThrow();
    if (one.shown() == Difference.Shown.TOO_FEW_RUNS) {
      return tooFew(one, p99);
    }
    return figure(one) + ", " + figure(p99);
  }

  private static String tooFew(Difference one, Difference p99) {
    String seen =
        Stream.of(one, p99)
            .filter(difference -> difference.estimate().isPresent())
            .map(difference -> shortName(difference.metric()) + " " + ratioText(difference).ratio())
            .reduce((a, b) -> a + ", " + b)
            .orElse("");
    return seen + " (preliminary)";
  }

  private static String shortName(Metric metric) {
    return metric.name().replace("latency.", "");
  }

  private static String figure(Difference difference) {
    String name = shortName(difference.metric());
    Optional<RatioEstimate> estimate = difference.estimate();
    if (estimate.isEmpty()) {
      return "no " + name + " to compare: " + difference.whyNot();
    }
    RatioText text = ratioText(difference);
    String within = estimate.get().design() == RatioEstimate.Design.WITHIN_RUN ? " within" : "";
    String interval = text.interval(" to ");
    if (interval.isEmpty()) {
      return name + " " + text.ratio() + " (preliminary)";
    }
    String behind = within.isEmpty() ? "" : ", from one run per side";
    return difference.shown() == Difference.Shown.NOTHING
        ? "no significant difference in " + name + " (" + interval + behind + ")"
        : (difference.metric().equals(Metrics.QPS)
                ? text.ratio() + " the qps"
                : name + " " + text.ratio())
            + " ("
            + interval
            + behind
            + ")";
  }

  private static Optional<String> invalidNote(Comparison.Row row) {
    ScenarioResult result = row.result();
    return result.verdict().valid()
        ? Optional.empty()
        : Optional.of(
            "the results for "
                + row.value()
                + " members are invalid ("
                + result.verdict().label()
                + ")");
  }

  /** The ratio, which must have an estimate, with its interval if there is one. */
  private static RatioText ratioText(Difference difference) {
    RatioEstimate estimate = difference.estimate().orElseThrow();
    Interval interval = difference.interval().orElse(null);
    return interval == null
        ? new RatioText(estimate.ratio())
        : new RatioText(estimate.ratio(), interval.low(), interval.high());
  }
}
