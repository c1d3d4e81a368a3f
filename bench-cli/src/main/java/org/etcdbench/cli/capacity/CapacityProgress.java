package org.etcdbench.cli.capacity;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import org.etcdbench.cli.console.Verbosity;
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
  private final PrintWriter err;

  CapacityProgress(PrintWriter err) {
    this.err = err;
  }

  private void say(String line) {
    err.println("# " + line);
    err.flush();
  }

  @Override
  public void generatorWarmup(Duration duration) {
    say("Warming up the load generator");
  }

  @Override
  public void searchStarted(Scenario scenario, int position, int total) {
    say(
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
    say("Trying " + Units.number(trial.perSec()) + "/s " + CapacityWords.reason(trial.reason()));
  }

  @Override
  public void trialEnded(CapacityTrial trial) {
    String operation = trial.only().map(only -> only.label() + " ").orElse("");
    say(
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
    say("  overloaded; waiting for the cluster to recover");
  }

  @Override
  public void searchEnded(CapacityResult result) {
    if (result.end() != CapacityResult.End.COMPLETE && !result.why().isEmpty()) {
      say("Search ended: " + result.why());
    }
  }

  @Override
  public void otherClients(String waited) {
    say("Other clients: " + waited);
  }

  @Override
  public void aftermath(String sentence) {
    Verbosity.always(err).println("# " + sentence);
  }
}
