package org.etcdbench.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.etcdbench.api.Bench;
import org.etcdbench.api.CapacitySearch;
import org.etcdbench.api.Members;
import org.etcdbench.api.Ratio;
import org.etcdbench.api.Result;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

class UnreadTargetsIT {
  /** No machine is this fast, and a throughput counts even if its test is invalid. */
  private static final String MISSED = "qps>999999999";

  /** No test measures reads. */
  private static final String UNKNOWN = "range.qps>1";

  private static Bench puts(Bench bench) {
    return bench
        .measure("put")
        .runs(1)
        .set("generator-warmup", "0s")
        .set("warmup.iterations", 0)
        .set("measurement.iterations", 1)
        .set("measurement.total", 5);
  }

  private static Result run(Bench bench, String target) {
    return puts(bench).slo(Slo.parse(target)).run();
  }

  /** A fixture that only the tests below run. */
  @EtcdBench(members = 1)
  static class ByDefault {
    private static Bench shared;
    private static Result readLater;

    @BeforeAll
    static void keep(Bench bench) {
      shared = bench;
      readLater = run(bench, MISSED);
    }

    @Test
    void forgets(Bench bench) {
      assertThat(run(bench, MISSED).toString()).isNotEmpty();
    }

    @Test
    void forgetsOnMembers(Members members) {
      run(members.bench(), MISSED);
    }

    @Test
    void forgetsOnAnotherThread() {
      CompletableFuture.runAsync(() -> run(shared, MISSED)).join();
    }

    @Test
    void forgetsOneOfTwo(Bench bench) {
      run(bench, MISSED);
      assertThat(run(bench, MISSED).targets()).isNotEmpty();
    }

    @Test
    void cannotCheck(Bench bench) {
      run(bench, UNKNOWN);
    }

    @Test
    void setsNone(Bench bench) {
      puts(bench).run();
    }

    @Test
    void readsThoseOfBeforeAll() {
      assertThat(readLater.targets()).isNotEmpty();
    }

    @Test
    void expectsTheMiss(Bench bench) {
      assertThatThrownBy(run(bench, MISSED)::assertTargets).isInstanceOf(AssertionError.class);
    }

    @Test
    void failsItself(Bench bench) {
      run(bench, MISSED);
      throw new IllegalStateException("its own");
    }

    @Test
    void assumes(Bench bench) {
      run(bench, MISSED);
      abort();
    }

    @ParameterizedTest(name = "reads {0}")
    @ValueSource(booleans = {false, true})
    void parameterized(boolean reads, Bench bench) {
      Result result = run(bench, MISSED);
      if (reads) {
        assertThat(result.targets()).isNotEmpty();
      }
    }

    @TestFactory
    List<DynamicTest> factory(Bench bench) {
      return List.of(
          dynamicTest("dynamic forgets", () -> run(bench, MISSED)),
          dynamicTest("dynamic reads", () -> run(bench, MISSED).targets()));
    }

    @Nested
    class Inner {
      @Test
      void nestedForgets() {
        run(shared, MISSED);
      }
    }
  }

  /** A fixture that only the tests below run. */
  @EtcdBench(members = 1, failIfInconclusive = false)
  static class OptedOut {
    @BeforeAll
    static void forgets(Bench bench) {
      run(bench, MISSED);
    }

    @Test
    void cannotCheck(Bench bench) {
      run(bench, UNKNOWN);
    }

    @Test
    void cannotCheckOneAndMissesOne(Bench bench) {
      run(bench, UNKNOWN);
      run(bench, MISSED);
    }

    @Test
    void missesAndCannotDecideARatio(Bench bench) {
      run(bench, MISSED);
      new Ratio("a / b", 1, 0.5, 2).assertBelow(1);
    }

    @Test
    void searches(Bench bench) {
      bench
          .measure("put")
          .set("generator-warmup", "0s")
          .capacity(CapacitySearch.meeting("p50<1us").quick().atLeast(50));
    }
  }

  /**
   * Runs a fixture with parallel execution on, which the annotation must keep from mixing tests.
   */
  private static Map<String, TestExecutionResult> outcomes(Class<?> fixture) {
    Map<String, TestExecutionResult> ends = new TreeMap<>();
    EngineTestKit.engine("junit-jupiter")
        .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
        .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
        .selectors(DiscoverySelectors.selectClass(fixture))
        .execute()
        .allEvents()
        .finished()
        .stream()
        .forEach(
            event ->
                ends.put(
                    event.getTestDescriptor().getDisplayName().replaceFirst("\\(.*", ""),
                    event.getRequiredPayload(TestExecutionResult.class)));
    return ends;
  }

  private static List<String> with(Status status, Map<String, TestExecutionResult> outcomes) {
    return outcomes.entrySet().stream()
        .filter(outcome -> outcome.getValue().getStatus() == status)
        .map(Map.Entry::getKey)
        .toList();
  }

  @Test
  @QuickSystemTest
  void failsEachTestThatDoesNotMeetATargetAndDoesNotReadIt() {
    Map<String, TestExecutionResult> outcomes = outcomes(ByDefault.class);

    assertThat(with(Status.FAILED, outcomes))
        .as("%s", outcomes)
        .containsExactlyInAnyOrder(
            "forgets",
            "forgetsOnMembers",
            "forgetsOnAnotherThread",
            "forgetsOneOfTwo",
            "cannotCheck",
            "failsItself",
            "reads false",
            "dynamic forgets",
            "nestedForgets");
    assertThat(with(Status.ABORTED, outcomes)).containsExactly("assumes");
    assertThat(outcomes.get("forgets").getThrowable().orElseThrow())
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(MISSED);
    assertThat(outcomes.get("failsItself").getThrowable().orElseThrow())
        .isInstanceOf(IllegalStateException.class)
        .hasNoSuppressedExceptions();
  }

  @Test
  @QuickSystemTest
  void abortsOnlyWhatMissesNoTargetAndFailsTheClassForARunBeforeItsTests() {
    Map<String, TestExecutionResult> outcomes = outcomes(OptedOut.class);

    assertThat(with(Status.FAILED, outcomes))
        .as("%s", outcomes)
        .containsExactlyInAnyOrder(
            "cannotCheckOneAndMissesOne",
            "missesAndCannotDecideARatio",
            "UnreadTargetsIT$OptedOut");
    assertThat(with(Status.ABORTED, outcomes)).containsExactly("cannotCheck");
  }
}
