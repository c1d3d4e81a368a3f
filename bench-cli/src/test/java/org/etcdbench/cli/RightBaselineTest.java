package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.etcdbench.core.result.MemberSetup.FOREIGN;
import static org.etcdbench.core.result.SetupSamples.USUAL_MS;
import static org.etcdbench.core.result.SetupSamples.chosen;
import static org.etcdbench.core.result.SetupSamples.existing;
import static org.etcdbench.core.result.SetupSamples.flags;
import static org.etcdbench.core.result.SetupSamples.local;
import static org.etcdbench.core.result.SetupSamples.measuredBy;
import static org.etcdbench.core.result.SetupSamples.reworded;
import static org.etcdbench.core.result.SetupSamples.variable;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.InconclusiveException;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.result.MethodRevisions;
import org.etcdbench.core.result.PairSamples;
import org.etcdbench.core.result.PairSide;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Which results can be a baseline, in the commands and in the library. */
@QuickSystemTest
class RightBaselineTest {
  private static final BenchResult LOCAL = local(USUAL_MS);
  private static final BenchResult ABC = existing(USUAL_MS, "a", "b", "c");
  private static final BenchResult XYZ = existing(USUAL_MS, "x", "y", "z");
  private static final int NEXT_METHOD = MethodRevisions.KNOWN.latest() + 1;

  @TempDir private Path results;
  private int nights;

  static Stream<Arguments> somethingElse() {
    return Stream.of(
        argumentSet(
            "another cluster", ABC.withSetup(FOREIGN), XYZ.withSetup(FOREIGN), "member_ids"),
        argumentSet(
            "an older result of another cluster", ABC, XYZ.withSetup(FOREIGN), "member_ids"),
        argumentSet(
            "our cluster and another",
            ABC.withSetup(flags()),
            XYZ.withSetup(FOREIGN),
            "member_ids"),
        argumentSet(
            "a flag", started(flags("--unsafe-no-fsync")), started(flags()), "etcd_settings"),
        argumentSet(
            "a flag's value", started(flags("--a=1")), started(flags("--a=2")), "etcd_settings"),
        argumentSet(
            "a variable", started(flags()), started(variable("GOGC", "40")), "etcd_settings"),
        argumentSet(
            "a flag of cluster up",
            ABC.withSetup(flags("--a")),
            XYZ.withSetup(flags()),
            "etcd_settings"),
        argumentSet(
            "another chosen build", started(chosen("11")), started(chosen("22")), "etcd_build"));
  }

  static Stream<Arguments> theSameThing() {
    return Stream.of(
        argumentSet("the same cluster", ABC.withSetup(FOREIGN), ABC.withSetup(FOREIGN)),
        argumentSet(
            "replaced and added members",
            ABC.withSetup(FOREIGN),
            existing(USUAL_MS, "c", "d", "e").withSetup(FOREIGN)),
        argumentSet("our members with new IDs", ABC.withSetup(flags()), XYZ.withSetup(flags())),
        argumentSet("an older result of members that may be ours", ABC, XYZ.withSetup(flags())),
        argumentSet("two older results", ABC, XYZ),
        argumentSet(
            "an older cluster up",
            ABC.withSetup(new MemberSetup(true, null, null, null)),
            XYZ.withSetup(flags("--a"))),
        argumentSet("an older result without flags", LOCAL, started(flags("--a"))),
        argumentSet("an older result without a build", LOCAL, started(chosen("11"))),
        argumentSet("the same chosen build", started(chosen("11")), started(chosen("11"))),
        argumentSet(
            "named builds",
            started(flags()).withEtcdGitSha("1111111"),
            started(flags()).withEtcdGitSha("2222222")),
        argumentSet("a chosen and a named build", started(chosen("11")), started(flags())),
        argumentSet(
            "flags in another order",
            started(flags("--a=1", "--b")),
            started(flags("--b", "--a", "1"))),
        argumentSet(
            "other paths and ports",
            started(flags("--a=/tmp/1", "--b=http://h:1", "--c=h:1")),
            started(flags("--a=/tmp/2", "--b=http://h:2", "--c=h:2"))),
        argumentSet("the first revision", LOCAL, measuredBy(1, LOCAL)),
        argumentSet("a reworded driver", LOCAL, reworded("in new words", LOCAL)));
  }

  @ParameterizedTest
  @MethodSource("somethingElse")
  void somethingElseIsNoBaselineButCompareNamesTheDifference(
      BenchResult earlier, BenchResult later, String difference) throws IOException {
    Path before = keep(earlier);
    Path after = keep(later);

    assertIsRefused(before, after, difference);
    JsonNode named = differences(before, after);
    assertThat(named.findValuesAsText("name")).containsExactly(difference);
    for (String format : List.of("--output=text", "--full", "--output=md", "--output=html")) {
      assertThat(compare(before, after, format).out()).contains("DIFFERENT");
    }
  }

  @ParameterizedTest
  @MethodSource("theSameThing")
  void theSameThingIsABaseline(BenchResult earlier, BenchResult later) throws IOException {
    Path before = keep(earlier);
    Path after = keep(later);

    for (Path baseline : baselines(before)) {
      gate(baseline, after).endsWith(ExitCode.OK);
    }
    assertThat(EtcdBench.load(after).gate(results, 1).regression()).isFalse();
    assertThat(differences(before, after)).isEmpty();
  }

  @Test
  void anotherMethodIsNoBaselineButCompareOnlyWarns() throws IOException {
    Path before = keep(LOCAL);
    Path after = keep(measuredBy(NEXT_METHOD, LOCAL));

    assertIsRefused(before, after, "method_revision");
    assertThat(compare(before, after, "--output=text").err()).contains("method_revision");
  }

