package org.etcdbench.core.capacity;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterRequest;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityResult.End;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.SharedCluster;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.benchmark.Failures;
import org.etcdbench.core.run.checks.ClusterEdges;
import org.etcdbench.core.run.guard.OutOfMemory;
import org.etcdbench.core.run.prefill.InitialData;
import org.etcdbench.core.run.scenario.CodeWarmup;
import org.etcdbench.core.run.scenario.GeneratorWarmup;
import org.etcdbench.core.run.scenario.HeldCluster;
import org.etcdbench.core.run.scenario.MeasuredRows;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.run.scenario.PreLoadProbe;
import org.etcdbench.core.run.scenario.RunContext;
import org.etcdbench.core.run.scenario.Sessions;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.verdict.RunEnding;

/**
 * Searches for the capacity of each test in a plan, each on its own cluster. Trials are stored as
 * ordinary runs, with their requests and member metrics, even after a failure.
 */
public final class CapacityBenchmark {
  /** On managed members, a search begins at this share of the closed-loop throughput. */
  private static final double GUESS_SHARE = 0.6;

  private static final Duration CLOSED = Duration.ofSeconds(5);

  private final CapacityPlan capacity;
  private final Plan plan;
  private final Session session;
  private final Time time;
  private final RunListener runs;
  private final CapacityListener listener;
  private final MeasuredRows rows;
  private final List<CapacityResult> found = new ArrayList<>();
  private int position;
  private boolean warm;

  /**
   * Creates a benchmark.
   *
   * @param session its listener receives the measurements of each run
   * @param listener receives the progress of the searches
   */
  public CapacityBenchmark(CapacityPlan capacity, Session session, CapacityListener listener) {
    this.capacity = capacity;
    this.plan = capacity.plan();
    this.session = session;
    this.time = session.time();
    this.runs = session.listener();
    this.listener = listener;
    this.rows = MeasuredRows.of(plan, session.clusters().memberCpus(), List.of());
  }

  /** Runs all searches. If interrupted, returns the results so far. */
  public Benchmark.End run() {
    Instant startedAt = time.now();
    int total = plan.scenarios().size() * capacity.effort().repetitions();
    int number = 0;
    try {
      for (int search = 1; search <= capacity.effort().repetitions(); search++) {
        for (Scenario test : plan.scenarios()) {
          listener.searchStarted(test, ++number, total);
          search(test, search, startedAt);
        }
      }
      return new Benchmark.End(result(startedAt, Status.COMPLETE), null);
    } catch (ClusterException | InterruptedException e) {
      return Failures.end(e, status -> result(startedAt, status));
    } catch (OutOfMemoryError e) {
      return Failures.end(OutOfMemory.failure(e), status -> result(startedAt, status));
    }
  }

  private void search(Scenario test, int search, Instant startedAt)
      throws ClusterException, InterruptedException {
    InitialData data = InitialData.of(List.of(test), List.of());
    if (!warm) {
      CodeWarmup.run(
          plan.with(plan.scenarios().stream().map(RecoveryProbe::atFullSpeed).distinct().toList()),
          session,
          CodeWarmup.LONGEST);
      warm = GeneratorWarmup.apart(plan, session, data);
    }
    HeldCluster held =
        HeldCluster.open(
            session,
            new ClusterRequest(test.members(), test.id() + ".s" + search, search, false, false),
            data);
    held.closeOnFailure(() -> record(search(test, search, held, startedAt)));
    held.close();
  }

  /** Keeps an answer before the cleanup, which can fail, and throws if no search may follow. */
  private CapacityResult record(CapacityResult result)
      throws ClusterException, InterruptedException {
    found.add(result);
    listener.searchEnded(result);
    if (result.end() == End.INTERRUPTED) {
      throw new InterruptedException();
    }
    if (result.end() == End.FAILED || result.end() == End.OTHERS_WAITED) {
      throw new ClusterException(result.why());
    }
    return result;
  }

  private CapacityResult search(Scenario test, int search, HeldCluster held, Instant startedAt)
      throws ClusterException, InterruptedException {
    Cluster cluster = held.cluster();
    if (!warm) {
      warm = true;
      GeneratorWarmup.before(plan, session, cluster, test.members());
    }
    if (position == 0) {
      PreLoadProbe.require(cluster, plan, time);
    }
    RecoveryProbe probe = new RecoveryProbe(session, held, test, plan);
    List<Criterion> criteria = CapacityPlan.criteria(capacity.targets(test));
    double mostPerSec = ((OpenLoad) test.load()).warmupPerSec();
    BetweenTrials between = new BetweenTrials(cluster, test, probe, capacity.asked().isEmpty());
    Search rates =
        cluster.managed()
            ? ratesOfManaged(test, probe, between.roomForRequests(), criteria, mostPerSec)
            : new CautiousSearch(capacity, test).start();
    List<CapacityTrial> trials = new ArrayList<>();
    RateTrials onCluster =
        new RateTrials(
            time,
            new OnCluster(test, held, between, found.size() + 1),
            plan.stopRules(),
            criteria,
            probe,
            probe.usual(),
            listener,
            (trial, run) -> {
              trials.add(trial);
              runs.runEnded(
                  RateTrials.atRate(test, trial.perSec()), run, result(startedAt, Status.PARTIAL));
            });
    RateTrials.Ended ended = execute(onCluster, rates);
    return conclude(test, search, rates, ended, trials, mostPerSec);
  }

