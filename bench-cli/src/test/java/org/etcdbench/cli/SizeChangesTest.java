package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares imported tables with a real result, in which writes to the leader lose 16% (8% to 31%).
 */
class SizeChangesTest {
  private static final String QUICK =
      Repo.root().resolve("results/reference/20270105T195726Z-quick").toString();
  private static final Path HAND_MADE = Repo.root().resolve("docs/examples/hand-made-table.md");
  private static final String HEADINGS = "members,operation,target,conns,clients,value_size,qps\n";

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
    return Files.writeString(directory.resolve("table.csv"), HEADINGS + String.join("\n", rows));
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
        .containsExactly("worse", "worse", "better");
    assertThat(changes.at("/0/subject/ratio").asDouble()).isCloseTo(529.0 / 2114, within(0.001));
    assertThat(changes.at("/0/reference/ratio").asDouble()).isCloseTo(0.84, within(0.005));
    assertThat(changes.at("/0/reference/basis").asText()).isEqualTo("estimated");
    assertThat(json(QUICK, table).get("size_changes")).isEqualTo(changes);
    assertThat(json(table, QUICK, "--by", "members").get("size_changes")).isEqualTo(changes);
  }

  @Test
  void theHeadlineAndTheRowsStillCompareTheResults() throws IOException {
    JsonNode json = json(imported(HAND_MADE), QUICK);

    assertThat(json.get("headline").valueStream().map(change -> change.get("value").asText()))
        .containsOnly("20270105T195726Z-quick");
    assertThat(json.get("rows").findValuesAsText("valid")).contains("false");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--output=md", "--output=html", "--full", "--by=result"})
  void everyFormatBeginsWithBothChangesAndIsNotInvalid(String option) throws IOException {
    String text = compare(imported(HAND_MADE), QUICK, option).replaceAll("\\s+", " ");

    assertThat(text).containsSubsequence("PRELIMINARY", "75%", "16%", "wal");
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
        json(imported(HAND_MADE), QUICK, "--by", "members", "--base", "7").at("/size_changes/0");

    assertThat(pair.at("/subject/ratio").asDouble()).isCloseTo(2114.0 / 529, within(0.01));
    assertThat(pair.at("/reference/ratio").asDouble()).isCloseTo(1 / 0.84, within(0.01));
  }

  @Test
  void resultsWithOtherSizesOrFromTheSameMachinesAreComparedAsTheyAre() throws IOException {
    String otherSizes =
        imported(table("3,put,leader,100,100,256,1000", "5,put,leader,100,100,256,500"));

    assertThat(json(otherSizes, QUICK).has("size_changes")).isFalse();
    assertThat(json(imported(HAND_MADE), imported(HAND_MADE)).has("size_changes")).isFalse();
    assertThat(json(QUICK, QUICK).has("size_changes")).isFalse();
  }

  @Test
  void importSuggestsProfilesThatMeasureItsTest() throws IOException {
    Path table = table("5,put,leader,10,50,1024,1000", "9,put,leader,10,50,1024,500");

    assertThat(suggestedRuns(HAND_MADE)).containsExactly("run quick", "run slow-members");
    assertThat(suggestedRuns(table))
        .hasSize(2)
        .allSatisfy(
            command ->
                assertThat(
                        CliRun.runBare((command + " --dry-run").split(" "))
                            .endsWith(ExitCode.OK)
                            .out())
                    .containsPattern("(?m)^\\s*9 +lean +put .* leader +10/50 .*\\b1024\\b"));
    assertThat(suggestedRuns(table("3,put,leader,100,100,256,1000"))).isEmpty();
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
    return imports(table, directory.resolve("results"))
        .out()
        .lines()
        .filter(line -> line.contains("etcd-bench run "))
        .map(line -> line.substring(line.indexOf(" run ") + 1))
        .toList();
  }
}
