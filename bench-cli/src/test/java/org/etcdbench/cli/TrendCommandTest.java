package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.PairSamples;
import org.etcdbench.report.trend.Skipped;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendJson;
import org.etcdbench.report.trend.TrendSettings;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrendCommandTest {
  private static final Instant FIRST = Instant.parse("2026-01-01T02:00:00Z");

  @TempDir private static Path shared;
  private static String template;

  @TempDir private Path directory;

  @BeforeAll
  static void makeAResult() throws IOException {
    CliRun.runBare(
            "run",
            "quick",
            "--driver",
            "loopback",
            "--runs",
            "1",
            "-p",
            "members=1",
            "-p",
            "load=1/1",
            "-p",
            "operation=put",
            "-p",
            "target=leader",
            "-p",
            "generator-warmup=0s",
            "-p",
            "warmup.requests=1000",
            "-p",
            "measurement.requests=2000",
            "--out",
            shared.toString())
        .endsWith(ExitCode.OK);
    template = Files.readString(Repo.list(shared).get(0).resolve("run.json"));
  }

  /** Saves a copy of the sample result with the given day and throughput. */
  private void night(int day, double okPerSec) throws IOException {
    Instant startedAt = FIRST.plus(Duration.ofDays(day));
    String id = startedAt.toString().replaceAll("[-:]", "") + "-quick";
    String json =
        template
            .replaceFirst("\"id\": \"[^\"]+\"", "\"id\": \"" + id + "\"")
            .replaceFirst("\"startedAt\": \"[^\"]+\"", "\"startedAt\": \"" + startedAt + "\"")
            .replaceFirst("\"okPerSec\": [\\d.]+", "\"okPerSec\": " + okPerSec);
    Files.createDirectory(directory.resolve(id));
    Files.writeString(directory.resolve(id).resolve("run.json"), json);
  }

  private void nights(int count, double ofLastThree) throws IOException {
    for (int day = 0; day < count; day++) {
      night(day, (day < count - 3 ? 1000 : ofLastThree) + day % 4);
    }
  }

  private CliRun trend(String... options) {
    List<String> args = new ArrayList<>(List.of("trend", directory.toString()));
    args.addAll(List.of(options));
    return CliRun.runBare(args.toArray(String[]::new));
  }

  @Test
  void failsOnARegressionIfAsked() throws IOException {
    nights(20, 800);

    assertThat(trend().endsWith(ExitCode.OK).out())
        .contains("WORSE         Since 2026-01-18, writes to the leader with 1 client are worse")
        .contains("20 results of quick, 2026-01-01 to 2026-01-20");
    trend("--fail-on-regression").endsWith(ExitCode.REGRESSION);
    trend("--fail-on-regression", "--metrics", "latency.p50").endsWith(ExitCode.OK);
    trend("--fail-on-regression", "--last", "3").endsWith(ExitCode.OK);
    trend("--fail-on-regression", "--min-change", "30").endsWith(ExitCode.OK);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void doesNotPassWithoutTheNewestResult(boolean truncated) throws IOException {
    nights(10, 1000);
    String unusable =
        truncated
            ? template.substring(0, 5000)
            : template.replaceFirst("\"status\": \"complete\"", "\"status\": \"partial\"");
    List<Path> all = Repo.list(directory);
    Files.writeString(all.get(8).resolve("run.json"), unusable);
    trend("--fail-on-regression").endsWith(ExitCode.OK);

    Files.writeString(all.get(9).resolve("run.json"), unusable);

    assertThat(trend("--fail-on-regression").endsWith(ExitCode.INVALID).out())
        .startsWith("INVALID")
        .doesNotContain("NOT WORSE");
    assertThat(json(trend("--json").endsWith(ExitCode.OK)).get("newestSkipped").asText())
        .isEqualTo(String.valueOf(all.get(9).getFileName()));
  }

  @Test
  void aLossOutranksAnUnreadableNewestResult() throws IOException {
    nights(20, 800);
    Path newest = Files.createDirectory(directory.resolve("20260301T020000Z-quick"));
    Files.writeString(newest.resolve("run.json"), "{");

    assertThat(trend("--fail-on-regression").endsWith(ExitCode.REGRESSION).out())
        .startsWith("WORSE")
        .contains("gate --accept " + directory.resolve("20260120T020000Z-quick"));
  }

  @Test
  void refusesDamagedBaselines() throws IOException {
    nights(3, 1000);
    Files.writeString(directory.resolve("baselines.json"), "[");

    assertThat(trend().endsWith(ExitCode.USAGE).err()).contains("baselines.json");
  }

  @Test
  void hasServiceTimesAlsoAfterATrendWithoutThem() throws IOException {
    nights(10, 1000);
    trend().endsWith(ExitCode.OK);
    assertThat(trend("--metrics", "service.mean", "-o", "json").endsWith(ExitCode.OK).out())
        .containsPattern("\"unsupported\" ?: 0")
        .doesNotContainPattern("\"unsupported\" ?: [1-9]");
  }

  @Test
  void doesNotFailOnAnImprovement() throws IOException {
    nights(20, 1300);

    assertThat(trend("--fail-on-regression").endsWith(ExitCode.OK).out()).startsWith("BETTER");
  }

  @Test
  void namesSkippedResults() throws IOException {
    nights(10, 1000);
    Path broken = Files.createDirectory(directory.resolve("broken"));
    Files.writeString(broken.resolve("run.json"), template.substring(0, 5000));
    Path foreign = Files.createDirectory(directory.resolve("foreign"));
    Files.writeString(foreign.resolve("run.json"), "{\"name\": \"other\"}");
    Path newer = Files.createDirectory(directory.resolve("newer"));
    Files.writeString(newer.resolve("run.json"), "{\"schemaVersion\": 99}");
    Path partial = Files.createDirectory(directory.resolve("partial"));
    Files.writeString(
        partial.resolve("run.json"),
        template.replaceFirst("\"status\": \"complete\"", "\"status\": \"partial\""));
    Path begun = Files.createDirectory(directory.resolve("begun"));
    Files.write(begun.resolve("latency.hlog.partial"), new byte[0]);
    Path nested = Files.createDirectories(directory.resolve("nested/result"));
    Files.writeString(nested.resolve("run.json"), template);
    Files.createDirectory(directory.resolve("empty"));
    Files.writeString(directory.resolve("README.md"), "Results", StandardCharsets.UTF_8);

    CliRun run = trend().endsWith(ExitCode.OK);

    assertThat(run.out()).contains("10 results of quick");
    assertThat(run.err().lines())
        .hasSize(6)
        .anyMatch(line -> line.startsWith(broken + "/run.json: invalid JSON at line"))
        .anyMatch(line -> line.startsWith(foreign + "/run.json: not an etcd-bench result"))
        .anyMatch(line -> line.startsWith(newer + "/run.json: written by a newer etcd-bench"))
        .anyMatch(
            line ->
                line.startsWith(
                    partial + ": skipped, because the run did not complete (status: partial"))
        .anyMatch(line -> line.startsWith(begun + ": no result: the run ended before"))
        .anyMatch(line -> line.startsWith(directory.resolve("nested") + ": skipped"));
  }

  @Test
  void countsAResultOnceHoweverOftenItIsThere() throws IOException {
    night(0, 1000);
    Path copy = Files.createDirectory(directory.resolve("copy"));
    Files.copy(
        Repo.list(directory).stream()
            .filter(path -> !path.equals(copy))
            .findFirst()
            .orElseThrow()
            .resolve("run.json"),
        copy.resolve("run.json"));

    CliRun run = trend().endsWith(ExitCode.OK);

    assertThat(run.err()).contains("another result has the same id");
    assertThat(run.out()).contains("1 result of quick");
  }

  @Test
  void choosesRowsAsOtherCommandsDo() throws IOException {
    nights(10, 1000);

    assertThat(trend("--full", "--rows", "PUT*1/1", "--rows", "leader").endsWith(ExitCode.OK).out())
        .contains("put leader 1/1");
    assertThat(trend("--rows", " ").endsWith(ExitCode.USAGE).err())
        .contains("--rows: a test pattern must not be blank");
  }

  @Test
  void saysThatImportedRowsMakeNoTrend() {
    Path table = Repo.root().resolve("docs/examples/hand-made-table.md");
    CliRun.runBare("import", table.toString(), "--out", directory.toString()).endsWith(ExitCode.OK);

    assertThat(trend().endsWith(ExitCode.USAGE).err())
        .contains(
            directory
                + ": contains no tests measured by etcd-bench; imported results cannot be used for a trend");
  }

  @Test
  void passesOverADirectoryThatItCannotRead() throws IOException {
    nights(10, 1000);
    Path closed = Files.createDirectory(directory.resolve("lost+found"));
    Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("--x--x--x"));
    // root can read the directory regardless of its permissions
    assumeThat(Files.isReadable(closed)).isFalse();

    assertThat(trend().endsWith(ExitCode.OK).err())
        .contains(closed + ": skipped, because it cannot be read");
  }

  @Test
  void writesFilesForOtava() throws IOException {
    nights(10, 1000);
    Path csv = directory.resolve("new/folder/trend.csv");
    Path html = directory.resolve("another/trend.html");

    trend("--otava", csv.toString(), "--html", html.toString(), "--metrics", "qps")
        .endsWith(ExitCode.OK);

    assertThat(html).exists();

    assertThat(Files.readAllLines(csv))
        .hasSize(11)
        .first()
        .asString()
        .matches("time,id,etcd_version,tool_version,m1-put-leader-c1x1-.*-loopback_qps");
    assertThat(csv.resolveSibling("trend.yaml")).content().contains("file: '" + csv + "'");
  }

  @Test
  void printsJson() throws IOException {
    nights(10, 700);

    assertThat(trend("--json").endsWith(ExitCode.OK).out())
        .startsWith("{\n  \"results\": 10,")
        .contains("\"meaning\": \"worse\"");
  }

  @Test
  void refusesWhatItCannotLookAt() throws IOException {
    assertThat(trend().endsWith(ExitCode.USAGE).err())
        .contains(directory + ": contains no complete result");
    Path none = directory.resolve("none");
    assertThat(CliRun.runBare("trend", none.toString()).endsWith(ExitCode.USAGE).err())
        .contains(none + ": no such directory");
    night(0, 1000);
    Path one = Repo.list(directory).get(0);
    assertThat(CliRun.runBare("trend", one.toString()).endsWith(ExitCode.USAGE).err())
        .contains(one + ": this is a single result");
    assertThat(trend("--rows", "delete").endsWith(ExitCode.USAGE).err())
        .contains("--rows: no test matches 'delete'; available tests: put leader 1/1");
    assertThat(trend("--last", "0").endsWith(ExitCode.USAGE).err()).contains("--last must be >= 1");
    assertThat(trend("--p-value", "1").endsWith(ExitCode.USAGE).err()).contains("p-value must be");
    assertThat(trend("--metrics", "errors").endsWith(ExitCode.USAGE).err())
        .contains("unknown trend metric 'errors'");
    assertThat(trend("--otava", "trend.txt").endsWith(ExitCode.USAGE).err())
        .contains("--otava must name a file that ends in .csv");
    assertThat(trend("--html", directory.toString()).endsWith(ExitCode.USAGE).err())
        .contains("--html: must be a file, but is a directory");
  }

  @Test
  void storedPairsGiveTheSameRatiosFromTheirRunsAndFromTheCache() throws IOException {
    PairSamples nights = new PairSamples().add(4, 1).add(4, 1.2);
    KeptResults.keepAll(directory, nights.results());
    StringBuilder expected = new StringBuilder();
    TrendJson.write(Trend.of(nights.summaries(), TrendSettings.defaults()), Skipped.NONE, expected);

    assertThat(trend("--json").out()).isEqualTo(expected.toString());
    assertThat(trend("--json").out()).isEqualTo(expected.toString());
    trend("--fail-on-regression").endsWith(ExitCode.REGRESSION);
    assertThat(json(trend("--json", "--last", "3")).get("pairs").asInt()).isEqualTo(3);
  }

  @Test
  void namesEveryNightThatItCannotRead() throws IOException {
    KeptResults.keepAll(directory, new PairSamples().add(4, 1).results());
    List<Path> sides = Repo.list(directory);
    Files.move(sides.get(0).resolve("run.json"), sides.get(0).resolve("run.json.gz"));
    Files.move(sides.get(3).resolve("run.json"), sides.get(3).resolve("summary.cache"));
    Path archive = Files.createFile(directory.resolve("20251231T020000Z-regression-b.tar.gz"));
    Files.createFile(directory.resolve("20251231T020000Z-regression-b.log"));
    Files.createDirectory(directory.resolve("notes"));
    List<String> names =
        Stream.concat(Stream.of(archive), sides.stream().limit(4))
            .map(path -> String.valueOf(path.getFileName()))
            .toList();

    CliRun run = trend("--json").endsWith(ExitCode.OK);

    assertThat(json(run).get("skipped")).extracting(JsonNode::asText).isEqualTo(names);
    assertThat(json(run).get("pairs").asInt()).isEqualTo(2);
    assertThat(run.err()).hasLineCount(5).contains(names).contains("run.json.gz");
    assertThat(trend().out()).contains(names.subList(1, 5));
  }

  private static JsonNode json(CliRun run) throws IOException {
    return new ObjectMapper().readTree(run.out());
  }
}
