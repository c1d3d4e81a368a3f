package org.etcdbench.core.result.store;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a file or directory is not a result that this version can read. */
final class ResultFormatException extends IOException {
  private static final long serialVersionUID = 1;

  ResultFormatException(Path file, String reason) {
    super(file + ": " + reason);
  }

  ResultFormatException(Path file, String reason, Throwable cause) {
    super(file + ": " + reason, cause);
  }
}
