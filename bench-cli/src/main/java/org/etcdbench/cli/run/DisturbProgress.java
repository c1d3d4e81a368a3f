package org.etcdbench.cli.run;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.disturb.DisturbListener;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.ByteSizes;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.util.Units;

/**
 * Prints the events of a disturbed or observed cluster as they happen.
 *
 * @param variants the name of each compared configuration
 * @param live the time left and the phase in a live display; empty if there is none
 */
record DisturbProgress(RunSession session, List<String> variants, Optional<LiveEvents> live)
    implements DisturbListener, RunListener {

  @Override
  public void runStarted(int variant, int run, int runs) {
    live.ifPresent(shown -> shown.runStarted(runs));
    if (runs > 1 || variants.size() > 1) {
      session.say(
          "Run " + run + " of " + runs + (variants.size() > 1 ? ": " + variants.get(variant) : ""));
    }
  }

  @Override
  public void databaseChosen(Database database) {
    session.say("Database: " + describe(database));
  }

  static String describe(Database database) {
    return ByteSizes.exact(database.sizeBytes())
        + " with values of "
        + ByteSizes.exact(database.valueSizeBytes())
        + ", "
        + Units.count(database.history(), "revision")
        + " per key and "
        + database.freePct()
        + "% free";
  }

  @Override
  public void loadStarted() {
    session.say("      load started");
    live.ifPresent(LiveEvents::loadStarted);
  }

  @Override
  public void seen(SeenChange change) {
    session.say(Units.minutesAndSeconds(change.atSeconds()) + "  " + change.what());
  }

  @Override
  public void paused(String why) {
    session.say("      load paused to protect other clients: " + why);
  }

  @Override
  public void stallStarted(double atSeconds, String what) {
    session.say(Units.minutesAndSeconds(atSeconds) + "  " + what);
  }

  @Override
  public void stepEnded(DisturbStep step) {
    session.say(
        Units.minutesAndSeconds(step.atSeconds())
            + "  "
            + step.failed().map(why -> step.event() + " failed: " + why).orElse(step.what()));
  }

  @Override
  public void calm(Duration length) {
    session.say("      load continues for " + length.toSeconds() + " s");
    live.ifPresent(shown -> shown.calm(length));
  }

  @Override
  public void auditStarted() {
    session.say("Verifying acknowledged writes on the members");
    live.ifPresent(LiveEvents::auditStarted);
  }

  @Override
  public void aftermath(String sentence) {
    session.messages().notice(sentence);
  }
}
