package org.etcdbench.cli.measure;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.etcdbench.api.runner.RunnerListener;
import org.etcdbench.cli.console.Leftovers;
import org.etcdbench.core.run.CapacityListener;
import org.etcdbench.core.run.DisturbListener;
import org.etcdbench.core.run.RunListener;

/**
 * Forwards the runner's events to a command's progress output.
 *
 * @param say prints a line of progress
 * @param byPlan one listener for each plan
 * @param expectedRuns receives the arguments of {@link #runsExpected}
 */
record CommandListener(
    Consumer<String> say,
    Leftovers leftovers,
    List<? extends RunListener> byPlan,
    CapacityListener searches,
    DisturbListener events,
    BiConsumer<Integer, Integer> expectedRuns)
    implements RunnerListener {

  /** For a command whose number of runs is fixed. */
  CommandListener(
      Consumer<String> say,
      Leftovers leftovers,
      List<? extends RunListener> byPlan,
      CapacityListener searches,
      DisturbListener events) {
    this(say, leftovers, byPlan, searches, events, (before, total) -> {});
  }

  /** Ignores capacity and disturb events. */
  CommandListener(
      Consumer<String> say,
      Leftovers leftovers,
      List<? extends RunListener> byPlan,
      BiConsumer<Integer, Integer> expectedRuns) {
    this(say, leftovers, byPlan, new CapacityListener() {}, new DisturbListener() {}, expectedRuns);
  }

  @Override
  public void progress(String line) {
    say.accept(line);
  }

  @Override
  public void warning(String line) {
    say.accept("WARNING: " + line);
  }

  @Override
  public void keysMayRemain(String advice) {
    leftovers.mayBe(advice);
  }

  @Override
  public RunListener runs(int plan) {
    return byPlan.get(plan);
  }

  @Override
  public void runsExpected(int before, int total) {
    expectedRuns.accept(before, total);
  }
}
