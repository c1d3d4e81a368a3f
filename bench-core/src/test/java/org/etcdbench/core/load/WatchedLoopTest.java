package org.etcdbench.core.load;

import static org.etcdbench.core.load.KnownAnswer.within;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.WatchConnection;
import org.etcdbench.core.driver.WatchListener;
import org.etcdbench.core.driver.WatchedKeys;
import org.etcdbench.core.load.watch.Watchers;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.time.SimulatedTime;
import org.etcdbench.core.verdict.Judge;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Workload;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One watcher of 100 writes/s, whose events pass through a server of a known speed. */
class WatchedLoopTest {
  private static final Endpoint MEMBER = new Endpoint("m1", URI.create("http://localhost:1"));

  private final SimulatedTime time = new SimulatedTime();

  static List<Load> loads() {
    return List.of(
        new OpenLoad(1, new Rate.Constant(100), Arrival.CONSTANT, 100), new ClosedLoad(1, 1));
  }

  /** Acknowledges a write after 10 ms, and sends its event over the link. */
  private final class Member implements Driver, WatchConnection {
    private final KnownServer link;
    private final List<WatchListener> listeners = new ArrayList<>();
    private long revision;

    Member(KnownServer link) {
      this.link = link;
    }

    @Override
    public Connection connect(Endpoint endpoint) {
      return new FakeDriver(FakeDriver.loopOf(time), this::write).connect(endpoint);
    }

    private void write(Request request, Completion completion) {
      byte[] value = request.value().clone();
      long written = ++revision;
      double nowMs = time.passed().toNanos() / 1e6;
      time.after(Duration.ofMillis(10), completion::succeeded);
      time.after(
          Duration.ofNanos(Math.round((link.doneMs(0, nowMs) - nowMs) * 1e6)),
          () -> listeners.forEach(listener -> listener.received(0, written, value)));
    }

    @Override
    public WatchConnection watch(
        Endpoint endpoint, WatchedKeys keys, int watchers, WatchListener listener) {
      listeners.add(listener);
      return this;
    }

    @Override
    public CompletionStage<Void> ready() {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() {}
  }

  /** Returns the row of the events, and asserts that the writes are unaffected. */
  private ScenarioResult events(Load load, KnownServer link) {
    Scenario put = Scenarios.put(3, Target.ALL, load, 0, 1, SimulatedLoad.millis(5000));
    Scenario test =
        ScenarioBuilder.copyOf(put).members(3).load(load).watching(Watching.by(1)).build();
    Workload workload = new Workload(test, "");
    Member member = new Member(link);
    Watchers watchers =
        new Watchers(time, member, Watching.by(1), workload, List.of(workload.keys()));
    watchers.connect(List.of(MEMBER), 0).join();
    Loops loops = new Loops(time, test, workload, 1, LoadWatch.NONE);
    loops.watchedBy(watchers);
    Limits limits = LimitSamples.of(SimulatedLoad.TIMEOUT, Duration.ofMinutes(10), Optional::empty);
    LoopResult window =
        loops
            .measurement(List.of(member.connect(MEMBER)), test.measurement().length(), 1, limits)
            .run()
            .get(0);

    ScenarioResult writes = SimulatedLoad.judge(test, List.of(window));
    within(0.5, writes).perSec(100).valid();
    LoopResult.Part part = window.parts().get(0);
    IterationResult events =
        ResultParts.iteration(window.windowNs(), part.recording().outcomes())
            .with(IterationResult::startedAt, window.startedAt())
            .with(IterationResult::generator, part.generator())
            .build();
    return new Judge(0.1, false)
        .judgePart(
            test.parts().get(0), List.of(new ResultSamples().run(1, List.of(events))), writes);
  }

  @ParameterizedTest
  @MethodSource("loads")
  void aWatcherThatReceivesHalfOfTheEventsIsOverloaded(Load load) {
    within(1, events(load, KnownServer.queue(50, 10))).perSec(50).invalid(Code.OVERLOADED);
  }

  @ParameterizedTest
  @MethodSource("loads")
  void aDistantWatcherKeepsUpDespiteAFinalStall(Load load) {
    within(0.5, events(load, KnownServer.fixed(800).stalled(4500, 1000))).perSec(100).valid();
  }
}
