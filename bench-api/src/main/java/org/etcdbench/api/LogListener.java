package org.etcdbench.api;

import java.time.Duration;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.ParameterText;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.util.Texts;
import org.etcdbench.runner.RunnerListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the runner's notices to SLF4J. */
final class LogListener implements RunnerListener, RunListener {

  private static final Logger log = LoggerFactory.getLogger(EtcdBench.class);

  @Override
  public void progress(String line) {
    log.info("{}", ProgramHints.PLAIN.reword(line));
  }

  @Override
  public void warning(String line) {
    log.warn("{}", ProgramHints.PLAIN.reword(line));
  }

  @Override
  public RunListener runs(int plan) {
    return this;
  }

  @Override
  public void generatorWarmup(Duration duration) {
    log.info("Warming up the load generator");
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    String test =
        Texts.join(
            ", ",
            scenario.name(),
            ParameterText.format(scenario.parameters()),
            Units.count(scenario.members(), "member"),
            scenario.clients().isPresent()
                ? Units.count(scenario.clients().getAsInt(), "client")
                : scenario.load().label());
    log.info("Measuring {} of {}: {}, run {}", position, total, test, run);
  }

  @Override
  public void aftermath(String sentence) {
    warning(sentence);
  }

  @Override
  public void runReplaced(Scenario scenario, ReplacedRun spoiled) {
    progress("Replacing a run of " + scenario.id() + ": " + spoiled.reason().message());
  }

  @Override
  public void codeWarmup(Duration limit) {
    log.info(
        "Warming up the custom code on temporary members, for at most {} s",
        Units.fixed(Math.ceil(limit.toMillis() / 1e3), 0));
  }

  @Override
  public void codeWarmupProgress(Scenario test, Duration elapsed, double compilationPct) {
    log.info(
        "Warming up {}: after {} s, the JIT compilers use {}% of a CPU",
        test.name(), elapsed.toSeconds(), Math.round(compilationPct));
  }

  /** Warns once for each result, since a program may read figures without printing the summary. */
  void logWarnings(BenchResult result) {
    ProgramHints hints = ProgramHints.of(result);
    Summary.of(result).warnings().forEach(text -> log.warn("{}", hints.reword(text)));
  }
}
