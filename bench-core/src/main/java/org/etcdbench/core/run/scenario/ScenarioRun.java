package org.etcdbench.core.run.scenario;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.Leadership;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.HttpProbe;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.ReleasedWindow;
import org.etcdbench.core.load.Saving;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.observe.ClusterWatch;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.plan.ObserveSettings;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.IterationResult.Kind;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.derived.CompactionStart;
import org.etcdbench.core.result.derived.Disturbances;
import org.etcdbench.core.result.derived.DriverOverhead;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.checks.ClusterEdges;
import org.etcdbench.core.run.checks.ClusterFindings;
import org.etcdbench.core.run.checks.EndpointChecks;
import org.etcdbench.core.run.checks.LearnerChecks;
import org.etcdbench.core.run.checks.SpaceFindings;
import org.etcdbench.core.run.guard.GuardMonitor;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.run.load.ActiveLoad;
import org.etcdbench.core.run.load.DriverOpener;
import org.etcdbench.core.run.load.Elections;
import org.etcdbench.core.run.load.Pinning;
import org.etcdbench.core.run.prefill.PrefillStoppedException;
import org.etcdbench.core.run.scenario.IterationSequence.Step;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.SpillFile;
import org.etcdbench.core.verdict.DatabaseChecks;
import org.etcdbench.core.verdict.RunEnding;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workers.Order;
import org.etcdbench.core.workers.SharedLoad;
import org.etcdbench.core.workers.Team;
import org.etcdbench.core.workload.Workload;
import org.jspecify.annotations.Nullable;

/** Executes one run of a scenario on a running cluster. */
final class ScenarioRun {
  /** Fewer clients than this do not warm their connections in useful time. */
  private static final int FEW_CLIENTS = 32;

  private static final Duration CONNECTION_WARMUP = Duration.ofMillis(300);

  /** Two to three mean latencies of the slowest test under a quota. */
  private static final Duration THROTTLED_LEAD_IN = Duration.ofMillis(500);

  private static final Finding NOT_FINISHED =
      new Finding(
          Code.INTERRUPTED,
          "the run had not ended when it was saved, so its last seconds and the checks of the members and the generator are missing");

  private final Time time;
  private final RunListener listener;
  private final Duration iterationLimit;
  private final Cluster cluster;
  private final DriverOpener driver;
  private final Scenario scenario;
  private final int run;
  private final Workload workload;

  private final LoadWatch followed;
  private final Team team;
  private final ClusterFindings clusterFindings;
  private final RunObservation observation;
  private final StopRules stopRules;
  private final RunIterations iterations;
  private final List<Finding> findings = new ArrayList<>();

  private final long createdNs;
  private final SpillFile spill;
  private final RunSeries series;
  private final SavePoints savePoints;

  /**
   * When the load was measured, counted from {@link #createdNs}, because the clock may wrap around.
   */
  private final RangeSet<Long> measuredNs = TreeRangeSet.create();

  private int position;
  private Lockstep lockstep = Lockstep.alone();
  private List<Endpoint> pinned = List.of();
  private Unfinished unfinished = (running, points) -> {};
  private SavePoints.Saver saver = () -> {};
  private CleanupFirst saving = new CleanupFirst(() -> {}, () -> false);
  private boolean observationEnded;
  private Compactions compactions = new Compactions(List.of());

  /** Saves the run, with what the iteration in progress has released. */
  private interface Unfinished {
    void save(ProvisionalIterations running, List<SeriesPoint> points);
  }

