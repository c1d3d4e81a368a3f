package org.etcdbench.cli.run;

import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.etcdbench.cli.console.QueuedStreams;
import org.etcdbench.core.capacity.CapacityListener;
import org.etcdbench.core.disturb.DisturbListener;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.runner.RunnerListener;

/**
 * Forwards the runner's events to a command's progress output.
 *
 * @param live the progress in a live display; empty if there is none
 * @param byPlan one listener for each plan
 * @param expectedRuns receives the arguments of {@link #runsExpected}
 */
public record CommandListener(
    RunSession session,
    Optional<LiveStatus> live,
    List<? extends RunListener> byPlan,
    CapacityListener searches,
    DisturbListener events,
    BiConsumer<Integer, Integer> expectedRuns)
    implements RunnerListener {

  /** For a command whose number of runs is fixed. */
  public CommandListener(
      RunSession session,
      Optional<LiveStatus> live,
      List<? extends RunListener> byPlan,
      CapacityListener searches,
      DisturbListener events) {
    this(session, live, byPlan, searches, events, (before, total) -> {});
  }

  /** For ordinary runs, whose events also go to the other listeners. */
  public static CommandListener of(
      RunSession session, RunProgress progress, RunListener... others) {
    return new CommandListener(
        session,
        progress.status(),
        progress.listeners().stream()
            .map(own -> List.of(others).stream().reduce(own, RunListener::both))
            .toList(),
        new CapacityListener() {},
        new DisturbListener() {},
        progress::expect);
  }

  @Override
  public void progress(String line) {
    session.say(line);
  }

  @Override
  public void status(String line) {
    live.ifPresentOrElse(shown -> shown.phase(RowWords.uncapitalized(line)), () -> progress(line));
  }

  @Override
  public void warning(String line) {
    session.messages().warning(line);
  }

  @Override
  public void keysMayRemain(String advice) {
    session.surroundings().leftovers().mayBe(advice);
  }

  @Override
  public OutputStream forkStderr() {
    return QueuedStreams.PROCESS.unfilteredErr();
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
