package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.PairSamples;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the shell steps of the sample workflow and Jenkinsfile. */
@EnabledOnOs(OS.LINUX)
class NightlyPipelinesTest {
  private static final Pattern SH = Pattern.compile("(?s)'''(.*?)'''");
  private static final Pattern JENKINS_VARIABLE = Pattern.compile("(\\w+) = '(.*)'\n");
  private static final String HISTORY = "home/etcd-bench/results";

  /** Both begin with the steps Build, Measure and Save. */
  enum Pipeline {
    WORKFLOW,
    JENKINS
  }

  @TempDir private Path directory;
  private JobShell shell;

  @BeforeEach
  void createTheShell() {
    shell = new JobShell(directory);
  }

  @ParameterizedTest
  @EnumSource(Pipeline.class)
  void buildsTheReferenceOutsideTheWorkspaceWithTonightsGo(Pipeline pipeline) throws Exception {
    String build = buildStep(pipeline);

    assertThat(shell.goBuild("").run(build)).isZero();
    assertThat(directory.resolve("home/etcd-bench/reference/bin/etcd")).exists();
    assertThat(shell.read("built")).isEqualTo("go1.24.1\ngo1.24.1\n");
    assertThat(shell.read("log")).isEmpty();
    assertThat(shell.set("REFERENCE", "missing").run(build)).isEqualTo(ExitCode.USAGE);
  }

  @ParameterizedTest
  @CsvSource({
    "WORKFLOW, FORCE_HOST_GO=1, go1.99.0",
    "JENKINS, FORCE_HOST_GO=1, go1.99.0",
    "WORKFLOW, GO_VERSION=1.25.9, go1.25.9",
    "JENKINS, GO_VERSION=1.25.9, go1.25.9",
    "WORKFLOW, GOTOOLCHAIN=go1.25.9, go1.25.9",
    "JENKINS, GOTOOLCHAIN=go1.25.9, go1.25.9"
  })
  void theUsersChoiceOfGoAppliesInBuildAndInTheEnvironment(
      Pipeline pipeline, String choice, String go) throws Exception {
    String build = buildStep(pipeline);

    assertThat(shell.goBuild(choice).run(build)).isZero();
    assertThat(shell.goBuild("").run("export " + choice + "\n" + build)).isZero();
    assertThat(shell.read("built").lines()).hasSize(4).containsOnly(go);
  }

  @ParameterizedTest
  @EnumSource(Pipeline.class)
  void aBuildThatIgnoresTheGoVersionGetsAWarning(Pipeline pipeline) throws Exception {
    String build = buildStep(pipeline);

    assertThat(shell.goBuild("GO_VERSION=").run(build)).isZero();
    assertThat(shell.read("log")).containsIgnoringCase("warning").contains("go1.22.7", "go1.24.1");
  }

  @Test
  void theWorkflowChecksOutTheChosenBranchAndCannotWriteToTheRepository() throws Exception {
    JsonNode workflow = workflow();

    assertThat(workflow.at("/env/BRANCH").isTextual()).isTrue();
    assertThat(workflow.at("/jobs/measure/steps/0/with/ref").asText()).contains("env.BRANCH");
    assertThat(workflow.findValuesAsText("contents")).containsExactly("read");
  }

  @ParameterizedTest
  @CsvSource({
    "WORKFLOW, v1, 'run regression --etcd HOME/etcd-bench/reference/bin/etcd,bin/etcd --out tonight'",
    "JENKINS, v1, 'run regression --etcd HOME/etcd-bench/reference/bin/etcd,bin/etcd --out tonight'",
    "WORKFLOW, '', run cluster-size --etcd bin/etcd --runs 7 --out tonight",
    "JENKINS, '', run cluster-size --etcd bin/etcd --runs 7 --out tonight"
  })
  void theReferenceSelectsTheProfileAndEveryCommandParses(
      Pipeline pipeline, String reference, String run) throws Exception {
    List<String> steps = steps(pipeline);
    tonight(1);
    shell.set("REFERENCE", reference).launcher(shell.replay(0));

    assertThat(night(steps)).isZero();
    assertThat(shell.calls().get(0))
        .isEqualTo(run.replace("HOME", directory.resolve("home").toString()));
    assertThat(shell.calls()).hasSize(reference.isEmpty() ? 4 : 3);
    shell.calls().forEach(call -> DocsTest.commandLine().parseArgs(call.split(" ", -1)));
  }

