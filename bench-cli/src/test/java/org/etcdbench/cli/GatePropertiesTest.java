package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.PairSamples;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The gate passes only what it checked, and gives the same answer in every form. */
@QuickSystemTest
class GatePropertiesTest {
  private static final List<Integer> BY_SEVERITY =
      List.of(ExitCode.OK, ExitCode.INCONCLUSIVE, ExitCode.REGRESSION);
  private static final double USUAL_MS = 1.6;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aSlowerNightGoesFromOrdinaryThroughSuspiciousToFailed(int seed) throws IOException {
    Path history = history(seed);
    List<Integer> codes = new ArrayList<>();
    for (double factor : List.of(1.0, 1.1, 1.15, 1.2, 1.3, 1.4, 2.5)) {
      codes.add(Judgments.gate(history, tonight(night(USUAL_MS * factor).build())));
    }

    assertThat(codes.stream().map(BY_SEVERITY::indexOf).toList()).isSorted().contains(0, 1, 2);
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, 1.2, 2.5})
  void aNightWithAWithheldMetricNeverPasses(double factor) throws IOException {
    Path history = history(1);
    ResultSamples withheld = night(USUAL_MS * factor).withholding(Slo.Figure.P99);

    assertThat(Judgments.gate(history, tonight(withheld.build()))).isNotZero();
  }

  @ParameterizedTest
  @CsvSource({"put.qps>100, 0", "put.qps>150000, 10", "range.qps>1, 11"})
  void anOrdinaryNightPassesOnlyIfItMeetsItsTarget(String target, int code) throws IOException {
    Path tonight = tonight(night(USUAL_MS).build().withObjectives(List.of(Slo.parse(target))));

    assertThat(Judgments.gate(history(1), tonight)).isEqualTo(code);
  }

  @Test
  void aMissedTargetFailsEvenWithoutABaseline() throws IOException {
    Path first = tonight(night(USUAL_MS).build().withObjectives(List.of(Slo.parse("qps>150000"))));
    Path empty = Files.createTempDirectory(folder, "empty");
    Path xml = folder.resolve("gate.xml");

    CliRun.runBare("gate", "--baseline=" + empty, "--junit=" + xml, first.toString())
        .endsWith(ExitCode.REGRESSION);
    assertThat(xml).content().contains("failures=\"1\"", "qps&gt;150000");
    assertThatThrownBy(() -> EtcdBench.load(first).gate(empty))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("qps>150000");
  }

  @Test
  void aCostlierPairGoesFromPassedThroughUndecidedToFailed() throws IOException {
    List<Integer> codes = new ArrayList<>();
    for (int permille = 1016; permille <= 1056; permille += 8) {
      List<BenchResult> pair = new PairSamples().add(1, permille / 1000.0).results();
      codes.add(gate(pair.get(0), pair.get(1)));
    }

    assertThat(codes.stream().map(BY_SEVERITY::indexOf).toList()).isSorted().contains(0, 1, 2);
  }

  /** The builds of this pair take turns in one test, and compete in the other. */
  @ParameterizedTest
  @CsvSource({
    "put.qps>150000, errors<1%, 0",
    "errors<1%, put.qps>150000, 10",
    "errors<1%, put.qps>1, 11"
  })
  void onlyTheTargetsOfTonightsBuildCount(String ofReference, String ofBuild, int code)
      throws IOException {
    List<BenchResult> pair = new PairSamples().add(1, 1).results();

    assertThat(
            gate(
                pair.get(0).withObjectives(List.of(Slo.parse(ofReference))),
                pair.get(1).withObjectives(List.of(Slo.parse(ofBuild)))))
        .isEqualTo(code);
  }

  private int gate(BenchResult reference, BenchResult build) throws IOException {
    Path pairs = Files.createTempDirectory(folder, "pairs");
    return Judgments.gate(
        KeptResults.keepAll(pairs, List.of(reference)), KeptResults.keepAll(pairs, List.of(build)));
  }

  /** Eight nights that vary by 6%. */
  private Path history(int seed) throws IOException {
    Path history = Files.createTempDirectory(folder, "history");
    Random random = new Random(seed);
    for (int day = 1; day <= 8; day++) {
      double meanMs = USUAL_MS * Math.exp(0.06 * random.nextGaussian());
      KeptResults.keep(history, "2026-01-0" + day + "T00:00:00Z", night(meanMs).build());
    }
    return history;
  }

  private Path tonight(BenchResult result) throws IOException {
    return KeptResults.keep(
        Files.createTempDirectory(folder, "tonight"), "2026-01-09T00:00:00Z", result);
  }

  private static ResultSamples night(double meanMs) {
    return new ResultSamples().row(ResultSamples.put(3), 5, meanMs);
  }
}
