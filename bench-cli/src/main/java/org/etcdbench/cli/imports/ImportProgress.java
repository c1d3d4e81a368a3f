package org.etcdbench.cli.imports;

import org.etcdbench.cli.console.Steps;
import org.etcdbench.core.util.Units;

/**
 * Reports the steps of an import that takes several seconds. A short one prints only its answer.
 * Thread-safe, because an abandoned import continues.
 */
final class ImportProgress implements AutoCloseable {
  /** A table of this size has thousands of rows. */
  private static final long LONG_CHARS = 100_000;

  private static final int LONG_TESTS = 1000;

  private final Steps steps;
  private boolean isLong;
  private boolean closed;

  ImportProgress(Steps steps) {
    this.steps = steps;
  }

  synchronized void reading(int files, long chars) {
    isLong = chars >= LONG_CHARS;
    report("Reading " + Units.count(files, "file"));
  }

  synchronized void summarizing(int tests) {
    isLong = isLong || tests >= LONG_TESTS;
    report("Summarizing " + Units.groupedCount(tests, "test"));
  }

  synchronized void saving() {
    report("Saving the result and its reports");
  }

  private void report(String step) {
    if (isLong && !closed) {
      steps.report(step);
    }
  }

  /** Clears the terminal's progress line for other output. A later step shows it again. */
  void pause() {
    steps.close();
  }

  @Override
  public synchronized void close() {
    closed = true;
    pause();
  }
}
