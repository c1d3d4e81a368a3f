package org.etcdbench.core.verdict;

import java.util.List;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.derived.LatencySums;
import org.etcdbench.core.scenario.Outcome;

/**
 * Measures what late sending did to the latencies of an open load, by comparing response times with
 * service times.
 *
 * @param floorNs delays up to this length are ignored
 */
record StartDelayEffect(Latency response, Latency service, Latency startDelay, long floorNs)
    implements DelayEffect {
  /** Omits iterations in which requests waited for slots, because the cluster causes that wait. */
  static StartDelayEffect of(List<IterationResult> iterations, long floorNs) {
    List<OutcomeResult> ok =
        iterations.stream()
            .filter(StartDelayEffect::covers)
            .flatMap(iteration -> iteration.outcomes().stream())
            .filter(outcome -> outcome.outcome() == Outcome.OK)
            .toList();
    return new StartDelayEffect(
        Latency.merge(ok.stream().map(OutcomeResult::response).toList()),
        Latency.merge(ok.stream().map(OutcomeResult::service).toList()),
        Latency.merge(ok.stream().flatMap(one -> one.recordedStartDelay().stream()).toList()),
        floorNs);
  }

  /** Whether the iteration's start delays are the generator's own. */
  static boolean covers(IterationResult iteration) {
    return iteration.schedule().filter(schedule -> !GeneratorChecks.waited(schedule)).isPresent();
  }

  @Override
  public double shareOfMean() {
    double lateNs = LatencySums.of(startDelay, ns -> ns > floorNs ? ns : 0);
    return lateNs == 0 ? 0 : Math.min(1, lateNs / response.sumNs());
  }

  /**
   * A pause also raises the service time of the requests in flight, which hides the difference in
   * the far tail. A percentile therefore counts as raised if start delays alone reach half of it.
   */
  @Override
  public boolean raises(double percentile) {
    double measuredNs = response.percentileNs(percentile);
    double addedNs = measuredNs - service.percentileNs(percentile);
    return addedNs > Math.max((double) floorNs, GeneratorChecks.MATERIAL_SHARE * measuredNs)
        || startDelay.percentileNs(percentile) > Math.max((double) floorNs, measuredNs / 2);
  }

  @Override
  public long requests() {
    return response.count();
  }
}
