package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.BYTES_PER_MB;
import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.observe.log.ReceivedSnapshot;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.DisturbStep.SeenChange.Kind;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.prefill.KeySet;
import org.etcdbench.core.run.scenario.CodeWarmup;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workers.Crew;

/**
 * Applies a script of events to a managed cluster under load, and measures the impact on clients.
 * What was measured is kept after a failure or an interruption.
 */
public final class DisturbBenchmark {

  private final DisturbPlan disturb;
  private final Session session;
  private final Time time;
  private final DisturbListener listener;

  /**
   * Creates a benchmark.
   *
   * @param session its listener receives what each load measured
   * @param listener receives the events
   */
  public DisturbBenchmark(DisturbPlan disturb, Session session, DisturbListener listener) {
    this.disturb = disturb;
    this.session = session;
    this.time = session.time();
    this.listener = listener;
  }

  /** Runs the benchmark. If interrupted, returns the results so far. */
  public Benchmark.End run() {
    return inTurn(List.of(this)).get(0);
  }

  /**
   * Runs several benchmarks with the same number of runs. They alternate as A B B A, so that a
   * drift of the machine affects them alike. A failure or an interruption ends all of them.
   *
   * @return how each ended, in their order
   */
  public static List<Benchmark.End> inTurn(List<DisturbBenchmark> benchmarks) {
    List<DisturbedRuns> results =
        benchmarks.stream().map(one -> new DisturbedRuns(one.disturb, one.session)).toList();
    int count = benchmarks.size();
    int runs = benchmarks.get(0).disturb.runs();
    int databases = benchmarks.get(0).disturb.byDatabase().size();
    Status status = Status.COMPLETE;
    for (int turn = 0; turn < runs * databases * count && status == Status.COMPLETE; turn++) {
      int round = turn / count;
      int run = round / databases + 1;
      int index = round % 2 == 0 ? turn % count : count - 1 - turn % count;
      DisturbBenchmark next = benchmarks.get(index);
      next.listener.runStarted(index, run, runs);
      Benchmark.End end =
          next.runOnce(
              next.disturb.byDatabase().get(round % databases),
              new DisturbedRun.Turn(run, round + 1));
      results.get(index).add(end);
      status = end.result().status();
    }
    Status last = status;
    return results.stream().map(result -> result.end(last)).toList();
  }

  private Benchmark.End runOnce(Plan plan, DisturbedRun.Turn turn) {
    plan.scenarios().get(0).stored().ifPresent(listener::databaseChosen);
    return new DisturbedRun(plan, session, listener, new Scripted(), turn)
        .run(turn.ordinal() == 1 ? "disturbed" : "disturbed.r" + turn.ordinal());
  }

  private final class Scripted implements DisturbedRun.Changes {
    private final List<StepRecord> done = new ArrayList<>();
    private List<CompletedStall> completedStalls = List.of();

    @Override
    public void await(DisturbedRun.Stage stage) throws ClusterException, InterruptedException {
      if (stage.cluster().changes().isEmpty()) {
        throw new ClusterException(
            "only managed members that run as local processes can be disturbed");
      }
      stage.loads().begin(stage.cluster().endpoints());
      listener.loadStarted();
      Stalls stalls = new Stalls(time, stage.originNs(), listener);
      EventExecutor executor =
          new EventExecutor(
              time,
              stage.cluster(),
              stage.timeline(),
              disturb.binaries(),
              stalls,
              stage.originNs());
      Optional<Runnable> alarm = session.crew().map(Crew::interruptWhenLost);
      try {
        for (DisturbEvent event : disturb.script().events()) {
          StepRecord step = executor.execute(event);
          done.add(step);
          completedStalls = stalls.completed();
          listener.stepEnded(step.with(List.of(), List.of()));
          if (Thread.interrupted()) {
            throw new InterruptedException();
          }
          if (stage.loads().stopped()) {
            return;
          }
        }
        listener.calm(disturb.calm());
        time.sleep(disturb.calm());
      } finally {
        alarm.ifPresent(Runnable::run);
      }
    }

    @Override
    public void warmUpCode(Plan plan) throws ClusterException, InterruptedException {
      CodeWarmup.run(plan, session, disturb.expected());
    }

    @Override
    public List<KeySet> keys() {
      return disturb.keys();
    }

    @Override
    public boolean stalls() {
      return disturb.script().has(Action.STALL);
    }

    @Override
    public List<CompletedStall> completedStalls() {
      return completedStalls;
    }

    @Override
    public boolean grows() {
      return disturb.grows();
    }

    @Override
    public ScriptKind kind() {
      return ScriptKind.of(disturb);
    }

    @Override
    public List<Endpoint> members(Cluster cluster) {
      return cluster.changes().orElseThrow().members();
    }

    @Override
    public StepImpacts steps(DisturbedRun.Stage stage, long endNs) {
      List<SeenChange> seen = new ArrayList<>(stage.timeline().seen());
      done.stream()
          .flatMap(step -> Stream.ofNullable(step.joined()))
          .forEach(member -> seen.addAll(catchUp(member, stage)));
      Instant began = time.now().minusNanos(time.nanoTime() - stage.originNs());
      stage
          .cluster()
          .logs()
          .forEach(
              (member, log) ->
                  ReceivedSnapshot.in(log).forEach(one -> seen.add(received(member, one, began))));
      seen.sort(Comparator.comparingDouble(SeenChange::atSeconds));
      // a step after a guard has stopped the load has no impact to measure
      List<StepRecord> loaded = done.stream().filter(step -> step.fromNs() < endNs).toList();
      return new StepImpacts(loaded, seen, endNs, Duration.ZERO);
    }
  }

  private static List<SeenChange> catchUp(String member, DisturbedRun.Stage stage) {
    List<SeenChange> seen = new ArrayList<>();
    Optional<MemberTimeline.Joining> joining = stage.timeline().joining(member);
    Function<Long, Double> seconds = atNs -> (atNs - stage.originNs()) / NS_PER_S;
    joining
        .map(MemberTimeline.Joining::promotableNs)
        .map(seconds)
        .map(at -> new SeenChange(at, member + " can be promoted", Kind.PROMOTABLE, member))
        .ifPresent(seen::add);
    joining
        .map(MemberTimeline.Joining::caughtUpNs)
        .map(seconds)
        .map(at -> new SeenChange(at, member + " has caught up", Kind.CAUGHT_UP, member))
        .ifPresent(seen::add);
    return seen;
  }

  private static SeenChange received(String member, ReceivedSnapshot snapshot, Instant began) {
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
            seconds > 0 ? String.format(Locale.ROOT, " (%.0f MB/s)", megabytes / seconds) : ""),
        Kind.SNAPSHOT_RECEIVED,
        member);
  }
}
