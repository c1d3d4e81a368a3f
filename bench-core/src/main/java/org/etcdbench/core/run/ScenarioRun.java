package org.etcdbench.core.run;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.Leadership;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.observe.ClusterWatch;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.quota.Headroom;
import org.etcdbench.core.quota.WriteRoom;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.IterationResult.Kind;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.Steps.Step;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.verdict.ClusterEdges;
import org.etcdbench.core.verdict.ClusterFindings;
import org.etcdbench.core.verdict.LearnerChecks;
import org.etcdbench.core.verdict.SpaceFindings;
import org.etcdbench.core.verdict.StreamLimitChecks;
import org.etcdbench.core.watch.Watchers;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workers.Order;
import org.etcdbench.core.workers.SharedLoad;
import org.etcdbench.core.workers.Team;
import org.etcdbench.core.workload.Workload;
import org.jspecify.annotations.Nullable;

/** Carries out one run of a scenario on a cluster that is ready. */
final class ScenarioRun {
  /** Fewer clients than this do not warm their connections in useful time. */
  private static final int FEW_CLIENTS = 32;

  private static final Duration CONNECTION_WARMUP = Duration.ofMillis(300);

  private final Time time;
  private final RunListener listener;
  private final Duration iterationLimit;
  private final Cluster cluster;
  private final Driver driver;
  private final Scenario scenario;
  private final int run;
  private final Workload workload;

  private final Loops loops;
  private final LoadWatch followed;
  private final Team team;
  private final ClusterFindings clusterFindings;
  private final Observing observing;
  private final StopRules stopRules;
  private final List<IterationResult> iterations = new ArrayList<>();
  private final List<Scenario> parts;
  private final List<List<IterationResult>> ofParts = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();
  private int position;
  private List<Endpoint> pinned = List.of();
  private Map<String, Long> stopAtBytes = Map.of();
  private Set<String> learners = Set.of();

  ScenarioRun(
      Time time,
      RunListener listener,
      Duration iterationLimit,
      Cluster cluster,
      Driver driver,
      Scenario scenario,
      int run,
      ObserveSettings observe,
      StopRules stopRules)
      throws ClusterException {
    this(
        time,
        listener,
        iterationLimit,
        cluster,
        driver,
        scenario,
        run,
        observe,
        stopRules,
        LoadWatch.NONE,
        Optional.empty());
  }

  /**
   * A run that somebody follows.
   *
   * @param load sees the requests of a measured open load, and may end it
   * @param crew shares the load with this process; empty if nobody does
   */
  ScenarioRun(
      Time time,
      RunListener listener,
      Duration iterationLimit,
      Cluster cluster,
      Driver driver,
      Scenario scenario,
      int run,
      ObserveSettings observe,
      StopRules stopRules,
      LoadWatch load,
      Optional<Crew> crew)
      throws ClusterException {
    this.followed = load;
    this.team = new Team(crew, scenario);
    this.time = time;
    this.listener = listener;
    this.iterationLimit = iterationLimit;
    this.cluster = cluster;
    this.driver = driver;
    this.scenario = scenario;
    this.run = run;
    this.parts = scenario.parts();
    parts.forEach(part -> ofParts.add(new ArrayList<>()));
    this.workload = new Workload(scenario, cluster.keyPrefix(), team.share());

    this.loops = new Loops(time, scenario, workload, run, load);
    this.clusterFindings = new ClusterFindings(cluster);
    this.observing = new Observing(time, cluster, scenario, observe);
    this.stopRules = stopRules;
  }

  /** On a cluster that no other run shares. */
  MeasuredRun carryOut(int position, List<Finding> caveats)
      throws ClusterException, InterruptedException {
    return carryOut(position, caveats, new ClusterEdges(cluster, time), new Prefill(cluster));
  }

