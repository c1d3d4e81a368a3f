package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.StandardStreams;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.time.Time;
import org.etcdbench.report.metric.Measured;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportCommandTest {
  private static final Path TABLE = Repo.root().resolve("docs/examples/hand-made-table.md");

  @TempDir Path directory;

  private CliRun imports(Object... args) {
    List<String> all = new ArrayList<>(List.of("import"));
    for (Object arg : args) {
      all.add(arg.toString());
    }
    all.addAll(List.of("--out", results().toString()));
    return CliRun.runBare(all.toArray(String[]::new));
  }

  private Path results() {
    return directory.resolve("results");
  }

  private Path file(String content) throws IOException {
    return Files.writeString(directory.resolve("file"), content);
  }

  @Test
  void suggestsComparingTwoHeatmapsButNotTheRatiosOfOne() throws IOException {
    Path old = Repo.root().resolve("docs/examples/rw-heatmaps.csv");
    Path changed = file(Files.readString(old).replace("3000:750", "2000:500"));

    assertThat(imports(old, "-p", "members=1").endsWith(ExitCode.OK).out())
        .doesNotContain("--by variant");
    assertThat(imports(old, changed, "-p", "members=1").endsWith(ExitCode.OK).out())
        .contains("--by variant");
  }

  @Test
  void keepsATableAsAResultAndTellsWhichRowsAreNotUsable() throws IOException {
    CliRun run =
        imports(TABLE, "--full", "--name", "by-hand", "-p", "etcd_version=3.5")
            .endsWith(ExitCode.OK);
    Path kept = Repo.list(results()).get(0);
    BenchResult result = ResultStore.load(kept);

    assertThat(kept.getFileName().toString()).endsWith("-by-hand");
    assertThat(run.err())
        .contains(
            "# Result: " + kept, "# 4 of 14 imported tests are invalid; use --full for details");
    assertThat(run.out())
        .containsIgnoringWhitespaces(
            "Imported from: ", "etcd version: 3.5", "the latency or the throughput is off by 6.5x");
    assertThat(result.valid()).isFalse();
    assertThat(result.scenarios()).hasSize(14);
    assertThat(Files.readString(kept.resolve("results.csv")).lines().skip(6).findFirst())
        .hasValueSatisfying(
            row ->
                assertThat(row)
                    .startsWith(
                        "7,range,,serializable,10000,8,256,1,1,4.500,1443.0,,,,,,,,549.35,1,")
                    .endsWith("LITTLES_LAW,other,3.5,,,,,,,,,,,,,,,,,,,,,,,,,,,,,0"));
    assertThat(Files.readString(kept.resolve("jmh.json"))).doesNotContain("key_space");
  }

  @Test
  void keptTablesCanBeReportedComparedAndImportedAgain() throws IOException {
    imports(TABLE).endsWith(ExitCode.OK);
    Path kept = Repo.list(results()).get(0);

    CliRun.runBare("report", kept.toString()).endsWith(ExitCode.OK);
    CliRun compared = CliRun.runBare("compare", "--full", kept.toString()).endsWith(ExitCode.OK);
    assertThat(compared.out()).contains("By members (baseline: 3)", "put leader 100/100", "7 vs 3");
    imports(kept.resolve("results.csv")).endsWith(ExitCode.OK);
  }

  @Test
  void theAnswerPrecedesTheReadingWhenBothStreamsAreOne() throws IOException {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    String[] args = {
      "import",
      file("> 3 nodes\nop,Streams,qps\nput,4,900\n").toString(),
      "--out",
      results().toString()
    };
    StandardStreams streams = new StandardStreams(screen, screen, args);
    streams.end(new Cli(new Surroundings(Map.of(), Repo.root(), Time.SYSTEM), streams).run(args));

    assertThat(screen.toString(StandardCharsets.UTF_8))
        .doesNotStartWith("#")
        .containsSubsequence("900", "Streams", "'> 3 nodes'");
  }

  @Test
  void aTableWithElevenMembersCanBeReportedAndCompared() throws IOException {
    imports(file("members,op,clients,qps\n3,put,50,9100\n11,put,50,5900\n")).endsWith(ExitCode.OK);
    String kept = Repo.list(results()).get(0).toString();

    assertThat(CliRun.runBare("report", kept).endsWith(ExitCode.OK).out()).contains("11", "35%");
    assertThat(CliRun.runBare("compare", "--full", kept).endsWith(ExitCode.OK).out())
        .contains("11 vs 3");
  }

  @Test
  void importsSeveralFilesAsOneResult() throws IOException {
    Path text = Repo.root().resolve("docs/examples/etcd-benchmark-put.txt");
    Path json = Repo.root().resolve("docs/examples/perfdash.json");
    imports(text, json, "-p", "members=1").endsWith(ExitCode.OK);

    assertThat(ResultStore.load(Repo.list(results()).get(0)).scenarios()).hasSize(2);
  }

  @Test
  void refusesFilesThatHaveARowInCommon() throws IOException {
    Path text = Repo.root().resolve("docs/examples/etcd-benchmark-put.txt");
    Path copy = Files.copy(text, directory.resolve("copy.txt"));

    assertThat(imports(text, copy, "-p", "members=1").endsWith(ExitCode.USAGE).err())
        .contains("copy.txt, line 9: has the same parameters as " + text + ", line 9: members 1");
    assertThat(results()).doesNotExist();
  }

  @Test
  void everyReportOfASavedCheckHasItsVerdict() throws IOException {
    String check =
        """
        $ etcdctl check perf
        PASS: Throughput is 150 writes/s
        Slowest request took too long: 2.310000s
        Stddev too high: 0.210000s
        FAIL
        """;
    imports(file(check), "-p", "members=3").endsWith(ExitCode.OK);
    String kept = Repo.list(results()).get(0).toString();

    assertThat(CliRun.runBare("report", kept).out()).contains("2.31 s");
    for (String format : List.of("text", "md", "html", "junit")) {
      assertThat(CliRun.runBare("report", kept, "--format", format).endsWith(ExitCode.OK).out())
          .as(format)
          .contains("CHECK_FAILED", "2.31 s");
    }
  }

  @Test
  void savesNumberedFilesAsRunsThatCanBeCompared() throws IOException {
    String text = Files.readString(Repo.root().resolve("docs/examples/check-perf.txt"));
    Path first = Files.writeString(directory.resolve("check-1.txt"), text);
    Path second = Files.writeString(directory.resolve("check-2.txt"), text.replace("856", "800"));
    imports(first, second, "-p", "members=3").endsWith(ExitCode.OK);
    Path kept = Repo.list(results()).get(0);

    assertThat(ResultStore.load(kept).scenarios())
        .singleElement()
        .satisfies(
            row ->
                assertThat(Measured.runs(row))
                    .map(Measured::okPerSec)
                    .containsExactly(856.0, 800.0));
    CliRun.runBare("compare", kept.toString(), kept.toString(), "--ignore-fingerprint")
        .endsWith(ExitCode.OK);
  }

  @Test
  void keepsTheVersionThatEachFileSays() throws IOException {
    Path says = file("members,op,qps,etcd version\n3,put,5,3.5.16\n");
    Path silent = Files.writeString(directory.resolve("b.csv"), "members,op,qps\n5,put,5\n");

    assertThat(imports(says, silent, "-p", "etcd_version=3.6.4").endsWith(ExitCode.OK).err())
        .contains(
            "# WARNING: -p etcd_version does not override the version in the file: etcd 3.5.16");
    assertThat(ResultStore.load(Repo.list(results()).get(0)).environment().etcdVersion())
        .isEqualTo("3.5.16, 3.6.4");
  }

  @Test
  void keepsTextTextForSpreadsheetsAndReadsItBack() throws IOException {
    imports(file("members,op,qps,etcd version\n3,put,5,=2+2\n")).endsWith(ExitCode.OK);
    Path kept = Repo.list(results()).get(0);
    Path table = kept.resolve("results.csv");
    assertThat(Files.readString(table)).contains(",'=2+2,").doesNotContain(",=2+2");
    assertThat(CliRun.runBare("report", kept.toString(), "--format", "otava").out())
        .doesNotContain(",=2+2");

    imports(table, "--name", "again").endsWith(ExitCode.OK);

    assertThat(ResultStore.load(Repo.list(results()).get(1)).environment().etcdVersion())
        .isEqualTo("=2+2");
  }

  @Test
  void writesNothingIfAnythingIsWrong() throws IOException {
    CliRun run = imports(TABLE, file("members,op,qps\n3,put,many\n")).endsWith(ExitCode.USAGE);

    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .contains("file, line 2, column 'qps': must be a number, like 31.9, got: 'many'");
    assertThat(results()).doesNotExist();
  }

  @Test
  void saysWhatIsMissingAndHowToGiveIt() throws IOException {
    CliRun run = imports(file("op,qps\nput,5\n")).endsWith(ExitCode.USAGE);

    assertThat(run.err()).contains("set it for all rows with -p members=3");
    imports(file("op,qps\nput,5\n"), "-p", "members=3,conns=1").endsWith(ExitCode.OK);
  }

  @Test
  void refusesOptionsAndFilesThatItCannotUse() throws IOException {
    Path chinese = directory.resolve("gbk.csv");
    Files.write(chinese, "节点数,操作,QPS\n3,写,5\n".getBytes(Charset.forName("GBK")));

    assertThat(imports(chinese).endsWith(ExitCode.USAGE).err())
        .contains("is not UTF-8 text: line 1 contains");
    assertThat(imports(TABLE, "--from", "xml").endsWith(ExitCode.USAGE).err())
        .contains(
            "--from: unknown format 'xml'; valid formats: benchmark, perfdash, markdown, csv");
    assertThat(imports(TABLE, "-p", "conns=0").endsWith(ExitCode.USAGE).err())
        .contains("-p: conns must be 1..100000, got: 0");
    assertThat(imports(directory.resolve("none")).endsWith(ExitCode.USAGE).err())
        .contains("none: No such file or directory");
    assertThat(imports(TABLE, "--from", "perfdash").endsWith(ExitCode.USAGE).err())
        .contains("hand-made-table.md, line 1: invalid JSON");
    assertThat(results()).doesNotExist();
  }

  @Test
  void otherDriversCannotBeRun() {
    CliRun run = CliRun.runBare("run", "quick", "--driver", "other", "--dry-run");

    assertThat(run.endsWith(ExitCode.USAGE).err())
        .contains("--driver: unknown driver 'other'; available drivers: lean, jetcd, loopback");
  }

  @Test
  void savesReportsWithoutTerminalEscapes() throws IOException {
    imports(
            file(
                "members,operation,conns,clients,qps,latency_mean_ms,etcd_version\n3,put,1,1,500,2,v\033c\007\233x\n"))
        .endsWith(ExitCode.OK);
    Path saved = Repo.list(results()).get(0);
    Path regenerated = directory.resolve("regenerated");
    CliRun.runBare(
            "report", saved.toString(), "--format", "csv,md,html", "--out", regenerated.toString())
        .endsWith(ExitCode.OK);

    for (Path folder : List.of(saved, regenerated)) {
      for (String name : List.of("results.csv", "report.md", "report.html")) {
        assertThat(Files.readString(folder.resolve(name)))
            .contains("v?c??x")
            .doesNotContain("\033", "\007", "\233");
      }
    }
  }

  @Test
  void onlyALongImportReportsItsSteps() throws IOException {
    String table = Files.readString(TABLE);

    assertThat(imports(file(table)).endsWith(ExitCode.OK).err()).doesNotContain("# Reading");
    assertThat(
            imports(file(table + (" ".repeat(1000) + "\n").repeat(100)))
                .endsWith(ExitCode.OK)
                .err()
                .lines())
        .startsWith(
            "# Reading 1 file", "# Summarizing 14 tests", "# Saving the result and its reports");
  }

  @Test
  void anInterruptedImportLeavesNothing() {
    Thread.currentThread().interrupt();
    try {
      imports(TABLE).endsWith(ExitCode.INTERRUPTED);
    } finally {
      Thread.interrupted();
    }

    assertThat(results()).isEmptyDirectory();
  }
}