  /**
   * Creates a run.
   *
   * @param driver opens the driver, which the run closes
   * @param load observes the requests of a measured open load, and may stop it
   * @param crew the workers that share the load; empty for a single process
   * @param spill receives the finished seconds of a long run
   */
  ScenarioRun(
      Time time,
      RunListener listener,
      Duration iterationLimit,
      Cluster cluster,
      DriverOpener driver,
      Scenario scenario,
      int run,
      ObserveSettings observe,
      StopRules stopRules,
      LoadWatch load,
      Optional<Crew> crew,
      SpillFile spill)
      throws ClusterException {
    this.followed = load;
    this.team = new Team(crew, scenario);
    this.time = time;
    this.createdNs = time.nanoTime();
    this.listener = listener;
    this.iterationLimit = iterationLimit;
    this.cluster = cluster;
    this.driver = driver;
    this.scenario = scenario;
    this.run = run;
    this.workload = new Workload(scenario, cluster.keyPrefix(), team.share());

    this.clusterFindings = new ClusterFindings(cluster);
    this.observation = new RunObservation(time, cluster, scenario, observe);
    this.stopRules = stopRules;
    this.spill = spill;
    this.series = new RunSeries(spill);
    this.iterations = new RunIterations(scenario, run, listener, series, findings::add);
    this.savePoints = new SavePoints(time);
  }

  /**
   * Executes the run.
   *
   * @param position its position among all runs, starting at 1
   * @param caveats findings about the cluster that apply to any measurement
   */
  MeasuredRun execute(int position, List<Finding> caveats, HeldCluster held, RunContext context)
      throws ClusterException, InterruptedException {
    this.position = position;
    this.lockstep = context.lockstep();
    ClusterEdges edges = context.edges();
    Instant startedAt = time.now();
    findings.addAll(caveats);
    ClusterSnapshot before = edges.before(findings);
    unfinished =
        (running, points) -> context.progress().measured(soFar(startedAt, before, running), points);
    RunGuards guards = RunGuards.all(cluster, before, stopRules, time);
    LearnerChecks.leftOut(scenario.target(), guards.learners()).ifPresent(findings::add);
    EndpointChecks.leftOut(scenario.target(), before).ifPresent(findings::add);
    DatabaseChecks.size(scenario, before).ifPresent(findings::add);
    // a search probes before its first trial
    Optional<Finding> slowAlready =
        position == 1 && !isTrial() ? observation.probeBeforeLoad(guards) : Optional.empty();
    slowAlready.ifPresent(findings::add);
    if (slowAlready.isEmpty()) {
      prefillAndMeasure(held, guards, context);
    }
    SpaceFindings.of(iterations.whole()).ifPresent(findings::add);
    findings.addAll(observation.findings(findings));
    listener.observed(scenario, run, series.finish(observation.lastPoints()));
    ClusterSnapshot after = edges.after(iterations.whole(), findings);
    if (!interrupted()) {
      observation.findLostHosts(after);
    } else {
      held.deleteKeysNow();
    }
    Observations observed = observation.observations().orElse(null);
    if (observed != null && DatabaseChecks.compacted(observed.members())) {
      findings.addAll(DatabaseChecks.compaction(before, cluster.managed()));
    }
    // another port would not remove the driver's own work
    if (observed != null && DriverOverhead.of(scenario, iterations.whole()).isEmpty()) {
      EndpointChecks.sharedTlsPort(
              after.members(),
              url -> HttpProbe.servesHttp(url, observed.members(), cluster.access(), time),
              cluster.hosts().isPresent())
          .ifPresent(findings::add);
    }
    List<CompactionStart> starts = compactions.with(observation.compactions());
    return new MeasuredRun(
            result(startedAt, before, after, iterations.whole(), observed).by(team.results()),
            iterations.parts().stream()
                .map(part -> result(startedAt, before, after, part, null))
                .toList())
        .each(one -> Disturbances.withCompactions(one, starts));
  }

  private void prefillAndMeasure(HeldCluster held, RunGuards guards, RunContext context)
      throws ClusterException, InterruptedException {
    try {
      held.prefill().prepare(scenario, workload, guards);
      KeysRead keysRead = KeysRead.before(scenario, cluster.control());
      measure(guards, held, context.onlyCpuTime());
      findings.addAll(saving.done() ? List.of() : keysRead.after());
    } catch (PrefillStoppedException e) {
      findings.add(e.protectiveStop().filter(stop -> !isTrial()).orElseThrow(() -> e));
    }
  }

  /** A capacity search would blame a stop before the load on its trial's rate. */
  private boolean isTrial() {
    return !followed.equals(LoadWatch.NONE);
  }

