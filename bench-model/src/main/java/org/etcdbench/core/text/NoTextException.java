package org.etcdbench.core.text;

import java.io.IOException;

/**
 * Thrown when a file is not text or is too large. The message is meant to follow the file name, as
 * in {@code is not UTF-8 text ...}.
 */
public final class NoTextException extends IOException {
  private static final long serialVersionUID = 1L;

  NoTextException(String message) {
    super(message);
  }
}
