package org.etcdbench.core.run.scenario;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.etcdbench.cluster.metrics.Scraper;
import org.etcdbench.core.driver.LoadTls;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.observe.GeneratorProbe;
import org.etcdbench.core.plan.ObserveSettings;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.guard.GuardMonitor;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.run.load.ActiveLoad;
import org.etcdbench.core.run.load.DriverOpener;
import org.etcdbench.core.run.load.LoadFiles;
import org.etcdbench.core.run.load.ScenarioDrivers;
import org.etcdbench.core.run.loopback.LoopbackCluster;
import org.etcdbench.core.run.prefill.InitialData;
import org.etcdbench.core.run.prefill.Prefill;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;

/**
 * Lets the JIT compile the load generator before measuring starts. Compilation depends on request
 * counts, so this uses each operation's heaviest load, with at least {@link #MIN_CLIENTS} clients.
 * Each driver gets the full warm-up time.
 */
public final class GeneratorWarmup {
  private static final Duration SHORTEST = IterationLength.Time.SHORTEST;

  private static final int MIN_CLIENTS = 64;
  private static final double MAX_PER_SEC = 20_000;
  private static final Duration OBSERVER = Duration.ofSeconds(2);
  private static final Duration WATCH = Duration.ofSeconds(1);
  private static final int STATUS_POLLS = 300;
  private static final long SET_BYTES = 1 << 20;

  /** The size of an HTTP/2 frame, and of a TLS record. */
  private static final int FRAME_BYTES = 16 << 10;

  /** One pass over all operations. They alternate so that the JIT does not specialize for one. */
  private static final Duration ROUND = Duration.ofMillis(500);

  /** HotSpot first compiles a method after about 256 calls. */
  private static final int WARM_CONNECTIONS = 400;

  private static final int MAX_RECONNECTS = 3;
  private static final int MAX_TLS_CONNECTIONS = 8;

  private static final Duration QUIET_SPAN = Duration.ofSeconds(1);

  private final Time time;
  private final Cluster cluster;
  private final Prefill prefill;
  private final TlsProvider tls;

  /**
   * Creates a warm-up.
   *
   * @param cluster receives load at full speed, so it must have no other clients
   */
  public GeneratorWarmup(Time time, Cluster cluster) {
    this(time, cluster, LoadTls.of(cluster).provider());
  }

  private GeneratorWarmup(Time time, Cluster cluster, TlsProvider tls) {
    this.tls = tls;
    this.time = time;
    this.cluster = cluster;
    this.prefill = new Prefill(cluster);
  }

  /** Warms up the generator for loads on the given cluster, unless the plan disables warm-up. */
  public static void before(Plan plan, Session session, Cluster cluster, int members)
      throws ClusterException, InterruptedException {
    if (plan.generatorWarmup().isZero()) {
      return;
    }
    session.listener().generatorWarmup(plan.generatorWarmup());
    onStandIn(plan, session.time(), cluster, members);
    boolean sharesCpus = session.clusters().memberCpus().flatMap(MemberCpus::equalShare).isEmpty();
    if (cluster.managed() && sharesCpus && !plan.drivers().contains(DriverKind.LOOPBACK)) {
      // real members exercise other code paths; compiling those later would take their CPU time
      new GeneratorWarmup(session.time(), cluster).run(plan, members);
    }
  }

  /**
   * Warms up on a separate cluster if the measured one starts with large data, which the warm-up
   * would change. No other cluster may be open.
   *
   * @return false if the caller must use {@link #before} instead
   */
  public static boolean apart(Plan plan, Session session, InitialData data)
      throws ClusterException, InterruptedException {
    boolean managed = data.database().isPresent() || session.images().isPresent();
    if (!data.large() || !managed || plan.generatorWarmup().isZero()) {
      return false;
    }
    int members = plan.sizes().get(0);
    try (HeldCluster held =
        HeldCluster.of(session.clusters().openUnlimited(members, "warmup"), session.listener())) {
      before(plan, session, held.cluster(), members);
    }
    return true;
  }

  /**
   * A stand-in for a cluster. It has a leader and a follower, even for a single endpoint. Its
   * members have their own names, so that no failure names a real one.
   */
  public static LoopbackCluster standIn(int members, List<Scenario> tests, boolean tls)
      throws ClusterException {
    List<String> names =
        IntStream.rangeClosed(1, Math.max(2, members)).mapToObj(n -> "stand-in-" + n).toList();
    return tests.stream().anyMatch(LoadFiles::usesGrpcLibrary)
        ? LoopbackCluster.start(names)
        : LoopbackCluster.startCanned(
            names,
            tls,
            tests.stream()
                .flatMap(test -> test.kinds().stream())
                .anyMatch(GeneratorWarmup::mayReadMuch));
  }

