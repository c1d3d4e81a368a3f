package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Less evidence or worse figures never make a stored result meet a target. */
@QuickSystemTest
class TargetPropertiesTest {
  private static final List<Scenario> TESTS =
      List.of(
          ResultSamples.put(3), Scenarios.put(3, 96), ResultSamples.put(7), Scenarios.put(7, 96));
  private static final MemberCpus QUOTA =
      new MemberCpus(0.2, "by a quota", MemberCpus.Method.SIMULTANEOUS_QUOTA);
  private static final Finding THROTTLED = new Finding(Finding.Code.THROTTLED_LATENCY, "a quota");
  private static final List<String> TARGETS =
      List.of("put.mean<3ms", "p50<3ms", "put.p99<8ms", "qps>330");

  @TempDir private Path folder;

  @Test
  void aSkippedTestMakesItsTargetUnknownUnlessAnotherTestMissesIt() throws IOException {
    assertThat(Judgments.target(keep("mean<3ms", List.of(1.0, 2.0, 1.0, 2.0), true))).isZero();
    assertThat(Judgments.target(keep("mean<3ms", List.of(1.0, 9.0, 1.0, 2.0), true)))
        .isEqualTo(ExitCode.INCONCLUSIVE);
    assertThat(Judgments.target(keep("mean<3ms", List.of(4.0, 9.0, 1.0, 2.0), true)))
        .isEqualTo(ExitCode.REGRESSION);
  }

  @Test
  void slowingSkippingOrInterruptingNeverGivesAPass() throws IOException {
    Random random = new Random(180);
    Set<Integer> seen = new HashSet<>();
    for (int round = 0; round < 8; round++) {
      String target = TARGETS.get(round % TARGETS.size());
      List<Double> meansMs = random.doubles(TESTS.size(), 1, 3.6).boxed().toList();
      int slowed = random.nextInt(TESTS.size());
      List<Double> slowerMs =
          IntStream.range(0, TESTS.size())
              .mapToObj(i -> meansMs.get(i) * (i == slowed ? 1.5 : 1))
              .toList();

      int code = Judgments.target(keep(target, meansMs, false));
      int skipping = Judgments.target(keep(target, meansMs, true));
      int slower = Judgments.target(keep(target, slowerMs, true));
      Path interrupted = keep(target, meansMs.subList(0, slowed + 1), false);

      assertThat(List.of(code != 0, skipping != 0, slower != 0)).as(target + meansMs).isSorted();
      assertThat(CliRun.runBare("report", "--slo", target, interrupted.toString()).code())
          .as(target + meansMs)
          .isIn(slowed + 1 < TESTS.size() ? List.of(10, 11) : List.of(code));
      seen.addAll(List.of(code, skipping, slower));
    }
    assertThat(seen).containsExactlyInAnyOrder(0, 10, 11);
  }

  /** With fewer means than tests, the run was interrupted. */
  private Path keep(String target, List<Double> meansMs, boolean throttled) throws IOException {
    ResultSamples samples = new ResultSamples().environment(ResultSamples.withMemberCpus(QUOTA));
    for (int i = 0; i < meansMs.size(); i++) {
      Scenario test = TESTS.get(i);
      Finding[] findings =
          throttled && test.saturates() ? new Finding[] {THROTTLED} : new Finding[0];
      samples.row(test, 2, meansMs.get(i), findings);
    }
    if (meansMs.size() < TESTS.size()) {
      samples.status(BenchResult.Status.INTERRUPTED);
    }
    return KeptResults.keep(
        Files.createTempDirectory(folder, "results"),
        "2026-01-01T00:00:00Z",
        samples.build().withObjectives(List.of(Slo.parse(target))));
  }
}
