package org.etcdbench.cli.console;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Reports the steps of a command that has no runs. In a live display, each step replaces the
 * previous one, and closing erases the last. Otherwise each step is a line of progress.
 */
public final class Steps implements AutoCloseable {
  private final CommandSpec command;
  private final Optional<LiveDisplay> display;
  private final Time time;
  private final long startNs;

  public Steps(CommandSpec command, Optional<LiveDisplay> display, Time time) {
    this.command = command;
    this.display = display;
    this.time = time;
    this.startNs = time.nanoTime();
  }

  public boolean live() {
    return display.isPresent();
  }

  /** Reports a step of unknown length. */
  public void report(String step) {
    if (display.isPresent()) {
      String text = RowWords.uncapitalized(step);
      display.get().show(() -> List.of(Units.clock(elapsed()) + " elapsed: " + text));
    } else {
      Messages.of(command).progress(step);
    }
  }

  private Duration elapsed() {
    return Duration.ofNanos(time.nanoTime() - startNs);
  }

  /** Shows a step with its remaining time. Prints no line, so it may be called often. */
  public void show(String step, Duration left) {
    Countdown countdown = new Countdown(time, left);
    display.ifPresent(shown -> shown.show(() -> List.of(countdown.text() + ": " + step)));
  }

  @Override
  public void close() {
    display.ifPresent(LiveDisplay::erase);
  }
}
