package org.etcdbench.core.run.scenario;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterRequest;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.observe.GeneratorProbe;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.guard.GuardMonitor;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.run.load.ActiveLoad;
import org.etcdbench.core.run.prefill.InitialData;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/**
 * Calls custom code until the JIT has compiled it. Nothing is known about what the code does to a
 * cluster, so each test gets managed members of its own, which are then discarded.
 *
 * <p>The tests take turns, each time with new members and a new set-up, as in the runs. Connecting
 * and closing reach new branches, which makes the JVM discard code that it compiled without them.
 */
public final class CodeWarmup {
  /** On 2 CPUs, the JVM needs about this long for jetcd. */
  public static final Duration LONGEST = Duration.ofSeconds(60);

  private static final Duration STEP = Duration.ofSeconds(1);
  private static final Duration QUIET_SPAN = Duration.ofSeconds(3);
  private static final double BUSY_PCT = 25;

  private static final Duration TURN = Duration.ofSeconds(7);

  /** A turn lasts at least this many times as long as its members and set-up took to start. */
  private static final int TURN_PER_START = 3;

  private final Plan plan;
  private final Session session;
  private final Time time;
  private final long startNs;
  private final Duration limit;
  private Duration shortestTurn = STEP;

  private CodeWarmup(Plan plan, Session session, Duration limit) {
    this.plan = plan;
    this.session = session;
    this.time = session.time();
    this.limit = limit;
    this.startNs = time.nanoTime();
  }

  /** The longest warm-up of all the plan's custom code on managed members; zero if it gets none. */
  public static Duration limit(Plan plan, Duration planned) {
    if (plan.generatorWarmup().isZero() || tests(plan).isEmpty()) {
      return Duration.ZERO;
    }
    return Objects.requireNonNullElseGet(
        plan.codeWarmupLimit(), () -> Comparators.min(LONGEST, planned));
  }

  /**
   * Warms up the plan's custom code, if there is any. No other cluster may be open.
   *
   * @param planned the expected duration of the measurements
   */
  public static void run(Plan plan, Session session, Duration planned)
      throws ClusterException, InterruptedException {
    Duration limit = limit(plan, planned);
    if (!limit.isZero() && session.clusters().kind().filter(ClusterKind::managed).isPresent()) {
      new CodeWarmup(plan, session, limit).warmAll();
    }
  }

  /**
   * One test for each operation and combination of parameters. Every operation comes before the
   * next combination, in case the time runs out. A fixed number of calls is never exceeded.
   */
  private static List<Scenario> tests(Plan plan) {
    Map<Map<String, String>, Map<String, Scenario>> byParameters = new LinkedHashMap<>();
    for (Scenario test : plan.scenarios()) {
      if (test.custom() && !(test.measurement().length() instanceof IterationLength.Requests)) {
        byParameters
            .computeIfAbsent(test.parameters(), any -> new LinkedHashMap<>())
            .merge(
                test.name(),
                test,
                BinaryOperator.maxBy(Comparator.comparingDouble(CodeWarmup::intensity)));
      }
    }
    return byParameters.values().stream().flatMap(byName -> byName.values().stream()).toList();
  }

  private static double intensity(Scenario test) {
    return test.load() instanceof OpenLoad open
        ? open.warmupPerSec()
        : test.clients().orElseThrow();
  }

  private void warmAll() throws ClusterException, InterruptedException {
    session.listener().codeWarmup(limit);
    Deque<Scenario> cold = new ArrayDeque<>(tests(plan));
    do {
      Scenario test = cold.removeFirst();
      if (!takeTurn(test)) {
        cold.addLast(test);
      }
    } while (!cold.isEmpty() && elapsed().plus(shortestTurn).compareTo(limit) < 0);
  }

  /** Returns whether the test needs no further turn. */
  private boolean takeTurn(Scenario test) throws ClusterException, InterruptedException {
    Duration began = elapsed();
    ClusterRequest request = new ClusterRequest(test.members(), "warmup", 1, true, false);
    try (HeldCluster held =
            HeldCluster.open(session, request, InitialData.of(List.of(test), List.of()));
        GuardMonitor monitor = RunGuards.all(held.cluster(), plan.stopRules(), time).start();
        ActiveLoad load =
            ActiveLoad.unmeasured(
                test, held.driver(session, test, false), held.prefill(), remaining(), monitor)) {
      // a run reads the status too, through the same libraries as jetcd
      var unused = held.cluster().snapshot(test.stored().isEmpty());
      Duration start = elapsed().minus(began);
      Duration turn = Comparators.max(TURN, start.multipliedBy(TURN_PER_START));
      shortestTurn = start.plus(STEP);
      boolean finished = call(load, Comparators.min(limit, elapsed().plus(turn)));
      load.passOnFailures();
      return finished;
    }
  }

  private boolean call(ActiveLoad load, Duration until) throws InterruptedException {
    CompilerActivity compilers = new CompilerActivity(QUIET_SPAN);
    GeneratorProbe probe = GeneratorProbe.start(time);
    boolean finished = false;
    boolean anotherFits = true;
    for (int step = 1; !finished && anotherFits; step++) {
      Duration length = Comparators.min(STEP, remaining());
      LoopResult result =
          yieldsToCompilers(load.scenario(), compilers)
              ? load.runAtFullSpeed(1, length)
              : load.runAtInitialRate(length, step);
      GeneratorProbe.Stretch stretch = probe.lap();
      compilers.add(stretch);
      finished = compilers.subsided() || failed(result);
      anotherFits = elapsed().plusNanos(stretch.elapsedNs()).compareTo(until) <= 0;
    }
    session.listener().codeWarmupProgress(load.scenario(), elapsed(), compilers.recentPct());
    return finished;
  }

  /**
   * Whether a step uses only one of the test's clients. On a small machine, all of them leave busy
   * compilers less than half of a CPU. A pause would not help, because the JVM drops methods from
   * its queue that are no longer called.
   */
  private static boolean yieldsToCompilers(Scenario test, CompilerActivity compilers) {
    return test.clients().isPresent() && compilers.recentPct() > BUSY_PCT;
  }

  /** This ends only the warm-up, because the shorter runs may not meet the same limit. */
  private static boolean failed(LoopResult result) {
    return result.stopped().isPresent()
        || result.unanswered() > 0
        || result.recording().outcomes().stream()
            .noneMatch(one -> one.outcome() == Outcome.OK && one.count() > 0);
  }

  private Duration remaining() {
    return Comparators.max(IterationLength.Time.SHORTEST, limit.minus(elapsed()));
  }

  private Duration elapsed() {
    return Duration.ofNanos(time.nanoTime() - startNs);
  }
}
