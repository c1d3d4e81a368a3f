package org.etcdbench.api.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.cluster.Allowance;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.GrpcControlPlane;
import org.etcdbench.core.cluster.NotPermittedException;
import org.etcdbench.core.cluster.internal.RangeSurvey;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;

/**
 * Sizes the existing keys that tests read, and refuses reads that could exhaust a member's memory.
 * A member holds each response in memory several times over, and runs out of it faster than the
 * latency probe can react.
 */
record ExistingRanges(ExistingMembers cluster) {
  /** The limit on the size of a response times the number of concurrent requests. */
  private static final long MAX_IN_FLIGHT_BYTES = 256L << 20;

  /** The largest response that the drivers accept. */
  private static final long MAX_RESPONSE_BYTES = 128L << 20;

  /** A key that the user may read, if the plan reads only existing keys and so writes nothing. */
  static Optional<String> readOnlyKey(Plan plan) {
    return plan.scenarios().stream().allMatch(test -> test.data().existing() != null)
        ? plan.scenarios().get(0).data().existingKeys().map(ExistingKeys::from)
        : Optional.empty();
  }

  /** Refuses existing keys in an experiment that would not size them. */
  static void requireSupported(Plan plan, Experiment experiment, RunOptions options) {
    if (plan.scenarios().stream().allMatch(test -> test.data().existing() == null)) {
      return;
    }
    if (!(options.site() instanceof Site.Existing)) {
      throw new RunRefusedException(
          "existing-keys requires an existing cluster, because managed members start empty; specify --endpoints");
    }
    if (!(experiment instanceof Experiment.Run) || options.worker().isPresent()) {
      throw new RunRefusedException(
          "existing-keys cannot be used with capacity, disturb or workers; use run");
    }
  }

  /** Returns a line of the announcement for each range. */
  List<String> check(Plan plan) throws ClusterException, InterruptedException {
    List<Scenario> tests =
        plan.scenarios().stream().filter(test -> test.data().existing() != null).toList();
    if (tests.isEmpty()) {
      return List.of();
    }
    List<Endpoint> endpoints = cluster.urls().stream().map(Endpoint::of).toList();
    try (GrpcControlPlane control =
        new GrpcControlPlane(endpoints, cluster.access(), cluster.time())) {
      control.authenticate();
      List<String> lines = new ArrayList<>();
      for (Scenario test : tests) {
        lines.add(check(test, RangeSurvey.through(control.links())));
      }
      return lines.stream().distinct().toList();
    }
  }

  private String check(Scenario test, RangeSurvey survey)
      throws ClusterException, InterruptedException {
    ExistingKeys keys = test.data().existingKeys().orElseThrow();
    // a count loads no value, whereas a read of keys alone loads them and then drops them
    long limit =
        test.operation() == Operation.COUNT
            ? 0
            : test.listed().map(Integer::longValue).orElse(Long.MAX_VALUE);
    RangeSurvey.Size size;
    try {
      size = survey.size(keys, limit);
    } catch (NotPermittedException e) {
      throw new NotPermittedException(
          cluster.access().describeUser()
              + " is not permitted to read "
              + keys.label()
              + "; specify another user with --user");
    }
    String range = "Range: " + keys.label() + " has " + Units.count(size.keys(), "key");
    if (size.keys() == 0) {
      return range + ", so the responses are empty";
    }
    if (limit == 0) {
      return range;
    }
    String each = (size.estimated() ? "about " : "") + Units.bytes(size.bytes());
    requireSmall(test, size.bytes(), "each read of " + keys.label() + " loads " + each);
    return range + "; each read loads " + each;
  }

  private void requireSmall(Scenario test, long bytes, String size) {
    if (test.operation().readsValues() && bytes > MAX_RESPONSE_BYTES) {
      throw new RunRefusedException(
          size
              + ", but a response must fit in "
              + Units.bytes(MAX_RESPONSE_BYTES)
              + "; set a limit on the number of keys, or read a smaller range");
    }
    int concurrent =
        test.load() instanceof OpenLoad open ? open.maxInFlight() : test.clients().orElseThrow();
    if (bytes * concurrent > MAX_IN_FLIGHT_BYTES
        && !cluster.safety().allowed().contains(Allowance.LARGE_RANGE)) {
      throw new RunRefusedException(
          size
              + ", so "
              + Units.count(concurrent, "concurrent read")
              + " would load "
              + Units.bytes(bytes * concurrent)
              + " into the members' memory, more than the limit of "
              + Units.bytes(MAX_IN_FLIGHT_BYTES)
              + "; use fewer clients, set a limit on the number of keys, or add "
              + Allowance.LARGE_RANGE.option());
    }
  }
}
