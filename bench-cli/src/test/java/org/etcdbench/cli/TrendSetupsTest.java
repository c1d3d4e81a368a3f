package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.result.SetupSamples.chosen;
import static org.etcdbench.core.result.SetupSamples.existing;
import static org.etcdbench.core.result.SetupSamples.flags;
import static org.etcdbench.core.result.SetupSamples.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.result.store.Baselines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A trend keeps apart what the gate keeps apart. */
class TrendSetupsTest {
  @TempDir private Path results;
  private final Random random = new Random(202);
  private int nights;

  record TwoSetups(DoubleFunction<BenchResult> one, DoubleFunction<BenchResult> other) {}

  static Stream<TwoSetups> setups() {
    return Stream.of(
        new TwoSetups(ms -> cluster(ms, "a"), ms -> cluster(ms, "x")),
        new TwoSetups(
            ms -> local(ms).withSetup(flags()), ms -> local(ms).withSetup(flags("--x=1"))),
        new TwoSetups(
            ms -> local(ms).withSetup(chosen("11")), ms -> local(ms).withSetup(chosen("22"))));
  }

  private static BenchResult cluster(double meanMs, String... members) {
    return existing(meanMs, members).withSetup(MemberSetup.FOREIGN);
  }

  private Path keep(DoubleFunction<BenchResult> setup, double meanMs) throws IOException {
    Instant start = Instant.parse("2026-01-01T00:00:00Z").plus(Duration.ofDays(nights++));
    return KeptResults.keep(
        results, start.toString(), setup.apply(meanMs * (1 + 0.01 * random.nextGaussian())));
  }

  private CliRun trend(String... options) {
    Stream<String> usual =
        Stream.of("trend", results.toString(), "--fail-on-regression", "--metrics=latency.p50");
    return CliRun.runBare(Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
  }

  private JsonNode series() throws IOException {
    return new ObjectMapper().readTree(trend("--json").out()).required("series");
  }

  @ParameterizedTest
  @MethodSource("setups")
  void aSlowerSetupIsNoLoss(TwoSetups setups) throws IOException {
    for (int night = 0; night < 9; night++) {
      keep(night < 5 ? setups.one() : setups.other(), night < 5 ? 2 : 4);
    }
    Path csv = results.resolve("otava.csv");

    String text = trend("--full", "--otava=" + csv).endsWith(ExitCode.OK).out();

    List<String> names = series().findValuesAsText("setup");
    assertThat(names).hasSize(2).doesNotHaveDuplicates();
    assertThat(text.replaceAll("\\s+", " ")).contains(names);
    assertThat(Files.readAllLines(csv)).hasSize(1 + 4);
  }

  @ParameterizedTest
  @MethodSource("setups")
  void aHealthySetupHidesNoLossUntilThatIsAccepted(TwoSetups setups) throws IOException {
    Path slow = results;
    for (int night = 0; night < 8; night++) {
      slow = keep(setups.one(), night < 4 ? 2 : 12);
      keep(setups.other(), 2);
    }

    assertThat(trend().endsWith(ExitCode.REGRESSION).out()).contains("gate --accept " + slow);

    new Baselines(results).accept(String.valueOf(slow.getFileName()));
    trend().endsWith(ExitCode.OK);
    trend("--last=14").endsWith(ExitCode.OK);
  }

  @Test
  void recreatedClustersFormOneSeries() throws IOException {
    for (int night = 0; night < 8; night++) {
      keep(ms -> cluster(ms, "member-" + nights), night < 5 ? 2 : 12);
    }

    trend().endsWith(ExitCode.REGRESSION);
    assertThat(series()).hasSize(1);
  }

  @Test
  void recreatedClustersBecomeTheBaselineOfTheGateAfterFiveResults() throws IOException {
    List<Integer> codes = new ArrayList<>();
    for (int night = 0; night < 7; night++) {
      Path tonight = keep(ms -> cluster(ms, "member-" + nights), night < 6 ? 2 : 12);
      codes.add(CliRun.runBare("gate", "--baseline=" + results, tonight.toString()).code());
    }

    assertThat(codes).containsExactly(12, 12, 12, 12, 12, 0, 10);
  }

  @Test
  void aClusterWhoseMembersAreReplacedInTurnFormsOneSeries() throws IOException {
    for (int night = 0; night < 8; night++) {
      keep(ms -> cluster(ms, "member-" + nights, "member-" + (nights + 1)), 2);
    }

    assertThat(series()).hasSize(1);
  }

  @Test
  void aResultWithoutMemberIdsDoesNotLinkTwoClusters() throws IOException {
    keep(ms -> cluster(ms, "a"), 2);
    keep(ms -> cluster(ms), 2);
    keep(ms -> cluster(ms, "x"), 2);

    assertThat(series()).hasSize(2);
  }
}
