package org.etcdbench.report.summary;

import static org.etcdbench.core.load.KnownServer.fixed;
import static org.etcdbench.core.load.KnownServer.slowedQueue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.etcdbench.core.load.KnownServer;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.SimulatedLoad;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.testing.RecordBuilder;

/**
 * A measurement of the scale-out guide: five alternating runs of 50 writes/s to the leader and over
 * all members. The times are those of real members whose disks sync in 0.4 or 28 ms.
 */
final class SimulatedMeasurement {
  static final int RUNS = 5;
  static final double WINDOW_MS = 10_000;

  /** From the start of one window to that of the next. */
  static final double PERIOD_MS = 12_000;

  private static final double SLOW_COMPACTION_MS = 5600;

  /** How long after a compaction began the probe has seen the slow members' delays. */
  private static final double NOTICED_AFTER_MS = 2000;

  private static final Finding STOP = new Finding(Finding.Code.PROBE_LATENCY, "slow reads");

  private final int members;
  private final int slowMembers;
  private final Map<Integer, RunResult> undisturbed = new HashMap<>();

  /** The last members are the slow ones. */
  SimulatedMeasurement(int members, int slowMembers) {
    this.members = members;
    this.slowMembers = slowMembers;
  }

  /**
   * Measures with one compaction.
   *
   * @param atMs since the start of the first window
   * @param guarded whether the load stops when a compaction delays the probe
   */
  BenchResult with(double atMs, boolean guarded) {
    List<List<RunResult>> tests = List.of(new ArrayList<>(), new ArrayList<>());
    boolean stopped = false;
    for (int i = 0; i < 2 * RUNS && !stopped; i++) {
      double sinceMs = atMs - i * PERIOD_MS;
      boolean meets = -SLOW_COMPACTION_MS < sinceMs && sinceMs < WINDOW_MS;
      double stopMs = Math.max(sinceMs + NOTICED_AFTER_MS, 500);
      stopped = guarded && slowMembers > 0 && meets && stopMs < WINDOW_MS;
      RunResult run =
          meets
              ? run(i, stopped ? stopMs : WINDOW_MS, sinceMs)
              : undisturbed.computeIfAbsent(i, index -> run(index, WINDOW_MS));
      tests.get(i % 2).add(stopped ? run.with(STOP) : run);
    }
    BenchResult empty = new ResultSamples().build();
    return RecordBuilder.copyOf(empty)
        .with(BenchResult::id, "m" + members)
        .with(
            BenchResult::status, stopped ? BenchResult.Status.FAILED : BenchResult.Status.COMPLETE)
        .with(
            BenchResult::scenarios,
            IntStream.range(0, tests.size())
                .filter(i -> !tests.get(i).isEmpty())
                .mapToObj(i -> SimulatedLoad.judgeRuns(test(i, WINDOW_MS), tests.get(i)))
                .toList())
        .build();
  }

  private Scenario test(int index, double windowMs) {
    OpenLoad load = new OpenLoad(members, new Rate.Constant(50), Arrival.CONSTANT, 10_000);
    Target target = index % 2 == 0 ? Target.LEADER : Target.ALL;
    return Scenarios.put(members, target, load, 0, 1, SimulatedLoad.millis(windowMs));
  }

  private RunResult run(int index, double windowMs, double... compactionsMs) {
    int number = index / 2 + 1;
    int used = index % 2 == 0 ? 1 : members;
    List<KnownServer> servers =
        IntStream.range(0, used).mapToObj(i -> member(i, number, compactionsMs)).toList();
    KnownServer cluster =
        (connection, nowMs) -> servers.get(connection % used).doneMs(connection, nowMs);
    RunResult run =
        new SimulatedLoad(test(index, windowMs), cluster, number, LoadWatch.NONE)
            .runWithCompactions(compactionsMs);
    return ResultParts.run(run.iterations())
        .with(RunResult::run, number)
        .with(RunResult::position, index + 1)
        .with(RunResult::startedAt, Instant.EPOCH.plusMillis((long) (index * PERIOD_MS)))
        .with(RunResult::pinned, IntStream.rangeClosed(1, used).mapToObj(i -> "m" + i).toList())
        .with(RunResult::before, run.before())
        .with(RunResult::after, run.after())
        .build();
  }

  /** The runs differ by a few percent, so that their intervals are not empty. */
  private KnownServer member(int index, int run, double... compactionsMs) {
    return index < members - slowMembers
        ? slowedQueue(2000, 40, 400, compactionsMs).then(fixed(1.4 + 0.05 * run))
        : slowedQueue(200, 4, SLOW_COMPACTION_MS, compactionsMs).then(fixed(100 + 2 * run));
  }
}
