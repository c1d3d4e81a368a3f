package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.report.util.ChangeFormat;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares imported tables with a real result, in which writes to the leader lose 16% (8% to 31%).
 */
@QuickSystemTest
class SizeChangesTest {
  private static final String QUICK =
      Repo.root().resolve("results/reference/20270105T195726Z-quick").toString();
  private static final String SIZES =
      Repo.root().resolve("results/reference/20270105T195943Z-cluster-size").toString();
  private static final Path HAND_MADE = Repo.root().resolve("docs/examples/hand-made-table.md");
  private static final String HEADINGS = "members,operation,target,conns,clients,value_size,qps";

  @TempDir Path directory;

  private CliRun imports(Path table, Path out) {
    return CliRun.runBare("import", table.toString(), "--out", out.toString())
        .endsWith(ExitCode.OK);
  }

  private String imported(Path table) throws IOException {
    Path out = Files.createTempDirectory(directory, "results");
    imports(table, out);
    return Repo.list(out).get(0).toString();
  }

  private Path table(String... rows) throws IOException {
    return csv(HEADINGS, rows);
  }

  private Path csv(String headings, String... rows) throws IOException {
    return Files.writeString(
        directory.resolve("table.csv"), headings + "\n" + String.join("\n", rows));
  }

  /** A real run of slow-members: writes lose 82% with 1 client, and 49% with 100. */
  private String slowMembers() throws IOException {
    return Fixtures.unpack("sizes/slow-members.json", directory.resolve("slow/run.json"))
        .toString();
  }

  private static String compare(String... arguments) {
    return CliRun.runBare(
            Stream.concat(Stream.of("compare"), Stream.of(arguments)).toArray(String[]::new))
        .endsWith(ExitCode.OK)
        .out();
  }

  private static JsonNode json(String... arguments) throws IOException {
    return new JsonMapper()
        .readTree(
            compare(
                Stream.concat(Stream.of(arguments), Stream.of("-o", "json"))
                    .toArray(String[]::new)));
  }

  @Test
  void comparesTheChangesOfValidRowsInEitherOrderAndBySize() throws IOException {
    String table = imported(HAND_MADE);
    JsonNode changes = json(table, QUICK).get("size_changes");

    assertThat(changes.valueStream().map(pair -> pair.get("decision").asText()))
        .containsExactly("worse", "worse", "worse", "unclear", "better");
    assertThat(changes.at("/1/subject/ratio").asDouble()).isCloseTo(529.0 / 2114, within(0.001));
    assertThat(changes.at("/1/reference/ratio").asDouble()).isCloseTo(0.84, within(0.005));
    assertThat(changes.at("/1/reference/basis").asText()).isEqualTo("estimated");
    assertThat(json(QUICK, table).get("size_changes")).isEqualTo(changes);
    assertThat(json(table, QUICK, "--by", "members").get("size_changes")).isEqualTo(changes);
  }

  @Test
  void noRatioInJsonComparesTheMachines() throws IOException {
    JsonNode json = json(imported(HAND_MADE), QUICK);

    assertThat(json.get("compared_by").asText()).isEqualTo("members");
    assertThat(json.get("headline").findValuesAsText("value")).containsOnly("7");
    assertThat(json.get("rows").findValuesAsText("to")).containsOnly("3");
    assertThat(json.get("rows").findValuesAsText("result"))
        .hasSize(28)
        .contains("20270105T195726Z-quick");
    assertThat(json.get("not_compared").findValuesAsText("reason"))
        .containsExactly("invalid", "invalid");
  }

  @Test
  void everyRowOfThreeResultsHasItsConclusionInAnyOrder() throws IOException {
    String table = imported(HAND_MADE);
    String slow = slowMembers();
    JsonNode json = json(table, QUICK, slow);

    assertThat(json.get("size_conclusion").asText()).isEqualTo("slow_members");
    assertThat(json.get("size_changes").valueStream())
        .filteredOn(pair -> pair.at("/subject/test").asText().startsWith("Writes"))
        .extracting(
            pair -> pair.at("/subject/load").asText(),
            pair -> pair.get("slow_members").asBoolean(),
            pair -> pair.get("conclusion").asText())
        .containsExactly(
            tuple("1 client", false, "slow_members"),
            tuple("1 client", true, "slow_members"),
            tuple("100 clients", false, "more_than_simulated"),
            tuple("100 clients", true, "more_than_simulated"),
            tuple("100 clients", false, "not_member_count"));
    assertThat(json(slow, table, QUICK).get("size_changes")).isEqualTo(json.get("size_changes"));
  }