  private RunResult result(
      Instant startedAt,
      ClusterSnapshot before,
      ClusterSnapshot after,
      List<IterationResult> measured,
      @Nullable Observations observed) {
    return new RunResult(
            run,
            position,
            startedAt,
            cluster.keyPrefix(),
            Pinning.describe(pinned),
            before,
            after,
            measured,
            observed,
            findings,
            null,
            null,
            null,
            null)
        .at(observation.hosts());
  }

  /** The run as if it had been interrupted now. */
  private MeasuredRun soFar(
      Instant startedAt, ClusterSnapshot before, ProvisionalIterations running) {
    BiFunction<List<IterationResult>, List<IterationResult>, RunResult> row =
        (ended, more) ->
            result(
                startedAt,
                before,
                ClusterSnapshot.NONE,
                Stream.concat(ended.stream(), more.stream()).toList(),
                null);
    return new MeasuredRun(
            row.apply(iterations.whole(), running.whole()).by(team.results()),
            IntStream.range(0, iterations.parts().size())
                .mapToObj(i -> row.apply(iterations.parts().get(i), running.part(i)))
                .toList())
        .with(NOT_FINISHED);
  }

  /** Releases the finished seconds from the heap, and saves the measured ones. */
  private void save(ProvisionalIterations running, List<ReleasedWindow> measured) {
    List<SeriesPoint> points = series.release(observation.takePoints(), running.add(measured));
    if (!running.whole().isEmpty()
        || iterations.whole().stream().anyMatch(one -> one.kind() == Kind.MEASUREMENT)) {
      unfinished.save(running, points);
    }
  }

  private void measure(RunGuards guards, HeldCluster held, boolean onlyCpuTime)
      throws ClusterException, InterruptedException {
    Leadership leadership = Elections.await(cluster.control(), time, () -> false);
    if (onlyCpuTime) {
      observation.limitToCpuTime();
    }
    observation.measureRoundTrips(held.roundTrips(), leadership.leader());
    ActiveLoad.Spec spec =
        new ActiveLoad.Spec(scenario, workload, run, followed, iterationLimit, 0);
    try (GuardMonitor monitor = guards.start();
        RunObservation open = observation;
        ActiveLoad load = ActiveLoad.open(spec, driver.open(), monitor)) {
      if (onlyCpuTime) {
        load.measureWholeLoads();
      }
      if (!cluster.managed()) {
        cleanUpFirst(held, load, monitor);
      }
      connect(load, leadership, guards);
      ReceivedRequestCounter requests = open.requestCounter(monitor);
      iterateAll(leadership, load, monitor, requests);
      end(open, load, monitor);
      load.missingWait(() -> interrupted() ? Optional.empty() : requests.await(load.sent()))
          .ifPresent(findings::add);
      findings.addAll(clusterFindings.silences(monitor.watch(), iterations.whole()));
    }
  }

  private boolean interrupted() {
    return findings.stream().anyMatch(finding -> finding.code() == Code.INTERRUPTED);
  }

  /** Makes an interrupt end the load and delete its keys, before its measurements are saved. */
  private void cleanUpFirst(HeldCluster held, ActiveLoad load, GuardMonitor monitor) {
    saving =
        new CleanupFirst(
            () -> {
              saver.stop();
              end(observation, load, monitor);
              load.end();
              held.deleteKeysNow();
            },
            savePoints::isLongRun);
    // other workers send until this one has its results
    load.saveWith(team.share().workers() == 1 ? saving : Saving.DIRECT);
  }

  /** The first call counts, so that the members' figures do not include an early cleanup. */
  private void end(RunObservation open, ActiveLoad load, GuardMonitor monitor) {
    if (observationEnded) {
      return;
    }
    observationEnded = true;
    LongPredicate measured = sentNs -> measuredNs.contains(sentNs - createdNs);
    monitor.probeSummary(measured).ifPresent(listener::otherClients);
    open.end(
        sent(load, monitor),
        monitor.probeLatency(measured),
        monitor.probeLatencyByMember(measured));
  }

