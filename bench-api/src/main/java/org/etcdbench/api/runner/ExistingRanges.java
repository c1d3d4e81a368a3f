package org.etcdbench.api.runner;

import java.time.Duration;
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
import org.etcdbench.core.scenario.IterationLength;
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

  /** How fast a member on 2 CPUs loads and sends values, and counts keys. */
  private static final double BYTES_PER_SEC = 500e6;

  private static final double COUNTED_KEYS_PER_SEC = 50e6;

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

  /**
   * The range of one test.
   *
   * @param line announces it
   * @param time how much longer a run takes than with empty responses
   */
  record Sized(String line, Duration time) {}

  /** Sizes the range of each test that has one. */
  List<Sized> check(Plan plan) throws ClusterException, InterruptedException {
    List<Scenario> tests =
        plan.scenarios().stream().filter(test -> test.data().existing() != null).toList();
    if (tests.isEmpty()) {
      return List.of();
    }
    List<Endpoint> endpoints = cluster.urls().stream().map(Endpoint::of).toList();
    try (GrpcControlPlane control =
        new GrpcControlPlane(endpoints, cluster.access(), cluster.time())) {
      control.authenticate();
      List<Sized> ranges = new ArrayList<>();
      for (Scenario test : tests) {
        ranges.add(check(test, RangeSurvey.through(control.links())));
      }
      return ranges;
    }
  }

  private Sized check(Scenario test, RangeSurvey survey)
      throws ClusterException, InterruptedException {
    ExistingKeys keys = test.data().existingKeys().orElseThrow();
    // a count loads no value, whereas a read of keys alone loads them and then drops them
    long limit =
        test.operation() == Operation.COUNT
            ? 0
            : test.listed().map(Integer::longValue).orElse(Long.MAX_VALUE);
    RangeSurvey.Size size;
    try {
      size = survey.size(keys.from(), keys.rangeEnd(), limit);
    } catch (NotPermittedException e) {
      throw new NotPermittedException(
          cluster.access().describeUser()
              + " is not permitted to read "
              + keys.label()
              + "; specify another user with --user");
    }
    String line = "Range: " + keys.label() + " has " + Units.count(size.keys(), "key");
    if (size.keys() == 0) {
      line += ", so the responses are empty";
    } else if (limit > 0) {
      String each = (size.estimated() ? "about " : "") + Units.bytes(size.bytes());
      requireSmall(test, size.bytes(), "each read of " + keys.label() + " loads " + each);
      line +=
          (test.operation() == Operation.LIST_ALL ? "; each page" : "; each read")
              + " loads "
              + each;
    }
    return new Sized(line, time(test, size));
  }

  private static Duration time(Scenario test, RangeSurvey.Size size) {
    long reads =
        test.measurement().length() instanceof IterationLength.Requests each
            ? each.count() * test.measurement().count()
            : 0;
    double pages =
        test.operation() == Operation.LIST_ALL
            ? Math.max(1, (double) size.keys() / test.listed().orElseThrow())
            : 1;
    double seconds = pages * (size.bytes() / BYTES_PER_SEC + size.keys() / COUNTED_KEYS_PER_SEC);
    return Duration.ofMillis(Math.round(reads * seconds * Units.MS_PER_S));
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
