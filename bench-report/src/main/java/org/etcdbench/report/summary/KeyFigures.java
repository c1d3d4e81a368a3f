package org.etcdbench.report.summary;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.Watcher;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.ImportMatching;
import org.etcdbench.report.compare.InvocationSpread;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.compare.RunPairs;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.util.Groups;

/** Chooses the test that represents each operation in the headline, and computes its figures. */
final class KeyFigures {
  private final Comparison comparison;
  private final MachineEffects effects;
  private final SizeEstimates estimates;
  private final RowWords words;
  private final boolean ratios;
  private final Metric latency;
  private final List<KeyFigure> ofEveryTest;

  KeyFigures(List<BenchResult> results, Comparison comparison) {
    this.comparison = comparison;
    this.effects = new MachineEffects(results, comparison);
    this.estimates = new SizeEstimates(effects);
    Optional<ScenarioKey> key = comparison.key().ofScenario();
    this.words = RowWords.without(comparison.key(), ImportMatching.naming(comparison));
    this.ratios =
        key.filter(ScenarioKey.RATE::equals).isEmpty()
            && comparison.groups().stream().anyMatch(group -> group.rows().size() > 1);
    Metric preferred = prefersP99() ? Metrics.LATENCY_P99 : Metrics.LATENCY_MEAN;
    boolean withheld =
        rows()
            .filter(row -> inHeadline(row.scenario()) && timed(row.scenario()))
            .anyMatch(row -> preferred.withheldBy(row.verdict()));
    this.latency = ratios && withheld ? Metrics.LATENCY_P50 : preferred;
    this.ofEveryTest = headlineGroups(comparison).flatMap(this::candidates).toList();
  }

  /** The latency that the summary shows. */
  Metric latency() {
    return latency;
  }

  /** A comparison shows the mean, unless every test is about latency and every run has a p99. */
  private boolean prefersP99() {
    if (rows().noneMatch(row -> Double.isFinite(Metrics.LATENCY_MEAN.of(Measured.of(row))))) {
      return true;
    }
    if (!ratios) {
      return rows().anyMatch(row -> known(Metrics.LATENCY_P99, row));
    }
    return rows()
        .filter(row -> inHeadline(row.scenario()) && row.measuredAnything())
        .allMatch(row -> timed(row.scenario()) && scores(Metrics.LATENCY_P99, row).isPresent());
  }

  private static boolean known(Metric metric, ScenarioResult row) {
    return row.measuredAnything() && Double.isFinite(metric.ifSupported(Measured.of(row)));
  }

  private Stream<ScenarioResult> rows() {
    return ComparedRows.of(comparison).map(Comparison.Row::result);
  }

  /** Excludes the parts of a mix, except for event delivery to the last watcher. */
  static boolean inHeadline(Scenario test) {
    return !test.partOfMix()
        || test.watched().map(Watching::watcher).filter(Watcher.LAST::equals).isPresent();
  }

  static Stream<Comparison.Group> headlineGroups(Comparison comparison) {
    return comparison.groups().stream()
        .filter(group -> inHeadline(group.rows().get(0).result().scenario()));
  }

  /** Whether the test measures latency rather than throughput. */
  static boolean timed(Scenario test) {
    return test.load() instanceof OpenLoad || !RowWords.times(test).isEmpty();
  }

  /** A figure for each valid test, of which {@link #all} chooses some. */
  List<KeyFigure> ofEveryTest() {
    return ofEveryTest;
  }

