package org.etcdbench.api;

/**
 * Thrown when the measurements do not support a conclusion, for example because the machine was
 * busy or there were too few runs. It does not indicate a problem with the system under test.
 */
public final class InconclusiveException extends RuntimeException {
  InconclusiveException(String message) {
    super(message);
  }
}
