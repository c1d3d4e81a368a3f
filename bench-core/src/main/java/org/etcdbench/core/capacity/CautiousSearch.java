package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;

/**
 * The search for one test on an existing cluster, which approaches the limit from below. The
 * announcement takes its rates from the same search as the trials do.
 */
public record CautiousSearch(CapacityPlan capacity, Scenario test) {
  /** A search begins at this share of the highest allowed rate. */
  private static final double FIRST_SHARE = 0.1;

  /** A trial without a late request, and with enough requests for any target. */
  private static final Lateness NONE_LATE = new Lateness(1, Long.MAX_VALUE / 1024, 0, 0, 0);

  /** Returns a search that has had no trial yet. */
  public Search start() {
    Optional<Double> asked = capacity.asked();
    if (asked.isPresent()) {
      return new RateCheck(capacity.effort(), criteria(), asked.get(), true);
    }
    double mostPerSec = ((OpenLoad) test.load()).warmupPerSec();
    return RateTrials.suited(
        new RateSearch(capacity.effort(), criteria(), mostPerSec * FIRST_SHARE, mostPerSec), test);
  }

  /**
   * The rising rates of the trials if all of them pass, in requests per second. With any other
   * outcomes, no trial exceeds the step in its position, or the last step.
   */
  public List<Double> stepsPerSec() {
    Search search = start();
    List<Lateness> passed = Collections.nCopies(criteria().size(), NONE_LATE);
    List<Double> steps = new ArrayList<>();
    for (Optional<Proposal> next = search.next();
        next.isPresent() && !steps.contains(next.get().perSec());
        next = search.next()) {
      steps.add(next.get().perSec());
      search.ended(new Trial(next.get().perSec(), false, passed, null), Duration.ZERO);
    }
    return steps;
  }

  /** The rate that measures the idle cluster before the trials, and after an overload. */
  public double idlePerSec() {
    return RecoveryProbe.perSec(test);
  }

  private List<Criterion> criteria() {
    return capacity.targets().stream()
        .filter(slo -> slo.concerns(test))
        .map(Criterion::of)
        .toList();
  }
}
