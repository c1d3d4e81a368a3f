package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResumedStop;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.result.store.StoreSamples;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --resume}, {@code --precision} and {@code --max-time}, with the loopback driver. */
@QuickSystemTest
class RunResumeTest {

  /** One client and a fixed request count, so Little's law holds even on a busy machine. */
  private static final String PROFILE =
      """
      driver: loopback
      members: 3
      runs: 3
      generator-warmup: 0s
      warmup: { iterations: 1, requests: 1000 }
      measurement: { iterations: 1, requests: 2000 }
      scenarios:
        - { operation: put, target: all, load: 1/1, value-size: [8, 16] }
      """;

  @TempDir private Path directory;
  private Path profile;
  private Path results;

  @BeforeEach
  void writeProfile() throws IOException {
    profile = Files.writeString(directory.resolve("mine.yaml"), PROFILE);
    results = directory.resolve("out");
  }

  @Test
  void addsRunsToANewResultAndLeavesTheOriginalUnchanged() throws IOException {
    Path original = measure();
    Map<Path, String> before = contents(original);
    Files.delete(profile);

    CliRun run = resume(results.resolve("latest"), "--runs", "5").endsWith(ExitCode.OK);

    BenchResult resumed = ResultStore.load(latest());
    assertThat(contents(original)).isEqualTo(before);
    assertThat(resumed.profile().resumedIds()).containsExactly(ResultStore.load(original).id());
    assertThat(resumed.withFirstRuns(3).scenarios())
        .extracting(ScenarioResult::runs)
        .isEqualTo(
            ResultStore.load(original).scenarios().stream().map(ScenarioResult::runs).toList());
    assertThat(resumed.scenarios())
        .flatExtracting(ScenarioResult::runs)
        .extracting(RunResult::position)
        .containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
    assertThat(intervals(latest()))
        .containsAll(intervals(original))
        .anyMatch(line -> line.contains(":r5:"));
    assertThat(StoreSamples.loadSeries(latest())).containsAll(StoreSamples.loadSeries(original));
    assertThat(run.err()).contains("# 7/10, ", "# 10/10, ");
  }

  @Test
  void measuresARepetitionAgainIfOneOfItsRunsWasInterrupted() throws IOException {
    Path original = measure();
    interruptLastRun(original);
    assertThat(CliRun.runBare("report", original.toString()).out()).contains("run --resume ");

    resume(original.resolve("run.json")).endsWith(ExitCode.OK);

    BenchResult resumed = ResultStore.load(latest());
    assertThat(resumed.valid()).isTrue();
    assertThat(resumed.profile().stops()).isEmpty();
    assertThat(resumed.scenarios())
        .allSatisfy(
            row -> assertThat(row.runs()).extracting(RunResult::run).containsExactly(1, 2, 3));
    assertThat(intervals(latest()))
        .containsAll(intervals(original).stream().filter(line -> !line.contains(":r3:")).toList())
        .doesNotContainAnyElementsOf(
            intervals(original).stream().filter(line -> line.contains(":r3:")).toList());
  }

  @Test
  void keepsAProtectiveStopThroughFurtherResumes() throws IOException {
    Path original = measure();
    edit(
        original,
        json -> {
          json.put("status", "failed");
          boolean firstLeads =
              json.at("/scenarios/0/runs/2/position").asInt()
                  < json.at("/scenarios/1/runs/2/position").asInt();
          ((ArrayNode) json.at("/scenarios/" + (firstLeads ? 1 : 0) + "/runs")).remove(2);
          ((ArrayNode) json.at("/scenarios/" + (firstLeads ? 0 : 1) + "/runs/2/findings"))
              .addObject()
              .put("code", "PROBE_LATENCY")
              .put("message", "slow reads");
        });

    resume(original).endsWith(ExitCode.OK);
    Path resumed = latest();
    resume(resumed, "--runs", "4").endsWith(ExitCode.OK);

    List<ResumedStop> stops = ResultStore.load(latest()).profile().stops();
    assertThat(stops)
        .isEqualTo(ResultStore.load(resumed).profile().stops())
        .extracting(ResumedStop::result, ResumedStop::run, ResumedStop::keptRuns)
        .containsExactly(tuple(ResultStore.load(original).id(), 3, 2));
    assertThat(ResultStore.loadSummary(latest()).profile().stops()).hasSize(1);
    CliRun.runBare("report", latest().toString(), "--slo", "mean<60s")
        .endsWith(ExitCode.INCONCLUSIVE);
    CliRun.runBare("gate", latest().toString(), "--baseline", measure().toString())
        .endsWith(ExitCode.INVALID);
  }

