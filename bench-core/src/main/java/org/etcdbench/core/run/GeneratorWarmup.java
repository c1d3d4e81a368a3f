package org.etcdbench.core.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.LoopbackCluster;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.observe.metrics.MetricsTarget;
import org.etcdbench.core.observe.metrics.Scraper;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.steady.FallingCost;
import org.etcdbench.core.time.Time;

/**
 * Lets the Java runtime compile the generator before anything is measured, so that the first runs
 * are not slower than the last. That takes requests rather than seconds, so the plan's heaviest
 * load of each operation is used, and never fewer than {@link #LEAST_CLIENTS} clients: one client
 * would not send enough in a minute. Each driver is given the whole time.
 */
final class GeneratorWarmup {
  private static final Duration SHORTEST = IterationLength.Time.SHORTEST;

  private static final int LEAST_CLIENTS = 64;
  private static final Duration OPEN_LOOP = Duration.ofSeconds(1);
  private static final Duration OBSERVER = Duration.ofSeconds(2);
  private static final Duration WATCH = Duration.ofSeconds(1);
  private static final int WATCH_LOOKS = 300;
  private static final long SET_BYTES = 1 << 20;

  /**
   * All operations once: costs are compared by three of these, and less than a second is too short
   * to tell that the compiler has finished from that it has not begun with what costs most.
   */
  private static final Duration ROUND = Duration.ofMillis(350);

  /**
   * Of each operation, before the next has its turn: long enough for its CPU time to be known
   * within some percent, which Linux counts in hundredths of a second. Taking turns, all operations
   * are compiled together, and none finds code that was made for the one before it.
   */
  private static final Duration SHORTEST_TURN = Duration.ofMillis(100);

  private final Time time;
  private final Cluster cluster;
  private final Prefill prefill;

  /**
   * A warm-up.
   *
   * @param cluster gets the load at full speed, so nobody else may use it
   */
  GeneratorWarmup(Time time, Cluster cluster) {
    this.time = time;
    this.cluster = cluster;
    this.prefill = new Prefill(cluster);
  }

  /**
   * Warms it up for loads that follow each other on one cluster, unless the plan wants none.
   *
   * @param cluster where they will run
   */
  static void before(Plan plan, Session session, Cluster cluster, int members)
      throws ClusterException, InterruptedException {
    if (plan.generatorWarmup().isZero()) {
      return;
    }
    session.listener().generatorWarmup(plan.generatorWarmup());
    List<String> names = cluster.endpoints().stream().map(Endpoint::member).toList();
    try (LoopbackCluster own = standIn(names)) {
      new GeneratorWarmup(session.time(), own).run(plan, members);
    }
    boolean sharesCpus = session.clusters().memberCpus().flatMap(MemberCpus::equalShare).isEmpty();
    if (cluster.managed() && sharesCpus && !plan.drivers().contains(DriverKind.LOOPBACK)) {
      // members answer in other ways: until that code is compiled too, it takes CPUs from them
      new GeneratorWarmup(session.time(), cluster).run(plan, members);
    }
  }

  /**
   * Warms it up on a cluster of its own if the measured one starts with large data, which the
   * warm-up would change. No other cluster may be open.
   *
   * @return false if {@link #before} has to do it instead
   */
  static boolean apart(Plan plan, Session session, InitialData data)
      throws ClusterException, InterruptedException {
    boolean managed = data.database().isPresent() || session.images().isPresent();
    if (!data.large() || !managed || plan.generatorWarmup().isZero()) {
      return false;
    }
    int members = plan.sizes().get(0);
    try (HeldCluster held =
        new HeldCluster(session.clusters().openUnlimited(members, "warmup"), session.listener())) {
      before(plan, session, held.cluster(), members);
    }
    return true;
  }

  /** A stand-in for these members. It has a leader and a follower, even for a single endpoint. */
  static LoopbackCluster standIn(List<String> members) throws ClusterException {
    String first = members.get(0);
    return LoopbackCluster.start(members.size() > 1 ? members : List.of(first, first + "-peer"));
  }

  /** Warms it up against a server of its own, unless the plan wants none. */
  static void alone(Plan plan, Time time) throws ClusterException, InterruptedException {
    if (plan.generatorWarmup().isZero()) {
      return;
    }
    Stream<String> named =
        plan.scenarios().stream()
            .map(Scenario::target)
            .filter(Target.Named.class::isInstance)
            .map(Target::label);
    try (LoopbackCluster own =
        LoopbackCluster.start(Stream.concat(Stream.of("m1", "m2"), named).distinct().toList())) {
      new GeneratorWarmup(time, own).run(plan, plan.sizes().get(0));
    }
  }

  void run(Plan plan, int members) throws ClusterException, InterruptedException {
    warmObserver(plan.observe());
    warmWatch();
    try (GuardMonitor monitor = RunGuards.all(cluster, plan.stopRules(), time).start()) {
      run(plan, members, monitor);
    }
  }

