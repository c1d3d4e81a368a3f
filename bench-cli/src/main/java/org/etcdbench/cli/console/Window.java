package org.etcdbench.cli.console;

/** The terminal window in which a command runs. */
public interface Window {
  /** A size in characters. */
  record Size(int columns, int rows) {}

  /** The current size, which the user may change at any time. */
  Size size();

  /** False for a background job, because the terminal then belongs to another program. */
  boolean inForeground();
}
