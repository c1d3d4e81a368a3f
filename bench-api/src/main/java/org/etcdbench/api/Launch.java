package org.etcdbench.api;

import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.profile.Problem;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.Time;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.RunOptions;
import org.etcdbench.runner.RunOutcome;
import org.etcdbench.runner.RunRefusedException;
import org.etcdbench.runner.Runner;

/**
 * One call of a {@link Bench}, ready to be planned and run.
 *
 * @param failures receives what the custom code of these options throws
 * @param settings what the options were made from
 */
record Launch(
    RunOptions options, Experiment experiment, CodeFailures failures, BenchSettings settings) {
  /** Sees the plan before anything is started or written. It refuses the plan by throwing. */
  interface Check {
    Check NONE = (launch, runner) -> {};

    void accept(Launch launch, Runner runner);

    default Check andThen(Check next) {
      return (launch, runner) -> {
        accept(launch, runner);
        next.accept(launch, runner);
      };
    }
  }

  /**
   * Checks the settings, and translates them for the runner.
   *
   * @throws IllegalArgumentException if the method does not support them
   */
  static Launch of(BenchSettings given, RunMethod method, Experiment experiment) {
    method.requireSupported(given);
    BenchSettings settings = method.withDefaults(given);
    CodeFailures failures = new CodeFailures();
    RunOptions options =
        new RunOptions(
            settings.runProfile(),
            settings.placement().site(),
            settings.placement().results(),
            settings.placement().worker(),
            settings.hasCustomCode() ? Optional.of(settings.ownFor(failures)) : Optional.empty(),
            List.of(),
            System.getenv(),
            Time.SYSTEM,
            Optional.empty(),
            settings.placement().allowOtherEtcd(),
            /* dryRun= */ false);
    return new Launch(options, experiment, failures, settings);
  }

  Runner prepare() throws ClusterException, InterruptedException {
    LibraryCheck.requireDrivers();
    if (options.results().isPresent()) {
      LibraryCheck.requireSaving();
    }
    if (options.ownTests().isPresent()) {
      LibraryCheck.requireJetcd();
    }
    Runner runner = plan();
    if (runner.preview().plans().stream()
        .anyMatch(plan -> plan.drivers().contains(DriverKind.JETCD))) {
      LibraryCheck.requireJetcd();
    }
    return runner;
  }

  private Runner plan() throws ClusterException, InterruptedException {
    try {
      return settings.pprof()
          ? Runner.prepareWithPprof(options, experiment, new LogListener()::progress)
          : Runner.prepare(options, experiment, new LogListener()::progress);
    } catch (RunRefusedException e) {
      throw e.withMessage(e.message(this::describe));
    }
  }

  /** Names the method that set a value, where a problem names {@code -p}. */
  private String describe(Problem problem) {
    return problem
        .place()
        .override()
        .filter(options.profile().overrides()::contains)
        .map(
            given ->
                ProgramHints.call(settings.method(given.key()).orElse("set"), given)
                    + ": "
                    + problem.what())
        .orElse(problem.toString());
  }

  /** Returns one result for each plan. */
  List<Result> run(Check check) {
    LogListener listener = new LogListener();
    List<RunOutcome> outcomes =
        BenchException.unchecked(
            () -> {
              Runner runner = prepare();
              check.accept(this, runner);
              runner.preview().notice().forEach(listener::progress);
              runner.preview().warnings().forEach(listener::warning);
              return runner.run(listener);
            });
    outcomes.forEach(outcome -> BenchException.requireComplete(outcome, failures));
    outcomes.forEach(outcome -> listener.logWarnings(outcome.result()));
    return outcomes.stream()
        .map(outcome -> new Result(outcome.result(), outcome.directory(), failures))
        .toList();
  }
}