  private static boolean mayReadMuch(Scenario kind) {
    return kind.operation().readsValues()
        && (kind.listed().isPresent()
            || kind.data().existingKeys().filter(ExistingKeys::several).isPresent()
            || kind.data().valueSizeBytes() >= FRAME_BYTES);
  }

  /**
   * Warms up on an in-process stand-in for a cluster, which may be closed, with its kind of TLS.
   */
  public static void onStandIn(Plan plan, Time time, Cluster real, int size)
      throws ClusterException, InterruptedException {
    boolean secured = real.endpoints().stream().anyMatch(Endpoint::secured);
    try (LoopbackCluster own = standIn(real.endpoints().size(), plan.scenarios(), secured)) {
      new GeneratorWarmup(time, own, LoadTls.of(real).provider()).run(plan, size);
    }
  }

  /** Warms up against an in-process server, unless the plan disables warm-up. */
  public static void alone(Plan plan, Time time, boolean secured)
      throws ClusterException, InterruptedException {
    if (plan.generatorWarmup().isZero()) {
      return;
    }
    try (LoopbackCluster own = standIn(2, plan.scenarios(), secured)) {
      new GeneratorWarmup(time, own).run(plan, plan.sizes().get(0));
    }
  }

  public void run(Plan plan, int members) throws ClusterException, InterruptedException {
    try {
      warmAll(plan, members);
    } catch (ClusterException e) {
      if (!(cluster instanceof LoopbackCluster)) {
        throw e;
      }
      throw new ClusterException(
          e.getMessage()
              + "; this failure is in the load generator, which was warming up on a server in its own process, and not in the cluster; check this machine's memory and limits, or set -p generator-warmup=0s",
          e);
    }
  }

  private void warmAll(Plan plan, int members) throws ClusterException, InterruptedException {
    warmObserver(plan.observe());
    warmWatch();
    WarmupRoom room = WarmupRoom.here(cluster instanceof LoopbackCluster, cluster.managed());
    try (GuardMonitor monitor = RunGuards.all(cluster, plan.stopRules(), time).start()) {
      for (DriverKind driver : plan.drivers()) {
        List<Scenario> heaviest =
            heaviest(plan, members, driver).stream().map(this::forStandIn).toList();
        if (plan.warmUntilSteady() && room.fitsTogether(heaviest)) {
          warmUntilSteady(plan, room.together(heaviest), monitor);
        } else {
          warm(plan, heaviest.stream().map(room::alone).toList(), monitor);
        }
      }
    }
  }

  private ActiveLoad connect(Scenario scenario, Plan plan, GuardMonitor monitor)
      throws ClusterException, InterruptedException {
    DriverOpener driver =
        () ->
            ScenarioDrivers.open(
                scenario,
                ScenarioDrivers.settings(scenario, cluster, tls),
                OptionalLong.empty(),
                cluster.managed(),
                !cluster.managed(),
                time);
    if (scenario.keyWatches().isPresent() && cluster instanceof LoopbackCluster) {
      // a run creates its watches only once, and often within milliseconds
      try (ActiveLoad watched =
          ActiveLoad.unmeasured(scenario, driver, prefill, plan.iterationLimit(), monitor)) {
        watched.startWatchers(cluster.control());
      }
    }
    return ActiveLoad.unmeasured(scenario, driver, prefill, plan.iterationLimit(), monitor);
  }

  /** Runs each operation for an equal share of the warm-up time. */
  private void warm(Plan plan, List<Scenario> heaviest, GuardMonitor monitor)
      throws ClusterException, InterruptedException {
    Duration share = plan.generatorWarmup().dividedBy(Math.max(1, heaviest.size()));
    for (Scenario scenario : heaviest) {
      try (ActiveLoad lane = connect(scenario, plan, monitor)) {
        runTurn(lane, share);
      }
    }
  }

