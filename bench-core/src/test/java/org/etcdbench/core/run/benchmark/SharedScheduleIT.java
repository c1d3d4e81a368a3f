package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.etcdbench.cluster.Board;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.driver.truth.ProgrammedServer;
import org.etcdbench.core.driver.truth.Programs;
import org.etcdbench.core.load.LimitSamples;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.LoadLoop;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.run.load.Connections;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workers.Hello;
import org.etcdbench.core.workers.Order;
import org.etcdbench.core.workers.SharedLoad;
import org.etcdbench.core.workers.Team;
import org.etcdbench.core.workers.secondary.FurtherWorker;
import org.etcdbench.core.workload.Workload;
import org.etcdbench.testing.tier.SystemTest;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Workers coordinate through a real member and load a server with known delays. */
class SharedScheduleIT {
  private static LocalClusters clusters;
  private static Cluster meeting;

  @BeforeAll
  static void start() throws Exception {
    clusters = EtcdForTests.clusters("shared-schedule");
    meeting = clusters.open(1, "meeting");
  }

  @AfterAll
  static void stop() throws Exception {
    meeting.close();
    clusters.close();
  }

  private static Board board(String name) throws ClusterException {
    return Board.open(List.of(meeting.endpoints().get(0).uri()), Access.OPEN, name, Time.SYSTEM);
  }

  private static Crew crew(String name, int index, String version) throws Exception {
    return Crew.gather(
        board(name), index, new Hello(2, version, "", "here"), Duration.ofMinutes(1), Time.SYSTEM);
  }

  private static <T> Future<T> beside(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new Thread(task).start();
    return task;
  }

  @Test
  @SystemTest
  void twoWorkersSendTheRequestsOfOneSecondBySecond() throws Exception {
    Plan plan = plan(100);

    LoopResult one = measure(plan.scenarios().get(0), Optional.empty());
    LoopResult two = measureWithTwoWorkers(plan, "counts");

    assertThat(bySecond(two)).hasSize(3).isEqualTo(bySecond(one));
    assertThat(two.windowNs()).isEqualTo(one.windowNs());
  }

  /** {@link #twoWorkersSendTheRequestsOfOneSecondBySecond} checks the counts. */
  @Test
  @TimingTest
  void twoWorkersHaveTheHistogramsOfOne() throws Exception {
    Plan plan = plan(1000);

    LoopResult one = measure(plan.scenarios().get(0), Optional.empty());
    LoopResult two = measureWithTwoWorkers(plan, "times");

    assertThat(bySecond(two)).hasSize(3).isEqualTo(bySecond(one));
    assertThat(two.windowNs()).isEqualTo(one.windowNs());
    for (double percent : List.of(50.0, 90.0, 99.0)) {

      // the tolerance covers histogram resolution and noise from a busy machine
      assertThat(two.recording().outcomes().get(0).response().percentileNs(percent))
          .isCloseTo(
              one.recording().outcomes().get(0).response().percentileNs(percent),
              withinPercentage(2));
    }
  }

  private static Plan plan(int perSec) throws ProfileException {
    return Profiles.parse(
        "p",
        "{ generator-warmup: 0s, scenarios: [{ operation: put, conns: 2, rate: %d, arrival: poisson }] }"
            .formatted(perSec),
        List.of(),
        MemberNames.ours());
  }

  private static LoopResult measureWithTwoWorkers(Plan plan, String name) throws Exception {
    Future<?> second =
        beside(
            () -> {
              try (Crew crew = crew(name, 1, "1")) {
                new FurtherWorker(crew, List.of(), Access.OPEN, Time.SYSTEM).run(plan);
                return true;
              }
            });
    LoopResult two;
    try (Crew crew = crew(name, 0, "1")) {
      two = measure(plan.scenarios().get(0), Optional.of(crew));
      crew.dismiss(Optional.empty());
    }
    second.get();

    return two;
  }

  private static List<Long> bySecond(LoopResult result) {
    return result.recording().intervals().stream()
        .map(second -> second.response().count())
        .toList();
  }

  private static LoopResult measure(Scenario scenario, Optional<Crew> crew) throws Exception {
    Team team = new Team(crew, scenario);
    Limits limits = LimitSamples.of(scenario.timeout(), Duration.ofMinutes(1), Optional::empty);
    try (ProgrammedServer server = ProgrammedServer.start(Programs.prompt());
        Driver driver =
            Drivers.open(
                DriverKind.LEAN,
                DriverSamples.settings(scenario.timeout(), Access.OPEN, Tokens.NONE));
        Connections connections =
            Connections.open(driver, Collections.nCopies(team.share().of(2), server.endpoint()))) {
      Loops loops =
          new Loops(
              Time.SYSTEM, scenario, new Workload(scenario, "", team.share()), 1, LoadWatch.NONE);
      loops.busy(connections.all(), 10, Duration.ofMillis(500), limits).run();
      Order order =
          new Order(
              new SharedLoad(1, scenario, 1, "", 0, limits.iteration(), List.of(), false),
              Collections.nCopies(2, server.endpoint()),
              IterationResult.Kind.MEASUREMENT,
              1,
              new IterationLength.Time(Duration.ofSeconds(3)));
      LoadLoop loop =
          team.prepare(
              order, limits, agreed -> order.loop(loops, connections.all(), agreed), seen -> {});
      server.use(Programs.lognormal(Duration.ofMillis(500), 0.2, 1));
      return loop.run().get(0);
    }
  }

  @Test
  void workersOfDifferentVersionsBothRefuse() {
    Future<Crew> second = beside(() -> crew("versions", 1, "2.0"));

    assertThatThrownBy(() -> crew("versions", 0, "1.0"))
        .hasMessageContaining("worker 2 on here runs 2.0, not 1.0");
    assertThatThrownBy(second::get).hasMessageContaining("worker 1 on here runs 1.0, not 2.0");
  }

  @Test
  void aReportMayBeLargerThanARequest() throws Exception {
    byte[] large = new byte[5_000_000];
    new Random(1).nextBytes(large);
    try (Board board = board("large")) {
      board.send("report", large);
      board.notices().await(() -> board.notices().came("report"), Duration.ofMinutes(1));

      assertThat(Arrays.mismatch(board.read("report"), large)).isNegative();
    }
  }
}
