package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.runner.Experiment;
import org.junit.jupiter.api.Test;

class OwnTestsTest {
  private static final Bench CAS =
      EtcdBench.local(3, 7).measureBlocking("cas", test -> test, (test, i) -> {});

  private static List<Scenario> tests(Bench bench, Experiment experiment) throws Exception {
    return bench.launch(RunMethod.RUN, experiment).prepare().preview().plan().scenarios();
  }

  @Test
  void parametersMultiplyOnlyTheCustomTests() throws Exception {
    List<Scenario> tests =
        tests(
            CAS.measure("put").param("keys", 1, 10).param("mode", "a=b", "c"),
            new Experiment.Run());

    assertThat(tests).extracting(Scenario::id).hasSize(2 + 2 * 4).doesNotHaveDuplicates();
    assertThat(tests)
        .filteredOn(test -> test.members() == 7)
        .extracting(Scenario::parameters)
        .containsExactly(
            Map.of(),
            Map.of("keys", "1", "mode", "a=b"),
            Map.of("keys", "1", "mode", "c"),
            Map.of("keys", "10", "mode", "a=b"),
            Map.of("keys", "10", "mode", "c"));
  }

  @Test
  void eachNameSizeAndParameterHasItsOwnSearch() throws Exception {
    Bench bench =
        CAS.measureBlocking("other", test -> test, (test, i) -> {})
            .param("keys", 1, 10)
            .set("slo", "p50<1s");

    assertThat(tests(bench, CapacitySearch.meeting("p50<1s").experiment())).hasSize(8);
  }

  @Test
  void refusesParametersThatResultsCouldNotTellApart() {
    Stream.<ThrowingCallable>of(
            () -> CAS.param("members", 1),
            () -> CAS.param("a b", 1),
            () -> CAS.param("keys"),
            () -> CAS.param("keys", 1, "1"),
            () -> CAS.param("keys", "1, 2"),
            () -> CAS.param("keys", "a\nb"),
            () -> CAS.param("keys", IntStream.range(0, 1001).boxed().toArray()),
            () -> EtcdBench.local(1).measure("put").param("keys", 1).run())
        .forEach(call -> assertThatIllegalArgumentException().isThrownBy(call));
  }

  @Test
  void limitsTheThreadsOfBlockingCode() throws Exception {
    assertThatIllegalArgumentException().isThrownBy(CAS.clients(2001)::run);
    assertThat(tests(CAS.rate(100), new Experiment.Run()))
        .extracting(test -> ((OpenLoad) test.load()).maxInFlight())
        .containsOnly(2000);
  }

  @Test
  void aTargetThatNamesATestIsSearchedOnlyForThatTest() throws Exception {
    Bench bench =
        CAS.measure("put")
            .measureBlocking("casLoop", test -> test, (test, i) -> {})
            .set("slo", "casLoop.p50<1s");

    assertThat(tests(bench, CapacitySearch.meeting("casLoop.p50<1s").experiment()))
        .extracting(Scenario::name)
        .containsExactly("casLoop", "casLoop");
  }

  @Test
  void aTargetForAnUnknownTestIsRefusedWithTheKnownNames() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CAS.capacity(CapacitySearch.meeting("call(other).p50<1s")))
        .withMessageEndingWith("no other, only cas");
  }

  @Test
  void anInvalidSettingIsNamedAsAMethodCall() {
    assertThatIllegalArgumentException()
        .isThrownBy(CAS.clients(0)::run)
        .withMessageStartingWith("clients(0): ");
    assertThatIllegalArgumentException()
        .isThrownBy(CAS.set("clients", 0)::run)
        .withMessageStartingWith("set(\"clients\", 0): ");
  }

  private static Duration warmupLimit(Bench bench) throws Exception {
    return Estimate.ofCodeWarmup(
        bench.launch(RunMethod.RUN, new Experiment.Run()).prepare().preview().plan());
  }

  @Test
  void theWarmupOfCodeTakesAtMostAMinuteOrThePlannedDuration() throws Exception {
    Bench brief = CAS.warmup(Duration.ofMillis(100));

    assertThat(warmupLimit(brief)).hasSeconds(60);
    assertThat(warmupLimit(brief.time(Duration.ofMillis(200)).runs(1))).hasSeconds(6);
    assertThat(warmupLimit(brief.maxTime(Duration.ofSeconds(40)))).hasSeconds(20);
  }

  @Test
  void onlyAStatedGeneratorWarmupReplacesThatLimit() throws Exception {
    assertThat(warmupLimit(CAS.set("generator-warmup", "3s").warmup(Duration.ofSeconds(1))))
        .hasSeconds(3);
    assertThat(warmupLimit(CAS.set("generator-warmup", "2m"))).hasSeconds(120);
    assertThat(warmupLimit(CAS.set("generator-warmup", "steady"))).hasSeconds(60);
    assertThat(warmupLimit(CAS.set("generator-warmup", "0s"))).isZero();
  }

  @Test
  void aFixedNumberOfCallsGetsNoWarmupOfCode() throws Exception {
    assertThat(warmupLimit(CAS.set("measurement.requests", 100))).isZero();
    assertThat(warmupLimit(CAS.set("measurement.total", 100))).isZero();
  }
}
