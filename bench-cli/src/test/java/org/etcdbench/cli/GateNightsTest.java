package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.etcdbench.cli.GentleNights.HEALTHY;
import static org.etcdbench.cli.GentleNights.SLOW;
import static org.etcdbench.cli.GentleNights.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A nightly job on one folder. */
class GateNightsTest {
  /** The whole first line, which is all that a job prints. */
  private static final Pattern NORMAL =
      Pattern.compile(
          "^INCONCLUSIVE: no regression found; a slowdown of (\\d+)% would be detected\\.\n");

  @TempDir private Path results;
  private GentleNights nights;

  @BeforeEach
  void startTheJob() {
    nights = new GentleNights(results);
  }

  @Test
  void theTenNightsOfTheManualHaveTheirBaselinesAndExitCodes() throws IOException {
    List<MatchResult> rows =
        Pattern.compile("(?m)^\\| \\d+ \\| ([\\d.]+) \\| ([\\w ]+) \\| (\\d+) \\|")
            .matcher(DocLines.text(Repo.root().resolve("docs/reference/method.md")))
            .results()
            .toList();
    double[] mediansMs =
        rows.stream().mapToDouble(row -> Double.parseDouble(row.group(1))).toArray();

    assertThat(rows).hasSize(10);
    for (MatchResult row : rows) {
      Path tonight = nights.keep(Double.parseDouble(row.group(1)));
      CliRun run = nights.gate(tonight, "--json").endsWith(Integer.parseInt(row.group(3)));
      JsonNode median = json(run).at("/figures/1");
      List<Integer> baseline = nightsIn(row.group(2));
      double levelMs =
          baseline.stream().mapToDouble(night -> mediansMs[night - 1]).average().orElse(0);

      assertThat(median.path("baseline_runs").asInt()).as(row.group()).isEqualTo(baseline.size());
      assertThat(median.path("baseline").asDouble() / 1e6)
          .as(row.group())
          .isCloseTo(levelMs, within(0.01));
    }
  }

  /** Expands a cell such as {@code 1 to 6}, {@code 1} or {@code None}. */
  private static List<Integer> nightsIn(String cell) {
    IntSummaryStatistics ends =
        Pattern.compile("\\d+")
            .matcher(cell)
            .results()
            .mapToInt(number -> Integer.parseInt(number.group()))
            .summaryStatistics();
    return IntStream.rangeClosed(ends.getMin(), ends.getMax()).boxed().toList();
  }

  @Test
  void olderResultsReplaceOutliersInAShortBaseline() throws IOException {
    nights.keep(HEALTHY);
    nights.keep(2.0, 4.5, 4.6);

    JsonNode decision =
        json(nights.gate(nights.keep(4.4), "--last=5", "--json").endsWith(ExitCode.REGRESSION));

    assertThat(decision.get("baselines")).hasSize(5);
    assertThat(decision.get("outliers"))
        .map(JsonNode::asText)
        .containsExactly("20260108T000000Z-quick", "20260109T000000Z-quick");
  }

  @Test
  void aBadNightAmongTheFirstFiveNeitherBlindsNorSuspendsTheCheck() throws IOException {
    nights.keep(1.8, SLOW, 2.06, 2.15, 1.94);

    assertThat(nights.codes(2.0, 6.0)).containsExactly(0, 10);
  }

  @Test
  void regressedNightsDoNotWidenTheSpreadOfAPinnedResult() throws IOException {
    Path pinned = nights.keep(1.9);
    nights.keep(HEALTHY);

    for (int night = 0; night < 6; night++) {
      String tonight = nights.keep(SLOW + 0.1 * night).toString();
      CliRun.runBare("gate", "--baseline", pinned.toString(), tonight)
          .endsWith(ExitCode.REGRESSION);
    }
  }

  @Test
  void theAddedLatenciesTakeTheirOwnTolerances() throws IOException {
    nights.keep(HEALTHY);
    Path slow = nights.keep(SLOW);

    JsonNode decision =
        json(
            nights
                .gate(slow, "--json", "--tolerance=latency.p50=900%")
                .endsWith(ExitCode.REGRESSION));

    assertThat(decision.get("figures"))
        .map(figure -> figure.get("metric").asText() + " " + figure.get("verdict").asText())
        .containsExactly("qps pass", "latency.p50 pass", "latency.p90 regression");
  }

  @Test
  void throughputAloneDoesNotCheckATestAtAFixedRate() throws IOException {
    nights.keep(HEALTHY);
    Path slow = nights.keep(SLOW);
    Path xml = results.resolve("gate.xml");

    assertThat(
            nights
                .gate(slow, "--metrics=qps", "--junit=" + xml)
                .endsWith(ExitCode.INCONCLUSIVE)
                .out())
        .startsWith("INCONCLUSIVE: 1 test not checked");
    assertThat(xml).content().contains("skipped=\"1\"");
    assertThat(json(nights.gate(slow, "--metrics=qps", "--json")).get("unchecked")).hasSize(1);
  }

