package org.etcdbench.jmh;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.etcdbench.cluster.LateWrites;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;

/** Runs load generator iterations on open connections. Not thread-safe. */
public final class EngineAccess {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final Scenario scenario;
  private final Loops loops;
  private final List<Connection> connections;

  /**
   * Prepares the load.
   *
   * @param scenario the requests to send; its iteration lengths are ignored
   * @param connections as many ready connections as the load requires
   */
  public EngineAccess(Scenario scenario, List<Connection> connections) {
    this.scenario = scenario;
    this.loops = new Loops(Time.SYSTEM, scenario, new Workload(scenario, ""), 0, LoadWatch.NONE);
    this.connections = List.copyOf(connections);
  }

  /** Runs one iteration of {@code requests} requests and returns the number completed. */
  public long iterate(long requests) {
    return iterate(new IterationLength.Requests(requests, false)).recording().outcomes().stream()
        .mapToLong(OutcomeResult::count)
        .sum();
  }

  /** Runs one iteration of this length. */
  public LoopResult iterate(IterationLength length) {
    return loops
        .measurement(
            connections,
            length,
            1,
            new Limits(
                scenario.timeout(),
                LIMIT,
                Optional::empty,
                new LateWrites(),
                UnaryOperator.identity()))
        .run()
        .get(0);
  }
}