  /** All requests so far that members count under the load's gRPC methods. */
  private long sent(ActiveLoad load, GuardMonitor monitor) {
    return load.sent() + team.sentByOthers() + monitor.probeReads(scenario.methods());
  }

  /** Iterations that were measured before a failure are kept. */
  private void iterateAll(
      Leadership first, ActiveLoad load, GuardMonitor monitor, ReceivedRequestCounter requests) {
    Leadership leadership = first;
    IterationSequence steps = new IterationSequence(scenario);
    if (underAutomaticQuota()) {
      steps.skipWarmupOfAtMost(THROTTLED_LEAD_IN);
    }
    try {
      requests.sampleOthers();
      warmConnections(load);
      load.startWatchers(cluster.control()).ifPresent(iterations::addCreations);
      load.startApiServers(cluster);
      load.startCompactions(cluster);
      for (Optional<Step> step = steps.next(); step.isPresent(); step = steps.next()) {
        Leadership now =
            Elections.await(cluster.control(), time, () -> monitor.trouble().isPresent());
        if (!now.leader().equals(leadership.leader())) {
          connect(load, now, monitor.guards());
          leadership = now;
          steps.leaderChanged();
        }
        savePoints.beforeIteration(step.get().length(), () -> save(provisional(0), List.of()));
        // waiting twice keeps the wait for a slower run out of what is observed
        lockstep.await();
        if (step.get().kind() == Kind.MEASUREMENT) {
          if (underAutomaticQuota()) {
            load.expectThrottling(THROTTLED_LEAD_IN);
          }
          requests.begin(load.sent());
          observation.begin(sent(load, monitor));
        }
        lockstep.await();
        LoopResult result = iterate(step.get(), load, now, monitor.watch());
        steps.done(step.get(), result);
        endIfCleanedUp(result);
        if (!canContinue(step.get(), result, monitor.watch()) || load.lostWatchers()) {
          break;
        }
      }
    } catch (ClusterException e) {
      findings.add(
          team.lost()
              .or(() -> monitor.trouble().map(ClusterFindings::of))
              .orElseGet(() -> new Finding(Code.RUN_FAILED, String.valueOf(e.getMessage()))));
    } catch (InterruptedException e) {
      findings.add(new Finding(Code.INTERRUPTED, "the run was interrupted between iterations"));
    } finally {
      lockstep.end();
      findings.addAll(steps.findings());
      findings.addAll(load.findings());
      Optional.ofNullable(scenario.compaction())
          .flatMap(settings -> compactions.finding(settings, iterations.whole()))
          .ifPresent(findings::add);
      findings.addAll(team.findings());
    }
  }

