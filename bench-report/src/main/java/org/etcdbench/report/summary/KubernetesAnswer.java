package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.util.Results;

/**
 * Whether a cluster is sufficient for a Kubernetes load in phases.
 *
 * @param row the whole mix, over all its runs
 * @param watchersBehind whether its events were not delivered at the rate of its writes
 */
record KubernetesAnswer(ScenarioResult row, boolean watchersBehind) {
  /** Kubernetes' own objective for 99% of API calls. It applies to every phase after the first. */
  private static final double PEAK_LIMIT_MS = 1000;

  /** etcd's alert {@code etcdHighNumberOfFailedGRPCRequests} warns above this. */
  private static final double ERRORS_PCT = 1;

  private static final double QUOTA_PCT = RequiredQuota.MAX_USED_PCT;
  private static final int P99_PERMILLE = 990;

  /** A run that ended for one of these reasons shows that the cluster cannot sustain the load. */
  private static final Set<Finding.Code> OVERLOAD_CODES =
      EnumSet.of(
          Finding.Code.OVERLOADED,
          Finding.Code.ERRORS,
          Finding.Code.NO_SPACE,
          Finding.Code.QUOTA_NEAR);

  record PhaseResult(String name, Measured measured, List<IterationResult> runs, double limitMs) {
    double p99Ms() {
      return measured.response().quantileNs(P99_PERMILLE) / Units.NS_PER_MS;
    }

    double shareOfLimit() {
      return p99Ms() / limitMs;
    }

    boolean late() {
      return late(measured, runs);
    }

    private boolean late(Measured successes, List<IterationResult> windows) {
      return new TargetLatencies(successes, windows).ms(Metrics.LATENCY_P99) > limitMs;
    }

    /** Counts the late runs, because one bad run can determine the combined p99. */
    String lateRuns() {
      long late = runs.stream().filter(run -> late(Measured.of(run), List.of(run))).count();
      return runs.size() == 1 ? "" : " (in " + late + " of " + runs.size() + " runs)";
    }

    /** A percentile is printed only if enough requests support it. */
    String text() {
      return Double.isNaN(Metrics.LATENCY_P99.ifSupported(measured))
          ? "the slowest request took " + Units.time(measured.response().maxNs() / Units.NS_PER_MS)
          : "p99 is " + Units.time(p99Ms());
    }
  }

  /** Whether a Kubernetes load overloaded the cluster. That is an answer, and needs no rerun. */
  static boolean overloaded(BenchResult result) {
    return result.scenarios().stream()
        .filter(
            row -> row.scenario().apiServers().isPresent() && !row.scenario().phases().isEmpty())
        .flatMap(row -> row.verdict().findings().stream())
        .anyMatch(finding -> finding.code() == Finding.Code.OVERLOADED);
  }

  /** The answer for a row, among all rows of its result; empty unless it is a Kubernetes load. */
  static Optional<KubernetesAnswer> of(ScenarioResult row, List<Comparison.Row> rows) {
    return applies(row.scenario())
        ? Optional.of(new KubernetesAnswer(row, watchersBehind(row, rows)))
        : Optional.empty();
  }

  private static boolean watchersBehind(ScenarioResult mix, List<Comparison.Row> rows) {
    return SlowWatchers.of(mix, rows.stream().map(Comparison.Row::result)).findAny().isPresent();
  }

  private static boolean applies(Scenario test) {
    return test.operation() == Operation.MIX
        && test.apiServers().isPresent()
        && !test.phases().isEmpty();
  }

  String targets() {
    return String.format(
        Locale.ROOT,
        "Targets: p99 under %s in %s and %s otherwise, errors under %.0f%%, database under %.0f%% of quota.",
        Units.time(ApiServers.SUSTAINED_TARGET.limit()),
        name(0),
        Units.time(PEAK_LIMIT_MS),
        ERRORS_PCT,
        QUOTA_PCT);
  }

