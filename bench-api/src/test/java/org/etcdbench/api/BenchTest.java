package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.etcdbench.core.load.KnownServer;
import org.etcdbench.core.load.SimulatedLoad;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ResumedStop;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.runner.Experiment;
import org.etcdbench.testing.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchTest {
  private static final Result REFERENCE =
      EtcdBench.load(Path.of("../bench-model/src/test/results/20261220T081150Z-cluster-size"));

  private static Row puts(int members) {
    return REFERENCE.row("put", Map.of("members", members, "clients", 1));
  }

  @Test
  void hasTheFiguresThatTheCommandLinePrints() {
    assertThat(puts(3).perSec()).isCloseTo(218, within(0.5));

    assertThat(puts(7).against(puts(3)).throughput().value())
        .isEqualTo(puts(7).perSec() / puts(3).perSec());
    assertThat(puts(7).against(puts(3)).throughput().what())
        .isEqualTo("qps of put (members=7) / put (members=3)");
    assertThat(REFERENCE.toString()).contains("7 members compared with 3");
  }

  @Test
  void printsARowAndItsRatiosWithTheirFigures() {
    assertThat(puts(3).toString()).contains("218 requests/s", "4.6 ms", "quota");
    assertThat(puts(7).against(puts(3)).toString())
        .startsWith(puts(7).against(puts(3)).throughput().toString());
  }

  @Test
  void theHeadlineHasTheRatioOfTheRowsThatItMeasured() {
    Map<String, Object> writes = Map.of("clients", 100, "target", "leader");
    Row three = REFERENCE.row("put", Bench.with(writes, "members", 3));
    Row seven = REFERENCE.row("put", Bench.with(writes, "members", 7));

    assertThat(REFERENCE.headline().get(0).ratio())
        .isCloseTo(seven.against(three).throughput().value(), within(1e-9));
  }

  @Test
  void aTestThatWasResumedAfterAStopGivesNoFigure() {
    Scenario put = ResultSamples.put(3);
    Finding slow = new Finding(Finding.Code.PROBE_LATENCY, "slow reads");
    BenchResult resumed =
        new ResultSamples()
            .row(put, 5, 2)
            .resumedAfter(List.of(new ResumedStop("earlier", put, 3, slow, 2, List.of())))
            .build();

    assertThatThrownBy(new Result(resumed, Optional.empty()).rows().get(0)::p99)
        .isInstanceOf(InconclusiveException.class);
  }

  @Test
  void aCustomTestMayBeNamedStmButNotPut() {
    OwnTests.Code code =
        new OwnTests.Code(
            false,
            (test, failures) -> {
              throw new AssertionError("not run");
            });

    assertThat(OwnTests.NONE.withOperation("stm", code).operations()).containsOnlyKeys("stm");
    assertThatThrownBy(() -> OwnTests.NONE.withOperation("put", code))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("taken by a built-in operation");
  }

  @Test
  void findsARowByItsSize() {
    Result result = new Result(ResultSamples.twoSizes(), Optional.empty());

    Row seven = result.row("put", 7);

    assertThat(seven.details().scenario().members()).isEqualTo(7);
    assertThat(seven.valid()).isTrue();
    assertThat(seven.params()).isEmpty();
    assertThat(seven.p50()).isBetween(result.row("put", 3).p50(), seven.max());
  }

  @Test
  void hasTheLowestEstimateAndPlanningRateOfItsSearches() {
    Result stored =
        EtcdBench.load(
            Path.of(
                "../bench-model/src/test/resources/org/etcdbench/core/result/store/e668f1c/capacity"));
    CapacityResult checked = stored.details().searches().get(0);
    CapacityEstimate low = new CapacityEstimate(1000, 900, 1100);
    Result searched =
        new Result(
            stored
                .details()
                .withSearches(
                    List.of(
                        search(checked, new CapacityEstimate(2000, 1900, 2100)),
                        search(checked, low))),
            Optional.empty());

    assertThat(searched.capacityEstimate()).contains(low);
    assertThat(searched.planningPerSec()).hasValue(720);
    assertThat(stored.capacityEstimate()).isEmpty();
    assertThat(stored.planningPerSec()).isEmpty();
    assertThatThrownBy(REFERENCE::capacityEstimate).isInstanceOf(IllegalStateException.class);
  }

  private static CapacityResult search(CapacityResult like, CapacityEstimate found) {
    return new CapacityResult(
        like.scenario(),
        1,
        like.targets(),
        null,
        found.lowPerSec(),
        found.highPerSec(),
        true,
        like.end(),
        "",
        like.trials(),
        found);
  }

  @Test
  void hasTheMembersCostsAndTheirRatios() {
    // every member appends each write to its own log
    assertThat(puts(7).against(puts(3)).cost(MemberCost.WAL_BYTES).value())
        .isCloseTo(7.0 / 3, within(0.02))
        .isCloseTo(
            puts(7).cost(MemberCost.WAL_BYTES) / puts(3).cost(MemberCost.WAL_BYTES), within(1e-9));
    assertThatThrownBy(() -> puts(3).cost(MemberCost.DISK_BYTES))
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContaining("bytes.disk of put was not measured");
  }

  @Test
  void pprofNeedsAFolderToSaveTheProfilesIn() {
    assertThatThrownBy(() -> EtcdBench.local(1).measure("put").pprof().run())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("pprof() requires saveTo()");
  }

  @Test
  void hasTheLatencyOfOneClientThatRanWithoutAQuota() {
    Result result = EtcdBench.load(Path.of("../results/reference/20270105T195943Z-cluster-size"));

    assertThat(result.row("put", Map.of("members", 7, "clients", 1)).p99().toNanos() / 1e6)
        .isCloseTo(7.422, within(0.005));
  }

  @Test
  void aLatencyUnderTheDefaultQuotaIsInconclusive() {
    Row throttled = REFERENCE.row("put", Map.of("members", 7, "clients", 100, "target", "all"));

    assertThat(throttled.perSec()).isPositive();
    assertThatThrownBy(throttled::p99)
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContainingAll("CPU quota", "member-cpus");
    assertThatThrownBy(() -> throttled.against(throttled).p50())
        .isInstanceOf(InconclusiveException.class);
  }

  @Test
  void aRatioDecidesOnlyWhereAllOfItsIntervalDoes() {
    Ratio ratio = new Ratio("a / b", 2, 1.5, 2.5);

    ratio.assertBelow(3);
    ratio.assertAbove(1);
    assertThatThrownBy(() -> ratio.assertBelow(1))
        .isInstanceOf(AssertionError.class)
        .hasMessage("a / b is 2.00 (1.50 to 2.50), but expected below 1.0");
    assertThatThrownBy(() -> ratio.assertAbove(3)).isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> ratio.assertBelow(2.2)).isInstanceOf(InconclusiveException.class);
  }

  @Test
  void namesTheRowsWhereANameIsNotEnough() {
    assertThatThrownBy(() -> REFERENCE.row("put"))
        .hasMessageContainingAll(
            "6 rows match 'put'", "put (conns=100, target=all), 7 members, 100 clients");
    assertThatThrownBy(() -> REFERENCE.row("put", Map.of("size", 3)))
        .hasMessageContainingAll("unknown key 'size'", "members");
  }

  @Test
  void saysWhatIsWrongBeforeAnythingIsStarted() {
    assertThatThrownBy(EtcdBench.local(12).measure("putt").runs(0)::run)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("members must be 1..9", "got: 'putt'", "runs must be")
        .hasMessageContainingAll("EtcdBench.local(12): ", "measure(\"putt\"): ", "runs(0): ");
    assertThatThrownBy(() -> EtcdBench.start(0)).hasMessageStartingWith("EtcdBench.start(0): ");
    assertThatThrownBy(EtcdBench.local(1).measure("put").set("etcd", "/bin/etcd")::run)
        .hasMessageContaining("etcdBinary(file)");
    assertThatThrownBy(EtcdBench.local(3)::run).hasMessageContaining("no tests specified");
    assertThatThrownBy(() -> EtcdBench.local(3).profile("quik"))
        .hasMessageContaining("built-in profiles: quick");
    assertThatThrownBy(() -> EtcdBench.local(3).measure("mine", CompletableFuture::completedFuture))
        .hasMessageContaining("EtcdBench.start");
  }

  @Test
  void settingsOverrideAProfile() throws Exception {
    Plan plan =
        EtcdBench.local(5)
            .profile("quick")
            .rate(250.5)
            .runs(7)
            .launch(RunMethod.RUN, new Experiment.Run())
            .prepare()
            .preview()
            .plan();

    assertThat(plan.runs()).isEqualTo(7);
    assertThat(plan.scenarios())
        .extracting(Scenario::id)
        .allMatch(id -> id.matches("m5-.*r250.5-.*"));
  }

  @Test
  void setsATimeFromADurationWithoutRoundingIt() throws Exception {
    Bench bench = EtcdBench.local(3).measure("put").set("timeout", Duration.ofSeconds(3));

    Plan plan =
        bench
            .set("peer-delay", Duration.ofNanos(1_500_000))
            .launch(RunMethod.RUN, new Experiment.Run())
            .prepare()
            .preview()
            .plan();

    assertThat(plan.scenarios().get(0).timeout()).hasSeconds(3);
    assertThat(plan.source().overrides()).contains("peer-delay=1.5ms");
    assertThatIllegalArgumentException()
        .isThrownBy(bench.set("timeout", Duration.ofNanos(1_500_000))::run);
  }

  @Test
  void refusesAnEtcdBinaryThatDoesNotExist(@TempDir Path folder) {
    Path missing = folder.resolve("etcd");

    assertThatIllegalArgumentException()
        .isThrownBy(EtcdBench.local(1).measure("put").etcdBinary(missing)::run)
        .withMessageContaining(missing.toString())
        .withMessageNotContaining("--etcd");
  }

  @Test
  void resumesASavedResultWithItsOwnTests(@TempDir Path folder) {
    Result first =
        EtcdBench.local(3)
            .measure("put")
            .runs(1)
            .saveTo(folder)
            .set("driver", "loopback")
            .set("generator-warmup", "0s")
            .set("warmup.iterations", 0)
            .set("measurement.requests", 500)
            .run();

    Result resumed = EtcdBench.local(3).runs(2).resume(first.directory().orElseThrow());

    assertThat(resumed.row("put").details().runs()).hasSize(2);
    assertThat(resumed.directory().orElseThrow())
        .hasParentRaw(folder)
        .isNotEqualTo(first.directory().orElseThrow());
    assertThat(resumed.precisionReached()).isFalse();
  }

  @Test
  void refusesAPrecisionForAnythingButRuns() {
    assertThatThrownBy(() -> EtcdBench.local(3).measure("put").precisionPct(5).disturb())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("precisionPct() applies only to");
  }

  @Test
  void refusesALoadThatWouldOverrideGentleBeforeItConnects() throws Exception {
    Bench gentle =
        EtcdBench.existing("http://127.0.0.1:" + FreePorts.next()).measure("put").gentle();

    for (Bench heavier : List.of(gentle.clients(20), gentle.rate(51), gentle.set("load", "1/1"))) {
      assertThatIllegalArgumentException()
          .isThrownBy(heavier::run)
          .withMessageContaining("gentle()");
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> gentle.capacity(CapacitySearch.meeting("p99<1s").atLeast(500)))
        .withMessageContaining("gentle()");
  }

  @Test
  void anOverloadedRowShowsTheRateThatWasServed() {
    ScenarioResult overloaded =
        new SimulatedLoad(
                SimulatedLoad.open(200, Arrival.CONSTANT, 5000), KnownServer.queue(140, 0))
            .measure();

    assertThat(new Row(new ResultSamples().build(), overloaded).toString())
        .contains("OVERLOADED", "140 requests/s");
  }

  @Test
  void anotherEtcdIsAllowedOnlyOnRequestAndOnlyForLocalMembers() {
    Bench local = EtcdBench.local(1).measure("put");

    assertThat(local.launch(RunMethod.RUN, new Experiment.Run()).options().allowOtherEtcd())
        .isFalse();
    assertThat(
            local
                .allowOtherEtcd()
                .launch(RunMethod.RUN, new Experiment.Run())
                .options()
                .allowOtherEtcd())
        .isTrue();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> EtcdBench.existing("http://etcd.example.org:2379").allowOtherEtcd());
  }
}
