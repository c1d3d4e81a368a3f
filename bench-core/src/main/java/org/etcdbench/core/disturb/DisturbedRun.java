package org.etcdbench.core.disturb;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.cluster.AwaitsMembers;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterRequest;
import org.etcdbench.cluster.LeftBehindException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.etcdbench.core.observe.PauseMeter;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.benchmark.Failures;
import org.etcdbench.core.run.checks.ClusterEdges;
import org.etcdbench.core.run.checks.ClusterFindings;
import org.etcdbench.core.run.guard.GuardMonitor;
import org.etcdbench.core.run.guard.OutOfMemory;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.run.prefill.InitialData;
import org.etcdbench.core.run.prefill.KeySet;
import org.etcdbench.core.run.scenario.GeneratorWarmup;
import org.etcdbench.core.run.scenario.HeldCluster;
import org.etcdbench.core.run.scenario.MetricsTargets;
import org.etcdbench.core.run.scenario.Sessions;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.verdict.DatabaseChecks;
import org.etcdbench.core.verdict.Judge;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workload.Workload;
import org.jspecify.annotations.Nullable;

/**
 * Runs all loads of a plan on one cluster while it changes, and then audits the writes. What was
 * measured is kept after a failure or an interruption.
 */
final class DisturbedRun {

  private final Plan plan;
  private final Session session;
  private final Time time;
  private final DisturbListener listener;
  private final Changes changes;
  private final Turn turn;
  private @Nullable List<StorageRun> storage;
  private List<DisturbStep> steps = List.of();
  private List<ScenarioResult> rows = List.of();
  private @Nullable WriteAudit audit;
  private @Nullable LeaseAudit leaseAudit;
  private boolean interrupted;

  /**
   * A cluster under load.
   *
   * @param originNs the clock reading at which the load started
   */
  record Stage(
      Cluster cluster,
      GuardMonitor monitor,
      MemberTimeline timeline,
      DisturbedLoads loads,
      long originNs) {}

  /**
   * Identifies a run.
   *
   * @param run the repetition number, starting at 1
   * @param ordinal the position among the runs on all databases, starting at 1
   */
  record Turn(int run, int ordinal) {
    public static final Turn ONLY = new Turn(1, 1);
  }

  /** The source of cluster changes: a script or an operator. */
  interface Changes {
    /** Warms up custom code on other members. An existing cluster has none. */
    default void warmUpCode(Plan plan) throws ClusterException, InterruptedException {}

    /** Starts the loads, and returns when they are to end. */
    void await(Stage stage) throws ClusterException, InterruptedException;

    default List<KeySet> keys() {
      return List.of();
    }

    /** Whether a disk will be stalled, in which case leases are audited. */
    default boolean stalls() {
      return false;
    }

    /** The stalls that have run to their end. */
    default List<CompletedStall> completedStalls() {
      return List.of();
    }

    /** Whether members will be added. */
    default boolean grows() {
      return false;
    }

    default ScriptKind kind() {
      return ScriptKind.IMPACT;
    }

    /** All members, including those that were added. */
    List<Endpoint> members(Cluster cluster);

    /**
     * The steps that happened under load.
     *
     * @param endNs when the load ended, counted from its start
     */
    StepImpacts steps(Stage stage, long endNs);
  }

  DisturbedRun(Plan plan, Session session, DisturbListener listener, Changes changes, Turn turn) {
    this.turn = turn;
    this.storage = changes.kind().storageRuns(List::of);
    this.plan = plan;
    this.session = session;
    this.time = session.time();
    this.listener = listener;
    this.changes = changes;
  }

  /** Opens a cluster with the given name and measures it. */
  Benchmark.End run(String name) {
    Instant startedAt = time.now();
    try {
      InitialData data = InitialData.of(plan.scenarios(), changes.keys());
      if (turn.ordinal() == 1) {
        changes.warmUpCode(plan);
      }
      // later runs on large data find the generator warm, because their process is the same
      boolean warm =
          (data.large() && turn.ordinal() > 1) || GeneratorWarmup.apart(plan, session, data);
      use(
          HeldCluster.open(
              session,
              new ClusterRequest(plan.sizes().get(0), name, turn.run(), false, changes.grows()),
              data),
          warm);
      return new Benchmark.End(result(startedAt, Status.COMPLETE), null);
    } catch (ClusterException | InterruptedException e) {
      return Failures.end(e, status -> result(startedAt, status));
    } catch (OutOfMemoryError e) {
      return Failures.end(OutOfMemory.failure(e), status -> result(startedAt, status));
    }
  }