  @Test
  void keepsACrashInADroppedRunThroughFurtherResumes() throws IOException {
    Path original = measure();
    interruptLastRun(original);
    edit(
        original,
        json -> {
          for (String findings : List.of("/runs/2/findings", "/verdict/findings")) {
            ((ArrayNode) json.at("/scenarios/0" + findings))
                .addObject()
                .put("code", "MEMBER_LOST")
                .put("message", "m1 crashed");
          }
        });

    CliRun run = resume(original).endsWith(ExitCode.INVALID);
    resume(latest(), "--runs", "4").endsWith(ExitCode.INVALID);

    assertThat(run.err()).contains("m1 crashed");
    assertThat(ResultStore.loadSummary(latest()).scenarios())
        .extracting(row -> row.verdict().label())
        .containsExactly("MEMBER_LOST", "VALID");
    CliRun.runBare("report", latest().toString(), "--slo", "errors<0.1%")
        .endsWith(ExitCode.INCONCLUSIVE);
    CliRun.runBare("gate", latest().toString(), "--baseline", measure().toString())
        .endsWith(ExitCode.INVALID);
  }

  @ParameterizedTest
  @CsvSource({"mine, true", "other, true", "other, false"})
  void refusesLatestIfANewerRunWasKilled(String name, boolean saved) throws IOException {
    Path original = measure();
    Path killed = Files.createDirectory(results.resolve("29990101T000000Z-" + name));
    if (saved) {
      Files.copy(original.resolve(ResultStore.RUN_JSON), killed.resolve(ResultStore.RUN_JSON));
      edit(
          killed,
          json -> {
            json.put("id", String.valueOf(killed.getFileName())).put("status", "partial");
            ((ObjectNode) json.get("profile")).put("name", name);
          });
    }

    refuses(resume(results.resolve("latest"), "--runs", "4"), killed.toString());
    refuses(resume(results.resolve("latest/run.json"), "--runs", "4"), killed.toString());
    resume(original, "--runs", "4").endsWith(ExitCode.OK);
  }

  @Test
  void copiesTheLogOfAKilledProcessWithoutItsTruncatedLine() throws IOException {
    Path original = measure();
    List<String> whole = intervals(original);
    Path log = original.resolve(ResultStore.LATENCY_LOG);
    String truncated = whole.get(0).substring(0, whole.get(0).length() - 9);
    Files.writeString(original.resolve("latency.hlog.partial"), Files.readString(log) + truncated);
    Files.delete(log);

    resume(original, "--runs", "4").endsWith(ExitCode.OK);

    assertThat(intervals(latest())).containsAll(whole).doesNotContain(truncated);
  }

  @Test
  void trendAndGateCountSharedRunsOnce() throws IOException {
    Path original = measure();
    resume(original, "--runs", "4").endsWith(ExitCode.OK);
    resume(original, "--runs", "5").endsWith(ExitCode.OK);
    Path last = latest();

    assertThat(CliRun.runBare("trend", results.toString()).err().lines())
        .filteredOn(line -> line.endsWith("a resumed result contains its runs"))
        .hasSize(2);
    assertThat(CliRun.runBare("gate", measure().toString(), "--baseline", results.toString()).out())
        .contains(String.valueOf(last.getFileName()));
  }

