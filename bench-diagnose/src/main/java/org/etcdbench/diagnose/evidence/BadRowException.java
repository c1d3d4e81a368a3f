package org.etcdbench.diagnose.evidence;

/** A row of etcdctl that was cut short or altered. The rest of its file can still be read. */
final class BadRowException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final long line;

  BadRowException(long line, IllegalArgumentException cause) {
    super(cause.getMessage(), cause);
    this.line = line;
  }

  /** The number of the row's first line, which may be before the line that completed it. */
  long line() {
    return line;
  }
}
