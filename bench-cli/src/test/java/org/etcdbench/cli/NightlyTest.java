package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.PairSamples;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the sample scripts for cron and for pull requests. */
@EnabledOnOs(OS.LINUX)
class NightlyTest {
  private static final int NIGHTS_BEFORE = 5;

  @TempDir private Path directory;
  private JobShell shell;

  @BeforeEach
  void createTheShell() throws IOException {
    shell = new JobShell(directory).set("RESULTS", "results").set("REPORTS", "reports");
    shell.set("MAIL_TO", "owner").program("tools/mail", "echo \"$2\" >>subjects; cat >>mails");
    Files.createFile(directory.resolve("subjects"));
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', run cluster-size --out results --runs 7",
    "'', --etcd bin/etcd, run cluster-size --etcd bin/etcd --out results --runs 7",
    "old, --etcd bin/etcd, 'run regression --etcd old,bin/etcd --out results/pairs'",
    "old, --etcd=new --tls, 'run regression --etcd old,new --tls --out results/pairs'"
  })
  void theScriptMeasuresTheEtcdUnderTest(String reference, String underTest, String command)
      throws Exception {
    shell.set("REFERENCE", reference).set("UNDER_TEST", underTest).launcher("exit 130");

    assertThat(night()).isEqualTo(ExitCode.INTERRUPTED);
    assertThat(shell.calls()).containsExactly(command);
  }

  @Test
  void aReferenceWithoutABinaryToCompareIsRefused() throws Exception {
    shell.set("REFERENCE", "old").set("UNDER_TEST", "--etcd-version 3.5");

    assertThat(night()).isEqualTo(ExitCode.USAGE);
    assertThat(shell.read("mails")).contains("UNDER_TEST=");
  }

  @ParameterizedTest
  @CsvSource({
    "0, PASS., 0, 0, ''",
    "0, PASS., 10, 10, lasting loss",
    "11, INCONCLUSIVE: suspicious., 0, 11, INCONCLUSIVE: suspicious",
    "11, INCONCLUSIVE: suspicious., 10, 10, lasting loss; INCONCLUSIVE: suspicious",
    "12, '', 10, 10, lasting loss; not comparable with the baseline",
    "10, REGRESSION: 1 of 2., 0, 10, REGRESSION: 1 of 2",
    "10, '', 0, 10, a target was missed"
  })
  void aNightSendsAtMostOneMailAndFailsOnALastingLoss(
      int gateCode, String decision, int trendCode, int jobCode, String subject) throws Exception {
    for (int night = 0; night <= NIGHTS_BEFORE; night++) {
      Files.createFile(
          Files.createDirectories(directory.resolve("results/" + night)).resolve("run.json"));
    }
    shell.launcher(
        """
        case $* in
          gate*) echo '%s'; exit %s ;;
          *--fail-on-regression) exit %s ;;
        esac"""
            .formatted(decision, gateCode, trendCode));

    assertThat(night()).isEqualTo(jobCode);
    assertThat(shell.read("subjects"))
        .isEqualTo(subject.isEmpty() ? "" : "etcd-bench: " + subject + "\n");
    assertThat(shell.calls()).noneMatch(call -> call.contains("--last"));
    shell.calls().forEach(call -> DocsTest.commandLine().parseArgs(call.split(" ", -1)));
  }

  @ParameterizedTest
  @ValueSource(ints = {ExitCode.REGRESSION, ExitCode.INCONCLUSIVE})
  void aTargetThatIsNotMetEndsEvenTheFirstNightWithAMail(int code) throws Exception {
    shell.launcher("exit " + code);

    assertThat(night()).isEqualTo(code);
    assertThat(shell.read("subjects")).hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "1.1, 10"})
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  @QuickSystemTest
  void theFirstPairDecidesAndWritesItsReports(double cpu, int code) throws Exception {
    LatestLink.pointTo(
        KeptResults.keepAll(shell.measured(), new PairSamples().add(1, cpu).results()));
    shell
        .set("REFERENCE", "old")
        .set("UNDER_TEST", "--etcd new")
        .launcher(shell.replay(code) + JobShell.product());

    assertThat(night()).isEqualTo(code);
    assertThat(shell.read("reports/gate.xml")).contains("20260101T020000Z-regression-a");
    assertThat(shell.read("reports/trend.html")).contains("Trend of 1 pair");
    assertThat(shell.read("subjects")).hasLineCount(code == 0 ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 1, 1, PASS, 0",
    "0, 1, 1.2, REGRESSION, 1",
    "10, 1, 1.2, REGRESSION, 1",
    "10, 5, 1.2, REGRESSION, 1"
  })
  @QuickSystemTest
  void thePageAndTheMailGiveOneVerdictAndCountAndNameTonightsBuild(
      int goodNights, int nights, double cpu, String verdict, int regressions) throws Exception {
    int code = regressions == 0 ? ExitCode.OK : ExitCode.REGRESSION;
    List<BenchResult> all = new PairSamples().add(goodNights, 1).add(nights, cpu).results();
    LatestLink.pointTo(KeptResults.keepAll(shell.measured(), all));
    shell
        .set("REFERENCE", "old")
        .set("UNDER_TEST", "--etcd new")
        .launcher(shell.replay(code) + JobShell.product());

    assertThat(night()).isEqualTo(code);

    String mail = shell.read("reports/last.txt");
    String page = shell.read("reports/trend.html");
    String count = mail.lines().findFirst().orElseThrow().substring(verdict.length() + 2);
    String build = "commit " + PairSamples.commit(goodNights + nights);
    assertThat(mail).startsWith(verdict).contains(build).doesNotContain("BEHIND", "WAIT");
    assertThat(mail.lines().filter(line -> line.endsWith("  worse"))).hasSize(regressions);
    assertThat(count).startsWith(regressions == 0 ? "no regression" : regressions + " of ");
    assertThat(mail.contains("\nWORSE")).isEqualTo(nights > 1);
    assertThat(page)
        .contains(">" + verdict + "<", build, "limit 4%")
        .containsIgnoringCase(count)
        .doesNotContain(">BEHIND<", ">WAIT<");
  }

  @Test
  void theMailOfABuildThatDoesNotStartHasOnlyTonightsLog() throws Exception {
    Path earlier =
        Files.createDirectories(
            directory.resolve("results/pairs/20260101T020000Z-regression-b/members"));
    Files.setLastModifiedTime(
        Files.writeString(earlier.resolve("m1.log"), "earlier panic"), FileTime.fromMillis(0));
    shell
        .set("REFERENCE", "old")
        .set("UNDER_TEST", "--etcd new")
        .launcher(
            """
            logs=results/pairs/20260102T020000Z-regression-b/members
            mkdir -p $logs && echo 'new panic' >$logs/m1.log && touch -d '1 minute' $logs/m1.log
            exit 1""");

    assertThat(night()).isEqualTo(ExitCode.FAILED);
    assertThat(shell.read("mails")).contains("new panic").doesNotContain("earlier panic");
  }

  @Test
  void thePullRequestScriptExitsWithTwoIfThereIsNoMergeBase() throws Exception {
    shell.program("tools/git", "exit 1");

    assertThat(sample("pull-request.sh", "origin/main 2>advice")).isEqualTo(ExitCode.USAGE);
    assertThat(shell.read("advice")).contains("fetch-depth: 0");
  }

  @ParameterizedTest
  @CsvSource({"'', go1.22.7, true", "GOTOOLCHAIN=go1.24.1, go1.24.1, false"})
  void aPullRequestThatChangesGoIsMeasuredWithThatChangeAndSaysSo(
      String choice, String baseGo, boolean noted) throws Exception {
    shell.program("tools/git", "[ \"$2\" != add ] || echo 1.22.7 >\"$5/.go-version\"");
    Files.writeString(directory.resolve(".go-version"), "1.24.1\n");
    shell.set("TMPDIR", directory.toString()).goBuild(choice).launcher("exit 10");

    assertThat(sample("pull-request.sh", "origin/main 2>advice")).isEqualTo(ExitCode.REGRESSION);
    assertThat(shell.read("built").lines()).containsExactly(baseGo, "go1.24.1");
    assertThat(shell.read("advice").contains("GOTOOLCHAIN=go1.24.1")).isEqualTo(noted);
  }

  @Test
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
  @SystemTest
  void fiveNightsMakeTheBaselineAndTheSixthIsHeldAgainstThem() throws Exception {
    Path results = directory.resolve("results");
    assertThat(loopbackNight()).isZero();
    assertThat(directory.resolve("reports/gate.xml")).doesNotExist();

    BenchResult first = ResultStore.load(results.resolve("latest"));
    for (int night = 2; night <= NIGHTS_BEFORE; night++) {
      KeptResults.keep(results, "2026-01-0" + night + "T02:00:00Z", first);
    }
    assertThat(loopbackNight()).isZero();
    assertThat(Files.readString(directory.resolve("reports/last.txt")))
        .containsPattern("^(PASS|INCONCLUSIVE): ");
    assertThat(Files.readString(directory.resolve("reports/gate.xml"))).contains("<testsuite");
  }

  @Test
  @Timeout(value = 300, unit = TimeUnit.SECONDS)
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
      assertThat(loopbackNight()).isEqualTo(1);
    } finally {
      other.destroy();
    }
    assertThat(directory.resolve("reports/last.txt")).doesNotExist();
  }

  @Test
  void aCopyOfLatestIsRefusedBeforeAnythingIsMeasured() throws Exception {
    Files.createDirectories(directory.resolve("results/latest"));

    assertThat(loopbackNight()).isEqualTo(1);
    assertThat(directory.resolve("reports/last.txt")).content().startsWith("Remove ");
  }

  /** Runs the nightly script without members, with a tolerance that absorbs machine noise. */
  private int loopbackNight() throws IOException, InterruptedException {
    Files.createDirectories(directory.resolve("results/reference"));
    shell
        .launcher(JobShell.product())
        .set("PROFILE", "quick")
        .set(
            "RUN_OPTIONS",
            "--driver loopback --runs 5 -p load=1/1 -p members=3 -p generator-warmup=0s"
                + " -p warmup.requests=1000 -p measurement.requests=2000")
        .set("GATE_OPTIONS", "--rows put --metrics qps --tolerance 900%");
    return night();
  }

  private int night() throws IOException, InterruptedException {
    return sample("nightly.sh", "");
  }

  private int sample(String name, String arguments) throws IOException, InterruptedException {
    return shell
        .set("SCRIPT", JobShell.SAMPLES.resolve(name).toString())
        .run("PATH=$PWD/tools:$PATH sh \"$SCRIPT\" " + arguments);
  }
}
