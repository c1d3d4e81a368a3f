package org.etcdbench.api;

import java.util.List;
import java.util.Optional;
import org.etcdbench.api.runner.Experiment;
import org.etcdbench.api.runner.RunOptions;
import org.etcdbench.api.runner.RunOutcome;
import org.etcdbench.api.runner.Runner;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.time.Time;

/**
 * One call of a {@link Bench}, ready to be planned and run.
 *
 * @param failures receives what the custom code of these options throws
 */
record Launch(RunOptions options, Experiment experiment, boolean pprof, CodeFailures failures) {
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
            Optional.empty());
    return new Launch(options, experiment, settings.pprof(), failures);
  }

  Runner prepare() throws ClusterException, InterruptedException {
    return pprof
        ? Runner.prepareWithPprof(options, experiment, new LogListener()::progress)
        : Runner.prepare(options, experiment, new LogListener()::progress);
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
