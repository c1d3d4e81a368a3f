package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.etcdbench.cluster.LateWrites;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.load.schedule.Schedule;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.time.SimulatedTime;
import org.etcdbench.core.workload.Workload;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a load reports writes that members may still apply after it ends. */
class LateWritesTest {
  private static final Duration LENGTH = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final SimulatedTime time = new SimulatedTime();
  private final LateWrites lateWrites = new LateWrites();
  private final Limits limits =
      new Limits(
          TIMEOUT, Duration.ofSeconds(10), Optional::empty, lateWrites, UnaryOperator.identity());

  private void run(boolean open, Scenario scenario, FakeDriver driver) {
    Workload workload = new Workload(scenario, "");
    List<Connection> connections =
        driver.connections(1, new Endpoint("m1", URI.create("http://localhost:1")));
    LoadLoop loop = open ? open(workload, connections) : closed(workload, connections);
    loop.run();
  }

  private ClosedLoop closed(Workload workload, List<Connection> connections) {
    return new ClosedLoop(
        time,
        workload,
        RequestNumbers.inBlocks(),
        connections,
        1,
        new Window(1, new IterationLength.Time(LENGTH), Duration.ZERO),
        limits);
  }

  private OpenLoop open(Workload workload, List<Connection> connections) {
    OpenLoad load = new OpenLoad(1, new Rate.Constant(100), Arrival.CONSTANT, 10);
    return new OpenLoop(
        time,
        workload,
        RequestNumbers.inBlocks(),
        connections,
        Schedule.of(load, 1),
        List.of(new OpenWindow.Span(0, LENGTH.toNanos())),
        load.maxInFlight(),
        limits,
        LoadWatch.NONE);
  }

  private FakeDriver endingWith(Outcome outcome) {
    return new FakeDriver(
        FakeDriver.loopOf(time),
        (request, completion) ->
            time.after(
                Duration.ofMillis(1),
                outcome == Outcome.OK
                    ? completion::succeeded
                    : () -> completion.failed(outcome, "failed")));
  }

  @ParameterizedTest
  @CsvSource({"OK, false", "REJECTED, false", "TIMEOUT, true", "UNAVAILABLE, true", "FAILED, true"})
  void expectsLateWritesAfterAmbiguousFailures(Outcome outcome, boolean late) {
    run(false, Scenarios.put(3, 1), endingWith(outcome));
    assertThat(lateWrites.expected()).isEqualTo(late);
  }

  @ParameterizedTest
  @CsvSource({"OK, false", "REJECTED, false", "TIMEOUT, true", "UNAVAILABLE, true"})
  void expectsLateWritesFromOpenLoads(Outcome outcome, boolean late) {
    run(true, Scenarios.put(3, 1), endingWith(outcome));
    assertThat(lateWrites.expected()).isEqualTo(late);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void expectsLateWritesFromUnfinishedRequests(boolean open) {
    run(open, Scenarios.put(3, 1), FakeDriver.neverAnswering(time));
    assertThat(lateWrites.expected()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void expectsNoneOfReads(boolean open) {
    run(
        open,
        Scenarios.range(Consistency.LINEARIZABLE, Scenarios.DATA),
        FakeDriver.neverAnswering(time));
    assertThat(lateWrites.expected()).isFalse();
  }
}