  @ParameterizedTest
  @EnumSource(Pipeline.class)
  void aReferenceWithoutABinaryToCompareIsRefused(Pipeline pipeline) throws Exception {
    String measure = steps(pipeline).get(1);

    assertThat(shell.set("UNDER_TEST", "--etcd-version 3.5").run(measure))
        .isEqualTo(ExitCode.USAGE);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 0, 0, 0, 0",
    "'', 0, 10, 10, 0",
    "'', 2, 0, 2, 0",
    "'', 10, 0, 10, 0",
    "'', 11, 0, 0, 1",
    "'', 11, 10, 10, 0",
    "'', 12, 0, 0, 1",
    "'', 13, 0, 13, 0",
    "v1, 0, 0, 0, 0",
    "v1, 10, 0, 10, 0",
    "v1, 11, 0, 11, 0",
    "v1, 12, 0, 12, 0"
  })
  void theWorkflowFailsAnUndecidedPairOrALastingLossAndWarnsOfAnUndecidedNight(
      String reference, int gateCode, int trendCode, int jobCode, int warnings) throws Exception {
    List<String> steps = steps(Pipeline.WORKFLOW);
    tonight(1);
    shell
        .set("REFERENCE", reference)
        .launcher(
            shell.replay(0)
                + """
                case $* in
                  gate*) exit %s ;;
                  *--fail-on-regression) exit %s ;;
                esac"""
                    .formatted(gateCode, trendCode));

    assertThat(night(steps)).isEqualTo(jobCode);
    assertThat(shell.read("log").lines().filter(line -> line.startsWith("::warning")))
        .hasSize(warnings);
  }

  @ParameterizedTest
  @EnumSource(Pipeline.class)
  void aMissedTargetFailsANightWithoutAReference(Pipeline pipeline) throws Exception {
    List<String> steps = steps(pipeline);
    tonight(1);
    shell.set("REFERENCE", "").launcher(shell.replay(ExitCode.REGRESSION));

    assertThat(night(steps)).isEqualTo(ExitCode.REGRESSION);
  }

  @ParameterizedTest
  @EnumSource(Pipeline.class)
  void savingSucceedsAndKeepsTheLogIfTheBuildDoesNotStart(Pipeline pipeline) throws Exception {
    List<String> steps = steps(pipeline);
    Path logs =
        Files.createDirectories(shell.measured().resolve("20260101T020000Z-regression-b/members"));
    Files.writeString(logs.resolve("m1.log"), "panic");
    shell.launcher(shell.replay(ExitCode.FAILED));

    assertThat(night(steps)).isEqualTo(ExitCode.FAILED);
    assertThat(shell.run(steps.get(2))).isZero();
    assertThat(directory.resolve("tonight/20260101T020000Z-regression-b/members/m1.log")).exists();
    assertThat(directory.resolve(HISTORY + "/pairs")).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"WORKFLOW, trend.html, summary.md", "JENKINS, report/trend.html, gate.md"})
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  @QuickSystemTest
  void theFirstPairFailsWithItsSummaryAndKeepsBothSidesApart(
      Pipeline pipeline, String page, String summary) throws Exception {
    List<String> steps = steps(pipeline);
    LatestLink.pointTo(
        KeptResults.keepAll(shell.measured(), new PairSamples().add(1, 1.1).results()));
    shell.launcher(shell.replay(ExitCode.REGRESSION) + JobShell.product());

    assertThat(night(steps)).isEqualTo(ExitCode.REGRESSION);
    assertThat(Repo.list(directory.resolve(HISTORY + "/pairs"))).hasSize(2);
    assertThat(shell.read("gate.xml")).contains("<failure", "20260101T020000Z-regression-a");
    assertThat(shell.read(summary)).contains("REGRESSION");
    assertThat(shell.read(page)).contains("Trend of 1 pair");
  }

  @ParameterizedTest
  @EnumSource(Pipeline.class)
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  @QuickSystemTest
  void aNightWithoutAReferenceIsJudgedByTheHistoryOutsideTheWorkspace(Pipeline pipeline)
      throws Exception {
    List<String> steps = steps(pipeline);
    for (int night = 1; night <= 5; night++) {
      KeptResults.keep(directory.resolve(HISTORY), time(night), result());
    }
    Path last = tonight(6);
    shell.set("REFERENCE", "").launcher(shell.replay(0) + JobShell.product());

    assertThat(night(steps)).isZero();
    assertThat(shell.read("gate.xml")).contains(last.getFileName().toString(), "20260105T020000Z");
    assertThat(shell.read("log")).contains("with 5 results from").doesNotContain("::warning");
    assertThat(Repo.list(directory.resolve(HISTORY))).hasSize(6);
  }

  @ParameterizedTest
  @EnumSource(Pipeline.class)
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  @QuickSystemTest
  void aLossNamesItsResultOutsideTheWorkspaceAndPassesOnceThatIsAccepted(Pipeline pipeline)
      throws Exception {
    List<String> steps = steps(pipeline);
    for (int night = 1; night <= 5; night++) {
      BenchResult fast = new ResultSamples().row(ResultSamples.put(3), 5, 0.4).build();
      KeptResults.keep(directory.resolve(HISTORY), time(night), fast);
    }
    String slow = tonight(6).getFileName().toString();
    shell.set("REFERENCE", "").launcher(shell.replay(0) + JobShell.product());

    assertThat(night(steps)).isEqualTo(ExitCode.REGRESSION);
    assertThat(shell.read("log"))
        .contains(" gate --accept " + directory.resolve(HISTORY).resolve(slow) + "\n");

    MoreFiles.deleteRecursively(directory.resolve("tonight"));
    tonight(7);
    shell.set("ACCEPT", slow);

    assertThat(night(steps)).isZero();
  }

  /** Returns the step Build, in a workspace with Go 1.24.1 whose reference has Go 1.22.7. */
  private String buildStep(Pipeline pipeline) throws IOException {
    // Git is not needed to build etcd-bench, so a stand-in provides the reference's checkout
    shell.program(
        "tools/git",
        """
        case $* in
          *missing*) exit 1 ;;
          clone*) for last; do :; done; mkdir -p "$last"; echo 1.22.7 >"$last/.go-version" ;;
        esac""");
    Files.writeString(directory.resolve(".go-version"), "1.24.1\n");
    return "exec >log\nPATH=$PWD/tools:$PATH\n" + steps(pipeline).get(0);
  }

  private static JsonNode workflow() throws IOException {
    return new YAMLMapper().readTree(JobShell.SAMPLES.resolve("github-workflow.yml").toFile());
  }

  /** Returns the pipeline's shell steps, and sets its variables. */
  private List<String> steps(Pipeline pipeline) throws IOException {
    Files.writeString(directory.resolve("environment"), "");
    if (pipeline == Pipeline.WORKFLOW) {
      JsonNode workflow = workflow();
      workflow.get("env").forEachEntry((name, value) -> shell.set(name, value.asText()));
      shell.set("GITHUB_ENV", "environment").set("GITHUB_STEP_SUMMARY", "summary.md");
      return workflow.findValuesAsText("run");
    }
    String text = Files.readString(JobShell.SAMPLES.resolve("Jenkinsfile"));
    JENKINS_VARIABLE
        .matcher(text)
        .results()
        .forEach(found -> shell.set(found.group(1), found.group(2)));
    shell.set("RESULTS", directory.resolve(HISTORY).toString());
    // Groovy would interpret a backslash
    assertThat(text).doesNotContain("\\");
    return SH.matcher(text).results().map(found -> found.group(1)).toList();
  }

  /** Runs the steps after Build until one fails, and passes variables between them. */
  private int night(List<String> steps) throws IOException, InterruptedException {
    for (String step : steps.subList(1, steps.size())) {
      int code = shell.run("exec >>log\n" + step);
      if (code != 0) {
        return code;
      }
      for (String line : Files.readAllLines(directory.resolve("environment"))) {
        shell.set(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
      }
    }
    return 0;
  }

  private Path tonight(int night) throws IOException {
    Path kept = KeptResults.keep(shell.measured(), time(night), result());
    LatestLink.pointTo(kept);
    return kept;
  }

  private static String time(int night) {
    return "2026-01-0" + night + "T02:00:00Z";
  }

  private static BenchResult result() {
    return new ResultSamples().row(ResultSamples.put(3), 5, 1.6).build();
  }
}
