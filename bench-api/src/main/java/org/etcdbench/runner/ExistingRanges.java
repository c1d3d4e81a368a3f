package org.etcdbench.runner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.NotPermittedException;
import org.etcdbench.cluster.RangeSurvey;
import org.etcdbench.cluster.StoreSize;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.Scenario;

/** Sizes the existing keys that tests read, for the {@link RangeGuard} of each kind of read. */
record ExistingRanges(ExistingMembers cluster) {

  /** A key that the user may read, if the plan reads only existing keys and so writes nothing. */
  static Optional<String> readOnlyKey(Plan plan) {
    return plan.scenarios().stream().allMatch(test -> test.data().existing() != null)
        ? plan.scenarios().get(0).data().existingKeys().map(ExistingKeys::from)
        : Optional.empty();
  }

  /** The kinds of request in a test that read existing keys. */
  private static Stream<Scenario> reads(Scenario test) {
    return test.kinds().stream().filter(kind -> kind.data().existing() != null);
  }

  static boolean areRead(Plan plan) {
    return plan.scenarios().stream().flatMap(ExistingRanges::reads).findAny().isPresent();
  }

  /** Refuses existing keys in an experiment that would not size them. */
  static void requireSupported(Plan plan, Experiment experiment, RunOptions options) {
    if (options.site().managed()) {
      if (!plan.scenarios().stream()
          .flatMap(ExistingRanges::reads)
          .allMatch(Scenario::generatesKeys)) {
        throw new RunRefusedException(
            "existing-keys requires an existing cluster, because managed members start empty; specify --endpoints");
      }
    } else if (areRead(plan) && (!experiment.sizesExistingKeys() || options.worker().isPresent())) {
      throw new RunRefusedException(
          "existing-keys cannot be used with capacity, disturb or workers; use run");
    }
  }

  /**
   * Sizes each range that is read.
   *
   * @param consented whether a measurement may delay other clients
   * @throws RunRefusedException if a range is too large
   */
  List<RangeSize> check(Plan plan, boolean consented)
      throws ClusterException, InterruptedException {
    if (!areRead(plan)) {
      return List.of();
    }
    StoreSize store = cluster.storeSize(cluster.pages(plan));
    boolean allowed = cluster.safety().allowed().contains(Allowance.LARGE_RANGE);
    try (GrpcControlPlane control =
        new GrpcControlPlane(cluster.endpoints(), cluster.access(), cluster.time())) {
      control.authenticate();
      Map<RangeSurvey.Read, RangeSurvey.Size> measured = new HashMap<>();
      List<RangeSize> ranges = new ArrayList<>();
      for (Scenario test : plan.scenarios()) {
        for (Scenario read : reads(test).toList()) {
          OwnKeys own = OwnKeys.seenBy(read, test, plan, cluster.safety().keepKeys());
          RangeGuard guard = new RangeGuard(test, read, own, store, allowed);
          requirePermission(control, guard.keys());
          boolean measures =
              switch (guard.basis()) {
                case BOUND -> false;
                case MEASUREMENT -> true;
                case MEASUREMENT_AFTER_CONSENT -> consented;
              };
          ranges.add(
              measures
                  ? guard.measured(measureOnce(guard.asRead(), control, measured))
                  : guard.unmeasured());
        }
      }
      return ranges;
    }
  }

  private static RangeSurvey.Size measureOnce(
      RangeSurvey.Read read,
      GrpcControlPlane control,
      Map<RangeSurvey.Read, RangeSurvey.Size> known)
      throws ClusterException, InterruptedException {
    RangeSurvey.Size size = known.get(read);
    if (size == null) {
      size = RangeSurvey.through(control.links()).size(read, RangeGuard.MAX_IN_FLIGHT_BYTES);
      known.put(read, size);
    }
    return size;
  }

  private void requirePermission(GrpcControlPlane control, ExistingKeys keys)
      throws ClusterException {
    try {
      control.keys().tryReadPermission(keys);
    } catch (NotPermittedException e) {
      throw new NotPermittedException(
          cluster.access().describeUser()
              + " is not permitted to read "
              + keys.label()
              + "; specify another user with --user");
    }
  }
}
