package org.etcdbench.cli.run;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import org.etcdbench.cli.console.Screen;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.report.summary.ResumeCommand;
import org.etcdbench.report.write.Wrap;
import org.etcdbench.runner.PrecisionStatus;
import org.etcdbench.runner.RunOutcome;

/** The paragraph that says whether {@code --precision} was reached, and how to continue if not. */
record PrecisionText(RunOutcome outcome, Screen screen) {

  private static final String LABEL = "Precision: ";
  private static final String INDENT = " ".repeat(LABEL.length());

  /** A quarter more time than estimated, since the number of runs is a rough guess. */
  private static final double TIME_MARGIN = 1.25;

  /** Prints nothing for an unfinished result, whose summary already says how to resume it. */
  void print(PrintWriter to) {
    if (outcome.result().status() == BenchResult.Status.COMPLETE) {
      PrecisionStatus.of(outcome.result()).ifPresent(status -> print(status, to));
    }
  }

  private void print(PrecisionStatus status, PrintWriter to) {
    to.println();
    Wrap.lines(LABEL, INDENT.length(), status.describe(), screen.currentWidth())
        .forEach(to::println);
    if (!status.reached() && status.runsNeeded().isPresent()) {
      outcome.directory().ifPresent(saved -> to.println(INDENT + command(status, saved)));
    }
    to.flush();
  }

  private String command(PrecisionStatus status, Path saved) {
    Duration needed =
        perRun()
            .multipliedBy(
                Math.round(TIME_MARGIN * (status.runsNeeded().orElseThrow() - status.runs())));
    boolean longer = needed.compareTo(RunGoal.DEFAULT_MAX_TIME) > 0;
    long minutes = Math.min(needed.toMinutes() + 1, Durations.LONGEST.toMinutes());
    return ResumeCommand.of(outcome.result(), saved).text(screen.program())
        + " --precision "
        + status.target()
        + (longer ? " --max-time " + minutes + "m" : "");
  }

  /** The time of the last repetition; earlier ones may precede a pause. */
  private Duration perRun() {
    Instant startedAt =
        outcome.result().scenarios().stream()
            .map(row -> row.runs().get(row.runs().size() - 1).startedAt())
            .min(Comparator.naturalOrder())
            .orElseThrow();
    return Duration.between(startedAt, outcome.result().endedAt());
  }
}
