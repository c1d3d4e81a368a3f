package org.etcdbench.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.etcdbench.cli.Repo;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.TestTerminal;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult.Kind;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunProgressTest {
  private static final Pattern LEFT = Pattern.compile("(\\d\\d:\\d\\d:\\d\\d) left");
  private static final String TWO_RUNS = "runs: 2\nscenarios: [{ operation: put }]";
  private static final String LONG_RUNS =
      "warmup: { iterations: 0 }\nmeasurement: { iterations: 1, time: 60s }\n";

  private final ManualTime time = new ManualTime();
  private final TestTerminal terminal = new TestTerminal(80, 12);
  private final StringWriter pipe = new StringWriter();

  private static Plan plan(String text) throws ProfileException {
    return Profiles.parse("p.yaml", "generator-warmup: 0s\n" + text, List.of(), MemberNames.ours());
  }

  private static Plan quick() throws ProfileException {
    return Profiles.parse(
        "quick", BuiltInProfiles.text("quick").orElseThrow(), List.of(), MemberNames.ours());
  }

  private RunProgress onTerminal(Plan plan, String... variants) {
    return new RunProgress(
        new Messages(terminal.streams().err(), false),
        Optional.ofNullable(terminal.screen().display()).map(LiveStatus::new),
        RunTally.of(Collections.nCopies(variants.length, plan), false, 0, time),
        List.of(variants),
        time);
  }

  private RunListener onTerminal(Plan plan) {
    return onTerminal(plan, "").listeners().get(0);
  }

  private List<RunListener> toPipe(Plan plan, int repetitionsBefore, String... variants) {
    List<RunTally> tallies =
        RunTally.of(Collections.nCopies(variants.length, plan), false, repetitionsBefore, time);
    return new RunProgress(
            new Messages(new PrintWriter(pipe), false),
            Optional.empty(),
            tallies,
            List.of(variants),
            time)
        .listeners();
  }

  private static BenchResult end(RunListener listener, Scenario test, Finding... findings) {
    Scenario sample = ResultSamples.put(test.members());
    RunResult run = new ResultSamples().run(sample, 1, 2, 0, findings);
    BenchResult soFar = new ResultSamples().row(sample, List.of(run)).build();
    listener.runEnded(test, run, soFar);
    return soFar;
  }

  private static List<Integer> secondsLeft(String text) {
    return LEFT.matcher(text)
        .results()
        .map(found -> LocalTime.parse(found.group(1)).toSecondOfDay())
        .toList();
  }

  /** Lets time pass, and returns the clock on the screen after each second. */
  private List<Integer> watch(long seconds) {
    List<Integer> shown = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      time.advance(Duration.ofSeconds(1));
      terminal.tick();
      shown.addAll(secondsLeft(String.join("\n", terminal.rows())));
    }
    return shown;
  }

  private static void assertCountsDown(List<Integer> shown, int seconds) {
    assertThat(shown)
        .isEqualTo(IntStream.range(0, seconds).mapToObj(i -> shown.get(0) - i).toList());
  }

  @Test
  void printsOneLinePerRunWithoutATerminal() throws ProfileException {
    Plan plan = plan(TWO_RUNS);
    RunListener progress = toPipe(plan, 0, "").get(0);

    progress.runStarted(plan.scenarios().get(0), 1, 1, 2);
    end(progress, plan.scenarios().get(0));

    assertThat(pipe.toString())
        .matches(
            "# 1/2, \\d\\d:\\d\\d:\\d\\d left: writes to the leader with 1 client: \\d+ requests/s,"
                + " p99 \\d\\.\\d ms\n");
  }

  @Test
  void countsWhatOtherProcessesHaveDone() throws ProfileException {
    Plan plan = plan(TWO_RUNS);
    RunListener second = toPipe(plan, 1, "").get(0);

    second.runStarted(plan.scenarios().get(0), 2, 1, 1);
    end(second, plan.scenarios().get(0));

    assertThat(pipe.toString()).startsWith("# 2/2, ");
  }

  @ParameterizedTest
  @ValueSource(ints = {68, 92})
  void countsExtraRunsWhetherOrNotTheyReplaceMeasuredRuns(int total) throws ProfileException {
    Scenario test = quick().scenarios().get(0);
    RunListener progress = toPipe(quick(), 0, "").get(0);

    progress.oneCpuRunStarted(test, 1, 1, total);
    end(progress, test);

    assertThat(pipe.toString()).startsWith("# 1/" + total + ", ");
  }

  @Test
  void keepsWhatInvalidatesARunButNotTheRunsOnATerminal() throws ProfileException {
    Plan plan = plan(TWO_RUNS);
    RunListener progress = onTerminal(plan);

    progress.runStarted(plan.scenarios().get(0), 1, 1, 2);
    progress.otherClients("waited 1 ms");
    end(
        progress,
        plan.scenarios().get(0),
        new Finding(Finding.Code.MEMBER_LOST, "m2 does not answer"),
        new Finding(Finding.Code.INTERRUPTED, "the run was interrupted"));

    assertThat(terminal.rows()).containsExactly("# INVALID MEMBER_LOST: m2 does not answer");
  }

  @Test
  void theClockFallsEverySecondWithinALongRun() throws ProfileException {
    Plan plan = plan(LONG_RUNS + TWO_RUNS);
    Scenario test = plan.scenarios().get(0);
    RunListener progress = onTerminal(plan);

    progress.runStarted(test, 1, 1, 2);
    progress.iterationStarted(test, Kind.MEASUREMENT, 1);
    List<Integer> shown = watch(60);

    assertCountsDown(shown, 60);
    assertThat(shown.get(0)).isEqualTo(Estimate.of(plan).toSeconds() - 1);
  }

  @Test
  void aSlowRunDoesNotUseUpTheTimeOfTheRunsAfterIt() throws ProfileException {
    Plan plan = plan(LONG_RUNS + TWO_RUNS);
    onTerminal(plan).runStarted(plan.scenarios().get(0), 1, 1, 2);

    assertThat(watch(300)).hasSize(300).allMatch(seconds -> seconds > 50);
  }

  @Test
  void theClockCountsUpOnceTheLastRunIsOverdue() throws ProfileException {
    Plan plan = plan(LONG_RUNS + "runs: 1\nscenarios: [{ operation: put }]");
    onTerminal(plan).runStarted(plan.scenarios().get(0), 1, 1, 1);

    time.advance(Estimate.of(plan).plusSeconds(42));
    terminal.tick();

    assertThat(terminal.rows().get(1)).startsWith("00:00:42 ").doesNotContain("left");
  }

  @Test
  void aSlowStartDoesNotShortenTheTimeOfTheMeasurement() throws ProfileException {
    Plan plan = plan(LONG_RUNS + "runs: 1\nscenarios: [{ operation: put }]");
    RunListener progress = onTerminal(plan);
    progress.runStarted(plan.scenarios().get(0), 1, 1, 1);
    watch(45);

    progress.iterationStarted(plan.scenarios().get(0), Kind.MEASUREMENT, 1);

    assertThat(watch(2)).containsExactly(59, 58);
  }

  @Test
  void variantsThatTakeTurnsShareOneClock() throws ProfileException {
    Plan plan = plan(LONG_RUNS + TWO_RUNS);
    Scenario test = plan.scenarios().get(0);
    List<RunListener> variants = onTerminal(plan, "a", "b").listeners();
    long seconds = Estimate.ofRun(test).toSeconds();

    List<Integer> shown = new ArrayList<>();
    int[] turns = {0, 1, 1, 0};
    for (int turn = 0; turn < turns.length; turn++) {
      RunListener variant = variants.get(turns[turn]);
      variant.runStarted(test, turn / 2 + 1, turn / 2 + 1, 2);
      shown.addAll(watch(seconds));
      assertThat(terminal.rows().get(1)).contains((turn + 1) + " of 4");
      end(variant, test);
    }

    assertCountsDown(shown, (int) (4 * seconds));
    assertThat(shown.get(shown.size() - 1)).isLessThanOrEqualTo(3);
  }

  @Test
  void aRunThatIsReportedLateDoesNotSlowThePace() throws ProfileException {
    Plan plan = plan(LONG_RUNS + "pairing: side-by-side\n" + TWO_RUNS);
    Scenario test = plan.scenarios().get(0);
    List<RunListener> variants = toPipe(plan, 0, "a", "b");

    for (int run = 1; run <= 2; run++) {
      variants.get(0).simultaneousRuns(List.of(test, test));
      variants.get(0).runStarted(test, run, run, 2);
      time.advance(Estimate.ofRun(test));
      end(variants.get(0), test);
      variants.get(1).runStarted(test, run, run, 2);
      end(variants.get(1), test);
    }

    assertThat(secondsLeft(pipe.toString())).containsExactly(125, 63, 63, 0);
  }

  @Test
  void sizesThatMustTakeTurnsEachGetTheirOwnTime() throws ProfileException {
    Plan plan =
        plan(
            LONG_RUNS
                + "members: [3, 5, 7]\nruns: 5\nscenarios: [{ operation: put, load: 50/50 }]");
    RunListener progress = toPipe(plan, 0, "").get(0);

    for (int run = 0; run < 2; run++) {
      progress.runStarted(plan.scenarios().get(run), 1, run + 1, 15);
      end(progress, plan.scenarios().get(run));
    }

    assertThat(secondsLeft(pipe.toString()).get(1)).isBetween(14 * 60, 14 * 65);
  }

  @Test
  void namesThePhaseOfALoadAsTimePasses() throws ProfileException {
    Plan plan =
        plan(
            """
            runs: 1
            scenarios:
              - operation: put
                phases: [{ name: calm, rate: 10, time: 20s }, { name: storm, rate: 90, time: 20s }]
            """);
    RunListener progress = onTerminal(plan);
    progress.runStarted(plan.scenarios().get(0), 1, 1, 1);
    progress.iterationStarted(plan.scenarios().get(0), Kind.MEASUREMENT, 1);

    watch(19);
    assertThat(terminal.rows().get(1)).contains("1 of 2", "calm");
    watch(1);
    assertThat(terminal.rows().get(1)).contains("2 of 2", "storm");
  }

  @Test
  void aFixedNumberOfRequestsIsTimedByItsOwnRate() throws ProfileException {
    Plan plan =
        plan(
            "runs: 1\nmeasurement: { iterations: 1, requests: 1000 }\nscenarios: [{ operation: put }]");
    Scenario test = plan.scenarios().get(0);
    RunProgress progress = onTerminal(plan, "");
    progress.countRequests();
    RunListener listener = progress.listeners().get(0);
    listener.runStarted(test, 1, 1, 1);
    listener.iterationStarted(test, Kind.MEASUREMENT, 1);
    RequestListener requests = listener.requests(test, Kind.MEASUREMENT);

    IntStream.range(0, 100).forEach(i -> requests.recorded(0, Outcome.OK, 1));

    assertThat(watch(10)).endsWith(90);
    assertThat(terminal.rows().get(1)).contains("100 of 1,000");
  }

  @Test
  void showsTheEstimateOfTheFirstExtraRunsWithoutAnIntervalOrAVerdict() throws Exception {
    RunListener progress = onTerminal(quick());
    progress.oneCpuRunStarted(quick().scenarios().get(0), 1, 1, 68);

    progress.firstOneCpuRunsEnded(firstExtraRunsOfQuick());

    assertThat(terminal.rows().get(1)).startsWith("PRELIMINARY ").contains("estimate", "1 of 5");
    assertThat(terminal.rows().subList(2, 6))
        .allMatch(row -> row.matches(" +[A-Za-z ]+ throughput [-+][\\d.]+%"));
  }

  private static BenchResult firstExtraRunsOfQuick() throws IOException {
    BenchResult stored =
        ResultStore.load(
            Repo.list(Repo.root().resolve("results/reference")).stream()
                .filter(path -> path.toString().endsWith("-quick"))
                .findFirst()
                .orElseThrow());
    List<ScenarioResult> rows =
        stored.withFirstRuns(1).scenarios().stream()
            .filter(row -> row.onOneCpu() != null)
            .map(
                row ->
                    new ScenarioResult(
                        row.scenario(),
                        List.of(),
                        new Verdict(List.of()),
                        null,
                        null,
                        row.onOneCpu()))
            .toList();
    return RecordBuilder.copyOf(stored)
        .with(BenchResult::status, BenchResult.Status.PARTIAL)
        .with(BenchResult::scenarios, rows)
        .build();
  }

  @Test
  void comparesVariantsOnlyWhenAllHaveFinishedTheRepetition() throws ProfileException {
    Plan plan = plan(TWO_RUNS);
    List<RunListener> variants = onTerminal(plan, "a", "b").listeners();
    Scenario sample = ResultSamples.put(3);
    variants.get(0).runStarted(plan.scenarios().get(0), 1, 1, 2);

    variants.get(1).repetitionEnded(1, new ResultSamples().row(sample, 1, 8).build());
    assertThat(terminal.rows()).noneMatch(row -> row.startsWith("PRELIMINARY"));
    variants.get(0).repetitionEnded(1, new ResultSamples().row(sample, 1, 2).build());

    assertThat(String.join("\n", terminal.rows()))
        .containsSubsequence("PRELIMINARY", "1 of 2", "throughput -75%");
  }
}
