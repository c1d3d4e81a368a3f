package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.observe.probe.LatencyProbe;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.guard.GuardMonitor;
import org.etcdbench.core.run.guard.OutageExemptions;
import org.etcdbench.core.time.Time;

/**
 * Puts a light load on an existing cluster while its operator changes it, and measures the impact
 * of each change on clients. The load continues through elections and outages, pauses while other
 * clients are slow, and stops before a database is full.
 */
public final class ObserveBenchmark {

  private static final Duration POLL = Duration.ofMillis(200);

  /** A paused load waits this long, and then probes for this long before it resumes. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** The load pauses if an outage lasts longer, because the load may be its cause. */
  private static final Duration MAX_OUTAGE = Duration.ofSeconds(10);

  private final Plan plan;
  private final Duration length;
  private final Session session;
  private final Time time;
  private final DisturbListener listener;
  private final OutageExemptions exemptions = new OutageExemptions();
  private final List<SeenChange> slowdowns = new ArrayList<>();
  private int reported;

  /**
   * Creates a benchmark.
   *
   * @param plan its scenarios run at the same time, and must be open loads
   * @param length how long to observe, unless the calling thread is interrupted
   * @param session its listener receives what each load measured
   * @param listener receives the changes
   */
  public ObserveBenchmark(Plan plan, Duration length, Session session, DisturbListener listener) {
    this.plan = DisturbPlan.requireLoads(plan, length);
    this.length = length;
    this.session = session;
    this.time = session.time();
    this.listener = listener;
  }

  /**
   * Every load that observing with this plan sends, including the audited writes.
   *
   * @throws IllegalArgumentException if a scenario cannot run while the cluster changes
   */
  public static Plan allLoads(Plan plan, Duration length) {
    return plan.with(DisturbPlan.loads(DisturbPlan.requireLoads(plan, length)));
  }

  /** Runs the observation. An interrupt ends the load, but the writes are still audited. */
  public Benchmark.End run() {
    return new DisturbedRun(plan, session, listener, new Observed(), DisturbedRun.Turn.ONLY)
        .run("observed");
  }

  private final class Observed implements DisturbedRun.Changes {

    @Override
    public void await(DisturbedRun.Stage stage) throws ClusterException, InterruptedException {
      stage.timeline().followList(stage.cluster().endpoints());
      stage.loads().begin(stage.cluster().endpoints());
      listener.loadStarted();
      while (continues(stage)) {
        try (Guard guard = new Guard(stage)) {
          Optional<String> slow = guard.await(length);
          if (slow.isPresent() && !explainedByOutage(stage)) {
            pause(stage, slow.get(), guard);
          }
        }
      }
    }

    @Override
    public List<Endpoint> members(Cluster cluster) {
      return cluster.endpoints();
    }

    @Override
    public StepImpacts steps(DisturbedRun.Stage stage, long endNs) {
      List<SeenChange> changes = new ArrayList<>(stage.timeline().seen());
      changes.addAll(slowdowns);
      return ObservedSteps.of(changes, stage.loads().logs(), endNs);
    }
  }

  private boolean continues(DisturbedRun.Stage stage) {
    return time.nanoTime() - stage.originNs() < length.toNanos() && !stage.loads().stopped();
  }

  /** Whether an outage explains the slow reads. First waits for requests to succeed again. */
  private boolean explainedByOutage(DisturbedRun.Stage stage) throws InterruptedException {
    long slowNs = time.nanoTime();
    reportChanges(stage, MAX_OUTAGE, () -> stage.loads().succeededSince(slowNs));
    if (!stage.loads().succeededSince(slowNs)) {
      return false;
    }
    stage.timeline().awaitCurrent();
    return exemptions.grant(stage.timeline().seen(), time.nanoTime());
  }

  private static List<Endpoint> liveVoters(DisturbedRun.Stage stage) {
    return stage.timeline().liveVoters(stage.cluster().endpoints());
  }

  /** Probes the voters that are up, until their reads exceed a limit. */
  private final class Guard implements AutoCloseable {
    private final CompletableFuture<String> slow = new CompletableFuture<>();
    private final DisturbedRun.Stage stage;
    private final List<Endpoint> voters;
    private final LatencyProbe probe;

    Guard(DisturbedRun.Stage stage) {
      this.stage = stage;
      this.voters = liveVoters(stage);
      this.probe =
          GuardMonitor.probe(stage.monitor().guards(), voters, plan.stopRules(), slow::complete);
    }

    /**
     * Waits for this long, or until another voter returns. Returns why other clients are slow;
     * empty if they are not.
     */
    Optional<String> await(Duration limit) throws InterruptedException {
      reportChanges(stage, limit, () -> slow.isDone() || !voters.containsAll(liveVoters(stage)));
      probe.waited().ifPresent(session.listener()::otherClients);
      return slow.isDone() ? Optional.of(slow.join()) : Optional.empty();
    }

    /**
     * Keeps the reads that exceeded a limit. Those that are pending count with their time so far.
     */
    void keepSlowReads() {
      plan.stopRules()
          .latencies()
          .forEach(limit -> stage.loads().pauseReads().add(probe.latenciesNs(), limit.limit()));
    }

    @Override
    public void close() {
      probe.close();
    }
  }

  private boolean meetsLimits(DisturbedRun.Stage stage) throws InterruptedException {
    try (Guard guard = new Guard(stage)) {
      return guard.await(PAUSE).isEmpty();
    }
  }

  private void reportChanges(DisturbedRun.Stage stage, Duration limit, BooleanSupplier done)
      throws InterruptedException {
    long startNs = time.nanoTime();
    while (time.nanoTime() - startNs < limit.toNanos()
        && continues(stage)
        && !done.getAsBoolean()) {
      time.sleep(POLL);
      List<SeenChange> all = stage.timeline().seen();
      all.stream().skip(reported).forEach(listener::seen);
      reported = all.size();
    }
  }

  private void pause(DisturbedRun.Stage stage, String why, Guard cause)
      throws InterruptedException {
    long fromNs = time.nanoTime();
    double atSeconds = (fromNs - stage.originNs()) / NS_PER_S;
    if (!continues(stage)) {
      // an outage at the very end must be reported, although no member change was seen yet
      slowdowns.add(new SeenChange(atSeconds, "requests were slow at the end", null, null));
      return;
    }
    // the result has the same advice, but only after the whole observation
    listener.paused(slowdowns.isEmpty() ? why + GuardMonitor.limitAdvice(cause.probe) : why);
    slowdowns.add(new SeenChange(atSeconds, "slow requests paused the load", null, null));
    boolean resumed = false;
    // a guard ends at its first violation, so it would miss the slowest part of the pause
    LatencyProbe witness =
        GuardMonitor.probe(
            stage.monitor().guards(), liveVoters(stage), StopRules.NEVER, exceeded -> {});
    try {
      stage.loads().end(stage.timeline().unavailable());
      while (!resumed && continues(stage)) {
        reportChanges(stage, PAUSE, () -> false);
        resumed = meetsLimits(stage) && continues(stage) && resume(stage);
      }
    } finally {
      stage.loads().paused(fromNs, time.nanoTime());
      stage.loads().pauseReads().add(witness.latenciesNs(), Duration.ZERO);
      cause.keepSlowReads();
      witness.close();
    }
    if (resumed) {
      listener.loadStarted();
    }
  }

  /** Returns false if a member has gone since, or the cluster has no leader. */
  private static boolean resume(DisturbedRun.Stage stage) throws InterruptedException {
    try {
      stage.loads().begin(liveVoters(stage));
      return true;
    } catch (ClusterException e) {
      return false;
    }
  }
}