  /**
   * Returns the key figures. Additional writes to the leader come first, and the rest are ordered
   * by operation as in the profile, then by compared value.
   */
  List<KeyFigure> all() {
    List<KeyFigure> all = ofEveryTest();
    Set<String> showingSlowMembers =
        all.stream()
            .map(one -> one.source().row())
            .filter(effects::showsSlowMembers)
            .map(Comparison.Row::value)
            .collect(Collectors.toSet());
    List<KeyFigure> candidates =
        all.stream().filter(one -> !hidesSlowMembers(one, showingSlowMembers)).toList();
    boolean throughputTests = candidates.stream().anyMatch(one -> test(one).saturates());
    Comparator<KeyFigure> preference =
        Comparator.comparing((KeyFigure one) -> !distorted(one))
            .thenComparing(one -> test(one).saturates())
            .thenComparing(one -> test(one).saturates() && test(one).target().equals(Target.ALL))
            .thenComparingInt(KeyFigures::concurrency)
            .thenComparingDouble(KeyFigures::offeredPerSec)
            .thenComparing(one -> test(one).target().equals(Target.ALL));
    Map<String, KeyFigure> chosen = new HashMap<>();
    candidates.stream()
        .filter(
            one ->
                !(throughputTests && distorted(one))
                    || effects.showsSlowMembers(one.source().row()))
        .forEach(one -> chosen.merge(one.name(), one, BinaryOperator.maxBy(preference)));
    Map<String, List<KeyFigure>> byName = Groups.by(candidates, KeyFigure::name);
    List<KeyFigure> figures =
        byName.keySet().stream().flatMap(name -> Stream.ofNullable(chosen.get(name))).toList();
    return Stream.concat(
            figures.stream().flatMap(figure -> toLeader(figure, byName).stream()), figures.stream())
        .toList();
  }

  /**
   * Whether a throughput test must yield to a lighter load of writes that shows slow members. With
   * little CPU for each member, writes queue for so long that a slow disk hardly matters.
   */
  private boolean hidesSlowMembers(KeyFigure figure, Set<String> showingSlowMembers) {
    Comparison.Row row = figure.source().row();
    return effects.comparesSizes()
        && showingSlowMembers.contains(row.value())
        && (effects.limitsUnavailable(row) || !effects.quota(figure.source().group()).isEmpty())
        && test(figure).writes()
        && test(figure).saturates();
  }

  /**
   * Finds the matching test that writes only to the leader. A size comparison shows both, because a
   * larger cluster takes connections off the leader, which hides part of the replication cost.
   */
  private Optional<KeyFigure> toLeader(KeyFigure spread, Map<String, List<KeyFigure>> byName) {
    Scenario test = test(spread);
    if (!effects.comparesSizes() || !test.writes() || test.target().equals(Target.LEADER)) {
      return Optional.empty();
    }
    return byName.getOrDefault(spread.name(), List.of()).stream()
        .filter(one -> test(one).load().equals(test.load()))
        .filter(one -> test(one).target().equals(Target.LEADER))
        .findFirst()
        .map(one -> one.named(one.source().operation() + " to the leader"));
  }

  private static Scenario test(KeyFigure figure) {
    return figure.source().row().result().scenario();
  }

  /** The clients of a closed load. If an import lacks them, each connection had at least one. */
  private static int concurrency(KeyFigure figure) {
    Scenario test = test(figure);
    return test.load() instanceof OpenLoad
        ? 0
        : figure.source().row().result().clients().orElse(test.load().conns());
  }

  private static double offeredPerSec(KeyFigure figure) {
    ScenarioResult row = figure.source().row().result();
    return test(figure).load() instanceof OpenLoad ? offeredPerSec(row, Measured.of(row)) : 0;
  }

  /** Imported rows have no count of scheduled requests, so their configured rate is used. */
  static double offeredPerSec(ScenarioResult row, Measured measured) {
    return row.importedRow().isPresent() && row.scenario().load() instanceof OpenLoad open
        ? open.warmupPerSec()
        : Metrics.OFFERED.of(measured);
  }

  /**
   * Whether the test machine distorted a figure. Throughput tests are exempt, because their quota
   * is intended or {@link SizeEstimates} applies.
   */
  private boolean distorted(KeyFigure figure) {
    return !test(figure).saturates() && !effects.marks(figure.source()).isEmpty();
  }

  private Stream<KeyFigure> candidates(Comparison.Group group) {
    Comparison.Row base = group.rows().get(0);
    if (!ratios) {
      return group.rows().stream()
          .filter(KeyFigures::usable)
          .flatMap(row -> alone(group, row).stream());
    }
    if (comparison.base().filter(base.value()::equals).isEmpty()) {
      return Stream.empty();
    }
    return group.rows().stream()
        .skip(1)
        .filter(row -> row.separateQuota() == base.separateQuota())
        .flatMap(row -> ratio(group, base, row).stream());
  }

  private static boolean usable(Comparison.Row row) {
    return row.result().measuredAnything() && row.result().verdict().valid();
  }