  @Test
  void aDoublingThatNoisyNightsCannotConfirmDoesNotPass() throws IOException {
    nights.keep(1.0, 4.0, 1.5, 3.0, 2.0);

    assertThat(nights.codes(6.0)).containsExactly(ExitCode.INCONCLUSIVE);
  }

  @Test
  void theFastestNightReadsAsNormalAndPassesWithTheSuggestedTolerances() throws IOException {
    nights.keep(HEALTHY);
    Path fastest = nights.keep(1.75);

    String out = nights.gate(fastest).endsWith(ExitCode.OK).out();
    String[] suggested =
        Pattern.compile("--tolerance=\\S+%")
            .matcher(out)
            .results()
            .map(MatchResult::group)
            .toArray(String[]::new);

    assertThat(out).containsPattern(NORMAL).contains("1.750 ms", "1.770 to 2.230 ms");
    assertThat(suggested).hasSize(2);
    assertThat(nights.gate(fastest, suggested).out()).startsWith("PASS");
    nights.gate(nights.keep(SLOW), suggested).endsWith(ExitCode.REGRESSION);
  }

  @Test
  void aNightThatFailsTheJobNeverReadsAsNormal() throws IOException {
    Path fifth = nights.keep(1.8, 1.77, 2.06, 2.15, 2.0);
    Path markdown = results.resolve("gate.md");

    assertThat(nights.gate(fifth).endsWith(ExitCode.INCONCLUSIVE).out())
        .doesNotContainPattern(NORMAL);
    assertThat(
            nights
                .gate(nights.keep(2.0), "--fail-on-inconclusive", "--markdown=" + markdown)
                .endsWith(ExitCode.INCONCLUSIVE)
                .out())
        .doesNotContainPattern(NORMAL);
    assertThat(markdown).content().doesNotContain("no regression");
  }

  @Test
  @QuickSystemTest
  void theFirstLineTheTableAndTheJsonAgreeOnEveryNight() throws IOException {
    Random random = new Random(115);
    Set<String> seen = new HashSet<>();
    nights.keep(HEALTHY);
    for (int night = 0; night < 24; night++) {
      Path tonight =
          nights.keep((night % 8 == 7 ? SLOW : 2) * Math.exp(0.12 * random.nextGaussian()));
      CliRun text = nights.gate(tonight);
      JsonNode decision = json(nights.gate(tonight, "--json"));
      JsonNode median = decision.at("/figures/1");
      String verdict = decision.get("verdict").asText();
      boolean unusual =
          decision.get("suspicious").asBoolean()
              || (median.get("ratio").asDouble() > 1.05
                  && median.get("value").asDouble() > median.get("usual_max").asDouble());
      Matcher normal = NORMAL.matcher(text.out());
      boolean calm = normal.find();
      seen.add(calm ? "normal" : verdict);

      assertThat(text.out()).startsWithIgnoringCase(verdict);
      assertThat(calm)
          .as(text.out())
          .isEqualTo("inconclusive".equals(verdict) && text.code() == ExitCode.OK && !unusual);
      if (calm) {
        assertThat(Long.parseLong(normal.group(1)))
            .isEqualTo(Math.round(100 * median.get("visible_change").asDouble()));
      }
      if (!"pass".equals(verdict)) {
        assertThat(text.out().lines().filter(line -> line.startsWith("  latency.p50")))
            .singleElement()
            .asString()
            .contains(Metric.Unit.NS.format(median.get("value").asDouble()));
      }
    }
    assertThat(seen).contains("normal", "inconclusive", "regression");
  }

  @ParameterizedTest
  @CsvSource({"2.0, false", "2.28, false", "2.65, true", "1.4, false"})
  void aSuspiciousNightExitsWithElevenAndIsMarkedInEveryFormat(double medianMs, boolean suspicious)
      throws IOException {
    nights.keep(HEALTHY);
    Path tonight = nights.keep(medianMs);
    Path junit = results.resolve("gate.xml");

    CliRun text =
        nights
            .gate(tonight, "--junit", junit.toString())
            .endsWith(suspicious ? ExitCode.INCONCLUSIVE : ExitCode.OK);

    assertThat(text.out().startsWith("INCONCLUSIVE: suspicious; ")).isEqualTo(suspicious);
    assertThat(Files.readString(junit).contains("name=\"Suspicious\" value=\"true\""))
        .isEqualTo(suspicious);
    JsonNode decision = json(nights.gate(tonight, "--json"));
    assertThat(decision.get("suspicious").asBoolean()).isEqualTo(suspicious);
    assertThat(decision.get("suspected_factor").asDouble(medianMs / 1.98))
        .isCloseTo(medianMs / 1.98, within(0.02));
  }
}
