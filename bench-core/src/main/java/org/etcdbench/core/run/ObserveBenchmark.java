package org.etcdbench.core.run;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.disturb.RequestLog;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.observe.probe.LatencyProbe;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workers.Crew;
import org.jspecify.annotations.Nullable;

/**
 * Watches an existing cluster that somebody else changes, under a light load, and says what clients
 * noticed of each change. It does nothing to the cluster itself, but for its own keys. The load
 * goes on when the leader changes, and pauses while other clients have to wait.
 */
public final class ObserveBenchmark {
  private static final Duration LOOK = Duration.ofMillis(200);

  /** Other clients are left alone for so long before they are asked again how long they wait. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** What happens together is one step. */
  private static final double TOGETHER_SECONDS = 2;

  private static final double NS_PER_S = 1e9;

  private final Plan plan;
  private final Duration length;
  private final Session session;
  private final Time time;
  private final RunListener runs;
  private final DisturbListener listener;

  private List<SeenChange> seen = List.of();
  private List<ScenarioResult> rows = List.of();
  private Map<Operation, RequestLog> logs = Map.of();
  private @Nullable WriteAudit audit;
  private long originNs;
  private long endNs;
  private int told;

  /**
   * A cluster that is yet to be watched.
   *
   * @param plan its scenarios are the load, all of them at once, with open loads
   * @param length for how long, unless the calling thread is interrupted
   * @param session its listener is told what each load measured
   * @param listener is told what happens
   */
  public ObserveBenchmark(Plan plan, Duration length, Session session, DisturbListener listener) {
    this.plan = DisturbPlan.requireLoads(plan, length);
    this.length = length;
    this.session = session;
    this.time = session.time();
    this.runs = session.listener();
    this.listener = listener;
  }

  /** Watches it; an interruption of the calling thread ends that with what was seen. */
  public Benchmark.End run() {
    Instant startedAt = time.now();
    return new OneCluster(session, plan.sizes().get(0), "observed")
        .use(this::observe, status -> result(startedAt, status));
  }

  private boolean observe(Cluster cluster) throws ClusterException, InterruptedException {
    GeneratorWarmup.before(plan, session, cluster, plan.sizes().get(0));
    DisturbedLoads.prefill(plan, cluster);
    ClusterSnapshot before = cluster.snapshot(false);
    originNs = time.nanoTime();
    endNs = length.toNanos();
    try (MemberTimeline timeline = new MemberTimeline(cluster.access(), time, originNs);
        DisturbedLoads loads = new DisturbedLoads(plan, cluster, session, originNs)) {
      cluster.endpoints().forEach(member -> timeline.follow(member, false));
      logs = loads.logs();
      timeline.followList(cluster.endpoints());
      boolean whole = watch(cluster, timeline, loads);
      endNs = time.nanoTime() - originNs;
      loads.end(runs);
      seen = timeline.seen();
      rows = loads.rows(session, before, ClusterSnapshot.NONE);
      loads.requireAllWorkers();
      if (whole) {
        listener.auditStarted();
        audit = loads.audit(answering(cluster, timeline)).orElse(null);
      }
      return whole;
    }
  }

  private static List<Endpoint> answering(Cluster cluster, MemberTimeline timeline) {
    return cluster.endpoints().stream()
        .filter(member -> timeline.answers(member.member()))
        .toList();
  }

  /** Whether other clients have to wait, as another thread says. */
  private static final class Slow {
    private volatile String why = "";

    void report(String sentence) {
      why = sentence;
    }

    /** As a sentence; empty if they have not. */
    String why() {
      return why;
    }
  }

  /** Returns whether the time is over; false after an interruption. */
  private boolean watch(Cluster cluster, MemberTimeline timeline, DisturbedLoads loads)
      throws ClusterException {
    try {
      loads.begin(cluster.endpoints());
      while (left()) {
        listener.loadStarted();
        Slow slow = new Slow();
        try (LatencyProbe probe = probe(cluster, slow)) {
          while (left() && slow.why().isEmpty()) {
            lookOn(timeline);
          }
          probe.waited().ifPresent(runs::otherClients);
        }
        if (!slow.why().isEmpty()) {
          pause(cluster, timeline, loads, slow.why());
        }
      }
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }

  private boolean left() {
    return time.nanoTime() - originNs < length.toNanos()
        && session.crew().flatMap(Crew::lost).isEmpty();
  }

  private LatencyProbe probe(Cluster cluster, Slow slow) {
    return LatencyProbe.start(cluster, plan.stopRules().latencies(), time, slow::report);
  }

  /** Tells what has happened since the last look. */
  private void lookOn(MemberTimeline timeline) throws InterruptedException {
    time.sleep(LOOK);
    List<SeenChange> all = timeline.seen();
    all.stream().skip(told).forEach(listener::seen);
    told = all.size();
  }

  private void lookOn(MemberTimeline timeline, Duration during) throws InterruptedException {
    long beganNs = time.nanoTime();
    while (time.nanoTime() - beganNs < during.toNanos()) {
      lookOn(timeline);
    }
  }

  private void pause(Cluster cluster, MemberTimeline timeline, DisturbedLoads loads, String why)
      throws InterruptedException {
    listener.paused(why);
    long fromNs = time.nanoTime();
    loads.end(runs);
    boolean slow = true;
    while (slow && left()) {
      lookOn(timeline, PAUSE);
      Slow still = new Slow();
      try (LatencyProbe probe = probe(cluster, still)) {
        lookOn(timeline, PAUSE);
        probe.waited().ifPresent(runs::otherClients);
      }
      slow = !still.why().isEmpty() || !begunAgain(answering(cluster, timeline), loads);
    }
    loads.paused(fromNs, time.nanoTime());
  }

  /** A member may have gone since, or nobody lead. */
  private static boolean begunAgain(List<Endpoint> members, DisturbedLoads loads)
      throws InterruptedException {
    try {
      loads.begin(members);
      return true;
    } catch (ClusterException e) {
      return false;
    }
  }

  /** What was seen, as steps: somebody else did it, and nobody knows what he asked for. */
  private List<StepRecord> steps() {
    List<List<SeenChange>> together = new ArrayList<>();
    Optional<SeenChange> last = Optional.empty();
    for (SeenChange change : seen) {
      double since =
          change.atSeconds() - last.map(SeenChange::atSeconds).orElse(Double.NEGATIVE_INFINITY);
      if (since > TOGETHER_SECONDS) {
        together.add(new ArrayList<>());
      }
      together.get(together.size() - 1).add(change);
      last = Optional.of(change);
    }
    return together.stream().map(ObserveBenchmark::step).toList();
  }

  private static StepRecord step(List<SeenChange> together) {
    return new StepRecord(
        "seen",
        String.join("; ", together.stream().map(SeenChange::what).toList()),
        null,
        Math.round(together.get(0).atSeconds() * NS_PER_S),
        Math.round(together.get(together.size() - 1).atSeconds() * NS_PER_S));
  }

  private BenchResult result(Instant startedAt, Status status) {
    return session
        .result(plan, startedAt, status, rows)
        .withDisturbance(
            new DisturbResult(StepRecord.judged(steps(), endNs, logs, List.of()), audit));
  }
}