  private Search ratesOfManaged(
      Scenario test,
      RecoveryProbe probe,
      double roomForRequests,
      List<Criterion> criteria,
      double mostPerSec)
      throws ClusterException, InterruptedException {
    Effort effort = capacity.effort();
    // also warms up the members
    double closedPerSec = probe.closedPerSec(CLOSED, roomForRequests / 2);
    Optional<Double> asked = capacity.asked();
    if (asked.isPresent()) {
      return new RateCheck(effort, criteria, asked.get(), false);
    }
    double guessPerSec = GUESS_SHARE * probe.withWatchersPerSec(closedPerSec, roomForRequests / 4);
    return RateTrials.suited(RateSearch.near(effort, criteria, guessPerSec, mostPerSec), test);
  }

  /** Runs the trials, returning a failure or interrupt as an outcome to keep earlier results. */
  private static RateTrials.Ended execute(RateTrials trials, Search rates) {
    try {
      return trials.run(rates);
    } catch (ClusterException | InterruptedException e) {
      return Failures.isInterruption(e)
          ? new RateTrials.Ended(End.INTERRUPTED, "the search was interrupted")
          : new RateTrials.Ended(End.FAILED, String.valueOf(e.getMessage()));
    }
  }

  private CapacityResult conclude(
      Scenario test,
      int search,
      Search rates,
      RateTrials.Ended ended,
      List<CapacityTrial> trials,
      double mostPerSec) {
    Bounds bounds = rates.bounds();
    Optional<Double> holds = bounds.lower().map(RateEvidence::perSec);
    Optional<Double> fails = bounds.upper().map(RateEvidence::perSec);
    boolean highest =
        ended.end() == End.COMPLETE
            && capacity.asked().isEmpty()
            && holds.filter(perSec -> perSec >= mostPerSec).isPresent();
    double shown = holds.orElseGet(() -> trials.isEmpty() ? mostPerSec : last(trials).perSec());

    return new CapacityResult(
        RateTrials.atRate(test, shown),
        search,
        capacity.targets(test),
        capacity.asked().orElse(null),
        holds.orElse(null),
        fails.orElse(null),
        rates.settled(),
        highest ? End.HIGHEST_ALLOWED : ended.end(),
        ended.why(),
        trials,
        rates.estimate().orElse(null));
  }

  private static CapacityTrial last(List<CapacityTrial> trials) {
    return trials.get(trials.size() - 1);
  }

  private BenchResult result(Instant startedAt, Status status) {
    List<ScenarioResult> judged = new ArrayList<>(rows.judged());
    judged.sort(
        Comparator.comparingInt((ScenarioResult row) -> testOf(row.scenario()))
            .thenComparingDouble(row -> ((OpenLoad) row.scenario().load()).warmupPerSec()));
    return Sessions.result(session, plan, startedAt, status, judged).withSearches(found);
  }

  private int testOf(Scenario row) {
    OpenLoad load = (OpenLoad) row.load();
    for (int i = 0; i < plan.scenarios().size(); i++) {
      Scenario test = plan.scenarios().get(i);
      if (RateTrials.atRate(test, load.warmupPerSec()).equals(row)) {
        return i;
      }
    }
    return plan.scenarios().size();
  }

  /** Runs of a test at different rates on one cluster. */
  private final class OnCluster implements RateTrials.Runner {
    private final Scenario test;
    private final HeldCluster held;
    private final BetweenTrials between;
    private final int number;
    private int place;

    OnCluster(Scenario test, HeldCluster held, BetweenTrials between, int number) {
      this.test = test;
      this.held = held;
      this.between = between;
      this.number = number;
    }

    @Override
    public BetweenTrials between() {
      return between;
    }

    @Override
    public Scenario scenario(Proposal proposal) {
      return RateTrials.atRate(test, proposal.perSec());
    }

    @Override
    public MeasuredRun run(Scenario row, Duration longest, LoadWatch watch)
        throws ClusterException, InterruptedException {
      Iterations measurement = new Iterations(1, new IterationLength.Time(longest));
      Scenario scenario = RateTrials.at(row, (OpenLoad) row.load(), measurement);
      int run = rows.count(row) + 1;
      position++;
      runs.runStarted(row, run, position, position);
      Cluster cluster = held.cluster();
      ClusterEdges edges = new ClusterEdges(cluster, time, cluster.snapshot(false), true);
      MeasuredRun measured =
          Sessions.execute(
              session, plan, scenario, run, position, held, RunContext.alone(edges), watch);
      place++;
      MeasuredRun result =
          cluster.managed() ? measured.on(new SharedCluster(number, place)) : measured;
      rows.add(row, result);
      if (new RunEnding(result.run()).outOfMemory()) {
        throw OutOfMemory.failure();
      }
      return result;
    }
  }
}
