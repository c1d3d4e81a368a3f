package org.etcdbench.diagnose.rules;

/** Evidence that cannot be used. The message names the input and says what to do. */
public final class EvidenceException extends Exception {
  private static final long serialVersionUID = 1L;

  public EvidenceException(String source, String problem) {
    super(source + ": " + problem);
  }
}
