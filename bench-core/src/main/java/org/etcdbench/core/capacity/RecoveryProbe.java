package org.etcdbench.core.capacity;

import static org.etcdbench.core.util.Units.NS_PER_S;

import com.google.common.math.Stats;
import com.google.common.primitives.Doubles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.guard.GuardMonitor;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.run.load.ActiveLoad;
import org.etcdbench.core.run.load.DriverOpener;
import org.etcdbench.core.run.load.ScenarioDrivers;
import org.etcdbench.core.run.prefill.Prefill;
import org.etcdbench.core.run.scenario.HeldCluster;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.workload.Workload;

/** Measures a cluster's latency and reference throughput between trials. */
final class RecoveryProbe {
  /** Enough for a median each second, but negligible for a healthy cluster. */
  static final int MAX_PER_SEC = 50;

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int CLIENTS = 64;

  /** How often a load at full speed checks that the database has room for more. */
  private static final Duration SLICE = Duration.ofMillis(500);

  /** A member delivers this many events in a few seconds. */
  private static final double BURST_EVENTS = 1_000_000;

  private static final String REFERENCE_KEYS = "_reference/";
  private static final Data REFERENCE_DATA =
      new Data(8, 8, 100, KeyOrder.SEQUENTIAL, 1, null, null, null, null);

  private final Time time;
  private final Cluster cluster;
  private final Prefill prefill;
  private final Function<Scenario, DriverOpener> drivers;
  private final Scenario scenario;
  private final Plan plan;
  private int second;

  /**
   * Creates a probe, for use while no trial is running.
   *
   * @param test supplies the requests and caps the probe's rate
   */
  RecoveryProbe(Session session, HeldCluster held, Scenario test, Plan plan) {
    this.time = session.time();
    this.drivers = load -> held.driver(session, load, !held.cluster().managed());
    this.cluster = held.cluster();
    this.prefill = held.prefill();
    this.scenario = RateTrials.atRate(test, perSec(test));
    this.plan = plan;
  }

  /** The rate of the probe's requests for a test. */
  static double perSec(Scenario test) {
    return Math.min(MAX_PER_SEC, ((OpenLoad) test.load()).warmupPerSec());
  }

  private interface Measurement<T> {
    T measure(ActiveLoad lane) throws ClusterException, InterruptedException;
  }

  private <T> T with(Measurement<T> measurement) throws ClusterException, InterruptedException {
    try (GuardMonitor monitor = startGuards();
        ActiveLoad lane = open(monitor)) {
      return measurement.measure(lane);
    }
  }

  private GuardMonitor startGuards() throws InterruptedException {
    return RunGuards.all(cluster, plan.stopRules(), time).start();
  }

  private ActiveLoad open(GuardMonitor monitor) throws ClusterException, InterruptedException {
    return ActiveLoad.unmeasured(
        scenario, drivers.apply(scenario), prefill, plan.iterationLimit(), monitor);
  }

  /**
   * Measures the requests per second of 64 closed-loop clients, without the test's watchers.
   *
   * @param maxRequests ends the load early, before it sends about this many
   */
  double closedPerSec(Duration length, double maxRequests)
      throws ClusterException, InterruptedException {
    return with(
        lane -> {
          List<Double> rates = new ArrayList<>();
          long inSlice = 0;
          while (rates.size() < length.dividedBy(SLICE)
              && (rates.isEmpty() || lane.sent() + inSlice <= maxRequests)) {
            long before = lane.sent();
            rates.add(fullSpeedPerSec(lane, SLICE));
            inSlice = lane.sent() - before;
          }
          return Stats.meanOf(rates);
        });
  }

  /**
   * Measures the requests per second whose events the test's watchers receive. Writes do not wait
   * for watchers, so this sends a burst, and takes the time until its last event has arrived.
   *
   * @param closedPerSec the throughput without watchers, which limits the result
   */
  double withWatchersPerSec(double closedPerSec, double maxRequests)
      throws ClusterException, InterruptedException {
    if (scenario.watchers() == 0) {
      return closedPerSec;
    }
    double wanted =
        Doubles.min(closedPerSec, BURST_EVENTS / scenario.eventsPerWrite(), maxRequests);
    return with(
        lane -> {
          lane.startWatchers(cluster.control());
          long beganNs = time.nanoTime();
          lane.runCounted(CLIENTS, Math.max(CLIENTS, (long) wanted));
          return Math.min(
              closedPerSec, lane.sent() * NS_PER_S / Math.max(1, time.nanoTime() - beganNs));
        });
  }

