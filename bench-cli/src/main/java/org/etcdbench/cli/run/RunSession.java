package org.etcdbench.cli.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.Confirmation;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.Invocations;
import org.etcdbench.cli.console.LiveDisplay;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.TypedCommand;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.EtcdOptions;
import org.etcdbench.cli.options.ProfileNames;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.report.summary.ReliableResult;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.Fork;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.runner.RunOptions;
import org.etcdbench.runner.RunOutcome;
import org.etcdbench.runner.RunProfile;
import org.etcdbench.runner.Runner;
import org.etcdbench.runner.RunnerListener;
import org.etcdbench.runner.Site;
import picocli.CommandLine.Model.CommandSpec;

/** Hands a command's options to the {@link Runner}, and prints its notices. */
public record RunSession(
    Surroundings surroundings, ClusterOptions cluster, CommandSpec command, Path results) {
  /** The profiles with which people measure before and after a scale-out. */
  private static final Set<String> BEFORE_AND_AFTER =
      Set.of(ProfileNames.WRITES, ProfileNames.TABLE);

  /**
   * Plans an experiment.
   *
   * @param etcd selects the binary for managed members
   * @param gentle whether to reduce the profile's load on an existing cluster
   */
  public Runner prepare(RunProfile profile, Experiment experiment, EtcdOptions etcd, boolean gentle)
      throws ClusterException, InterruptedException {
    return prepare(profile, experiment, etcd, gentle, Invocations.of(command));
  }

  /** Plans an experiment whose result records another command, with which it can be repeated. */
  public Runner prepare(
      RunProfile profile,
      Experiment experiment,
      EtcdOptions etcd,
      boolean gentle,
      Invocation invocation)
      throws ClusterException, InterruptedException {
    RunOptions options =
        new RunOptions(
            profile,
            cluster.site(etcd, gentle, surroundings),
            Optional.of(results),
            cluster.workers().worker(surroundings.environment()),
            Optional.empty(),
            thisCommand(),
            surroundings.environment(),
            surroundings.time(),
            Optional.of(invocation),
            cluster.allowOtherEtcd(),
            command.commandLine().getParseResult().matchedOptionValue("--dry-run", false));
    Runner runner =
        command.commandLine().getParseResult().matchedOptionValue(RunCommand.PPROF, false)
            ? Runner.prepareWithPprof(options, experiment, this::say)
            : Runner.prepare(options, experiment, this::say);
    for (Plan plan : runner.preview().plans()) {
      cluster.check(plan.drivers());
      cluster.check(plan.machine());
    }
    return runner;
  }

  /** Returns the command line that relaunches this JVM with the same options and arguments. */
  private List<String> thisCommand() {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
    words.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    words.addAll(
        List.of("-cp", System.getProperty("java.class.path", ""), "org.etcdbench.cli.Main"));
    words.addAll(command.root().commandLine().getParseResult().originalArgs());
    return words;
  }

  /** Resolves each variant's site, and its profile from its overrides. */
  public List<Experiment.Compare.Variant> compared(
      List<Variant> variants, Function<List<String>, RunProfile> profiles) {
    List<Experiment.Compare.Variant> compared = new ArrayList<>();
    for (Variant one : variants) {
      RunProfile profile = profiles.apply(one.overrides());
      Site site = cluster.site(one.etcd(), false, surroundings);
      compared.add(new Experiment.Compare.Variant(one.suffix(), profile, site));
    }
    return List.copyOf(compared);
  }

  public PrintWriter err() {
    return command.commandLine().getErr();
  }

  public Messages messages() {
    return Messages.of(command);
  }

  /** Prints a line of progress. */
  public void say(String line) {
    messages().progress(line);
  }

  /** Prints what will happen to an existing cluster or to hosts, also with {@code --quiet}. */
  public void announce(Runner runner) {
    runner.preview().notice().forEach(messages()::notice);
    runner.preview().warnings().forEach(messages()::warning);
    Plan plan = runner.preview().plan();
    boolean compared = Set.of("run", "benchmark", "predict").contains(command.name());
    // the plan of a resumed result has only the runs that are added
    boolean resumes =
        Stream.ofNullable(command.findOption("--resume")).anyMatch(one -> one.getValue() != null);
    if (cluster.existing()
        && compared
        && !resumes
        && BEFORE_AND_AFTER.contains(plan.source().name())) {
      say(
          "This measurement cannot be repeated after a change of membership. "
              + adviceForComparison(plan));
    }
  }

  private String adviceForComparison(Plan plan) {
    String option = command.findOption("--runs") == null ? "-p runs=" : "--runs=";
    return plan.runs() < ReliableResult.MIN_RUNS
        ? "To compare with it then, use " + option + ReliableResult.MIN_RUNS + " now"
        : "To compare with it then, keep its result";
  }

  /** Asks before writing to an existing cluster or to hosts, unless there is {@code --yes}. */
  public void confirm(Runner runner) throws InterruptedException {
    if (obtainConsent(runner)) {
      return;
    }
    if (!runner.preview().notice().isEmpty() && !cluster.safety().yes()) {
      requireNotDeclined(surroundings.confirmation().ask("Start?", false));
    }
  }

  /**
   * Asks before a heavy load on a cluster in use, and returns whether it did.
   *
   * @throws UsageException if there is no terminal to ask
   */
  public boolean obtainConsent(Runner runner) throws InterruptedException {
    Optional<String> reason = runner.consent().missing();
    if (reason.isEmpty()) {
      return false;
    }
    // the question may be all that reaches the terminal
    String question = "WARNING: " + Secrets.hiddenInMessage(reason.get()) + ".\nStart?";
    Confirmation.Answer answer = surroundings.confirmation().ask(question, true);
    if (answer == Confirmation.Answer.NO_TERMINAL) {
      throw new UsageException(
          reason.get()
              + "; nothing was written. To send this load anyway, run:\n  "
              + TypedCommand.with("--yes", command, surroundings.screen().program()));
    }
    requireNotDeclined(answer);
    runner.consent().give();
    return true;
  }

  private void requireNotDeclined(Confirmation.Answer answer) {
    if (answer == Confirmation.Answer.NO) {
      throw new FailedException(
          "cancelled; nothing was written to the " + (cluster.existing() ? "cluster" : "hosts"),
          null);
    }
  }

  private Optional<LiveDisplay> display() {
    // only the first worker knows the progress
    return CommandOutput.display(command, surroundings.screen())
        .filter(any -> !cluster.workers().isSecondary(surroundings.environment()));
  }

  /** Creates the progress for a live display, which {@link #run} erases; empty without one. */
  public Optional<LiveStatus> liveStatus() {
    return display().map(LiveStatus::new);
  }

  /** Creates the progress of an experiment with a single plan. */
  public RunProgress progress(Runner runner) {
    return progress(runner, List.of(""));
  }

  /** Creates the progress of an experiment whose plans have these names. */
  RunProgress progress(Runner runner, List<String> variants) {
    int before = Fork.of(surroundings.environment()).map(fork -> fork.repetition() - 1).orElse(0);
    List<RunTally> tallies =
        RunTally.of(runner.preview().plans(), cluster.existing(), before, surroundings.time());
    return new RunProgress(messages(), liveStatus(), tallies, variants, surroundings.time());
  }

  /** Runs the experiment; the list is empty on a worker other than the first. */
  public List<RunOutcome> run(Runner runner, RunnerListener listener)
      throws ClusterException, InterruptedException {
    try {
      return runner.run(listener);
    } catch (IOException e) {
      throw new FailedException(ResultFiles.notSaved(e), e);
    } finally {
      display().ifPresent(LiveDisplay::erase);
    }
  }

  /** Prints any errors and returns the exit code, adjusted for files that could not be saved. */
  public int end(RunOutcome outcome, int code) {
    outcome.saveErrors().forEach(err()::println);
    outcome.failure().ifPresent(err()::println);
    if (!outcome.measured() && outcome.failure().isEmpty()) {
      err().println("interrupted before anything was measured");
    }
    boolean lost = outcome.measured() && outcome.directory().isEmpty();
    return lost || (code == ExitCode.OK && !outcome.saveErrors().isEmpty())
        ? ExitCode.FAILED
        : code;
  }
}