  private void run(Plan plan, int members, GuardMonitor monitor)
      throws ClusterException, InterruptedException {
    for (DriverKind driver : plan.drivers()) {
      List<Scenario> heaviest = heaviest(plan, members, driver);
      if (plan.warmUntilSteady()) {
        warmUntilSteady(plan, heaviest, monitor);
      } else {
        warm(plan, heaviest, monitor);
      }
    }
  }

  /** One operation after the other, each for its share of the time. */
  private void warm(Plan plan, List<Scenario> heaviest, GuardMonitor monitor)
      throws ClusterException, InterruptedException {
    Duration share = plan.generatorWarmup().dividedBy(Math.max(1, heaviest.size()));
    for (Scenario scenario : heaviest) {
      try (ActiveLoad lane =
          ActiveLoad.unmeasured(scenario, prefill, plan.iterationLimit(), monitor)) {
        runAtFullSpeed(lane, share.compareTo(SHORTEST) < 0 ? SHORTEST : share);
        runSchedule(lane);
      }
    }
  }

  /** All operations in turn, until a request costs no less than before. */
  private void warmUntilSteady(Plan plan, List<Scenario> heaviest, GuardMonitor monitor)
      throws ClusterException, InterruptedException {
    List<ActiveLoad> lanes = new ArrayList<>();
    try {
      for (Scenario scenario : heaviest) {
        lanes.add(ActiveLoad.unmeasured(scenario, prefill, plan.iterationLimit(), monitor));
      }
      FallingCost cost = new FallingCost();
      long endNs = time.nanoTime() + plan.generatorWarmup().toNanos();
      boolean settled = lanes.isEmpty();
      while (!settled && time.nanoTime() - endNs < 0) {
        settled = cost.stopsWith(round(lanes));
      }
      for (ActiveLoad lane : lanes) {
        runSchedule(lane);
      }
    } finally {
      lanes.forEach(ActiveLoad::close);
    }
  }

  /** Runs each for a turn; returns what one request of each costs together. */
  private static double round(List<ActiveLoad> lanes)
      throws ClusterException, InterruptedException {
    Duration share = ROUND.dividedBy(lanes.size());
    Duration turn = share.compareTo(SHORTEST_TURN) < 0 ? SHORTEST_TURN : share;
    double us = 0;
    for (ActiveLoad lane : lanes) {
      us += runAtFullSpeed(lane, turn).cpuUsPerRequest();
    }
    return us;
  }

  /** A run asks members for their status too seldom for that ever to be compiled. */
  private void warmWatch() {
    long startNs = time.nanoTime();
    for (int i = 0; i < WATCH_LOOKS && time.nanoTime() - startNs < WATCH.toNanos(); i++) {
      cluster.control().statuses();
    }
  }

  /** What reads metrics costs many times as much until the runtime has compiled it. */
  private void warmObserver(ObserveSettings settings) throws ClusterException {
    List<MetricsTarget> targets = settings.targets(cluster.metricsUrls());
    if (targets.isEmpty()) {
      return;
    }
    Scraper scraper = new Scraper(time, targets, cluster.access().tls().sslContext());
    long startNs = time.nanoTime();
    while (time.nanoTime() - startNs < OBSERVER.toNanos() && scraper.scrape()) {
      // once more
    }
  }

  /** Of each operation the scenario with the most clients. */
  private static List<Scenario> heaviest(Plan plan, int members, DriverKind driver) {
    Map<String, Scenario> heaviest = new LinkedHashMap<>();
    for (Scenario scenario : plan.scenarios()) {
      boolean reachable =
          scenario.members() == members || !(scenario.target() instanceof Target.Named);
      if (reachable
          && scenario.driver() == driver
          && driver != DriverKind.OTHER
          && !scenario.mostlyWaits()) {
        heaviest.merge(
            scenario.operation().label()
                + scenario.readConsistency()
                + scenario.mixed().map(Mix::label),
            small(scenario),
            (a, b) -> clients(a) >= clients(b) ? a : b);
      }
    }
    return List.copyOf(heaviest.values());
  }

  /** The compiler needs requests, not keys. */
  private static Scenario small(Scenario scenario) {
    return InitialData.of(List.of(scenario), List.of()).large()
        ? scenario.shrunkTo(SET_BYTES)
        : scenario;
  }

  private static int clients(Scenario scenario) {
    return Math.max(LEAST_CLIENTS, scenario.clients().orElse(0));
  }

  private static GeneratorResult runAtFullSpeed(ActiveLoad lane, Duration length)
      throws ClusterException, InterruptedException {
    return requireHealthy(lane.runAtFullSpeed(clients(lane.scenario()), length));
  }

  /** An open load's schedule and slots are separate code, which also needs compiling. */
  private static void runSchedule(ActiveLoad lane) throws ClusterException, InterruptedException {
    if (lane.scenario().load() instanceof OpenLoad) {
      requireHealthy(lane.runAtInitialRate(OPEN_LOOP, 1));
    }
  }

  private static GeneratorResult requireHealthy(LoopResult result) throws ClusterException {
    Optional<StopReason> stopped = result.stopped();
    if (stopped.isPresent() && stopped.get().kind() == StopReason.Kind.CLUSTER) {
      throw new ClusterException("the generator's warm-up was stopped: " + stopped.get().message());
    }
    return result.generator();
  }
}
