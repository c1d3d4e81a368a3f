package org.etcdbench.cli.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.etcdbench.cli.console.Screen;
import org.etcdbench.cli.console.StandardStreams;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult.Kind;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.text.BuiltInProfiles;
import org.etcdbench.core.time.ManualTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProgressLineTest {
  private final StringWriter err = new StringWriter();
  private Plan plan;
  private Scenario put;

  @BeforeEach
  void planTwoRunsOfAPut() throws ProfileException {
    String text = "runs: 2\ngenerator-warmup: 0s\nscenarios:\n  - operation: put\n";
    plan = Profiles.parse("p.yaml", text, List.of(), MemberNames.ours());
    put = plan.scenarios().get(0);
  }

  private void run(Screen screen, Finding... findings) {
    ProgressLine progress =
        new ProgressLine(new PrintWriter(err), screen, new ManualTime(), plan, 0);
    RunResult run = new ResultSamples().run(put, 1, 2, 0, findings);
    BenchResult soFar = new ResultSamples().row(put, List.of(run)).build();
    progress.runStarted(put, 1, 1, 2);
    progress.iterationStarted(put, Kind.WARMUP, 1);
    progress.iterationStarted(put, Kind.MEASUREMENT, 1);
    progress.runEnded(put, run, soFar);
    progress.erase();
  }

  @Test
  void printsOneLinePerRunWithoutATerminal() {
    run(Screen.NONE);

    assertThat(err.toString())
        .matches(
            "# 1/2, \\d\\d:\\d\\d:\\d\\d left: writes to the leader with 1 client: \\d+ requests/s,"
                + " p99 \\d\\.\\d ms\n");
  }

  @Test
  void countsWhatOtherProcessesHaveDone() {
    ProgressLine second =
        new ProgressLine(new PrintWriter(err), Screen.NONE, new ManualTime(), plan, 1);
    RunResult run = new ResultSamples().run(put, 2, 2, 0);

    second.runStarted(put, 2, 1, 1);
    second.runEnded(put, run, new ResultSamples().row(put, List.of(run)).build());

    assertThat(err.toString()).startsWith("# 2/2, ");
  }

  @ParameterizedTest
  @ValueSource(ints = {68, 92})
  void countsExtraRunsWhetherOrNotTheyReplaceMeasuredRuns(int total) throws ProfileException {
    Plan quick =
        Profiles.parse(
            "quick", BuiltInProfiles.text("quick").orElseThrow(), List.of(), MemberNames.ours());
    ProgressLine progress =
        new ProgressLine(new PrintWriter(err), Screen.NONE, new ManualTime(), quick, 0);
    RunResult run = new ResultSamples().run(put, 1, 2, 0);

    progress.oneCpuRunStarted(put, 1, 1, total);
    progress.runEnded(put, run, new ResultSamples().row(put, List.of(run)).build());

    assertThat(err.toString()).startsWith("# 1/" + total + ", ");
  }

  @Test
  void rewritesItsLineOnATerminalAndLeavesNothing() {
    run(new Screen(40, null, new PrintWriter(err)));

    assertThat(err.toString()).doesNotContain("\n").endsWith("\r\u001b[K");
    assertThat(err.toString().split("\r\u001b\\[K", -1))
        .hasSize(5)
        .allMatch(line -> line.length() < 40);
  }

  @Test
  void showsTheAnswerSoFarUntilThereIsABetterOne() {
    Screen terminal = new Screen(80, null, new PrintWriter(err));
    ProgressLine progress =
        new ProgressLine(new PrintWriter(err), terminal, new ManualTime(), plan, 0);
    RunResult run = new ResultSamples().run(put, 1, 2, 0);
    BenchResult soFar = new ResultSamples().row(put, List.of(run)).build();

    progress.repetitionEnded(1, soFar);
    String shown = err.toString();
    progress.repetitionEnded(2, soFar);
    progress.erase();

    assertThat(shown).contains("PRELIMINARY", "1 of 2 runs per test so far.", "Writes");
    long lines = shown.replace("\r\u001b[K", "").lines().count();
    assertThat(err.toString().substring(shown.length()))
        .isEqualTo("\r\u001b[K\u001b[" + lines + "A\r\u001b[J");
  }

  @Test
  void saysWhatInvalidatesARun() {
    run(Screen.NONE, new Finding(Finding.Code.MEMBER_LOST, "m2 does not answer"));

    assertThat(err.toString()).endsWith("# INVALID MEMBER_LOST: m2 does not answer\n");
  }

  @Test
  void readsTerminalCapabilitiesFromTheLauncher() {
    StandardStreams streams =
        new StandardStreams(
            new java.io.ByteArrayOutputStream(), new java.io.ByteArrayOutputStream());

    assertThat(Screen.of(Map.of(), streams)).isEqualTo(Screen.NONE);
    Screen both = Screen.of(Map.of(Screen.VARIABLE, "out err 132"), streams);
    assertThat(both.width()).isEqualTo(132);
    assertThat(both.coloured()).isNotNull();
    assertThat(both.live()).isNotNull();
    assertThat(Screen.of(Map.of(Screen.VARIABLE, "out err 0", "NO_COLOR", "1"), streams).coloured())
        .isNull();
    assertThat(Screen.of(Map.of(Screen.VARIABLE, " err"), streams).coloured()).isNull();
  }
}
