package org.etcdbench.core.load;

import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.CompactionStart;
import org.etcdbench.core.result.derived.Disturbances;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.SimulatedTime;
import org.etcdbench.core.verdict.Judge;
import org.etcdbench.core.workload.Workload;

/** Runs the real loops once against a {@link KnownServer}, in simulated time. */
public final class SimulatedLoad {
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final URI URL = URI.create("http://localhost:1");

  /** Shared, because it takes longer to create than most loads take to simulate. */
  private static final Workload WORKLOAD = new Workload(Scenarios.put(3, 1), "");

  private final SimulatedTime time = new SimulatedTime();
  private final Scenario scenario;
  private final KnownServer server;
  private final int number;
  private final Loops loops;
  private double lastSentMs;

  public SimulatedLoad(Scenario scenario, KnownServer server) {
    this(scenario, server, 1, LoadWatch.NONE);
  }

  /** Creates a load whose Poisson arrivals are those of this run. */
  public SimulatedLoad(Scenario scenario, KnownServer server, int run, LoadWatch watch) {
    this.scenario = scenario;
    this.server = server;
    this.number = run;
    this.loops = new Loops(time, scenario, WORKLOAD, run, watch);
  }

  /** Writes to three members, with more slots than they can fill. */
  public static Scenario open(double perSec, Arrival arrival, double windowMs) {
    OpenLoad load = new OpenLoad(3, new Rate.Constant(perSec), arrival, 30_000);
    return Scenarios.put(3, Target.ALL, load, 0, 1, millis(windowMs));
  }

  public static IterationLength millis(double ms) {
    return new IterationLength.Time(duration(ms));
  }

  private static Duration duration(double ms) {
    return Duration.ofNanos(Math.round(ms * 1e6));
  }

  SimulatedTime time() {
    return time;
  }

  Loops loops() {
    return loops;
  }

  double lastSentMs() {
    return lastSentMs;
  }

  public List<LoopResult> run() {
    return run(LimitSamples.of(TIMEOUT, Duration.ofMinutes(10), Optional::empty));
  }

  List<LoopResult> run(Limits limits) {
    List<Connection> connections =
        IntStream.range(0, scenario.load().conns()).mapToObj(this::connect).toList();
    return loops.measurement(connections, scenario.measurement().length(), 1, limits).run();
  }

  /** Runs the load, and returns the row that a user would get. */
  public ScenarioResult measure() {
    return judge(scenario, run());
  }

  private Connection connect(int index) {
    return new FakeDriver(FakeDriver.loopOf(time), (request, done) -> answer(index, done))
        .connect(new Endpoint("m" + (index % scenario.members() + 1), URL));
  }

  private void answer(int connection, Completion completion) {
    lastSentMs = time.passed().toNanos() / 1e6;
    double tookMs = server.doneMs(connection, lastSentMs) - lastSentMs;
    if (tookMs > TIMEOUT.toMillis()) {
      time.after(TIMEOUT, () -> completion.failed(Outcome.TIMEOUT, "no answer"));
    } else if (server.fails(connection)) {
      time.after(duration(tookMs), () -> completion.failed(Outcome.UNAVAILABLE, "down"));
    } else {
      time.after(duration(tookMs), completion::succeeded);
    }
  }

  /** Pools the windows as the iterations of one run. */
  public static ScenarioResult judge(Scenario scenario, List<LoopResult> windows) {
    return judgeRuns(scenario, List.of(run(1, windows)));
  }

  public static ScenarioResult judgeRuns(Scenario scenario, List<RunResult> runs) {
    return new Judge(0.1, false).judge(scenario, runs);
  }

  /**
   * Runs the load, and returns the run without judging it.
   *
   * @param compactionsMs when the members are seen to begin a compaction, since the load began
   */
  public RunResult runWithCompactions(double... compactionsMs) {
    List<LoopResult> windows = run();
    List<CompactionStart> starts =
        Arrays.stream(compactionsMs)
            .mapToObj(ms -> windows.get(0).startedAt().plus(duration(ms)))
            .map(at -> new CompactionStart(at, at))
            .toList();
    return Disturbances.withCompactions(run(number, windows), starts);
  }

  private static RunResult run(int number, List<LoopResult> windows) {
    return ResultParts.run(
            IntStream.range(0, windows.size())
                .mapToObj(i -> iteration(i + 1, windows.get(i)))
                .toList())
        .with(RunResult::run, number)
        .with(RunResult::position, number)
        .build();
  }

  private static IterationResult iteration(int index, LoopResult window) {
    return new IterationResult(
        IterationResult.Kind.MEASUREMENT,
        index,
        window.startedAt(),
        window.windowNs(),
        window.recording().outcomes(),
        window.recording().errorTexts(),
        0,
        window.generator(),
        null,
        window.recording().okByMember());
  }
}
