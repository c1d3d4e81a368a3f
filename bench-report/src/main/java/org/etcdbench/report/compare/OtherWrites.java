package org.etcdbench.report.compare;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.util.Units;

/**
 * The writes of an existing cluster's other clients: the proposals that it committed during a load,
 * less those of the load. Both rates are medians over runs.
 *
 * @param ownPerSec the writes of the load
 */
public record OtherWrites(double perSec, double ownPerSec) {

  /** The load's own writes are known to about this share, so fewer others cannot be counted. */
  private static final double RESOLUTION_SHARE = 0.02;

  private static final double MIN_PER_SEC = 1;
  private static final double SIMILAR_SHARE = 0.1;

  /** A change is material if it is at least this large, and alters all writes by the factor. */
  private static final double MATERIAL_PER_SEC = 10;

  private static final double MATERIAL_FACTOR = 1.25;

  /** Empty for managed members, without metrics, or if the load's own writes cannot be counted. */
  public static Optional<OtherWrites> of(BenchResult result) {
    return of(result, result.scenarios());
  }

  /** For each result, like {@link #of(BenchResult)} during the compared tests. */
  public static List<Optional<OtherWrites>> of(List<BenchResult> results, Comparison comparison) {
    return IntStream.range(0, results.size())
        .mapToObj(
            source ->
                of(
                    results.get(source),
                    ComparedRows.of(comparison)
                        .filter(row -> row.source() == source)
                        .map(Comparison.Row::result)
                        .toList()))
        .toList();
  }

  private static Optional<OtherWrites> of(BenchResult result, List<ScenarioResult> tests) {
    List<OtherWrites> runs =
        tests.stream()
            .filter(row -> result.environment().existingCluster() && isCountable(row.scenario()))
            .flatMap(
                row -> row.measuredRuns().stream().flatMap(run -> of(row.scenario(), run).stream()))
            .toList();
    return runs.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new OtherWrites(
                Median.of(runs.stream().mapToDouble(OtherWrites::perSec).toArray()),
                Median.of(runs.stream().mapToDouble(OtherWrites::ownPerSec).toArray())));
  }

  /** Whether each request is one proposal or none, and the load sends nothing besides. */
  private static boolean isCountable(Scenario test) {
    return !test.partOfAnother()
        && !test.custom()
        && test.apiServers().isEmpty()
        && test.mixed().filter(mix -> Boolean.TRUE.equals(mix.inTxn())).isEmpty()
        && test.operations().stream()
            .noneMatch(
                operation ->
                    operation.hasLeases()
                        || operation.usesUpKeys()
                        || operation.needsDeletions()
                        || (operation.writes() && !operation.singleCall()));
  }

  private static Optional<OtherWrites> of(Scenario test, RunResult run) {
    return run.observations().stream()
        .flatMap(
            seen ->
                seen.members().stream()
                    .flatMap(member -> of(member, ownWrites(test, run, seen)).stream()))
        // a follower that lags counts proposals late, and one without a final scrape misses some
        .max(Comparator.comparingDouble(OtherWrites::perSec));
  }

  private static Optional<OtherWrites> of(MemberMetrics member, double ownWrites) {
    OptionalDouble allPerSec = member.perSec(EtcdMetric.COMMITTED.id());
    if (allPerSec.isEmpty()) {
      return Optional.empty();
    }
    double ownPerSec = ownWrites / (member.elapsed().toNanos() / Units.NS_PER_S);
    return Optional.of(
        new OtherWrites(Math.max(0, allPerSec.getAsDouble() - ownPerSec), ownPerSec));
  }

  /** The count between the scrapes includes requests outside the measured windows, and probes. */
  private static double ownWrites(Scenario test, RunResult run, Observations seen) {
    long probes =
        test.methods().contains(Operation.RANGE.method())
            ? Optional.ofNullable(seen.probeReads()).map(Latency::count).orElse(0L)
            : 0;
    long requests =
        Optional.ofNullable(seen.serverCount())
            .map(count -> count.client() - probes)
            .orElseGet(() -> run.measured().stream().mapToLong(IterationResult::requests).sum());
    return requests * writeShare(test);
  }

  private static double writeShare(Scenario test) {
    return test.mixed()
        .map(
            mix ->
                mix.calls().stream()
                    .filter(call -> call.operation().writes())
                    .mapToDouble(mix::share)
                    .sum())
        .orElse(test.writes() ? 1.0 : 0.0);
  }

  /** Whether any two differ enough to have changed the figures of a load. */
  public static boolean differ(List<OtherWrites> all) {
    return all.stream().anyMatch(one -> all.stream().anyMatch(one::differsFrom));
  }

  private boolean differsFrom(OtherWrites other) {
    double fewer = Math.min(perSec, other.perSec);
    double own = Math.min(ownPerSec, other.ownPerSec);
    return Math.abs(perSec - other.perSec)
        >= Math.max(MATERIAL_PER_SEC, (MATERIAL_FACTOR - 1) * (fewer + own));
  }

  /** Whether one {@link #amount} describes both. */
  public boolean resembles(OtherWrites other) {
    return amount().equals(other.amount())
        || Math.abs(perSec - other.perSec) <= SIMILAR_SHARE * other.perSec;
  }

  /** Such as {@code about 200 writes/s}. */
  public String amount() {
    double leastPerSec = Math.max(MIN_PER_SEC, RESOLUTION_SHARE * ownPerSec);
    if (perSec >= leastPerSec) {
      return "about " + writesPerSec(perSec);
    }
    return leastPerSec <= MIN_PER_SEC
        ? "almost no writes"
        : "fewer than " + writesPerSec(Math.ceil(leastPerSec));
  }

  private static String writesPerSec(double rate) {
    long whole = Math.round(rate);
    // two digits, because the rate of other clients varies
    long step = (long) Math.pow(10, Math.max(0, Long.toString(whole).length() - 2));
    return Units.groupedCount(Math.round((double) whole / step) * step, "write") + "/s";
  }

  /** A sentence for one result. */
  public String sentence() {
    return "Other clients sent " + amount() + " besides this load.";
  }
}