  /** The metric that represents the test, followed by its fallbacks. */
  private Stream<Metric> metrics(Comparison.Row row) {
    return Stream.of(
        timed(row.result().scenario()) ? latency : Metrics.QPS,
        Metrics.LATENCY_MEAN,
        Metrics.LATENCY_P99);
  }

  private Optional<KeyFigure> alone(Comparison.Group group, Comparison.Row row) {
    ScenarioResult result = row.result();
    return metrics(row)
        .flatMap(
            metric ->
                scores(metric, result).stream()
                    .map(
                        scores ->
                            new KeyFigure(
                                new KeyFigure.Source(name(row), group, row, null, metric, null),
                                result.runCount(),
                                metric.of(Measured.of(result)),
                                LogEstimate.of(scores).orElse(null))))
        .findFirst();
  }

  private Optional<KeyFigure> ratio(
      Comparison.Group group, Comparison.Row base, Comparison.Row row) {
    if (!usable(base) || !usable(row)) {
      // the extra runs have their own verdict
      return modeled(group, base, row)
          .filter(one -> one.source().method() == CpuTimeMethod.ONE_CPU);
    }
    Optional<KeyFigure> modeled =
        estimates.isPreferred(base, row) ? modeled(group, base, row) : Optional.empty();
    return modeled.or(
        () -> metrics(row).flatMap(of -> measured(group, base, row, of).stream()).findFirst());
  }

  private Optional<KeyFigure> measured(
      Comparison.Group group, Comparison.Row base, Comparison.Row row, Metric metric) {
    double[] before = scores(metric, base.result()).orElse(null);
    double[] after = scores(metric, row.result()).orElse(null);
    if (before == null || after == null) {
      return Optional.empty();
    }
    return Optional.of(
        new KeyFigure(
            new KeyFigure.Source(name(row), group, row, base, metric, null),
            Math.min(base.result().runCount(), row.result().runCount()),
            metric.of(Measured.of(row.result())) / metric.of(Measured.of(base.result())),
            RunPairs.ratio(base, before, row, after)
                .map(runs -> runs.withError(InvocationSpread.logError(base, row, metric)))
                .orElse(null)));
  }

  /**
   * Replaces a figure that mostly shows members queueing for shared CPUs with its estimate for
   * separate machines, if there is one.
   */
  KeyFigure orEstimate(KeyFigure figure) {
    KeyFigure.Source source = figure.source();
    Comparison.Row base = source.base();
    if (base == null || source.modeled() || !effects.showsContention(source.group())) {
      return figure;
    }
    return modeled(source.group(), base, source.row())
        .map(estimate -> estimate.named(source.operation()))
        .orElse(figure);
  }

  /** The ratio of throughputs that CPU time per request predicts for separate machines. */
  private Optional<KeyFigure> modeled(
      Comparison.Group group, Comparison.Row base, Comparison.Row row) {
    return estimates
        .of(base, row)
        .map(
            estimate ->
                new KeyFigure(
                    new KeyFigure.Source(name(row), group, row, base, Metrics.QPS, estimate),
                    estimate.runs(),
                    estimate.ratio(),
                    estimate.spread()));
  }

  /** Why a figure is not an estimate, although one was preferred. */
  Optional<String> withheld(KeyFigure figure) {
    Comparison.Row base = figure.source().base();
    Comparison.Row row = figure.source().row();
    return base != null && estimates.isPreferred(base, row)
        ? estimates.obstacle(base, row)
        : Optional.empty();
  }

  /** Whether an estimate was preferred to the figure, but the members' CPU time is unknown. */
  boolean lacksCpuTime(KeyFigure figure) {
    Comparison.Row base = figure.source().base();
    Comparison.Row row = figure.source().row();
    return base != null && estimates.isPreferred(base, row) && estimates.lacksCpuTime(base, row);
  }

  private String name(Comparison.Row row) {
    String details = words.details(row.result());
    return RowWords.capitalized(words.request(row.result()))
        + (details.isEmpty() ? "" : ", " + details);
  }

  /** One score for each run; empty unless all of them are positive. */
  private static Optional<double[]> scores(Metric metric, ScenarioResult row) {
    double[] scores = metric.supportedOverRuns(row).stream().mapToDouble(one -> one).toArray();
    return Optional.of(scores)
        .filter(all -> all.length > 0)
        .filter(all -> Arrays.stream(all).allMatch(one -> one > 0 && Double.isFinite(one)));
  }
}