  @Test
  void compareNamesTheDifferenceOfCapacitySearchesToo() throws IOException {
    BenchResult search =
        ResultStore.load(
            Repo.root()
                .resolve(
                    "bench-model/src/test/resources/org/etcdbench/core/result/store/e668f1c/capacity"));
    Path before = KeptResults.keepAll(results.resolve("a"), List.of(search.withSetup(flags())));
    Path after = KeptResults.keepAll(results.resolve("b"), List.of(search.withSetup(flags("--a"))));

    assertThat(differences(before, after).findValuesAsText("value")).containsExactly("--a=true");
    assertThat(compare(before, after, "--output=text").out()).contains("DIFFERENT");
    assertThat(compare(before, after, "--output=md").out()).contains("DIFFERENT");
  }

  @Test
  void theSidesOfAPairMayHaveOtherSettingsButNotThoseOfTwoNights() throws IOException {
    List<BenchResult> sides = new ArrayList<>(new PairSamples().add(2, 1.1).results());
    sides.replaceAll(side -> side.withSetup(side.id().endsWith("-a") ? flags() : flags("--a")));
    KeptResults.keepAll(results, sides);
    List<Path> paths = sides.stream().map(side -> results.resolve(side.id())).toList();

    gate(paths.get(2), paths.get(3)).endsWith(ExitCode.REGRESSION);
    gate(results, paths.get(3)).endsWith(ExitCode.REGRESSION);
    assertThat(differences(paths.get(2), paths.get(3))).isEmpty();
    gate(paths.get(0), paths.get(3)).endsWith(ExitCode.NOT_COMPARABLE);
  }

  @Test
  void aResultIsComparedWithTheSideOfPairsThatHasItsSettings() throws IOException {
    Path reference = keep(started(flags()).withPair(new PairSide(0, "b", null)));
    keep(
        local(3 * USUAL_MS).withSetup(variable("GOGC", "40")).withPair(new PairSide(1, "a", null)));

    CliRun run = gate(results, keep(started(flags())), "--json").endsWith(ExitCode.OK);

    assertThat(json(run).get("baseline").asText()).isEqualTo(reference.toFile().getName());
  }

  @Test
  void resultsOfOtherClustersInTheFolderDoNotChangeTheAnswer() throws IOException {
    Random random = new Random(180);
    for (int night = 0; night < 14; night++) {
      double noise = 1 + 0.01 * random.nextGaussian();
      BenchResult result = night < 8 ? existing(USUAL_MS * noise, "a") : existing(5 * noise, "x");
      keep(result.withSetup(FOREIGN));
    }

    Path slower = keep(existing(2 * USUAL_MS, "a").withSetup(FOREIGN));
    CliRun run = gate(results, slower, "--json").endsWith(ExitCode.REGRESSION);

    assertThat(json(run).get("baselines")).hasSize(8);
  }

  @Test
  void anotherMethodRestartsTheTrendAlsoFromItsCache() throws IOException {
    Random random = new Random(180);
    for (int night = 0; night < 12; night++) {
      BenchResult result = local((night < 6 ? 2 : 3) * (1 + 0.01 * random.nextGaussian()));
      keep(night < 6 ? result : measuredBy(NEXT_METHOD, result));
    }
    String first = trend().endsWith(ExitCode.OK).out();
    assertThat(trend().out()).isEqualTo(first);
    assertThat(json(trend()).at("/series/0/changes")).isEmpty();

    for (int night = 0; night < 4; night++) {
      keep(measuredBy(NEXT_METHOD, local(4 * (1 + 0.01 * random.nextGaussian()))));
    }

    assertThat(json(trend().endsWith(ExitCode.REGRESSION)).at("/series/0/changes/0/index").asInt())
        .isEqualTo(12);
  }

  private void assertIsRefused(Path before, Path after, String difference) {
    for (Path baseline : baselines(before)) {
      assertThat(gate(baseline, after).endsWith(ExitCode.NOT_COMPARABLE).err())
          .contains(difference);
      gate(baseline, after, "--ignore-fingerprint").endsWith(ExitCode.OK);
    }
    assertThatThrownBy(() -> EtcdBench.load(after).gate(results, 1))
        .isInstanceOf(InconclusiveException.class);
    assertThatThrownBy(() -> EtcdBench.load(after).gate(EtcdBench.load(before), 1))
        .isInstanceOf(InconclusiveException.class);
  }

  /** The three ways to name a baseline. */
  private List<Path> baselines(Path result) {
    CliRun.runBare("gate", "--pin", "release", result.toString()).endsWith(ExitCode.OK);
    return List.of(results, result, Path.of("release"));
  }

  private static BenchResult started(MemberSetup setup) {
    return LOCAL.withSetup(setup);
  }

  private Path keep(BenchResult result) throws IOException {
    Instant start = Instant.parse("2026-01-01T00:00:00Z").plus(Duration.ofDays(nights++));
    return KeptResults.keep(results, start.toString(), result);
  }

  private static CliRun gate(Path baseline, Path result, String... options) {
    Stream<String> usual =
        Stream.of("gate", "--start-spread=1%", "--baseline=" + baseline, result.toString());
    return CliRun.runBare(Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
  }

  private CliRun trend() {
    return CliRun.runBare("trend", results.toString(), "--json", "--fail-on-regression");
  }

  private static JsonNode differences(Path before, Path after) throws IOException {
    return json(compare(before, after, "--output=json")).required("setup_differences");
  }

  private static CliRun compare(Path before, Path after, String format) {
    return CliRun.runBare("compare", before.toString(), after.toString(), format)
        .endsWith(ExitCode.OK);
  }

  private static JsonNode json(CliRun run) throws IOException {
    return new ObjectMapper().readTree(run.out());
  }
}
