package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.Disturbances;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.util.Results;

/** Says what to change after an open load did not reach its rate. */
record RateAdvice(BenchResult result) {
  /** Fewer requests in flight do not keep a leader busy, so they cannot show its limit. */
  private static final int FEW_IN_FLIGHT = 32;

  /** Allows for requests that are slower than the mean, and for a higher latency under load. */
  private static final int HEADROOM = 2;

  /** A limit on the requests in flight that is too low for the rate. */
  private record Shortage(int limit, double perSec, double serviceNs) {
    long needed() {
      return (long) Math.ceil(perSec * serviceNs / Units.NS_PER_S);
    }
  }

  /** One or two sentences. */
  String text() {
    Invocation invocation = result.profile().invocation();
    boolean original = invocation != null && invocation.imitatesEtcdBenchmark();
    boolean withoutOptions = result.imported() || ResultCommand.hasCustomCode(result);
    Optional<Shortage> shortage =
        result.scenarios().stream()
            .filter(row -> !withoutOptions && !row.scenario().partOfAnother())
            .flatMap(row -> shortage(row).stream())
            .max(Comparator.comparingLong(Shortage::needed));
    if (shortage.isEmpty() && blamesCompaction()) {
      return "The members compacted when the load fell behind, so this need not be a lack of capacity.";
    }
    if (shortage.isEmpty() && allOverloaded(RateAdvice::isBehindOnlyAtTheEnd)) {
      return "The load fell behind only near the end, so a longer measurement may show that the cluster recovers.";
    }
    if (shortage.isEmpty()) {
      return withoutOptions || original ? "Set a lower rate." : "Set a lower rate with -p rate=N.";
    }
    return Units.number(shortage.get().perSec())
        + " requests/s of "
        + Units.time(shortage.get().serviceNs() / Units.NS_PER_MS)
        + " each need "
        + Units.number(shortage.get().needed())
        + (original ? " clients, not " : " in flight, not ")
        + Units.number(shortage.get().limit())
        + (original ? ". Use --clients=" : ". Use -p max-in-flight=")
        + Math.min(OpenLoad.MAX_IN_FLIGHT, HEADROOM * shortage.get().needed())
        + ", or a lower rate.";
  }

  /** Whether the same load may well be served when it is repeated. */
  boolean blamesCompaction() {
    return allOverloaded(
        row ->
            Trouble.behindOnlyInCompactions(row)
                && row.scenario().compaction() == null
                && (2 * Trouble.runsBehind(row).size() <= row.runCount()
                    || (row.runCount() == 1 && result.environment().existingCluster())));
  }

  private static boolean isBehindOnlyAtTheEnd(ScenarioResult row) {
    List<IterationResult> behind =
        row.runs().stream()
            .flatMap(run -> run.measured().stream())
            .filter(IterationResult::fellBehind)
            .toList();
    return !behind.isEmpty()
        && behind.stream().allMatch(window -> Disturbances.finalBacklog(window).isPresent());
  }

  private boolean allOverloaded(Predicate<ScenarioResult> condition) {
    List<ScenarioResult> overloaded =
        result.scenarios().stream()
            .filter(row -> !row.scenario().partOfAnother())
            .filter(row -> Results.has(row.verdict().findings(), Finding.Code.OVERLOADED))
            .toList();
    return !overloaded.isEmpty() && overloaded.stream().allMatch(condition);
  }

  /**
   * A saturated cluster also fills every slot, and more slots only lengthen its queue. The limit is
   * therefore blamed only if it is small, or too low even for the fastest request.
   */
  private static Optional<Shortage> shortage(ScenarioResult row) {
    if (!(row.scenario().load() instanceof OpenLoad open)
        || !Results.has(Results.findings(row).toList(), Finding.Code.OVERLOADED)) {
      return Optional.empty();
    }
    List<IterationResult> iterations =
        row.runs().stream().flatMap(run -> run.iterations().stream()).toList();
    Latency service =
        Latency.merge(
            iterations.stream()
                .flatMap(iteration -> iteration.outcomes().stream())
                .filter(outcome -> outcome.outcome() == Outcome.OK)
                .map(OutcomeResult::service)
                .toList());
    if (service.count() == 0) {
      return Optional.empty();
    }
    int limit = open.maxInFlight();
    Shortage usual = new Shortage(limit, open.peakPerSec(), service.meanNs());
    Shortage fastest = new Shortage(limit, open.peakPerSec(), (double) service.minNs());
    return Optional.of(usual)
        .filter(one -> (limit < FEW_IN_FLIGHT ? usual : fastest).needed() > limit);
  }
}