  @Test
  void refusesBeforeMeasuringWhatItCannotContinue() throws IOException {
    Path original = measure();

    refuses(resume(original), "already complete, with 3 runs per test");
    refuses(resume(original, "--runs", "2"), "--runs with a higher total");
    refuses(resume(original, "--runs", "4", "-p", "key-size=16"), "change its tests");
    refuses(resume(original, "--forks", "4"), "require a single process");
    refuses(resume(original, "--runs", "4", "--cluster", "docker"), "measured on local members");
    refuses(resume(directory), "not an etcd-bench result");
    edit(original, json -> ((ObjectNode) json.get("environment")).put("cpuModel", "Other CPU"));
    refuses(resume(original, "--runs", "4"), "cpu_model was Other CPU, is now ");
    try (Stream<Path> entries = Files.list(results)) {
      assertThat(entries).containsExactlyInAnyOrder(original, results.resolve("latest"));
    }
  }

  @Test
  void refusesAnImportedResult() throws IOException {
    String table = Repo.root().resolve("docs/examples/hand-made-table.md").toString();
    CliRun.runBare("import", table, "--out", results.toString()).endsWith(ExitCode.OK);

    refuses(resume(Repo.list(results).get(0)), "imported from another tool");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--precision 0.05 | --precision must be a percentage like 5%",
        "--precision 0% | --precision: the precision must be > 0%",
        "--max-time 20 | --max-time: a duration must be",
        "--max-time 1ms | raise --max-time",
        "--max-time 1ms --against seed=2 | raise --max-time",
        "-p max-time=0s | the time limit must be > 0",
        "--precision 5% --forks 3 | require a single process",
        "--precision 5% -p etcd.version=3.4,3.5 | cannot be used when comparing"
      })
  void refusesAGoalThatItCannotPursue(String options, String message) {
    refuses(run(options.split(" ", -1)), message);
  }

  @Test
  void recordsItsGoalAndReportsWhetherItWasReached() throws IOException {
    CliRun run = run("--precision", "99%", "--max-time", "1m");

    assertThat(ResultStore.load(latest()).profile().runGoal())
        .contains(new RunGoal(99.0, Duration.ofMinutes(1)));
    assertThat(run.out()).contains("Precision: ±99% ");
  }

  @Test
  void takesTheTimeLimitFromTheProfileUnlessRunsAreGiven() throws IOException {
    Files.writeString(profile, PROFILE + "max-time: 1ms\n");

    refuses(run(), "raise --max-time");
    run("--runs", "1").endsWith(ExitCode.OK);
    assertThat(ResultStore.load(latest()).profile().runGoal()).isEmpty();
  }

  private CliRun run(String... options) {
    return CliRun.runBare(
        Stream.concat(
                Stream.of("run", profile.toString(), "--out", results.toString()),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private Path measure() throws IOException {
    run().endsWith(ExitCode.OK);
    return latest();
  }

  private Path latest() throws IOException {
    return results.resolve(Files.readSymbolicLink(results.resolve("latest")));
  }

  private static CliRun resume(Path result, String... options) {
    return CliRun.runBare(
        Stream.concat(Stream.of("run", "--resume", result.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  private static void refuses(CliRun run, String message) {
    assertThat(run.endsWith(ExitCode.USAGE).err()).contains(message);
  }

  private static void interruptLastRun(Path result) throws IOException {
    edit(
        result,
        json -> {
          json.put("status", "interrupted");
          ((ArrayNode) json.at("/scenarios/1/runs/2/findings"))
              .addObject()
              .put("code", "INTERRUPTED")
              .put("message", "the run was interrupted");
        });
  }

  private static void edit(Path result, Consumer<ObjectNode> change) throws IOException {
    ObjectMapper mapper = new ObjectMapper();
    Path file = result.resolve(ResultStore.RUN_JSON);
    ObjectNode json = (ObjectNode) mapper.readTree(file.toFile());
    change.accept(json);
    mapper.writeValue(file.toFile(), json);
  }

  private static List<String> intervals(Path result) throws IOException {
    return Files.readAllLines(result.resolve(ResultStore.LATENCY_LOG)).stream()
        .filter(line -> line.startsWith("Tag="))
        .toList();
  }

  private static Map<Path, String> contents(Path result) throws IOException {
    Map<Path, String> contents = new HashMap<>();
    try (Stream<Path> files = Files.list(result)) {
      for (Path file : files.toList()) {
        contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }
}
