package org.etcdbench.api;

import java.time.Duration;
import org.etcdbench.api.runner.RunnerListener;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Scenario;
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
        "Warming up the custom code on temporary members, for at most {}", Durations.format(limit));
  }

  @Override
  public void codeWarmupProgress(Scenario test, Duration elapsed, double compilationPct) {
    log.info(
        "Warming up {}: after {} s, the JIT compilers use {}% of a CPU",
        test.name(), elapsed.toSeconds(), Math.round(compilationPct));
  }

  /** Warns once for each result, since a program may read figures without printing the summary. */
  void warnOfGenerator(BenchResult result) {
    warnOf(Finding.Code.GENERATOR_OVERHEAD, result);
    warnOf(Finding.Code.GENERATOR_COMPILING, result);
  }

  private void warnOf(Finding.Code code, BenchResult result) {
    result.scenarios().stream()
        .flatMap(
            row ->
                row.verdict().findings().stream()
                    .filter(finding -> finding.code() == code)
                    .map(finding -> row.scenario().name() + ": " + finding.message()))
        .findFirst()
        .ifPresent(this::warning);
  }
}
