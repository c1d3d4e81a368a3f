package org.etcdbench.core.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.observe.probe.LatencyProbe;
import org.etcdbench.core.result.DisturbStep.SeenChange;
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

  /** Changes that follow each other within this time form one step. */
  private static final double TOGETHER_SECONDS = 2;

  /**
   * A change is seen after its cause: a new leader only after an election of up to 2 s, and a poll.
   */
  private static final Duration LEAD = Duration.ofSeconds(3);

  private static final double NS_PER_S = 1e9;

  private final Plan plan;
  private final Duration length;
  private final Session session;
  private final Time time;
  private final DisturbListener listener;
  private int reported;

  /**
   * A benchmark that has not started.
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

  /** Runs it. Interrupting the calling thread ends the load, and the writes are still audited. */
  public Benchmark.End run() {
    return new DisturbedRun(plan, session, listener, new Observed(), DisturbedRun.Turn.ONLY)
        .run("observed");
  }

  private final class Observed implements DisturbedRun.Changes {

    @Override
    public void await(DisturbedRun.Stage stage) throws ClusterException, InterruptedException {
      stage.timeline().followList(stage.cluster().endpoints());
      stage.loads().begin(stage.cluster().endpoints());
      while (continues(stage)) {
        listener.loadStarted();
        Optional<String> slow = probe(stage, length);
        if (slow.isPresent()) {
          pause(stage, slow.get());
        }
      }
    }

    @Override
    public List<Endpoint> members(Cluster cluster) {
      return cluster.endpoints();
    }

    @Override
    public StepImpacts steps(DisturbedRun.Stage stage, long endNs) {
      List<List<SeenChange>> groups = new ArrayList<>();
      double lastSeconds = Double.NEGATIVE_INFINITY;
      for (SeenChange change : stage.timeline().seen()) {
        if (change.kind() != SeenChange.Kind.UNOBSERVED && change.atSeconds() * NS_PER_S < endNs) {
          if (change.atSeconds() - lastSeconds > TOGETHER_SECONDS) {
            groups.add(new ArrayList<>());
          }
          groups.get(groups.size() - 1).add(change);
          lastSeconds = change.atSeconds();
        }
      }
      return new StepImpacts(
          groups.stream().map(ObserveBenchmark::step).toList(), List.of(), endNs, LEAD);
    }
  }

  private boolean continues(DisturbedRun.Stage stage) {
    return time.nanoTime() - stage.originNs() < length.toNanos() && !stage.loads().stopped();
  }

  /** Probes for up to this long, and returns why other clients are slow; empty if they are not. */
  private Optional<String> probe(DisturbedRun.Stage stage, Duration limit)
      throws InterruptedException {
    CompletableFuture<String> slow = new CompletableFuture<>();
    try (LatencyProbe probe =
        GuardMonitor.probe(stage.monitor().guards(), plan.stopRules(), slow::complete)) {
      reportChanges(stage, limit, slow::isDone);
      probe.waited().ifPresent(session.listener()::otherClients);
    }
    return slow.isDone() ? Optional.of(slow.join()) : Optional.empty();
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

  private void pause(DisturbedRun.Stage stage, String why) throws InterruptedException {
    listener.paused(why);
    long fromNs = time.nanoTime();
    try {
      stage.loads().end();
      boolean resumed = false;
      while (!resumed && continues(stage)) {
        reportChanges(stage, PAUSE, () -> false);
        resumed = probe(stage, PAUSE).isEmpty() && continues(stage) && resume(stage);
      }
    } finally {
      stage.loads().paused(fromNs, time.nanoTime());
    }
  }

  /** Returns false if a member has gone since, or the cluster has no leader. */
  private static boolean resume(DisturbedRun.Stage stage) throws InterruptedException {
    try {
      stage.loads().begin(stage.timeline().liveVoters(stage.cluster().endpoints()));
      return true;
    } catch (ClusterException e) {
      return false;
    }
  }

  private static StepRecord step(List<SeenChange> together) {
    return new StepRecord(
        "seen",
        String.join("; ", together.stream().map(SeenChange::what).toList()),
        null,
        Math.round(together.get(0).atSeconds() * NS_PER_S),
        Math.round(together.get(together.size() - 1).atSeconds() * NS_PER_S),
        null);
  }
}
