package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.capacity.CapacityChange;
import org.etcdbench.report.compare.Comparability;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Comparisons of cluster sizes with {@code api-servers: members}. */
@QuickSystemTest
class ApiServerPerMemberTest {
  private static SyntheticResults perMember(String... overrides) throws ProfileException {
    return new SyntheticResults(
        "kubernetes",
        Stream.concat(Stream.of("api-servers=members"), Stream.of(overrides))
            .toArray(String[]::new));
  }

  private static Comparison bySize(BenchResult... results) {
    return Comparison.by(new ComparedKey.OfScenario(ScenarioKey.MEMBERS), List.of(results));
  }

  private static List<String> mismatches(BenchResult... results) {
    return new Comparability(List.of(results), bySize(results)).mismatches();
  }

  @Test
  void pairsEveryRowOfAStoredResult(@TempDir Path directory) throws IOException, ProfileException {
    BenchResult result = perMember("members=3,7").result();
    Path saved;
    try (ResultStore store = ResultStore.create(directory, result.startedAt(), "quick")) {
      store.finish(result);
      saved = store.directory();
    }

    Comparison comparison = bySize(ResultStore.load(saved));

    assertThat(comparison.groups()).isNotEmpty().allMatch(group -> group.rows().size() == 2);
    assertThat(comparison.groups())
        .extracting(Comparison.Group::label)
        .doesNotHaveDuplicates()
        .noneMatch(label -> label.contains("watchers=") || label.contains("12@"));
  }

  @Test
  void keepsNodeCountsApart() throws ProfileException {
    assertThat(bySize(perMember("members=3,7", "nodes=100,200").result()).groups())
        .hasSize(2 * bySize(perMember().result()).groups().size())
        .allMatch(group -> group.rows().size() == 2);
  }

  @Test
  void pairsTheSizesOfSeparateResultsAsComparable() throws ProfileException {
    BenchResult three = perMember("members=3").result();
    BenchResult seven = perMember("members=7").result();

    assertThat(bySize(three, seven).alone()).isEmpty();
    assertThat(mismatches(three, seven)).isEmpty();
  }

  @Test
  void reportsConnectionsThatDifferByMoreThanRounding() throws ProfileException {
    assertThat(
            mismatches(
                perMember("members=3").result(), perMember("members=7", "conns=70").result()))
        .singleElement()
        .asString()
        .startsWith("conns");
  }

  @Test
  void doesNotPairFixedNumbersOfApiServersThatEqualTheSizes() throws ProfileException {
    BenchResult seven =
        new SyntheticResults("kubernetes", "members=7", "api-servers=7", "conns=14").result();

    assertThat(bySize(new SyntheticResults("kubernetes").result(), seven).shared().groups())
        .isEmpty();
    assertThat(bySize(perMember("members=3").result(), seven).shared().groups()).isEmpty();
  }

  @Test
  void pairsTheSizesOfACapacitySearch() throws ProfileException {
    assertThat(CapacityChange.bySize(perMember("members=3,7").capacity(2, 5))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"summary", "text", "html"})
  void theAnswersOfARunAndASearchStateTheApiServers(String format)
      throws IOException, ProfileException {
    SyntheticResults results = perMember("members=3,7");

    for (BenchResult result : List.of(results.result(), results.capacity(2, 5))) {
      StringBuilder out = new StringBuilder();
      ReportFormats.byName(format).write(result, out);

      assertThat(out.toString()).containsPattern("3\\s+and\\s+7\\s+API\\s+servers");
    }
  }

  @Test
  void anUnknownValueIsAUsageError() {
    CliRun run = CliRun.runBare("run", "kubernetes", "-p", "api-servers=all", "--dry-run");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("api-servers", "members");
  }
}
