package org.etcdbench.cli.capacity;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.etcdbench.cli.console.Countdown;
import org.etcdbench.cli.run.LiveStatus;
import org.etcdbench.cli.run.TestNames;
import org.etcdbench.core.capacity.Bounds;
import org.etcdbench.core.capacity.CapacityListener;
import org.etcdbench.core.capacity.Proposal;
import org.etcdbench.core.capacity.RateEvidence;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.gate.InterimView;
import org.etcdbench.report.gate.InterimView.Search;

/** Shows capacity searches in a live display, with the rates that have passed and failed. */
final class LiveSearches implements CapacityListener, RunListener {
  private final LiveStatus status;
  private final CapacityProgress log;
  private final TestNames names;
  private final Duration longest;
  private final Countdown countdown;

  /** The latest first, because a small window shows only the first. */
  private final Deque<Search> ended = new ArrayDeque<>();

  private String test = "";
  private Duration laterSearches = Duration.ZERO;

  /**
   * Creates a listener.
   *
   * @param log prints the lines that must remain
   * @param longest the time limit of all searches together
   */
  LiveSearches(
      LiveStatus status, CapacityProgress log, TestNames names, Duration longest, Time time) {
    this.status = status;
    this.log = log;
    this.names = names;
    this.longest = longest;
    this.countdown = new Countdown(time, longest);
  }

  @Override
  public void searchStarted(Scenario scenario, int position, int total) {
    test = names.of(scenario);
    Duration each = longest.dividedBy(total);
    laterSearches = each.multipliedBy(total - position);
    countdown.restart(laterSearches.plus(each));
    status.begin(
        total == 1 ? "" : "search " + position + " of " + total,
        countdown::textOfBound,
        "starting",
        test);
  }

  @Override
  public void generatorWarmup(Duration duration) {
    status.phase("warming up");
  }

  @Override
  public void trialStarted(Proposal trial, Bounds known) {
    // a repeated trial, or the last one of a search, can exceed the search's time
    countdown.restart(Comparators.max(countdown.left(), laterSearches.plus(trial.longest())));
    status.phase("trying " + Units.number(trial.perSec()) + "/s");
    Deque<Search> all = new ArrayDeque<>(ended);
    all.addFirst(
        new Search(
            test,
            known.lower().map(RateEvidence::perSec),
            known.upper().map(RateEvidence::perSec)));
    status.answer(InterimView.ofSearches(List.copyOf(all)));
  }

  @Override
  public void recovering() {
    status.phase("waiting for the cluster to recover");
  }

  @Override
  public void searchEnded(CapacityResult result) {
    log.searchEnded(result);
    ended.addFirst(new Search(test, result.holds(), result.fails()));
    status.answer(InterimView.ofSearches(List.copyOf(ended)));
    if (laterSearches.isZero()) {
      status.finishing();
    }
  }

  @Override
  public void otherClients(String waited) {
    status.otherClients(waited);
  }

  @Override
  public void aftermath(String sentence) {
    log.aftermath(sentence);
  }
}
