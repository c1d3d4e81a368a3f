package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.ChildOutput;
import org.etcdbench.core.JavaProcess;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.tier.QuickSystemTest;
import org.etcdbench.core.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the CI examples in docs/nightly/ use valid commands and shell syntax. */
class NightlyTest {
  private static final Path NIGHTLY = Repo.root().resolve("docs").resolve("nightly");
  private static final int NIGHTS_BEFORE = 5;
  private static final Pattern SH = Pattern.compile("(?s)'''(.*?)'''|sh '([^'\n]*)'");
  private static final Pattern OURS = Pattern.compile("\"\\$BENCH\" (?<args>[^|]*).*");
  private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");
  private static final Pattern JENKINS_VARIABLE = Pattern.compile("(\\w+) = '(.*)'\n");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

  @TempDir private Path directory;

  @Test
  void theWorkflowRunsOurCommands() throws IOException {
    List<String> scripts = workflow().findValuesAsText("run");
    Map<String, String> variables = new HashMap<>();
    workflow().get("env").forEachEntry((name, value) -> variables.put(name, value.asText()));

    assertThat(scripts).hasSize(4);
    assertMeasuresOwnBuild(commands(scripts, variables));
    assertThat(scripts).allSatisfy(script -> assertThat(shellAccepts(script)).isTrue());
  }

  @Test
  void theJenkinsfileRunsOurCommands() throws IOException {
    List<String> scripts = jenkinsScripts();
    Map<String, String> variables = new HashMap<>();
    JENKINS_VARIABLE
        .matcher(Files.readString(NIGHTLY.resolve("Jenkinsfile")))
        .results()
        .forEach(found -> variables.put(found.group(1), found.group(2)));

    assertThat(scripts).hasSize(4);
    assertMeasuresOwnBuild(commands(scripts, variables));
    assertThat(scripts).allSatisfy(script -> assertThat(shellAccepts(script)).isTrue());
  }

  private static void assertMeasuresOwnBuild(List<String> commands) {
    assertThat(commands).hasSize(2).allSatisfy(NightlyTest::parses);
    assertThat(commands.get(0)).startsWith("run ").contains("--etcd bin/etcd");
  }

