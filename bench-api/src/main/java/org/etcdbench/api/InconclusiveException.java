package org.etcdbench.api;

/**
 * What was measured cannot answer the question, as when the machine was busy, or there were too few
 * runs. That says nothing against what was measured.
 */
public final class InconclusiveException extends RuntimeException {
  InconclusiveException(String message) {
    super(message);
  }
}
