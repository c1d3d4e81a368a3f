package org.etcdbench.api;

import org.etcdbench.api.runner.RunnerListener;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.run.RunListener;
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
}