  /** Alternates the operations until compilation has subsided. */
  private void warmUntilSteady(Plan plan, List<Scenario> heaviest, GuardMonitor monitor)
      throws ClusterException, InterruptedException {
    List<ActiveLoad> lanes = new ArrayList<>();
    try {
      for (Scenario scenario : heaviest) {
        lanes.add(connect(scenario, plan, monitor));
      }
      if (!lanes.isEmpty() && cluster instanceof LoopbackCluster) {
        warmConnecting(lanes.get(0));
      }
      CompilerActivity compilers = new CompilerActivity(QUIET_SPAN);
      GeneratorProbe probe = GeneratorProbe.start(time);
      long endNs = time.nanoTime() + plan.generatorWarmup().toNanos();
      while (!lanes.isEmpty() && !compilers.subsided() && time.nanoTime() - endNs < 0) {
        for (ActiveLoad lane : lanes) {
          runTurn(lane, ROUND.dividedBy(lanes.size()));
        }
        compilers.add(probe.lap());
      }
    } finally {
      lanes.forEach(ActiveLoad::close);
    }
  }

  /** Each run opens new connections, whose first requests build and decode their headers. */
  private static void warmConnecting(ActiveLoad lane)
      throws ClusterException, InterruptedException {
    int conns = lane.pinned().size();
    for (int round = 1; round <= MAX_RECONNECTS && round * conns < WARM_CONNECTIONS; round++) {
      requireHealthy(lane.runCounted(conns, 2L * conns));
      lane.reconnect();
    }
  }

  /** Warms up status polling, which is too infrequent during a run to be JIT-compiled. */
  private void warmWatch() {
    long startNs = time.nanoTime();
    for (int i = 0; i < STATUS_POLLS && time.nanoTime() - startNs < WATCH.toNanos(); i++) {
      cluster.control().statuses();
    }
  }

  /** Warms up metrics scraping, which is many times slower until JIT-compiled. */
  private void warmObserver(ObserveSettings settings) throws ClusterException {
    List<MetricsTarget> targets = MetricsTargets.of(settings, cluster, time);
    if (targets.isEmpty()) {
      return;
    }
    Scraper scraper = new Scraper(time, targets, cluster.access().tls().sslContext());
    long startNs = time.nanoTime();
    while (time.nanoTime() - startNs < OBSERVER.toNanos() && scraper.scrape()) {
      // the loop condition does the scraping
    }
  }

  /** Returns the scenario with the most clients for each operation. */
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
                + scenario.mixed().map(Mix::label)
                + scenario.stm().map(Stm::locker)
                + scenario.keyWatches().isPresent(),
            small(scenario),
            (a, b) -> clients(a) >= clients(b) ? a : b);
      }
    }
    return List.copyOf(heaviest.values());
  }

  private Scenario forStandIn(Scenario test) {
    if (!(cluster instanceof LoopbackCluster)) {
      return test;
    }
    Scenario unnamed =
        test.target() instanceof Target.Named
            ? ScenarioBuilder.copyOf(test).target(Target.LEADER).build()
            : test;
    // this process computes both sides of each handshake, with uncompiled code
    return cluster.endpoints().get(0).secured()
        ? WarmupRoom.withAtMost(MAX_TLS_CONNECTIONS, unnamed)
        : unnamed;
  }

  /** Shrinks a large key set, which JIT warm-up does not need. */
  private static Scenario small(Scenario scenario) {
    return InitialData.of(List.of(scenario), List.of()).large()
        ? scenario.shrunkTo(SET_BYTES)
        : scenario;
  }

  private static int clients(Scenario scenario) {
    return Math.max(MIN_CLIENTS, scenario.clients().orElse(0));
  }

  /** Runs the kinds of load that reach different code, for about this long in total. */
  private static void runTurn(ActiveLoad lane, Duration length)
      throws ClusterException, InterruptedException {
    Scenario test = lane.scenario();
    boolean open = test.load() instanceof OpenLoad;
    Duration part = Comparators.max(SHORTEST, length.dividedBy(open ? 3 : 2));
    int clients = clients(test);
    if (test.measurement().length() instanceof IterationLength.Requests) {
      requireHealthy(lane.runCounted(clients, 2L * clients));
    }
    requireHealthy(lane.runAtFullSpeed(clients, part));
    // with many clients, the event loop waits and wakes too rarely for that code to be compiled
    GeneratorResult single = requireHealthy(lane.runAtFullSpeed(1, part));
    if (open) {
      // one client sustained twice the rate, so it builds no queue, whatever the limit of requests
      // in flight
      double perSec = single.requests() * Units.NS_PER_S / Math.max(1, single.elapsedNs());
      requireHealthy(lane.runAtRate(Math.max(1, Math.min(MAX_PER_SEC, perSec / 2)), part));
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
