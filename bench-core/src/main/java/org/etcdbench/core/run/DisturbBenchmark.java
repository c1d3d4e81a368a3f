package org.etcdbench.core.run;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterChanges;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.MemberControl;
import org.etcdbench.core.disturb.DisturbEvent;
import org.etcdbench.core.disturb.RequestLog;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.observe.logs.ReceivedSnapshot;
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
 * Disturbs a cluster while all loads of a plan run at once, and says what their senders noticed.
 * What has been measured is kept whatever happens.
 */
public final class DisturbBenchmark {
  private static final double NS_PER_S = 1e9;
  private static final double BYTES_PER_MB = 1e6;

  private final DisturbPlan disturb;
  private final Plan plan;
  private final Session session;
  private final Time time;
  private final RunListener runs;
  private final DisturbListener listener;

  private final List<StepRecord> done = new ArrayList<>();
  private final List<SeenChange> seen = new ArrayList<>();
  private List<ScenarioResult> rows = List.of();
  private Map<Operation, RequestLog> logs = Map.of();
  private @Nullable WriteAudit audit;
  private long originNs;
  private long endNs;

  /**
   * A disturbance that has not begun.
   *
   * @param session its listener is told what each load measured
   * @param listener is told what is done
   */
  public DisturbBenchmark(DisturbPlan disturb, Session session, DisturbListener listener) {
    this.disturb = disturb;
    this.plan = disturb.plan();
    this.session = session;
    this.time = session.time();
    this.runs = session.listener();
    this.listener = listener;
  }

  /** Carries it out; an interruption of the calling thread ends it with what was measured. */
  public Benchmark.End run() {
    Instant startedAt = time.now();
    return new OneCluster(session, disturb.members(), "disturbed")
        .use(this::disturb, status -> result(startedAt, status));
  }

  /** Returns whether it came to its end. */
  private boolean disturb(Cluster cluster) throws ClusterException, InterruptedException {
    ClusterChanges changes =
        cluster
            .changes()
            .orElseThrow(
                () ->
                    new ClusterException(
                        "only members that are started as processes on this machine can be"
                            + " disturbed"));
    MemberControl control = cluster.memberControl().orElseThrow();
    GeneratorWarmup.before(plan, session, cluster, disturb.members());
    DisturbedLoads.prefill(plan, cluster);
    ClusterSnapshot before = cluster.snapshot(false);
    originNs = time.nanoTime();
    Instant began = time.now();
    try (MemberTimeline timeline = new MemberTimeline(cluster.access(), time, originNs);
        DisturbedLoads loads = new DisturbedLoads(plan, cluster, session, originNs)) {
      cluster.endpoints().forEach(member -> timeline.follow(member, false));
      logs = loads.logs();
      loads.begin(cluster.endpoints());
      listener.loadStarted();
      Conductor conductor =
          new Conductor(time, changes, control, timeline, disturb.binaries(), originNs);
      boolean whole = conduct(conductor);
      endNs = time.nanoTime() - originNs;
      loads.end(runs);
      note(timeline, cluster, began);
      ClusterSnapshot after = whole ? cluster.snapshot(false) : ClusterSnapshot.NONE;
      rows = loads.rows(session, before, after);
      loads.requireAllWorkers();
      if (whole) {
        listener.auditStarted();
        audit = loads.audit(running(changes, timeline)).orElse(null);
      }
      return whole;
    }
  }

  private boolean conduct(Conductor conductor) {
    Optional<Runnable> alarm = session.crew().map(Crew::interruptWhenLost);
    try {
      for (DisturbEvent event : disturb.script().events()) {
        StepRecord step = conductor.carryOut(event);
        done.add(step);
        listener.stepEnded(step.with(List.of(), List.of()));
      }
      listener.calm(DisturbPlan.CALM);
      time.sleep(DisturbPlan.CALM);
      return true;
    } catch (InterruptedException e) {
      return false;
    } finally {
      alarm.ifPresent(Runnable::run);
    }
  }

  /** What members did by themselves, from what they say and from what they logged. */
  private void note(MemberTimeline timeline, Cluster cluster, Instant began) {
    seen.addAll(timeline.seen());
    for (String member : cluster.logs().keySet()) {
      timeline.joining(member).ifPresent(joining -> noteJoining(member, joining));
    }
    cluster
        .logs()
        .forEach(
            (member, log) ->
                ReceivedSnapshot.in(log).forEach(one -> seen.add(seen(member, one, began))));
    seen.sort(Comparator.comparingDouble(SeenChange::atSeconds));
  }

  private void noteJoining(String member, MemberTimeline.Joining joining) {
    boolean joined = done.stream().anyMatch(step -> step.what().contains(member + " joined"));
    if (joined && joining.promotableNs() != null) {
      seen.add(new SeenChange(seconds(joining.promotableNs()), member + " may become a voter"));
    }
    if (joined && joining.caughtUpNs() != null) {
      seen.add(new SeenChange(seconds(joining.caughtUpNs()), member + " has caught up"));
    }
  }

  private static SeenChange seen(String member, ReceivedSnapshot snapshot, Instant began) {
    double seconds = snapshot.took().toNanos() / NS_PER_S;
    double megabytes = snapshot.bytes() / BYTES_PER_MB;
    return new SeenChange(
        Duration.between(began, snapshot.at()).toNanos() / NS_PER_S,
        String.format(
            Locale.ROOT,
            "%s received a snapshot of %.0f MB in %.1f s%s",
            member,
            megabytes,
            seconds,
            seconds > 0 ? String.format(Locale.ROOT, " (%.0f MB/s)", megabytes / seconds) : ""));
  }

  private double seconds(long atNs) {
    return (atNs - originNs) / NS_PER_S;
  }

  private static List<Endpoint> running(ClusterChanges changes, MemberTimeline timeline) {
    List<String> learners = timeline.learners();
    return changes.members().stream()
        .filter(member -> !learners.contains(member.member()))
        .filter(member -> timeline.answers(member.member()))
        .toList();
  }

  private BenchResult result(Instant startedAt, Status status) {
    return session
        .result(plan, startedAt, status, rows)
        .withDisturbance(new DisturbResult(StepRecord.judged(done, endNs, logs, seen), audit));
  }
}
