package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CliTest {

  @Test
  void printsItsVersionAndTheDateOfAKnownCommit() {
    CliRun run = CliRun.run("--version").endsWith(ExitCode.OK);

    assertThat(run.out())
        .matches(
            "etcd-bench \\S+( \\(commit [0-9a-f]{7,}\\)\\RCommit date: \\d{4}-\\d\\d-\\d\\d)?\\R");
    assertThat(run.err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run",
        "capture",
        "report",
        "compare",
        "gate",
        "trend",
        "import",
        "cluster",
        "preflight"
      })
  void printsItsVersionForEveryCommand(String command) {
    assertThat(CliRun.run(command, "--version").endsWith(ExitCode.OK).out())
        .isEqualTo(CliRun.run("--version").out());
  }

  @Test
  void namesTheCommandsWhenNoneIsGiven() {
    refuses(CliRun.run(), "No command given.", "\n  run ", "Try 'etcd-bench --help'.");
  }

  @Test
  void refusesAnUnknownCommandAndNamesTheNearest() {
    refuses(CliRun.run("reprot"), "'reprot'", "report", "Try 'etcd-bench --help'.");
  }

  @ParameterizedTest
  @CsvSource({"run,--driverr", "report,--formatt", "compare,--bi", "trend,--jsonn"})
  void refusesAnUnknownOptionOfACommand(String command, String option) {
    refuses(
        CliRun.run(command, "x", option),
        "Unknown option",
        "'" + option + "'",
        "Try 'etcd-bench " + command + " --help'.");
  }

  @ParameterizedTest
  @CsvSource({"run,PROFILE", "report,DIR", "compare,DIR", "trend,DIR", "import,FILE"})
  void namesTheParameterThatIsMissing(String command, String parameter) {
    refuses(CliRun.run(command), parameter, "Try 'etcd-bench " + command + " --help'.");
  }

  @ParameterizedTest
  @CsvSource({
    "run,-p,NAME=VALUE",
    "run,--runs,N",
    "run,--out,DIR",
    "run,--etcd,PATH",
    "report,--format,NAME",
    "compare,--by,KEY",
    "import,--from,NAME",
    "import,--name,NAME"
  })
  void namesTheOptionWhoseValueIsMissing(String command, String option, String value) {
    refuses(CliRun.run(command, "x", option), option, value);
  }

  @ParameterizedTest
  @CsvSource({"snapshot,diagnose FILE", "metrics,diagnose FILE", "health,cluster health"})
  void namesTheCommandForAWordThatDescribesItsTask(String word, String command) {
    refuses(CliRun.run(word), "./etcd-bench " + command);
  }

  @Test
  void refusesRunsThatAreNoNumber() {
    refuses(CliRun.run("run", "quick", "--runs", "many"), "--runs", "'many'");
  }

  private static void refuses(CliRun run, String... words) {
    run.endsWith(ExitCode.USAGE);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains(words);
  }

  @Test
  void aSignalWaitsForPredictBecauseItCanStartProbesOnHosts() {
    assertThat(
            Commands.needsCleanup(
                DocsTest.commandLine().parseArgs("predict", "result", "--hosts", "h1")))
        .isTrue();
    assertThat(Commands.needsCleanup(DocsTest.commandLine().parseArgs("logs"))).isFalse();
  }
}