  /** Empty if the run is incomplete, or invalid for a reason other than the cluster's limits. */
  Optional<Boolean> sufficient() {
    boolean trusted =
        row.verdict().findings().stream()
            .filter(Finding::invalidates)
            .allMatch(finding -> OVERLOAD_CODES.contains(finding.code()));
    boolean complete = phases().size() == row.scenario().phases().size() && row.verdict().valid();
    return Optional.of(miss().isEmpty())
        .filter(met -> met ? complete && phases().stream().noneMatch(PhaseResult::late) : trusted);
  }

  /**
   * A withheld p99 is an upper bound, so it counts as a miss only if the service time is late too.
   */
  private boolean lateInCluster(PhaseResult phase) {
    return phase.late()
        && (!row.verdict().withholds(Slo.Figure.P99)
            || Metrics.SERVICE_P99.of(phase.measured()) / Units.NS_PER_MS > phase.limitMs());
  }

  /** The most serious reason why the cluster is not sufficient. */
  Optional<String> miss() {
    List<PhaseResult> phases = phases();
    if (has(Finding.Code.NO_SPACE)
        || has(Finding.Code.QUOTA_NEAR)
        || quotaPct().filter(pct -> pct > QUOTA_PCT).isPresent()) {
      return Optional.of("the database is too close to its quota");
    }
    if (has(Finding.Code.OVERLOADED)) {
      return Optional.of("the cluster cannot sustain the load");
    }
    if (watchersBehind) {
      return Optional.of("the watchers fall behind the writes");
    }
    return phases.stream()
        .filter(phase -> 100 * phase.measured().errors() / phase.measured().requests() > ERRORS_PCT)
        .findFirst()
        .map(
            phase ->
                String.format(
                    Locale.ROOT,
                    "%.0f%% of the requests failed in %s",
                    100 * phase.measured().errors() / phase.measured().requests(),
                    phase.name()))
        .or(
            () ->
                phases.stream()
                    .filter(this::lateInCluster)
                    .findFirst()
                    .map(
                        phase ->
                            "over 1% of the requests in "
                                + phase.name()
                                + " took longer than "
                                + Units.time(phase.limitMs())
                                + phase.lateRuns()))
        .or(() -> findings(Finding.Code.API_SERVER_FAILED).findFirst().map(Finding::message));
  }

  private boolean has(Finding.Code code) {
    return findings(code).findAny().isPresent();
  }

  private Stream<Finding> findings(Finding.Code code) {
    return Results.findings(row).filter(finding -> finding.code() == code);
  }

  /** The phases that have completed requests. */
  private List<PhaseResult> phases() {
    return IntStream.range(0, row.scenario().phases().size())
        .mapToObj(
            i ->
                new PhaseResult(
                    name(i),
                    Measured.ofPhase(row, i + 1),
                    row.runs().stream()
                        .flatMap(run -> run.measured().stream())
                        .filter(iteration -> iteration.index() == i + 1)
                        .toList(),
                    i == 0 ? ApiServers.SUSTAINED_TARGET.limit() : PEAK_LIMIT_MS))
        .filter(phase -> phase.measured().requests() > 0)
        .toList();
  }

  private String name(int phase) {
    return row.scenario().phases().get(phase).named().orElse("phase " + (phase + 1));
  }

  /** The phase whose p99 takes the largest share of its limit. */
  Optional<PhaseResult> worstPhase() {
    return phases().stream()
        .filter(phase -> phase.measured().okCount() > 0)
        .max(Comparator.comparingDouble(PhaseResult::shareOfLimit));
  }

  /** The member with the largest database. */
  Optional<MemberStatus> largest() {
    return row.runs().stream()
        .flatMap(run -> run.after().members().stream())
        .filter(MemberStatus::answered)
        .max(Comparator.comparingLong(MemberStatus::dbSizeBytes));
  }

  private Optional<Double> quotaPct() {
    return largest()
        .flatMap(
            member ->
                Optional.ofNullable(member.quotaBytes())
                    .map(quota -> 100.0 * member.dbSizeBytes() / quota));
  }

  Optional<Double> mostResidentBytes() {
    return row.runs().stream()
        .flatMap(run -> run.observations().stream())
        .flatMap(observed -> observed.members().stream())
        .flatMap(member -> member.mostResidentBytes().stream().boxed())
        .max(Double::compare);
  }
}
