package org.etcdbench.cli.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.etcdbench.cli.console.Countdown;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.time.Time;

/** Assembles the listeners that report the runs of an experiment. */
public final class RunProgress {
  private final Messages messages;
  private final List<RunTally> tallies;
  private final List<String> variants;
  private final Time time;

  private Optional<LiveStatus> status;
  private boolean steps;
  private boolean figures = true;
  private boolean countsRequests;

  /**
   * Reports in a live display if there is one, and otherwise in a line after each run.
   *
   * @param variants the name of each tally's plan; a single plan has an empty name
   */
  RunProgress(
      Messages messages,
      Optional<LiveStatus> status,
      List<RunTally> tallies,
      List<String> variants,
      Time time) {
    this.messages = messages;
    this.status = status;
    this.tallies = tallies;
    this.variants = variants;
    this.time = time;
  }

  /** Prints every step of a run instead. */
  public void printSteps() {
    steps = true;
    status = Optional.empty();
  }

  /** Omits the figures after each run, for a caller that prints the run itself. */
  public void omitFigures() {
    figures = false;
  }

  /** Lets a live display count the requests of a fixed total, which adds work to each request. */
  public void countRequests() {
    countsRequests = true;
  }

  Optional<LiveStatus> status() {
    return status;
  }

  /** See {@link RunTally#expect}. */
  void expect(int before, int total) {
    tallies.forEach(tally -> tally.expect(before, total));
  }

  /** Creates one listener for each plan. */
  List<RunListener> listeners() {
    Optional<List<RunListener>> live = status.map(this::live);
    List<RunListener> all = new ArrayList<>();
    for (int plan = 0; plan < tallies.size(); plan++) {
      RunTally tally = tallies.get(plan);
      RunListener lines =
          steps
              ? new Progress(messages, tally)
              : new ProgressLog(messages, tally, variants.get(plan), live.isPresent(), figures);
      RunListener reporting = RunListener.both(tally, lines);
      all.add(live.isPresent() ? RunListener.both(reporting, live.get().get(plan)) : reporting);
    }
    return all;
  }

  private List<RunListener> live(LiveStatus shown) {
    TimeLeft timeLeft = tallies.get(0).timeLeft();
    RequestCounter counter = new RequestCounter(shown, time);
    Supplier<Duration> estimate =
        () -> counter.left().map(timeLeft.afterRun()::plus).orElseGet(timeLeft::get);
    LiveRuns.Shared shared =
        new LiveRuns.Shared(
            shown, tallies, variants, estimate, new Countdown(time, Duration.ZERO), time);
    AnswerSoFar answer = new AnswerSoFar(shown, tallies, time);
    return IntStream.range(0, tallies.size())
        .mapToObj(plan -> RunListener.both(answer.listener(plan), new LiveRuns(shared, plan)))
        .map(listener -> countsRequests ? RunListener.both(listener, counter) : listener)
        .toList();
  }
}
