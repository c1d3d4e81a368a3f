package org.etcdbench.core.run;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.observe.PauseMeter;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.verdict.ClusterEdges;
import org.etcdbench.core.verdict.ClusterFindings;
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
  private final int run;
  private List<DisturbStep> steps = List.of();
  private List<ScenarioResult> rows = List.of();
  private @Nullable WriteAudit audit;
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

  /** What changes the cluster: the events of a script, or its operator. */
  interface Changes {

    /** Starts the loads, and returns when they are to end. */
    void await(Stage stage) throws ClusterException, InterruptedException;

    /** All members, including those that were added. */
    List<Endpoint> members(Cluster cluster);

    /**
     * The steps that happened under load.
     *
     * @param endNs when the load ended, counted from its start
     */
    StepImpacts steps(Stage stage, long endNs);
  }

  /**
   * A run that has not started.
   *
   * @param run the number of the repetition, from 1
   */
  DisturbedRun(Plan plan, Session session, DisturbListener listener, Changes changes, int run) {
    this.run = run;
    this.plan = plan;
    this.session = session;
    this.time = session.time();
    this.listener = listener;
    this.changes = changes;
  }

  /** Runs it on a cluster of this name. */
  Benchmark.End run(String name) {
    Instant startedAt = time.now();
    String failure = null;
    try {
      HeldCluster held =
          new HeldCluster(
              session.clusters().open(plan.sizes().get(0), name, run), session.listener());
      use(held);
    } catch (InterruptedException e) {
      interrupted = true;
      failure = Benchmark.leftBehind(e);
    } catch (ClusterException e) {
      String left = Benchmark.leftBehind(e);
      // an interrupted call to a member fails like any other
      boolean byInterruption = Thread.interrupted();
      interrupted |= byInterruption;
      failure = byInterruption ? left : e.getMessage() + (left == null ? "" : "; " + left);
    }
    Status status =
        interrupted ? Status.INTERRUPTED : failure == null ? Status.COMPLETE : Status.FAILED;
    return new Benchmark.End(
        session
            .result(plan, startedAt, status, rows)
            .withDisturbance(new DisturbResult(steps, audit)),
        failure);
  }

  private void use(HeldCluster held) throws ClusterException, InterruptedException {
    try {
      prepare(held);
      measure(held.cluster());
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      held.closeAfter(e);
      throw e;
    }
    held.close(interrupted);
  }

  private void prepare(HeldCluster held) throws ClusterException, InterruptedException {
    Cluster cluster = held.cluster();
    GeneratorWarmup.before(plan, session, cluster, plan.sizes().get(0));
    for (Scenario scenario : plan.scenarios()) {
      held.prefill()
          .prepare(
              scenario,
              new Workload(scenario, cluster.keyPrefix()),
              RunGuards.all(cluster, plan.stopRules(), time));
    }
  }

  private void measure(Cluster cluster) throws ClusterException, InterruptedException {
    List<Finding> findings = new ArrayList<>();
    ClusterSnapshot before =
        new ClusterEdges(cluster, time, cluster.snapshot(false), true).before(findings);
    RunGuards guards = RunGuards.all(cluster, before, plan.stopRules(), time).expectingOutages();
    long originNs = time.nanoTime();
    try (GuardMonitor monitor = guards.start();
        MemberTimeline timeline =
            new MemberTimeline(cluster.access(), cluster.tokens(), time, originNs);
        PauseMeter pauses = PauseMeter.start(time);
        DisturbedLoads loads = new DisturbedLoads(plan, session, monitor, originNs, run)) {
      cluster.endpoints().forEach(member -> timeline.follow(member, false));
      Stage stage = new Stage(cluster, monitor, timeline, loads, originNs);
      await(stage);
      long endNs = monitor.stoppedAtNs().orElseGet(time::nanoTime) - originNs;
      Optional<Trouble> trouble = monitor.trouble();
      loads.end();
      steps =
          changes.steps(stage, endNs).measure(loads.logs(), pauses.pausesNs(originNs)).stream()
              .map(step -> step.inRun(run))
              .toList();
      trouble.map(ClusterFindings::of).ifPresent(findings::add);
      findings.addAll(unobserved(timeline));
      rows =
          loads.rows(
              before,
              cluster.managed() && !interrupted ? cluster.snapshot(false) : ClusterSnapshot.NONE,
              findings);
      requireAllWorkers();
      listener.auditStarted();
      audit = loads.audit(timeline.liveVoters(changes.members(cluster))).orElse(null);
      if (trouble.isPresent()) {
        throw new ClusterException("the load was stopped: " + trouble.get().sentence());
      }
    }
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