  /** A load that Ctrl-C ended stays interrupted, whatever happens in its audit and cleanup. */
  private BenchResult result(Instant startedAt, Status status) {
    return Sessions.result(
            session, plan, startedAt, interrupted ? Status.INTERRUPTED : status, rows)
        .withDisturbance(new DisturbResult(steps, audit, storage, leaseAudit));
  }

  private void use(HeldCluster held, boolean warm) throws ClusterException, InterruptedException {
    List<String> down =
        held.closeOnFailure(
            () -> {
              prepare(held, warm);
              return measure(held);
            });
    try {
      held.close(interrupted);
    } catch (LeftBehindException e) {
      if (down.isEmpty()) {
        throw e;
      }
      // an observation expects outages, so it is complete although that member may restore keys
      Finding left = new Finding(Finding.Code.LEFT_BEHIND, String.valueOf(e.getMessage()));
      session.listener().aftermath(left.message());
      rows =
          rows.stream()
              .map(row -> Judge.judgeDisturbed(row.scenario(), row.runs().get(0).with(left)))
              .toList();
    }
  }

  private void prepare(HeldCluster held, boolean warm)
      throws ClusterException, InterruptedException {
    Cluster cluster = held.cluster();
    if (!warm) {
      GeneratorWarmup.before(plan, session, cluster, plan.sizes().get(0));
    }
    for (Scenario scenario : plan.scenarios()) {
      held.prefill()
          .prepare(
              scenario,
              new Workload(scenario, cluster.keyPrefix()),
              RunGuards.all(cluster, plan.stopRules(), time));
    }
  }

  /** Returns the members of an existing cluster that were unavailable when the load ended. */
  private List<String> measure(HeldCluster held) throws ClusterException, InterruptedException {
    Cluster cluster = held.cluster();
    List<Finding> findings = new ArrayList<>();
    ClusterSnapshot before =
        new ClusterEdges(cluster, time, cluster.snapshot(false), true).before(findings);
    RunGuards guards = RunGuards.all(cluster, before, plan.stopRules(), time).expectingOutages();
    List<MetricsTarget> targets = MetricsTargets.of(plan.observe(), cluster, time);
    long originNs = time.nanoTime();
    try (GuardMonitor monitor = guards.start();
        MemberTimeline timeline =
            new MemberTimeline(cluster.access(), cluster.tokens(), time, originNs);
        PauseMeter pauses = PauseMeter.start(time);
        MemberSampler sampler = MemberSampler.start(targets, cluster.access(), time);
        AuditedLeases leases = new AuditedLeases(time, originNs, turn.run());
        DisturbedLoads loads = new DisturbedLoads(plan, session, held, monitor, originNs, turn)) {
      cluster.endpoints().forEach(member -> timeline.follow(member, false));
      Stage stage = new Stage(cluster, monitor, timeline, loads, originNs);
      if (changes.stalls()) {
        leases.begin(cluster);
      }
      await(stage);
      long endNs = monitor.stoppedAtNs().orElseGet(time::nanoTime) - originNs;
      Optional<Trouble> trouble = monitor.trouble();
      List<String> down = endLoads(stage);
      sampler.stop();
      leaseAudit = changes.stalls() ? leases.audit(changes.completedStalls()) : null;
      StepImpacts impacts = changes.steps(stage, endNs);
      loads.markUnmeasured(timeline.quorums(), endNs);
      steps =
          impacts
              .withWatches(
                  impacts.withReads(
                      impacts.measure(loads.logs(), pauses.pausesNs(originNs)), loads.pauseReads()),
                  loads.logs(),
                  sampler.points())
              .stream()
              .map(step -> step.inRun(turn.run()).on(plan.scenarios().get(0).database()))
              .toList();
      if (!steps.isEmpty()) {
        StoragePhases phases = new StoragePhases(impacts, loads.logs());
        storage = changes.kind().storageRuns(() -> List.of(storageRun(before, phases, sampler)));
      }
      findings.addAll(ofDatabase(before, cluster.managed(), impacts, sampler));
      trouble.map(ClusterFindings::of).ifPresent(findings::add);
      findings.addAll(unobserved(timeline));
      rows =
          loads.rows(
              before,
              cluster.managed() && !interrupted ? cluster.snapshot(false) : ClusterSnapshot.NONE,
              findings,
              sampler.points());
      requireAllWorkers();
      listener.auditStarted();
      audit = audit(stage, down).orElse(null);
      if (trouble.isPresent()) {
        throw new ClusterException("the load was stopped: " + trouble.get().sentence());
      }
      return down;
    }
  }

