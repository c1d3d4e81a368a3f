package org.etcdbench.runner;

import com.google.common.math.LongMath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.NotPermittedException;
import org.etcdbench.cluster.RangeSurvey;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.load.RangeReadTime;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.ResponseLimit;
import org.etcdbench.core.util.Units;

/**
 * Sizes the existing keys that tests read, and refuses reads that could exhaust a member's memory.
 * A member holds each response in memory several times over, and runs out of it faster than the
 * latency probe can react.
 */
record ExistingRanges(ExistingMembers cluster) {
  /** The limit on the size of a response times the number of concurrent requests. */
  private static final long MAX_IN_FLIGHT_BYTES = 256L << 20;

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
   * The range of one kind of read.
   *
   * @param loadedBytesPerSec what the members load for an open load; 0 for a closed load
   * @param line announces it
   * @param time how much longer a run takes than with empty responses
   */
  record Sized(
      String testId, long responseBytes, double loadedBytesPerSec, String line, Duration time) {}

  /** The size of each test's largest response, by test ID. */
  static Map<String, Long> responseBytes(List<Sized> ranges) {
    return ranges.stream()
        .collect(Collectors.toMap(Sized::testId, Sized::responseBytes, Math::max));
  }

  /** Sizes each range that is read. */
  List<Sized> check(Plan plan) throws ClusterException, InterruptedException {
    if (!areRead(plan)) {
      return List.of();
    }
    List<Endpoint> endpoints = cluster.urls().stream().map(Endpoint::of).toList();
    try (GrpcControlPlane control =
        new GrpcControlPlane(endpoints, cluster.access(), cluster.time())) {
      control.authenticate();
      List<Sized> ranges = new ArrayList<>();
      for (Scenario test : plan.scenarios()) {
        for (Scenario read : reads(test).toList()) {
          OwnKeys own = OwnKeys.seenBy(read, test, plan, cluster.safety().keepKeys());
          ranges.add(check(test, read, own, RangeSurvey.through(control.links())));
        }
      }
      return ranges;
    }
  }

  private Sized check(Scenario test, Scenario read, OwnKeys own, RangeSurvey survey)
      throws ClusterException, InterruptedException {
    ExistingKeys keys = read.data().existingKeys().orElseThrow();
    // a count loads no value, whereas a read of keys alone loads them and then drops them
    long limit =
        read.operation() == Operation.COUNT
            ? 0
            : read.listed().map(Integer::longValue).orElse(Long.MAX_VALUE);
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
    String line = "Range: " + keys.label() + " has " + Units.groupedCount(size.keys(), "key");
    if (own.keys() > 0) {
      line += ", and the run adds up to " + Units.number(own.keys());
    }
    RangeSurvey.Size most = own.addedTo(size, limit);
    if (most.keys() == 0) {
      line += ", so the responses are empty";
    } else if (limit > 0) {
      String each =
          (most.estimated() ? "about " : own.keys() > 0 ? "up to " : "")
              + Units.bytes(most.bytes());
      requireSmall(test, read, most.bytes(), "each read of " + keys.label() + " loads " + each);
      line +=
          (read.operation() == Operation.LIST_ALL ? "; each page" : "; each read")
              + " loads "
              + each;
    }
    return new Sized(
        test.id(),
        read.operation().readsValues() ? most.bytes() : 0,
        read.load() instanceof OpenLoad open ? open.peakPerSec() * most.bytes() : 0,
        line,
        RangeReadTime.of(test, read, most.keys(), (double) most.bytes()));
  }

  /** Slow reads soon occupy every client of a mix, however small their share is. */
  private void requireSmall(Scenario test, Scenario read, long bytes, String size) {
    if (read.operation().readsValues() && bytes > ResponseLimit.BYTES) {
      throw new RunRefusedException(
          size
              + ", but a response must fit in "
              + Units.bytes(ResponseLimit.BYTES)
              + "; set a limit on the number of keys, or read a smaller range");
    }
    int concurrent =
        test.load() instanceof OpenLoad open ? open.maxInFlight() : test.clients().orElseThrow();
    if (LongMath.saturatedMultiply(bytes, concurrent) > MAX_IN_FLIGHT_BYTES
        && !cluster.safety().allowed().contains(Allowance.LARGE_RANGE)) {
      throw new RunRefusedException(
          size
              + ", so "
              + Units.count(concurrent, "concurrent read")
              + " would load "
              + Units.bytes(LongMath.saturatedMultiply(bytes, concurrent))
              + " into the members' memory, more than the limit of "
              + Units.bytes(MAX_IN_FLIGHT_BYTES)
              + "; use fewer clients, set a limit on the number of keys, or add "
              + Allowance.LARGE_RANGE.option());
    }
  }
}