  @Test
  void aSimulationThatMatchesOneRowCouldExplainTheLoss() throws IOException {
    JsonNode json = json(imported(HAND_MADE), slowMembers());

    assertThat(json.get("size_conclusion").asText()).isEqualTo("slow_members");
    assertThat(json.at("/size_changes/0/reference/ratio").asDouble())
        .isCloseTo(0.18, within(0.005));
    assertThat(json.get("not_compared").findValuesAsText("reason"))
        .containsExactly(
            "no_counterpart", "no_counterpart", "no_counterpart", "invalid", "invalid");
  }

  /** Equal members add 20% to the latency, and the table 300%. */
  @ParameterizedTest
  @CsvSource({"qps, 2000, 500, 0.836", "avg latency (ms), 50, 200, 1.196"})
  void theShareOfTheMemberCountIsTheSameForThroughputAndLatency(
      String heading, int three, int seven, double ofEqualMembers) throws IOException {
    String table =
        imported(
            csv(
                "members,operation,target,clients," + heading,
                "3,put,leader,100," + three,
                "7,put,leader,100," + seven));
    JsonNode pair = json(table, QUICK).at("/size_changes/0");

    assertThat(pair.at("/reference/metric")).isEqualTo(pair.at("/subject/metric"));
    assertThat(pair.at("/reference/ratio").asDouble()).isCloseTo(ofEqualMembers, within(0.005));
    assertThat(pair.get("share").asDouble()).isCloseTo(0.196 / 3, within(0.002));
    assertThat(pair.get("share_is_bound").asBoolean()).isFalse();
  }

  @Test
  void aLightLoadWithTwoRunsIsUndecidedAndAsksForMore() throws IOException {
    String table = imported(table("3,put,leader,1,1,256,106", "7,put,leader,1,1,256,24.4"));
    JsonNode json = json(table, QUICK);

    assertThat(json.get("size_conclusion").asText()).isEqualTo("undecided");
    assertThat(json.at("/size_changes/0/subject/ratio").asDouble()).isCloseTo(0.23, within(0.001));
    assertThat(json.at("/size_changes/0/shared_cpus").asBoolean()).isTrue();
    assertThat(runsIn(compare(table, QUICK))).containsExactly("run quick --runs 5");
  }

  @Test
  void anExplainedSmallLossDoesNotDecideALargerOne() throws IOException {
    String table =
        imported(
            table(
                "3,put,leader,1,1,256,106", "7,put,leader,1,1,256,24.4",
                "3,put,leader,100,100,256,1000", "7,put,leader,100,100,256,840"));
    JsonNode json = json(table, QUICK);

    assertThat(json.get("size_changes").findValuesAsText("conclusion"))
        .containsExactly("undecided", "member_count");
    assertThat(json.get("size_conclusion").asText()).isEqualTo("undecided");
  }

  @Test
  void membersThatQueuedForCpusOnlyBoundTheCostOfTheMemberCount() throws IOException {
    JsonNode large =
        json(imported(table("3,put,leader,1,1,256,800", "7,put,leader,1,1,256,40")), SIZES);
    JsonNode small =
        json(imported(table("3,put,leader,1,1,256,800", "7,put,leader,1,1,256,500")), SIZES);

    assertThat(large.get("size_conclusion").asText()).isEqualTo("not_member_count");
    assertThat(large.at("/size_changes/0/share_is_bound").asBoolean()).isTrue();
    assertThat(large.at("/size_changes/0/share").asDouble())
        .isCloseTo(
            (1 / large.at("/size_changes/0/reference/low").asDouble() - 1) / 19, within(1e-6));
    assertThat(small.get("size_conclusion").asText()).isEqualTo("undecided");
  }

  @Test
  void theBaselineIsTheSmallestSizeOfBothResults() throws IOException {
    JsonNode json =
        json(
            imported(
                table(
                    "1,put,leader,100,100,256,4000",
                    "3,put,leader,100,100,256,1000",
                    "7,put,leader,100,100,256,840")),
            QUICK);

    assertThat(json.at("/size_changes/0/subject/ratio").asDouble()).isCloseTo(0.84, within(0.001));
    assertThat(json.get("not_compared").findValuesAsText("reason"))
        .containsExactly("no_counterpart");
  }