  /** Consumes an interrupt that arrived while an iteration was being saved. */
  private void endIfCleanedUp(LoopResult result) throws InterruptedException {
    if (saving.done()) {
      Thread.interrupted();
      if (!result.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  /**
   * Warms up new connections and members with an unrecorded burst, which a load with few clients
   * would take long to do. Skipped on an existing cluster, which gets only the profile's load.
   */
  private void warmConnections(ActiveLoad load) throws InterruptedException {
    // an open load counts as zero clients, since its rate may be low
    boolean fewClients = scenario.clients().orElse(0) < FEW_CLIENTS;
    boolean network =
        scenario.driver() != DriverKind.LOOPBACK
            && scenario.driver() != DriverKind.OTHER
            && !scenario.mostlyWaits();
    if (scenario.warmup().count() > 0 && fewClients && network && cluster.managed()) {
      load.runAtFullSpeed(FEW_CLIENTS, CONNECTION_WARMUP);
    }
  }

  /** A requested quota keeps ordinary windows, so that its stored baselines stay comparable. */
  private boolean underAutomaticQuota() {
    return cluster.memberCpus().filter(MemberCpus::throughputTestsOnly).isPresent();
  }

  private void connect(ActiveLoad load, Leadership leadership, RunGuards guards)
      throws ClusterException, InterruptedException {
    load.connect(cluster.endpoints(), leadership.leader(), guards);
    pinned = load.pinned();
    listener.connected(Pinning.describe(pinned));
  }

  /** Runs one iteration and returns the result of its last window. */
  private LoopResult iterate(Step step, ActiveLoad load, Leadership before, ClusterWatch watch)
      throws ClusterException, InterruptedException {
    listener.iterationStarted(scenario, step.kind(), step.index());
    load.reportTo(listener.requests(scenario, step.kind()));
    int changesBefore = watch.leaderChanges().size();
    SharedLoad shared =
        new SharedLoad(
            position,
            scenario,
            run,
            cluster.keyPrefix(),
            workload.past(),
            iterationLimit,
            followed.tallied(),
            false);
    Order order = new Order(shared, pinned, step.kind(), step.index(), step.length());
    var loop =
        team.prepare(order, load.limits(), agreed -> load.loop(order, agreed), followed::add);
    ProvisionalIterations running = provisional(step.index());
    // Other workers report only at the end, and a mass expiry arranges its own windows.
    boolean complete =
        step.kind() == Kind.MEASUREMENT
            && team.share().workers() == 1
            && !scenario.operation().endsLeasesAtOnce();
    List<LoopResult> results;
    saver = savePoints.duringIteration(() -> release(load, running, complete));
    try {
      if (step.kind() == Kind.MEASUREMENT) {
        measuredNs.add(Range.atLeast(time.nanoTime() - createdNs));
      }
      results = loop.run();
    } finally {
      measuredNs.remove(Range.greaterThan(time.nanoTime() - createdNs));
      saver.stop();
    }
    compactions = new Compactions(load.compactions());
    LoopResult last =
        saving.run(
            results.stream().anyMatch(LoopResult::interrupted),
            () -> iterations.add(step, results, compactions, usesSeveralMembers()));
    if (step.kind() == Kind.MEASUREMENT) {
      clusterFindings
          .leaderChange(step.index(), before, watch, changesBefore)
          .ifPresent(findings::add);
    }
    return last;
  }

  private ProvisionalIterations provisional(int firstIndex) {
    return new ProvisionalIterations(firstIndex, usesSeveralMembers());
  }

  private void release(ActiveLoad load, ProvisionalIterations running, boolean complete) {
    List<ReleasedWindow> released = load.release(spill);
    save(running, complete ? released : List.of());
  }

  /** Custom code may ignore the member that its connection stands for. */
  private boolean usesSeveralMembers() {
    return !scenario.custom() && pinned.stream().map(Endpoint::member).distinct().count() > 1;
  }

  private boolean canContinue(Step step, LoopResult result, ClusterWatch watch) {
    // an interrupted iteration does not wait for requests in flight
    if (result.unanswered() > 0 && !result.interrupted()) {
      findings.add(
          new Finding(
              Code.NO_ANSWER,
              result.unanswered() + " requests neither completed nor timed out by their deadline"));
    }
    Optional<StopReason> stopped = result.stopped();
    stopped
        .filter(reason -> reason.kind() != StopReason.Kind.DECIDED)
        .ifPresent(reason -> findings.add(finding(step, reason, watch)));
    return stopped.isEmpty() && result.unanswered() == 0;
  }

  private static Finding finding(Step step, StopReason reason, ClusterWatch watch) {
    if (reason.kind() == StopReason.Kind.CLUSTER
        && watch.trouble().orElseThrow().kind() == Trouble.Kind.OUT_OF_MEMORY) {
      return RunEnding.OUT_OF_MEMORY;
    }
    String when = step.kind() == Kind.WARMUP ? "during warm-up: " : "";
    return new Finding(code(reason.kind(), watch), when + reason.message());
  }

  private static Code code(StopReason.Kind kind, ClusterWatch watch) {
    return switch (kind) {
      case CLUSTER -> ClusterFindings.of(watch.trouble().orElseThrow()).code();
      case WORKER_LOST -> Code.WORKER_LOST;
      case LIMIT -> Code.TIMED_OUT;
      case DECIDED, OVERLOADED -> Code.OVERLOADED;
      case INTERRUPTED -> Code.INTERRUPTED;
    };
  }
}
