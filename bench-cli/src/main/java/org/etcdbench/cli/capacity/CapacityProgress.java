package org.etcdbench.cli.capacity;

import java.time.Duration;
import java.util.Locale;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.core.capacity.Bounds;
import org.etcdbench.core.capacity.CapacityListener;
import org.etcdbench.core.capacity.Proposal;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.capacity.CapacityWords;

/** Prints each trial with its reason and outcome. */
final class CapacityProgress implements CapacityListener, RunListener {
  private final Messages messages;

  CapacityProgress(Messages messages) {
    this.messages = messages;
  }

  @Override
  public void generatorWarmup(Duration duration) {
    messages.progress("Warming up the load generator");
  }

  @Override
  public void searchStarted(Scenario scenario, int position, int total) {
    messages.progress(
        String.format(
            Locale.ROOT,
            "Search %d of %d: %s, %s to %s",
            position,
            total,
            Units.count(scenario.members(), "member"),
            scenario.operation().label(),
            scenario.target().label()));
  }

  @Override
  public void trialStarted(Proposal trial, Bounds soFar) {
    messages.progress(
        "Trying " + Units.number(trial.perSec()) + "/s " + CapacityWords.reason(trial.reason()));
  }

  @Override
  public void trialEnded(CapacityTrial trial) {
    String operation = trial.only().map(only -> only.label() + " ").orElse("");
    messages.progress(
        "  "
            + CapacityWords.verdict(trial)
            + String.format(Locale.ROOT, " after %.0f s", trial.seconds())
            + trial.p99().map(ms -> ", " + operation + "p99 " + Units.time(ms)).orElse("")
            + (trial.p99RaisedByGenerator() ? " (raised by the generator)" : "")
            + ", "
            + Units.percent(trial.latePct(), 2)
            + " late");
  }

  @Override
  public void recovering() {
    messages.progress("  overloaded; waiting for the cluster to recover");
  }

  @Override
  public void searchEnded(CapacityResult result) {
    if (result.end() != CapacityResult.End.COMPLETE && !result.why().isEmpty()) {
      messages.progress("Search ended: " + result.why());
    }
  }

  @Override
  public void otherClients(String waited) {
    messages.progress("Other clients: " + waited);
  }

  @Override
  public void aftermath(String sentence) {
    messages.notice(sentence);
  }
}
