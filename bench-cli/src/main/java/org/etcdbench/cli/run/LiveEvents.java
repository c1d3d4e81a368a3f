package org.etcdbench.cli.run;

import java.time.Duration;
import org.etcdbench.cli.console.Countdown;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.runner.RunPreview;

/** Shows the time left and the phase of a disturbed or observed cluster, below its events. */
final class LiveEvents {
  private final LiveStatus status;
  private final RunPreview preview;
  private final Countdown countdown;

  /** The runs of a script; an observation has none. */
  private long total;

  private long started;

  private LiveEvents(LiveStatus status, RunPreview preview, Time time) {
    this.status = status;
    this.preview = preview;
    this.countdown = new Countdown(time, preview.expected());
  }

  /** Starts showing the time left. */
  static LiveEvents show(LiveStatus status, RunPreview preview, Time time) {
    LiveEvents events = new LiveEvents(status, preview, time);
    status.begin("", events.countdown::text, "starting", "");
    return events;
  }

  /** Each variant runs the script {@code runs} times with each database. */
  void runStarted(int runs) {
    long databases = preview.plan().scenarios().stream().map(Scenario::stored).distinct().count();
    total = runs * databases * preview.plans().size();
    countdown.correct(ofLaterRuns());
    started++;
    status.phase("starting");
  }

  private Duration ofLaterRuns() {
    return preview.expected().multipliedBy(total - started).dividedBy(total);
  }

  void loadStarted() {
    if (total > 0) {
      status.phase("running the events");
      return;
    }
    // the user times their changes by this clock, so it omits the cleanup
    if (preview.plan().scenarios().get(0).measurement().length()
        instanceof IterationLength.Time observation) {
      countdown.restart(observation.duration());
    }
    status.phase("observing");
  }

  void calm(Duration length) {
    countdown.correct(length.plus(ofLaterRuns()));
    status.phase("measuring the recovery");
  }

  void auditStarted() {
    if (started == total) {
      status.finishing();
    } else {
      status.phase("verifying writes");
    }
  }
}
