package org.etcdbench.core.observe.logs;

/** An input is not an etcd log. The message names the input, the cause and the remedy. */
public final class LogException extends Exception {
  private static final long serialVersionUID = 1L;

  LogException(String source, String problem) {
    super(source + ": " + problem);
  }
}