  @Test
  void eachNamedVariantOfATableHasTheSameCounterpart() throws IOException {
    String table =
        imported(
            csv(
                "members,disk,operation,target,clients,qps",
                "3,ssd,put,leader,100,1000",
                "7,ssd,put,leader,100,840",
                "3,hdd,put,leader,100,500",
                "7,hdd,put,leader,100,100"));

    assertThat(json(table, QUICK).get("size_changes").findValuesAsText("conclusion"))
        .containsExactly("member_count", "not_member_count");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--output=md", "--output=html", "--full", "--by=result"})
  void everyFormatBeginsWithBothChangesAndIsNotInvalid(String option) throws IOException {
    String text = compare(imported(HAND_MADE), QUICK, option).replaceAll("\\s+", " ");

    assertThat(text).containsSubsequence("PRELIMINARY", "75%", "16%");
    assertThat(text.substring(0, text.indexOf("16%"))).doesNotContain("INVALID");
  }

  /** A single run may be off by a third, and the estimate by its interval. */
  @ParameterizedTest
  @CsvSource({
    "250, worse",
    "550, worse",
    "700, unclear",
    "840, unclear",
    "1100, unclear",
    "1200, better"
  })
  void aChangeDiffersOnlyBeyondBothMargins(int perSec, String decision) throws IOException {
    String table =
        imported(table("3,put,leader,100,100,256,1000", "7,put,leader,100,100,256," + perSec));

    assertThat(json(table, QUICK).at("/size_changes/0/decision").asText()).isEqualTo(decision);
    assertThat(compare(table, QUICK).contains("wal_fsync")).isEqualTo(decision.equals("worse"));
  }

  @Test
  void theLargerSizeAsTheBaselineInvertsBothChanges() throws IOException {
    JsonNode pair =
        json(imported(HAND_MADE), QUICK, "--by", "members", "--base", "7").at("/size_changes/1");

    assertThat(pair.at("/subject/ratio").asDouble()).isCloseTo(2114.0 / 529, within(0.01));
    assertThat(pair.at("/reference/ratio").asDouble()).isCloseTo(1 / 0.84, within(0.01));
    assertThat(pair.get("conclusion").asText()).isEqualTo("not_member_count");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--output=text",
        "--output=json",
        "--output=html",
        "--full",
        "--ignore-fingerprint"
      })
  void aTableWithOtherSizesIsRefusedWithTheRunThatItNeeds(String option) throws IOException {
    String otherSizes =
        imported(table("3,put,leader,100,100,256,1000", "5,put,leader,100,100,256,500"));
    CliRun run =
        CliRun.runBare("compare", otherSizes, QUICK, option).endsWith(ExitCode.NOT_COMPARABLE);

    assertThat(run.out()).isEmpty();
    assertThat(runsIn(run.err())).containsExactly("run quick -p members=3,5");
  }

  @Test
  void measuredResultsFromDifferentMachinesHaveBothTheirChangesAndTheirFigures()
      throws IOException {
    Path other = Files.createDirectories(directory.resolve("other")).resolve("run.json");
    Files.writeString(
        other,
        Files.readString(Path.of(QUICK, "run.json"))
            .replace("AMD EPYC", "Xeon")
            .replace("20270105T195726Z", "20270105T000000Z"));
    JsonNode json = json(other.toString(), QUICK, "--ignore-fingerprint");

    assertThat(json.get("compared_by").asText()).isEqualTo("result");
    assertThat(json.get("size_conclusion").asText()).isEqualTo("member_count");
    assertThat(json.get("size_changes").valueStream())
        .filteredOn(pair -> pair.at("/reference/basis").asText().equals("estimated"))
        .extracting(pair -> pair.get("conclusion").asText())
        .containsExactly("member_count", "member_count", "no_loss", "no_loss");
  }

