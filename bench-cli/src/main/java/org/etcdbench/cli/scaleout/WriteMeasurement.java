package org.etcdbench.cli.scaleout;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Invocations;
import org.etcdbench.cli.console.Screen;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.ProfileNames;
import org.etcdbench.cli.run.ChosenProfile;
import org.etcdbench.cli.run.ClusterOptions;
import org.etcdbench.cli.run.CommandListener;
import org.etcdbench.cli.run.ExistingOptions;
import org.etcdbench.cli.run.ProfileOptions;
import org.etcdbench.cli.run.RunSession;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.InvocationError;
import org.etcdbench.report.format.Outcome;
import org.etcdbench.report.scaleout.SpreadWrites;
import org.etcdbench.report.summary.EarlyStop;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.util.Results;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.RunOutcome;
import org.etcdbench.runner.Runner;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The options with which {@code predict} measures an existing cluster, and that measurement. */
final class WriteMeasurement {

  @Mixin private ExistingOptions existing = new ExistingOptions();
  @Mixin private ProfileOptions options;
  @Spec private CommandSpec own;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Whether there is a cluster to measure. */
  boolean given() {
    return existing.given();
  }

  /** Refuses the options of a measurement that does not take place. */
  void check() {
    ParseResult parsed = command.commandLine().getParseResult();
    for (OptionSpec option : own.options()) {
      if (!given() && parsed.hasMatchedOption(option.longestName())) {
        throw new UsageException(option.longestName() + " requires --endpoints");
      }
    }
    existing.check(false);
  }

  /**
   * Measures all members, and saves the result.
   *
   * @param voters receives the voting members' names before any load, and may refuse them
   * @param then continues with a usable result and its directory, and returns the exit code
   */
  int run(Surroundings surroundings, Consumer<List<String>> voters, Continuation then)
      throws ClusterException, InterruptedException {
    existing.useAllMembers();
    ClusterOptions cluster = new ClusterOptions(existing);
    ChosenProfile profile =
        new ChosenProfile(
            BuiltInProfiles.file(ProfileNames.WRITES).orElseThrow(),
            Stream.concat(options.overrides().stream(), spread().stream()).toList());
    profile.set(cluster);
    RunSession session = new RunSession(surroundings, cluster, command, options.out());
    Runner runner =
        session.prepare(
            profile.read(),
            new Experiment.Run(),
            cluster.etcd(),
            !cluster.safety().saturate(),
            asRun());
    voters.accept(runner.existingVoters());
    session.announce(runner);
    runner.busyMachineWarning().ifPresent(session.messages()::warning);
    session.confirm(runner);
    RunOutcome outcome =
        session.run(runner, CommandListener.of(session, session.progress(runner))).get(0);
    outcome.directory().ifPresent(saved -> session.messages().notice("Result: " + saved));
    int code = code(outcome.result());
    if (code == ExitCode.OK && outcome.directory().isPresent()) {
      InvocationError.stealWarning(List.of(outcome.result()))
          .ifPresent(session.messages()::warning);
      if (!outcome.result().valid()) {
        session
            .messages()
            .warning(
                "the test over all members is invalid, so compare cannot use it; measure again before the change");
      }
      code = then.with(outcome.result(), outcome.directory().get());
    } else if (outcome.directory().isPresent()
        && CompletedRuns.shortenedTest(outcome.result()).isPresent()) {
      continueAfterStop(
          outcome.result(), outcome.directory().get(), then, session, surroundings.screen());
    } else if (outcome.measured()) {
      // the summary says why the measurement is unusable, and how to repeat it
      SummaryOutput output = new SummaryOutput(surroundings.screen(), session.err());
      Summary summary = suggestingThisCommand(outcome.result());
      List<Path> saved = outcome.directory().stream().toList();
      output.print(SummaryView.of(output.runnable(summary, List.of(outcome.result()), saved)));
    }
    return session.end(outcome, code);
  }

  /** Predicts from the completed runs. The exit code remains that of the stop. */
  private void continueAfterStop(
      BenchResult result, Path directory, Continuation then, RunSession session, Screen screen)
      throws ClusterException, InterruptedException {
    try {
      then.with(result, directory);
    } catch (UsageException e) {
      session.messages().warning(String.valueOf(e.getMessage()));
    }
    Standing standing = suggestingThisCommand(result).standing();
    session.say(standing.reason());
    Optional.ofNullable(standing.suggestion())
        .ifPresent(
            next -> session.say("For a reliable prediction, run: " + next.text(screen.program())));
  }

  /** The override for writes over all members; empty unless the load is the gentle one. */
  private Optional<String> spread() {
    boolean overruled =
        options.overrides().stream()
            .anyMatch(
                override -> SpreadWrites.OVERRULED_BY.contains(override.split("=", 2)[0].strip()));
    return overruled || existing.safety().saturate()
        ? Optional.empty()
        : Optional.of(SpreadWrites.KEY + "=" + SpreadWrites.VALUE);
  }

  /**
   * A prediction needs the mean latency of writes to the leader, which a valid run on a busy
   * machine may withhold. It does not need the test over all members.
   */
  private static int code(BenchResult result) {
    boolean stopped =
        result.scenarios().stream()
            .flatMap(Results::findings)
            .anyMatch(finding -> finding.code() == Finding.Code.PROBE_LATENCY);
    if (stopped || result.status() != BenchResult.Status.COMPLETE) {
      return ExitCode.of(Outcome.ofMeasurement(result));
    }
    List<Verdict> needed =
        result.scenarios().stream()
            .filter(row -> !row.scenario().target().equals(Target.ALL))
            .map(ScenarioResult::verdict)
            .toList();
    boolean usable =
        needed.stream().allMatch(Verdict::valid)
            && !needed.stream().allMatch(verdict -> verdict.withholds(Slo.Figure.MEAN));
    return usable || needed.isEmpty() ? ExitCode.OK : ExitCode.INVALID;
  }

  /** The result records a {@code run} command, which would measure again but predict nothing. */
  private Summary suggestingThisCommand(BenchResult result) {
    Summary summary = Summary.of(result);
    ResultCommand given = ResultCommand.stored(Invocations.of(command));
    ResultCommand next =
        new EarlyStop(result)
            .higherLimit()
            .map(limit -> given.withoutOverrides("stop-if").with("--stop-if", limit))
            .orElse(given);
    return summary.standing().command().isEmpty() ? summary : summary.suggesting(next);
  }

  /** The {@code run} command that makes the same measurement. */
  private Invocation asRun() {
    Invocation given = Invocations.of(command);
    Stream<Invocation.Argument> options =
        given.arguments().stream()
            .filter(one -> own.optionsMap().containsKey(String.valueOf(one.option())));
    return new Invocation(
        "run",
        Stream.of(
                Stream.of(new Invocation.Argument(null, ProfileNames.WRITES)),
                options,
                spread().stream().map(override -> new Invocation.Argument("-p", override)),
                Stream.of(new Invocation.Argument("--cluster-members", null)))
            .flatMap(Function.identity())
            .distinct()
            .toList(),
        given.inputFiles());
  }

  /** The step after a successful measurement. */
  @FunctionalInterface
  interface Continuation {
    /** Returns the exit code. */
    int with(BenchResult result, Path directory) throws ClusterException, InterruptedException;
  }
}
