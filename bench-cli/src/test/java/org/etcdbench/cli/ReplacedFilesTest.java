package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.export.OutputKind;
import org.etcdbench.report.format.ReportFormat;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An output replaces only an empty file, or an earlier output of its kind. */
class ReplacedFilesTest {
  private static final Path STORED =
      Repo.root().resolve("bench-model/src/test/resources/org/etcdbench/core/result/store");

  private static final Path LOG = Repo.root().resolve("docs/examples/large-lists.log");

  private static final String TREND = "trend RESULTS --html OUT/trend.html --otava OUT/nightly.csv";
  private static final String GATE =
      "gate --ignore-fingerprint --baseline EARLIER LATER --junit OUT/gate.xml --benchmark-action OUT";
  private static final List<String> PROFILES = List.of("captured.yaml", "slow.yaml", "grow.yaml");
  private static final String LOGS = "logs LOG --html OUT/logs.html --profile OUT/slow.yaml";
  private static final String DIAGNOSE =
      "diagnose SNAPSHOT --html OUT/diagnosis.html --profile OUT/grow.yaml";
  private static final String REPORT =
      "report LATER --out OUT -o " + String.join(",", ReportFormats.names());

  @TempDir private Path results;
  @TempDir private Path out;

  private final Map<String, Path> places = new HashMap<>();

  @BeforeEach
  void saveTwoResults() throws IOException {
    BenchResult result = ResultStore.load(STORED.resolve("8f97aa79/ssh"));
    places.put("EARLIER", KeptResults.keep(results, "2027-01-01T00:00:00Z", result));
    places.put("LATER", KeptResults.keep(results, "2027-01-02T00:00:00Z", result));
    places.put("RESULTS", results);
    places.put("LOG", LOG);
    places.put(
        "SNAPSHOT",
        Repo.root().resolve("bench-cli/src/test/resources/recorded/3.6.14/snapshot.db"));
  }

  private CliRun run(String command) {
    return CliRun.runBare(
        Stream.of(command.split(" ", -1))
            .map(
                word ->
                    places.containsKey(word)
                        ? String.valueOf(places.get(word))
                        : word.replace("OUT", out.toString()))
            .toArray(String[]::new));
  }

  private Path released(String name) throws IOException {
    return Fixtures.unpack("released-outputs/" + name, out.resolve(name));
  }

  private void refusesAndWritesNothing(String command, Path file) throws IOException {
    byte[] before = Files.readAllBytes(file);
    List<Path> files = Repo.list(out);

    CliRun refused = run(command).endsWith(ExitCode.USAGE);

    assertThat(refused.out()).isEmpty();
    assertThat(refused.err()).contains("refusing to replace " + file);
    assertThat(file).hasBinaryContent(before);
    assertThat(Repo.list(out)).isEqualTo(files);
  }

  private static Stream<String> reportFiles() {
    return ReportFormats.names().stream()
        .flatMap(name -> ReportFormats.allByName(name).stream())
        .map(ReportFormat::fileName)
        .distinct();
  }