  /** Reads the audited keys from each voter that has an endpoint and is serving requests. */
  private Optional<WriteAudit> audit(Stage stage, List<String> down)
      throws ClusterException, InterruptedException {
    List<Endpoint> known = changes.members(stage.cluster());
    List<Endpoint> serving =
        stage.timeline().liveVoters(known).stream()
            .filter(member -> !down.contains(member.member()))
            .toList();
    List<String> members =
        stage
            .timeline()
            .listedNames()
            .orElseGet(() -> known.stream().map(Endpoint::member).toList());
    return stage.loads().audit(serving).map(found -> found.among(members));
  }

  /**
   * Stops the loads without waiting for an existing cluster's unavailable members, which it
   * returns.
   */
  private List<String> endLoads(Stage stage) throws InterruptedException {
    List<String> down = List.of();
    if (stage.cluster() instanceof AwaitsMembers existing) {
      stage.loads().stopSending();
      stage.timeline().awaitCurrent();
      down = stage.timeline().unavailable();
      existing.skipWaitFor(down);
    }
    stage.loads().end(down);
    stage.loads().addAuditedWrites();
    return down;
  }

  private StorageRun storageRun(
      ClusterSnapshot before, StoragePhases phases, MemberSampler sampler) {
    return new StorageRun(
        plan.scenarios().get(0).stored().orElseThrow(),
        turn.run(),
        before.answered().stream().mapToLong(MemberStatus::dbSizeBytes).max().orElse(0),
        before.answered().stream().mapToLong(MemberStatus::dbSizeInUseBytes).max().orElse(0),
        phases.measure(),
        sampler.memory());
  }

  private List<Finding> ofDatabase(
      ClusterSnapshot before, boolean managed, StepImpacts impacts, MemberSampler sampler) {
    boolean compacted =
        DatabaseChecks.compacted(sampler.metrics())
            || impacts.steps().stream()
                .flatMap(step -> Stream.ofNullable(step.work()))
                .anyMatch(work -> work.kind() == StorageRun.Kind.COMPACTION);
    return Stream.concat(
            DatabaseChecks.size(plan.scenarios().get(0), before).stream(),
            compacted ? DatabaseChecks.compaction(before, managed).stream() : Stream.empty())
        .toList();
  }

  /** Ctrl-C ends the load, but the writes so far are still audited. */
  private void await(Stage stage) throws ClusterException {
    try {
      changes.await(stage);
    } catch (InterruptedException e) {
      // a lost worker interrupts the script too
      interrupted = session.crew().flatMap(Crew::lost).isEmpty();
    }
  }

  private static List<Finding> unobserved(MemberTimeline timeline) {
    return timeline.seen().stream()
        .filter(change -> change.kind() == SeenChange.Kind.UNOBSERVED)
        .map(change -> new Finding(Finding.Code.MEMBER_UNOBSERVED, change.what()))
        .toList();
  }

  private void requireAllWorkers() throws ClusterException {
    Optional<String> lost = session.crew().flatMap(Crew::lost);
    if (lost.isPresent()) {
      throw new ClusterException(lost.get());
    }
  }
}
