package org.etcdbench.diagnose.log;

/** An input is not an etcd log. The message names the input, the cause and the remedy. */
public final class LogException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String problem;

  LogException(String source, String problem) {
    super(source + ": " + problem);
    this.problem = problem;
  }

  /** The cause and the remedy, without the name of the input. */
  public String problem() {
    return problem;
  }
}