  @Test
  void resultsThatMayBeFromTheSameMachinesAreComparedByTheirFigures() throws IOException {
    assertThat(json(imported(HAND_MADE), imported(HAND_MADE)).get("compared_by").asText())
        .isEqualTo("result");
    assertThat(json(QUICK, QUICK).has("size_changes")).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3,put,leader,100,100,256,1000 | 7,put,leader,100,100,256,500 | run quick
          3,put,leader,1,1,256,1000     | 7,put,leader,1,1,256,500     | run quick --runs 5
          3,put,all,1,1,256,1000        | 7,put,all,1,1,256,500        | run quick -p target=all --runs 5
          5,put,leader,10,50,1024,1000  | 9,put,leader,10,50,1024,500  | run quick -p members=5,9 -p load=10/50 -p value-size=1024
          3,put,,,,256,1000             | 7,put,,,,256,500             | run quick -p target=all -p load=N/N --runs 5
          """)
  void importSuggestsARunThatMeasuresItsTest(String base, String other, String command)
      throws IOException {
    assertThat(suggestedRuns(table(base, other))).containsExactly(command);
    CliRun.runBare((command.replace("N/N", "8/8") + " --dry-run").split(" ")).endsWith(ExitCode.OK);
  }

  @ParameterizedTest
  @CsvSource({
    "rate, latency_mean_ms, run quick -p rate=100 --runs 5",
    "clients, latency_p99_ms, run quick -p member-cpus=shared --runs 5"
  })
  void aLatencyThatDoesNotFollowFromThroughputIsMeasuredWithoutAQuota(
      String load, String figure, String command) throws IOException {
    Path table =
        csv(
            "members,operation,target," + load + "," + figure,
            "3,put,leader,100,2",
            "7,put,leader,100,9");

    assertThat(suggestedRuns(table)).containsExactly(command);
  }

  @Test
  void theConclusionIsUndecidedWhileTheLargestLossHasNoCounterpart() throws IOException {
    String table =
        imported(
            table(
                "3,put,leader,100,100,256,1000",
                "5,put,leader,100,100,256,100",
                "7,put,leader,100,100,256,900"));
    JsonNode json = json(table, QUICK);

    assertThat(json.at("/size_changes/0/conclusion").asText()).isEqualTo("member_count");
    assertThat(json.get("size_conclusion").asText()).isEqualTo("undecided");
  }

  @Test
  void importSuggestsTheRunForItsLargestLoss() throws IOException {
    String three = "3,put,leader,100,100,256,14200";

    assertThat(suggestedRuns(HAND_MADE)).containsExactly("run quick --runs 5");
    assertThat(
            suggestedRuns(
                table(three, "5,put,leader,100,100,256,13700", "9,put,leader,100,100,256,7100")))
        .containsExactly("run quick -p members=3,9");
    assertThat(suggestedRuns(table(three))).isEmpty();
  }

  @Test
  void importSuggestsNoRunWithMoreMembersThanCanBeStarted() throws IOException {
    String three = "3,put,leader,100,100,256,9100";
    String eleven = "11,put,leader,100,100,256,5900";

    assertThat(suggestedRuns(table(three, "7,put,leader,100,100,256,7400", eleven)))
        .containsExactly("run quick");
    assertThat(suggestedRuns(table(three, eleven))).isEmpty();
  }

  @Test
  void compareSuggestsSlowMembersOnlyForALossThatEqualOnesDoNotExplain() throws IOException {
    String three = "3,put,all,100,100,256,1000";

    assertThat(runsIn(compare(imported(table(three, "7,put,all,100,100,256,200")), QUICK)))
        .containsExactly("run slow-members -p target=all");
    assertThat(runsIn(compare(imported(table(three, "7,put,all,100,100,256,900")), QUICK)))
        .isEmpty();
  }

  @Test
  void impossibleRowsMakeAnImportInvalidOnlyIfNoChangeIsLeft() throws IOException {
    Path results = directory.resolve("results");
    Path onlyChange =
        csv(
            "members,operation,clients,qps,latency_mean_ms",
            "3,put,100,1000,100",
            "7,put,100,1000,800");

    assertThat(imports(HAND_MADE, results).out()).contains("PRELIMINARY").doesNotContain("INVALID");
    assertThat(imports(onlyChange, results).out()).contains("INVALID");
  }

  @ParameterizedTest
  @CsvSource({"125, -88%", "330, -67%", "340, -66%?", "2900, +190%?", "8000, +700%"})
  void aSingleRunMayBeNoiseOnlyBelowAFactorOfThree(int perSec, String cell) throws IOException {
    String out =
        imports(
                table("3,put,leader,100,100,256,1000", "7,put,leader,100,100,256," + perSec),
                directory.resolve("results"))
            .out();

    assertThat(out.split("\\s+")).contains(cell);
    assertThat(out.contains(ChangeFormat.MEANING)).isEqualTo(cell.endsWith(ChangeFormat.MARK));
  }

  @Test
  void importSuggestsPredictOnlyForALossThatTheSizeCannotExplain() throws IOException {
    Path results = directory.resolve("results");
    String three = "3,put,leader,100,100,256,1000";

    assertThat(imports(HAND_MADE, results).out())
        .contains(" predict --endpoints URL --stop-if 'p99>500ms'");
    assertThat(imports(table(three, "7,put,leader,100,100,256,800"), results).out())
        .doesNotContain(" predict ");
  }

  private List<String> suggestedRuns(Path table) {
    return runsIn(imports(table, directory.resolve("results")).out());
  }

  private static List<String> runsIn(String text) {
    return text.lines()
        .filter(line -> line.contains("etcd-bench run "))
        .map(line -> line.substring(line.indexOf(" run ") + 1))
        .toList();
  }
}