  /** Gives a custom test the load of {@link #closedPerSec}, because its rate is only a limit. */
  static Scenario atFullSpeed(Scenario test) {
    return test.custom()
        ? test.with(new ClosedLoad(1, CLIENTS), test.warmup(), test.measurement())
        : test;
  }

  /**
   * Measures closed-loop throughput without changing the test's keys. Uses the test's own reads, or
   * else small puts under another prefix.
   */
  double referencePerSec(Duration length) throws ClusterException, InterruptedException {
    if (!scenario.mayWrite()) {
      return with(lane -> fullSpeedPerSec(lane, length));
    }
    Scenario puts =
        ScenarioBuilder.putsLike(scenario)
            .driver(ScenarioDrivers.builtIn(scenario))
            .data(REFERENCE_DATA)
            .database(null)
            .build();
    Workload workload = new Workload(puts, cluster.keyPrefix() + REFERENCE_KEYS);
    ActiveLoad.Spec spec =
        new ActiveLoad.Spec(puts, workload, 0, LoadWatch.NONE, plan.iterationLimit(), 0);
    try (GuardMonitor monitor = startGuards();
        ActiveLoad lane =
            ActiveLoad.connected(spec, drivers.apply(puts), cluster.endpoints(), monitor)) {
      return fullSpeedPerSec(lane, length);
    }
  }

  private static double fullSpeedPerSec(ActiveLoad lane, Duration length)
      throws InterruptedException {
    LoopResult result = lane.runAtFullSpeed(CLIENTS, length);
    return result.recording().ok().count() * NS_PER_S / Math.max(1, result.windowNs());
  }

  /** Measures the median response time of the idle cluster. */
  Duration usual() throws ClusterException, InterruptedException {
    try (GuardMonitor monitor = startGuards();
        ActiveLoad lane = open(monitor)) {
      List<Duration> medians = new ArrayList<>();
      for (int i = 0; i < Recovery.STEADY.toSeconds(); i++) {
        medians.add(
            median(lane, why -> "stopped before the first trial: " + why + monitor.limitAdvice()));
      }
      return Median.upper(medians);
    }
  }

  /** Waits for latency to return to normal. Returns the time taken, or empty on timeout. */
  Optional<Duration> recover(Duration usual) throws ClusterException, InterruptedException {
    long beganNs = time.nanoTime();
    Recovery recovery = new Recovery(usual);
    return with(
        lane -> {
          boolean recovered = false;
          while (!recovered && time.nanoTime() - beganNs < Recovery.LIMIT.toNanos()) {
            recovered = recovery.after(median(lane, why -> "stopped between trials: " + why));
          }
          // exclude the seconds that only confirmed the recovery
          Duration took = Duration.ofNanos(time.nanoTime() - beganNs).minus(Recovery.STEADY);
          return recovered
              ? Optional.of(took.isNegative() ? Duration.ZERO : took)
              : Optional.empty();
        });
  }

  private Duration median(ActiveLoad lane, UnaryOperator<String> describeStop)
      throws ClusterException, InterruptedException {
    LoopResult result = lane.runAtInitialRate(SECOND, ++second);
    Optional<StopReason> stopped =
        result.stopped().filter(why -> why.kind() == StopReason.Kind.CLUSTER);
    // a managed cluster that lost a member counts as not recovered, and the next search continues
    if (stopped.isPresent() && !cluster.managed()) {
      throw new ClusterException(describeStop.apply(stopped.get().message()));
    }
    Latency ok = result.recording().ok();
    // a second without a success counts as a timeout
    return ok.count() == 0 ? scenario.timeout() : Duration.ofNanos(Math.round(ok.percentileNs(50)));
  }
}