  private static JsonNode workflow() throws IOException {
    return new YAMLMapper().readTree(NIGHTLY.resolve("github-workflow.yml").toFile());
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, false",
    "2, 2, false",
    "10, 10, false",
    "11, 0, true",
    "12, 0, true",
    "13, 13, false"
  })
  void theWorkflowWarnsOnlyIfGateCannotDecide(int gateCode, int stepCode, boolean warns)
      throws Exception {
    String decide = workflow().findValuesAsText("run").get(3);
    Map<String, String> variables =
        Map.of("BENCH", launcher("exit " + gateCode), "GITHUB_STEP_SUMMARY", "summary.md");

    assertThat(shell("exec >log; : >summary.md\n" + decide, variables)).isEqualTo(stepCode);
    assertThat(Files.readString(directory.resolve("log")).startsWith("::warning "))
        .isEqualTo(warns);
    assertThat(Files.readString(directory.resolve("summary.md")).contains("[!WARNING]"))
        .isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({
    "'', run cluster-size --out results --runs 7",
    "--etcd bin/etcd, run cluster-size --etcd bin/etcd --out results --runs 7"
  })
  @EnabledOnOs(OS.LINUX)
  void theScriptMeasuresTheEtcdUnderTest(String underTest, String command) throws Exception {
    Map<String, String> variables =
        Map.of(
            "SCRIPT",
            NIGHTLY.resolve("nightly.sh").toString(),
            "BENCH",
            launcher("echo \"$@\""),
            "UNDER_TEST",
            underTest,
            "RESULTS",
            "results",
            "REPORTS",
            "reports");

    assertThat(shell("unset PROFILE RUN_OPTIONS; sh \"$SCRIPT\"", variables)).isZero();
    assertThat(directory.resolve("reports/last.txt")).hasContent(command);
  }

  private static List<String> jenkinsScripts() throws IOException {
    return SH.matcher(Files.readString(NIGHTLY.resolve("Jenkinsfile")))
        .results()
        .map(found -> found.group(1) != null ? found.group(1) : found.group(2))
        .toList();
  }

  @Test
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  @QuickSystemTest
  void theWorkflowKeepsItsHistoryOutsideTheWorkspaceAndWarnsUntilItCanDecide() throws Exception {
    Path history = directory.resolve("home/etcd-bench/results");
    tonight(1);
    workflowNight();

    assertThat(directory.resolve("summary.md")).content().contains("exit code 12");

    for (int night = 2; night <= NIGHTS_BEFORE; night++) {
      KeptResults.keep(history, night(night), result());
    }
    Path last = tonight(NIGHTS_BEFORE + 1);
    workflowNight();

    assertThat(Files.readString(directory.resolve("gate.xml")))
        .contains(last.getFileName().toString());
    assertThat(Files.readString(directory.resolve("summary.md")))
        .contains("with 5 results since 20260101T020000Z-quick")
        .doesNotContain("[!WARNING]");
    assertThat(directory.resolve("action/benchmark-action-bigger.json")).exists();
  }

  private static String night(int number) {
    return "2026-01-0" + number + "T02:00:00Z";
  }

  private Path tonight(int number) throws IOException {
    Path kept = KeptResults.keep(directory.resolve("tonight"), night(number), result());
    LatestLink.pointTo(kept);
    return kept;
  }

  /** Runs the workflow steps after the measurement, passing variables between them. */
  private void workflowNight() throws IOException, InterruptedException {
    List<String> scripts = workflow().findValuesAsText("run");
    Path environment = Files.writeString(directory.resolve("environment"), "");
    Files.writeString(directory.resolve("summary.md"), "");
    Map<String, String> variables = new HashMap<>();
    variables.put("BENCH", bench());
    variables.put("HOME", directory.resolve("home").toString());
    variables.put("GITHUB_ENV", environment.toString());
    variables.put("GITHUB_STEP_SUMMARY", directory.resolve("summary.md").toString());
    for (String script : scripts.subList(2, scripts.size())) {
      assertThat(shell(script, variables)).isZero();
      for (String line : Files.readAllLines(environment)) {
        variables.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
      }
    }
  }

  @Test
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  @QuickSystemTest
  void jenkinsJudgesTonightsResultAndPublishesNoOlderDecision() throws Exception {
    Path results = directory.resolve("results");
    Files.createDirectories(results.resolve("reference/20991231T000000Z-cluster-size"));
    Map<String, String> variables = Map.of("BENCH", bench(), "RESULTS", results.toString());
    List<String> scripts = jenkinsScripts();
    LatestLink.pointTo(KeptResults.keep(results, night(1), result()));
    assertThat(shell(scripts.get(3), variables)).isEqualTo(ExitCode.NOT_COMPARABLE);
    Files.writeString(directory.resolve("gate.xml"), "last night's");

    for (int night = 2; night <= NIGHTS_BEFORE; night++) {
      KeptResults.keep(results, night(night), result());
    }
    Path last = KeptResults.keep(results, night(NIGHTS_BEFORE + 1), result());
    LatestLink.pointTo(last);
    assertThat(shell(scripts.get(0), variables)).isZero();
    assertThat(directory.resolve("gate.xml")).doesNotExist();
    assertThat(shell(scripts.get(3), variables)).isZero();
    assertThat(Files.readString(directory.resolve("gate.xml")))
        .contains(last.getFileName().toString());
    assertThat(directory.resolve("report/run.json")).exists();
  }

  private static BenchResult result() {
    return new ResultSamples().row(ResultSamples.put(3), 5, 1.6).build();
  }

  private int shell(String script, Map<String, String> variables)
      throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("step.sh"), script);
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-e", file.toString()).directory(directory.toFile());
    shell.environment().putAll(variables);
    return ChildOutput.run(shell);
  }

  @Test
  void thePullRequestScriptExitsWithTwoIfThereIsNoMergeBase() throws Exception {
    Path git = Files.writeString(directory.resolve("git"), "#!/bin/sh\nexit 1\n");
    assertThat(git.toFile().setExecutable(true)).isTrue();
    String script = "PATH=\"$PWD:$PATH\" sh \"$SCRIPT\" origin/main 2>advice";

    assertThat(shell(script, Map.of("SCRIPT", NIGHTLY.resolve("pull-request.sh").toString())))
        .isEqualTo(ExitCode.USAGE);
    assertThat(directory.resolve("advice")).content().contains("fetch-depth: 0");
  }

  @Test
  void theScriptParses() throws IOException {
    assertThat(shellAccepts(Files.readString(NIGHTLY.resolve("nightly.sh")))).isTrue();
  }

  @Test
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  @SystemTest
  void fiveNightsMakeTheBaselineAndTheSixthIsHeldAgainstThem() throws Exception {
    Path results = directory.resolve("results");
    assertThat(night()).isZero();
    assertThat(directory.resolve("reports/gate.xml")).doesNotExist();

    BenchResult first = ResultStore.load(results.resolve("latest"));
    for (int night = 2; night <= NIGHTS_BEFORE; night++) {
      KeptResults.keep(results, night(night), first);
    }
    assertThat(night()).isZero();
    assertThat(Files.readString(directory.resolve("reports/last.txt")))
        .containsPattern("^(PASS|INCONCLUSIVE): ");
    assertThat(Files.readString(directory.resolve("reports/gate.xml"))).contains("<testsuite");
  }

  @Test
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  @EnabledOnOs(OS.LINUX)
  void aNightThatOverlapsEndsAtOnce() throws Exception {
    Files.createDirectories(directory.resolve("results"));
    Process other =
        new ProcessBuilder("flock", directory.resolve("results/.lock").toString(), "cat").start();
    try {
      while (new ProcessBuilder(
                  "flock", "-n", directory.resolve("results/.lock").toString(), "true")
              .start()
              .waitFor()
          == 0) {
        Thread.onSpinWait();
      }
      assertThat(night()).isEqualTo(1);
    } finally {
      other.destroy();
    }
    assertThat(directory.resolve("reports/last.txt")).doesNotExist();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aCopyOfLatestIsRefusedBeforeAnythingIsMeasured() throws Exception {
    Files.createDirectories(directory.resolve("results/latest"));

    assertThat(night()).isEqualTo(1);
    assertThat(directory.resolve("reports/last.txt")).content().startsWith("Remove ");
  }

  /** Returns a launcher script for this build. */
  private String bench() throws IOException {
    List<String> command = JavaProcess.command(Main.class);
    command.add(1, "-Detcdbench.home=" + Repo.root());
    return launcher("exec '%s' \"$@\"".formatted(String.join("' '", command)));
  }

  /** Returns the path of an executable with this script, which is not where a checkout has it. */
  private String launcher(String script) throws IOException {
    Path launcher =
        Files.writeString(directory.resolve("installed"), "#!/bin/sh\n" + script + "\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    return launcher.toString();
  }

  /** Runs the nightly script without members, with a tolerance that absorbs machine noise. */
  private int night() throws IOException, InterruptedException {
    Files.createDirectories(directory.resolve("results/reference"));
    ProcessBuilder script = new ProcessBuilder("sh", NIGHTLY.resolve("nightly.sh").toString());
    script.environment().put("BENCH", bench());
    script.environment().put("PROFILE", "quick");
    script.environment().put("RESULTS", directory.resolve("results").toString());
    script.environment().put("REPORTS", directory.resolve("reports").toString());
    script.environment().put("MAIL_TO", "");
    script
        .environment()
        .put(
            "RUN_OPTIONS",
            "--driver loopback --runs 5 -p load=1/1 -p members=3 -p generator-warmup=0s"
                + " -p warmup.requests=1000 -p measurement.requests=2000");
    script.environment().put("GATE_OPTIONS", "--rows put --metrics qps --tolerance 900%");
    return ChildOutput.run(script);
  }

  private static List<String> commands(List<String> scripts, Map<String, String> variables) {
    return scripts.stream()
        .flatMap(script -> script.replace("\\\n", " ").lines())
        .map(line -> OURS.matcher(line.strip()))
        .filter(Matcher::matches)
        .map(line -> line.group("args"))
        .map(
            args ->
                VARIABLE
                    .matcher(args)
                    .replaceAll(name -> variables.getOrDefault(name.group(1), "unset")))
        .toList();
  }

  private static void parses(String args) {
    List<String> words = new ArrayList<>();
    WORD.matcher(args)
        .results()
        .forEach(
            word ->
                words.add(
                    Stream.of(1, 2, 3)
                        .map(word::group)
                        .filter(g -> g != null)
                        .findFirst()
                        .orElseThrow()));
    DocsTest.commandLine().parseArgs(words.toArray(String[]::new));
  }

  private boolean shellAccepts(String script) {
    try {
      Path file = Files.writeString(directory.resolve("script.sh"), script);
      return ChildOutput.run(new ProcessBuilder("sh", "-n", file.toString())) == 0;
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