  static Stream<Arguments> outputs() {
    return Stream.concat(
        Stream.of(
            Arguments.of("trend.html", TREND),
            Arguments.of("nightly.csv", TREND),
            Arguments.of("nightly.yaml", TREND),
            Arguments.of("gate.xml", GATE),
            Arguments.of("benchmark-action-bigger.json", GATE),
            Arguments.of("benchmark-action-smaller.json", GATE),
            Arguments.of("logs.html", LOGS),
            Arguments.of("slow.yaml", LOGS),
            Arguments.of("diagnosis.html", DIAGNOSE),
            Arguments.of("grow.yaml", DIAGNOSE)),
        reportFiles().map(name -> Arguments.of(name, REPORT)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("outputs")
  @QuickSystemTest
  void refusesTheUsersFileBeforeWritingAnyOther(String name, String command) throws IOException {
    refusesAndWritesNothing(command, Files.writeString(out.resolve(name), "members: 3\n"));
  }

  @ParameterizedTest
  @CsvSource({
    "captured.yaml, capture --endpoints http://127.0.0.1:1 --out OUT/captured.yaml",
    "capacity.xml, capacity quick --endpoints http://127.0.0.1:1 --junit OUT/capacity.xml"
  })
  void refusesTheUsersFileBeforeConnecting(String name, String command) throws IOException {
    refusesAndWritesNothing(command, Files.writeString(out.resolve(name), "members: 3\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"diagnose", "logs"})
  void keepsTheFirstLogWhenThePageHasNoName(String command) throws IOException {
    Path first = Files.copy(LOG, out.resolve("etcd-1.log"));

    refusesAndWritesNothing(command + " --html OUT/etcd-1.log LOG", first);
  }

  static Stream<String> commands() {
    return Stream.of(TREND, GATE, LOGS, DIAGNOSE, REPORT);
  }

  @ParameterizedTest
  @MethodSource("commands")
  @QuickSystemTest
  void replacesEmptyFilesItsOwnOutputAndThatOfTheRelease(String command) throws IOException {
    int code = run(command).code();
    assertThat(code).isIn(ExitCode.OK, ExitCode.INCONCLUSIVE);
    List<Path> written = Repo.list(out);
    assertThat(written).hasSizeGreaterThan(1);

    replacesAll(command, code);
    for (Path file : written) {
      Files.writeString(file, "");
    }
    replacesAll(command, code);
    for (Path file : written) {
      String name = String.valueOf(file.getFileName());
      // the release did not write table.md
      if (!PROFILES.contains(name) && !name.equals("table.md")) {
        released(name);
      }
    }
    replacesAll(command, code);
  }

  private void replacesAll(String command, int code) throws IOException {
    FileTime old = FileTime.fromMillis(0);
    for (Path file : Repo.list(out)) {
      Files.setLastModifiedTime(file, old);
    }
    run(command).endsWith(code);
    for (Path file : Repo.list(out)) {
      assertThat(Files.getLastModifiedTime(file)).as("%s", file).isGreaterThan(old);
    }
  }

  @Test
  void replacesTheReportsOfAnImportAPredictionAndAResultWithoutTests() throws IOException {
    Files.writeString(
        out.resolve("table.csv"), "members,operation,conns,clients,qps\n3,put,1,1,583\n");
    run("import OUT/table.csv --out OUT/imported").endsWith(ExitCode.OK);
    Fixtures.unpack("predict/slow-followers.json", out.resolve("predicted/run.json"));
    run("predict OUT/predicted --members 5");
    Path empty = KeptResults.keep(results, "2027-01-03T00:00:00Z", new ResultSamples().build());

    for (Path result :
        List.of(
            Repo.list(out.resolve("imported")).get(0), out.resolve("predicted"), empty, empty)) {
      places.put("LATER", result);
      run(REPORT).endsWith(ExitCode.OK);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "summary.txt, SUMMARY",
    "report.txt, TEXT_REPORT",
    "report.md, MARKDOWN_REPORT",
    "report.html, RESULT_PAGE",
    "trend.html, TREND_PAGE",
    "diagnosis.html, DIAGNOSIS_PAGE",
    "logs.html, LOGS_PAGE",
    "jmh.json, JMH_JSON",
    "jmh.txt, JMH_TABLE",
    "comparison.json, RESULT_JSON",
    "results.csv, RESULT_CSV",
    "junit.xml, RESULT_JUNIT",
    "capacity.xml, RESULT_JUNIT",
    "gate.xml, GATE_JUNIT",
    "EtcdAPI_benchmark_etcd-bench.json, PERFDASH",
    "benchmark-action-bigger.json, BENCHMARK_ACTION",
    "nightly.yaml, OTAVA_CONFIGURATION"
  })
  void takesAnOutputOfTheReleaseForItsKindOnly(String name, OutputKind kind) throws IOException {
    assertThat(kindsThatReplace(released(name))).containsExactly(kind);
  }

  @ParameterizedTest
  @FieldSource("PROFILES")
  void keepsAProfileOfTheReleaseBecauseItHasNoChecksum(String name) throws IOException {
    assertThat(kindsThatReplace(released(name))).isEmpty();
  }

  private static List<OutputKind> kindsThatReplace(Path file) {
    return Stream.of(OutputKind.values()).filter(kind -> kind.refusal(file).isEmpty()).toList();
  }

  @Test
  void keepsAnOtavaHistoryFromTheExportOfOneResult() throws IOException {
    run("trend RESULTS --otava OUT/otava.csv").endsWith(ExitCode.OK);

    refusesAndWritesNothing(REPORT, out.resolve("otava.csv"));
  }

  static Stream<String> lookalikes() {
    return Stream.of(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"org.example.EtcdTest\" tests=\"1\">\n</testsuite>\n",
        "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta name=\"generator\" content=\"Hugo\"/>\n<title>etcd-bench</title>\n</html>\n",
        "members,operation,target,consistency,requests,key_size,value_size,conns,clients,latency_mean_ms,qps\n3,put,leader,,1000,8,256,1,1,1.6,583\n",
        "time,id,qps\n2027-01-01,a,583\n",
        "## etcd 3.5.16: our notes\n\n**RESULT.** Measured with etcd-bench.\n",
        "etcd 3.5.16\n\nRESULT: five members are enough\n",
        "Benchmark  Mode  Cnt  Score  Error  Units\netcd.put  thrpt  5  583.0  1.0  ops/s\n",
        "[\n    {\n        \"jmhVersion\" : \"1.37\",\n        \"benchmark\" : \"etcd.Puts.put\",\n        \"jvm\" : \"/usr/bin/java\",\n",
        "[\n  {\n    \"name\": \"put\",\n    \"unit\": \"ms\",\n    \"value\": 1.6\n  }\n]\n",
        "{\n  \"version\": \"v1\",\n  \"dataItems\": [{\"labels\": {\"Operation\": \"PUT\"}}]\n}\n",
        "# like production\nname: captured\nscenarios:\n  - operation: put\n",
        "tests:\n  ours:\n    type: csv\n",
        "\u0000\u0001\u0002");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("lookalikes")
  void keepsAFileThatOnlyResemblesAnOutput(String content) throws IOException {
    assertThat(kindsThatReplace(Files.writeString(out.resolve("file"), content))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nightly.yaml | direction: 1 | 'direction: 1\n        scale: 2'",
        "results.csv | resumed_stops | resumed_stops,comment",
        "report.md | '## etcd' | '# Our plan\n\n## etcd'",
        "report.md | '</details>\n' | '</details>\n\nWe agree.\n'",
        "report.txt | '-workers\n' | '-workers\n\nWe agree.\n'",
      })
  void keepsAnOutputOfTheReleaseThatTheUserExtended(String name, String from, String to)
      throws IOException {
    Path file = released(name);
    Files.writeString(file, Files.readString(file).replace(from, to));

    assertThat(kindsThatReplace(file)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"OTAVA_CONFIGURATION", "CAPTURED_PROFILE", "LOGS_PROFILE", "SNAPSHOT_PROFILE"})
  void keepsGeneratedYamlAfterAnyEdit(OutputKind kind) throws IOException {
    String saved = kind.toSave("# caf\u00e9 \u0007\nrate: 98\n");
    Path file = out.resolve("mine.yaml");

    assertThat(kindsThatReplace(Files.writeString(file, saved))).containsExactly(kind);
    for (String edited :
        List.of(saved.replace("rate: 98", "rate: 99"), saved + "runs: 2\n", "# mine\n" + saved)) {
      assertThat(kindsThatReplace(Files.writeString(file, edited))).isEmpty();
    }
  }

  @Test
  void keepsAProfileInWhichOnlyAGeneratedFigureWasChanged() throws IOException {
    run(DIAGNOSE).endsWith(ExitCode.OK);
    Path profile = out.resolve("grow.yaml");
    Files.writeString(profile, Files.readString(profile).replace("db-size: 8MiB", "db-size: 2GiB"));

    refusesAndWritesNothing(DIAGNOSE, profile);
  }

  @Test
  void refusesTwoOutputsWithOneName() {
    run("trend RESULTS --otava OUT/a.csv --html OUT/a.yaml").endsWith(ExitCode.USAGE);

    assertThat(out).isEmptyDirectory();
  }

  @Test
  void keepsASymbolicLink() throws IOException {
    Path link = Files.createSymbolicLink(out.resolve("link.html"), released("trend.html"));

    refusesAndWritesNothing("trend RESULTS --html OUT/link.html", link);
    assertThat(link).isSymbolicLink();
  }

  @Test
  void keepsAFileThatAppearsAfterTheCheck() throws IOException {
    Path file = out.resolve("mine.yaml");
    SideFiles.checkFile("--out", file, OutputKind.CAPTURED_PROFILE);
    Files.writeString(file, "members: 3\n");
    SideFiles side = new SideFiles(new PrintWriter(new StringWriter()));

    side.replace("--out", file, OutputKind.CAPTURED_PROFILE, text -> text.append("# new\n"));

    assertThat(side.code(ExitCode.OK)).isEqualTo(ExitCode.FAILED);
    assertThat(file).hasContent("members: 3\n");
  }

  @Test
  void appendsMarkdownToAnyFile() throws IOException {
    Path summary = Files.writeString(out.resolve("summary.md"), "An earlier step.\n");

    run(GATE + " --markdown OUT/summary.md");

    assertThat(summary).content(StandardCharsets.UTF_8).startsWith("An earlier step.\n## ");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void writesToANamedPipe() throws Exception {
    Path pipe = out.resolve("pipe");
    Path copy = out.resolve("copy.html");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Process reader =
        new ProcessBuilder("cat", pipe.toString()).redirectOutput(copy.toFile()).start();
    try {
      run("trend RESULTS --html OUT/pipe").endsWith(ExitCode.OK);

      assertThat(Files.isRegularFile(pipe)).isFalse();
      assertThat(reader.waitFor()).isZero();
      assertThat(copy).content(StandardCharsets.UTF_8).endsWith("</html>\n");
    } finally {
      reader.destroy();
    }
  }

  @Test
  void predictKeepsTheUsersReportBesideACopiedResult() throws IOException {
    Fixtures.unpack("predict/slow-followers.json", out.resolve("run.json"));
    Path own = Files.writeString(out.resolve("report.md"), "# Our plan\n");

    assertThat(run("predict OUT --members 5").err()).contains("refusing to replace " + own);
    assertThat(own).hasContent("# Our plan\n");
  }

  @Test
  void movesLatestOnlyIfItIsALinkToAResult() throws IOException {
    Path latest = results.resolve(LatestLink.NAME);
    Path result = results.resolve("20270103T000000Z-new");
    Files.createSymbolicLink(latest, out);

    assertThat(LatestLink.pointTo(result)).isFalse();
    assertThat(Files.readSymbolicLink(latest)).isEqualTo(out);

    for (Path earlier : List.of(STORED.resolve("8f97aa79/ssh"), results.resolve("deleted"))) {
      Files.delete(latest);
      Files.createSymbolicLink(latest, earlier);
      assertThat(LatestLink.pointTo(result)).isTrue();
    }
  }
}
