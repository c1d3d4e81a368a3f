package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.time.SimulatedTime;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClosedLoopTest {
  private static final int CLIENTS = 4;
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final Duration LATENCY = Duration.ofMillis(5);
  private static final IterationLength HUNDRED = new IterationLength.Requests(100, false);

  private final SimulatedTime time = new SimulatedTime();

  private LoopResult run(FakeDriver driver, IterationLength length) {
    return run(time, driver, length, Optional::empty);
  }

  private static LoopResult run(
      Time time,
      FakeDriver driver,
      IterationLength length,
      Supplier<Optional<String>> clusterStop) {
    return new ClosedLoop(
            time,
            new Workload(Scenarios.put(3, CLIENTS), ""),
            RequestNumbers.inBlocks(),
            driver.connections(2, new Endpoint("m1", URI.create("http://localhost:1"))),
            CLIENTS,
            new Window(CLIENTS, length, Duration.ZERO),
            LimitSamples.of(TIMEOUT, Duration.ofSeconds(10), clusterStop))
        .run()
        .get(0);
  }

  private static Latency ok(LoopResult result) {
    assertThat(result.recording().outcomes())
        .extracting(OutcomeResult::outcome)
        .containsExactly(Outcome.OK);
    return result.recording().outcomes().get(0).response();
  }

  @Test
  void measuresTheRequestedCountWithAllClientsBusy() {
    LoopResult result = run(FakeDriver.answeringAfter(time, LATENCY), HUNDRED);

    assertThat(ok(result).count()).isEqualTo(100);
    assertThat(ok(result).sumNs()).isEqualTo(LATENCY.multipliedBy(100).toNanos());
    assertThat(result.windowNs()).isEqualTo(LATENCY.multipliedBy(100 / CLIENTS).toNanos());
    assertThat(result.unanswered()).isZero();
    assertThat(result.stopped()).isEmpty();
  }

  @Test
  void opensItsWindowOnlyWhenAllClientsHaveBegun() {
    // Delay the start of the second connection's thread.
    AtomicInteger tasks = new AtomicInteger();
    FakeDriver driver =
        new FakeDriver(
            task ->
                time.after(
                    tasks.getAndIncrement() % 2 == 0 ? Duration.ZERO : Duration.ofMillis(100),
                    task),
            (request, completion) -> time.after(LATENCY, completion::succeeded));

    LoopResult result = run(driver, HUNDRED);

    assertThat(result.startedAt()).isAfterOrEqualTo(new SimulatedTime().now().plusMillis(100));
    assertThat((double) ok(result).sumNs() / result.windowNs()).isBetween(3.9, 4.1);
  }

  @Test
  void datesTheOpeningOfTheWindow() {
    LoopResult result = run(FakeDriver.answeringAfter(time, Duration.ofSeconds(1)), HUNDRED);

    assertThat(result.startedAt()).isEqualTo(new SimulatedTime().now().plusSeconds(1));
  }

  @Test
  void measuresWhatStartsWithinTheTime() {
    LoopResult result =
        run(
            FakeDriver.answeringAfter(time, LATENCY),
            new IterationLength.Time(Duration.ofMillis(200)));

    assertThat(ok(result).count()).isEqualTo(CLIENTS * 40L);
    assertThat(result.windowNs()).isEqualTo(200_000_000);
  }

  @Test
  void countsFromTheEndOfARequestToTheEndOfTheNext() {
    // Every second request takes three times as long.
    AtomicInteger sent = new AtomicInteger();
    FakeDriver uneven =
        new FakeDriver(
            FakeDriver.loopOf(time),
            (request, completion) ->
                time.after(
                    LATENCY.multipliedBy(sent.incrementAndGet() % 2 == 0 ? 3 : 1),
                    completion::succeeded));

    LoopResult result = run(uneven, new IterationLength.Requests(10_000, false));

    double clients = (double) ok(result).sumNs() / result.windowNs();
    assertThat(clients).isBetween(CLIENTS * 0.999, CLIENTS * 1.001);
  }

  @Test
  void keepsSecondsApart() {
    LoopResult result =
        run(FakeDriver.answeringAfter(time, LATENCY), new IterationLength.Requests(2000, false));

    assertThat(result.recording().intervals())
        .extracting(i -> i.second() + ": " + i.response().count())
        // Four start every 5 ms. The window opens with the last of four.
        .containsExactly("0: 797", "1: 800", "2: 403");
  }

  @Test
  void countsUnansweredRequests() {
    LoopResult result = run(FakeDriver.neverAnswering(time), HUNDRED);

    assertThat(result.stopped())
        .contains(
            new StopReason(StopReason.Kind.LIMIT, "the iteration reached its time limit of 10 s"));
    assertThat(result.unanswered()).isEqualTo(CLIENTS);
    assertThat(result.recording().outcomes()).isEmpty();
    assertThat(result.windowNs()).isZero();
    assertThat(result.startedAt()).isEqualTo(new SimulatedTime().now());
    // The iteration limit, plus the request timeout and the grace period.
    assertThat(time.passed()).isBetween(Duration.ofSeconds(13), Duration.ofMillis(13_100));
  }

  @Test
  void keepsWhatWasMeasuredUntilItIsCutOff() {
    LoopResult result =
        run(
            FakeDriver.answeringAfter(time, LATENCY),
            new IterationLength.Time(Duration.ofMinutes(5)));

    assertThat(result.stopped()).map(StopReason::kind).contains(StopReason.Kind.LIMIT);
    assertThat(result.unanswered()).isZero();
    assertThat(ok(result).count()).isBetween(7990L, 8020L);
    assertThat(Duration.ofNanos(result.windowNs()))
        .isBetween(Duration.ofMillis(9990), Duration.ofMillis(10_020));
  }

  @Test
  void stopsOnAClusterProblem() {
    Supplier<Optional<String>> lostAfterASecond =
        () -> Optional.of("m2 was lost").filter(how -> time.passed().toMillis() >= 1000);

    LoopResult result =
        run(
            time,
            FakeDriver.answeringAfter(time, LATENCY),
            new IterationLength.Time(Duration.ofMinutes(5)),
            lostAfterASecond);

    assertThat(result.stopped()).contains(new StopReason(StopReason.Kind.CLUSTER, "m2 was lost"));
    assertThat(ok(result).count()).isBetween(790L, 820L);
    assertThat(time.passed()).isLessThan(Duration.ofMillis(1100));
  }

  @Test
  void waitsForItsClientsWhenItIsInterrupted() {
    time.after(Duration.ofMillis(52), () -> Thread.currentThread().interrupt());

    LoopResult result = run(FakeDriver.answeringAfter(time, LATENCY), HUNDRED);

    assertThat(result.stopped())
        .contains(new StopReason(StopReason.Kind.INTERRUPTED, "the run was interrupted"));
    assertThat(result.unanswered()).isZero();
    assertThat(ok(result).count()).isEqualTo(CLIENTS * 9L + 1);
    assertThat(result.clockNs()).isEqualTo(47_000_000);
    assertThat(result.windowNs()).isEqualTo(ok(result).sumNs() / CLIENTS);
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }

  @Test
  void abandonsClientsOnASecondInterrupt() {
    time.after(Duration.ofMillis(100), () -> Thread.currentThread().interrupt());
    time.after(Duration.ofMillis(200), () -> Thread.currentThread().interrupt());

    LoopResult result = run(FakeDriver.neverAnswering(time), HUNDRED);

    assertThat(result.stopped()).map(StopReason::kind).contains(StopReason.Kind.INTERRUPTED);
    assertThat(result.unanswered()).isZero();
    assertThat(time.passed()).isEqualTo(Duration.ofMillis(200));
  }

  @Test
  void pausesAClientWhoseRequestsFailWhereverTheyAreSent() {
    // a driver without a loop of its own sends in the thread that wakes the clients
    LoopResult direct = run(FakeDriver.refusing(Runnable::run, 1000), HUNDRED);
    Duration directly = time.passed();
    LoopResult looped = run(FakeDriver.refusing(FakeDriver.loopOf(time), 1000), HUNDRED);

    for (LoopResult result : List.of(direct, looped)) {
      OutcomeResult failed = result.recording().outcomes().get(0);
      assertThat(failed.outcome()).isEqualTo(Outcome.UNAVAILABLE);
      // three clients fail once more before the fourth opens the window
      assertThat(failed.count()).isEqualTo(103);
      assertThat(result.recording().errorTexts())
          .isEqualTo(Map.of("unavailable: refused", failed.count()));
      assertThat(result.unanswered()).isZero();
    }
    // 107 failures of 4 clients, 20 ms apart
    assertThat(directly).isBetween(Duration.ofMillis(480), Duration.ofMillis(560));
    assertThat(time.passed().minus(directly))
        .isBetween(Duration.ofMillis(480), Duration.ofMillis(560));
  }

  @Test
  void doesNotOverflowTheStackInRealTime() {
    int most = CLIENTS * 200 / 20 * 2;
    IterationLength length = new IterationLength.Time(Duration.ofMillis(200));
    ExecutorService loop = Executors.newSingleThreadExecutor();
    LoopResult result;
    try {
      result = run(Time.SYSTEM, FakeDriver.refusing(loop, 10_000), length, Optional::empty);
    } finally {
      loop.shutdown();
    }

    assertThat(result.recording().outcomes().get(0).count()).isBetween((long) CLIENTS, (long) most);
  }

  @Test
  void losesNoFailureAtTheEndOfTheWindow() {
    List<Runnable> held = new ArrayList<>();
    AtomicInteger sent = new AtomicInteger();
    FakeDriver driver =
        new FakeDriver(
            FakeDriver.loopOf(time),
            (request, completion) -> {
              if (sent.incrementAndGet() == 6) {
                held.add(() -> completion.failed(Outcome.TIMEOUT, "no answer"));
                time.after(TIMEOUT, () -> held.get(0).run());
              } else {
                time.after(LATENCY, completion::succeeded);
              }
            });

    LoopResult result = run(driver, HUNDRED);

    assertThat(result.recording().outcomes())
        .extracting(outcome -> outcome.outcome() + " " + outcome.count())
        .containsExactly("OK 100", "TIMEOUT 1");
    assertThat(result.recording().errorTexts()).isEqualTo(Map.of("no answer", 1L));
  }

  @Test
  void slowPollingStillStopsAndSamplesAFewClients() {
    List<Long> looksMs = new ArrayList<>();

    LoopResult result =
        run(
            time,
            FakeDriver.answeringAfter(time, LATENCY),
            new IterationLength.Time(Duration.ofMinutes(5)),
            () -> {
              looksMs.add(time.passed().toMillis());
              return Optional.of("m2 was lost").filter(how -> time.passed().toMillis() >= 5000);
            });

    assertThat(looksMs).filteredOn(ms -> ms >= 2000 && ms < 5000).hasSize(30);
    assertThat(time.passed()).isLessThan(Duration.ofMillis(5110));
    assertThat(result.generator().inFlight().mean()).isEqualTo(CLIENTS);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4, 101})
  void sendsAndMeasuresExactlyTheTotal(int total) {
    AtomicInteger sent = new AtomicInteger();
    FakeDriver driver =
        new FakeDriver(
            FakeDriver.loopOf(time),
            (request, completion) -> {
              sent.incrementAndGet();
              time.after(LATENCY, completion::succeeded);
            });

    LoopResult result = run(driver, new IterationLength.Requests(total, true));

    assertThat(sent).hasValue(total);
    assertThat(ok(result).count()).isEqualTo(total);
    assertThat(result.windowNs())
        .isEqualTo(LATENCY.multipliedBy((total + CLIENTS - 1) / CLIENTS).toNanos());
    assertThat(result.unanswered()).isZero();
    assertThat(result.stopped()).isEmpty();
  }

  @Test
  void countsFailedRequestsTowardTheTotal() {
    FakeDriver failing =
        new FakeDriver(
            FakeDriver.loopOf(time),
            (request, completion) ->
                time.after(LATENCY, () -> completion.failed(Outcome.UNAVAILABLE, "down")));

    LoopResult result = run(failing, new IterationLength.Requests(10, true));

    assertThat(result.recording().errorTexts()).containsExactly(Map.entry("down", 10L));
    assertThat(result.unanswered()).isZero();
  }
}