  /**
   * Carries it out.
   *
   * @param position place in the order in which all runs are carried out, from 1
   * @param caveats what limits the use of its numbers, whatever it measures
   * @param edges looks at the cluster before and after
   * @param prefill knows which keys the cluster has
   */
  MeasuredRun carryOut(int position, List<Finding> caveats, ClusterEdges edges, Prefill prefill)
      throws ClusterException, InterruptedException {
    this.position = position;
    Instant startedAt = time.now();
    findings.addAll(caveats);
    ClusterSnapshot before = edges.before(findings);
    learners = LearnerChecks.names(before);
    LearnerChecks.leftOut(scenario.target(), learners).ifPresent(findings::add);
    stopAtBytes = Headroom.stopAtBytes(cluster, before);
    OptionalLong free = Headroom.freeBytes(before, stopAtBytes);
    if (free.isPresent()) {
      WriteRoom.require(scenario, free.getAsLong());
    }
    prefill.prepare(workload);
    measure();
    SpaceFindings.of(iterations).ifPresent(findings::add);
    findings.addAll(observing.findings(findings));
    listener.observed(scenario, run, observing.points());
    ClusterSnapshot after = edges.after(iterations, findings);
    Observations observed = observing.observations().orElse(null);
    return new MeasuredRun(
        result(startedAt, before, after, iterations, observed).by(team.results()),
        ofParts.stream().map(part -> result(startedAt, before, after, part, null)).toList());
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
        findings);
  }

  private void measure() throws ClusterException, InterruptedException {
    Leadership leadership = Elections.await(cluster.control(), time, () -> false);
    Connections connections = connect(leadership);
    try (ClusterWatch watch = ClusterWatch.start(cluster, time, stopAtBytes);
        OtherClients others = OtherClients.watch(cluster, stopRules, watch, time);
        Observing open = observing) {
      iterateAll(leadership, connections, watch, others);
      others.waited().ifPresent(listener::otherClients);
      open.end(sent(others));
      findings.addAll(clusterFindings.silences(watch, iterations));
    }
  }

  /** All requests of the load's kind that we sent so far. */
  private long sent(OtherClients others) {
    return loops.sent() + team.sentByOthers() + others.countedWith(scenario.methods());
  }

  /** What was measured before the cluster failed is kept. */
  private void iterateAll(
      Leadership first, Connections opened, ClusterWatch watch, OtherClients others) {
    Leadership leadership = first;
    Connections connections = opened;
    Steps steps = new Steps(scenario);
    Watchers watchers =
        new Watchers(time, driver, scenario.watched().orElse(Watching.by(0)), workload);
    try (watchers) {
      Limits limits = limits(watch, others);
      warmConnections(connections, limits);
      startWatching(watchers, connections);
      for (Optional<Step> step = steps.next(); step.isPresent(); step = steps.next()) {
        Leadership now =
            Elections.await(cluster.control(), time, () -> watch.trouble().isPresent());
        if (!now.leader().equals(leadership.leader())) {
          connections.close();
          connections = connect(now);
          leadership = now;
          steps.leaderChanged();
        }
        if (step.get().kind() == Kind.MEASUREMENT) {
          observing.begin(sent(others));
        }
        LoopResult result = iterate(step.get(), connections, now, watch, limits);
        steps.done(step.get(), result);
        if (!goesOn(step.get(), result, watch) || watchers.lost().isPresent()) {
          break;
        }
      }
    } catch (ClusterException e) {
      findings.add(
          team.lost()
              .or(() -> watch.trouble().map(ClusterFindings::of))
              .orElseGet(() -> new Finding(Code.RUN_FAILED, String.valueOf(e.getMessage()))));
    } catch (InterruptedException e) {
      findings.add(new Finding(Code.INTERRUPTED, "the run was interrupted between iterations"));
    } finally {
      findings.addAll(steps.findings());
      findings.addAll(findings(driver, connections, loops, watchers));
      findings.addAll(team.findings());
      connections.close();
    }
  }

  /** What those that send and watch in one process have found so far. */
  static List<Finding> findings(
      Driver driver, Connections connections, Loops loops, Watchers watchers) {
    List<Finding> found = new ArrayList<>();
    StreamLimitChecks.of(connections.all()).ifPresent(found::add);
    watchers.lost().ifPresent(why -> found.add(new Finding(Code.RUN_FAILED, why)));
    Stream.of(driver.brokenPromises(), loops.brokenPromises(), watchers.brokenPromises())
        .flatMap(Optional::stream)
        .forEach(promise -> found.add(new Finding(Code.PROMISE_BROKEN, promise)));
    return found;
  }

  /**
   * New connections are slow at first, and so is a member that has served little: few clients would
   * take long to get over it, so many share the first moments. Nothing of it is kept. An existing
   * cluster gets no more load than the profile says.
   */
  private void warmConnections(Connections connections, Limits limits) throws InterruptedException {
    // an open load may send little as well
    boolean fewClients = scenario.clients().orElse(0) < FEW_CLIENTS;
    boolean network =
        scenario.driver() != DriverKind.LOOPBACK
            && scenario.driver() != DriverKind.OTHER
            && !scenario.mostlyWaits();
    if (scenario.warmup().count() == 0 || !fewClients || !network || !cluster.managed()) {
      return;
    }
    List<LoopResult> results =
        loops.busy(connections.all(), FEW_CLIENTS, CONNECTION_WARMUP, limits).run();
    if (results.get(0).interrupted()) {
      throw new InterruptedException();
    }
  }

  private void startWatching(Watchers watchers, Connections connections)
      throws ClusterException, InterruptedException {
    if (scenario.watchers() > 0) {
      Connections.await(
          watchers.connect(connections.pinned(), cluster.control().revision()),
          scenario.watchers() + " watches");
      loops.watchedBy(watchers);
    }
  }

  private Limits limits(ClusterWatch watch, OtherClients others) {
    WriteRoom room =
        new WriteRoom(time, scenario, watch, () -> loops.sent() * team.share().workers());
    return new Limits(
        scenario.deadline(),
        iterationLimit,
        () -> {
          room.look();
          others.look();
          return watch.trouble().map(Trouble::sentence);
        },
        cluster.lateWrites());
  }

  private Connections connect(Leadership leadership) throws ClusterException, InterruptedException {
    pinned =
        Pinning.assign(
            scenario.target(),
            cluster.endpoints(),
            leadership.leader(),
            scenario.load().conns(),
            learners);

    Connections connections = Connections.open(driver, team.share().of(pinned));
    listener.connected(Pinning.describe(pinned));
    return connections;
  }

  /** Returns what its last window measured. */
  private LoopResult iterate(
      Step step, Connections connections, Leadership before, ClusterWatch watch, Limits limits)
      throws ClusterException, InterruptedException {
    listener.iterationStarted(scenario, step.kind(), step.index());
    loops.tell(listener.requests(scenario, step.kind()));
    int changesBefore = watch.leaderChanges().size();
    SharedLoad load =
        new SharedLoad(
            position,
            scenario,
            run,
            cluster.keyPrefix(),
            workload.past(),
            iterationLimit,
            followed.tallied(),
            false);
    Order order = new Order(load, pinned, step.kind(), step.index(), step.length());
    List<LoopResult> results =
        team.prepare(
                order,
                limits,
                agreed -> order.loop(loops, connections.all(), agreed),
                followed::add)
            .run();
    if (step.kind() == Kind.WARMUP) {
      keep(step.kind(), step.index(), SteadyPart.whole(results.get(0)));
      return results.get(0);
    }
    for (int i = 0; i < results.size(); i++) {
      keep(step.kind(), step.index() + i, steadyPart(step.index() + i, results.get(i)));
    }
    clusterFindings
        .leaderChange(step.index(), before, watch, changesBefore)
        .ifPresent(findings::add);
    return results.get(results.size() - 1);
  }

  /**
   * A load in phases is not meant to be steady, nor are leases that end at once, and one that was
   * stopped cannot be.
   */
  private SteadyPart steadyPart(int index, LoopResult result) {
    boolean even = scenario.phases().isEmpty() && !scenario.operation().endsLeasesAtOnce();
    boolean asked = even && result.stopped().isEmpty();
    return Steps.rule(scenario)
        .filter(rule -> asked)
        .map(rule -> SteadyPart.of(result, index, rule))
        .orElseGet(() -> SteadyPart.whole(result));
  }

  private void keep(Kind kind, int index, SteadyPart part) {
    LoopResult result = part.result();
    part.unsteady().ifPresent(findings::add);
    LoopResult.Part all = new LoopResult.Part(result.recording(), result.generator());
    IterationResult iteration = iteration(kind, index, part, all);
    iterations.add(iteration);
    listener.iterationEnded(scenario, iteration);
    if (kind == Kind.MEASUREMENT) {
      observing.measured(iteration, result.recording().intervals());
      listener.intervals(scenario, run, iteration, result.recording().intervals());
    }
    for (int i = 0; i < result.parts().size(); i++) {
      LoopResult.Part one = result.parts().get(i);
      IterationResult ofPart = iteration(kind, index, part, one);
      ofParts.get(i).add(ofPart);
      if (kind == Kind.MEASUREMENT) {
        listener.intervals(parts.get(i), run, ofPart, one.recording().intervals());
      }
    }
  }

  private static IterationResult iteration(
      Kind kind, int index, SteadyPart steady, LoopResult.Part part) {
    return new IterationResult(
        kind,
        index,
        steady.result().startedAt(),
        steady.result().windowNs(),
        part.recording().outcomes(),
        part.recording().errorTexts(),
        steady.trimmedNs(),
        part.generator());
  }

  private boolean goesOn(Step step, LoopResult result, ClusterWatch watch) {
    // an interrupted iteration does not wait for its last answers
    if (result.unanswered() > 0 && !result.interrupted()) {
      findings.add(
          new Finding(
              Code.NO_ANSWER,
              result.unanswered() + " requests were not answered, not even by their deadline"));
    }
    Optional<StopReason> stopped = result.stopped();
    stopped
        .filter(reason -> reason.kind() != StopReason.Kind.DECIDED)
        .ifPresent(
            reason ->
                findings.add(
                    new Finding(
                        code(reason.kind(), watch),
                        (step.kind() == Kind.WARMUP ? "during warm-up: " : "")
                            + reason.message())));
    return stopped.isEmpty() && result.unanswered() == 0;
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
