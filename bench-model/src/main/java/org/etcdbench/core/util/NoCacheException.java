package org.etcdbench.core.util;

import java.io.IOException;
import java.io.UncheckedIOException;

/** There is no place for the cache. The message tells the user what to do. */
public final class NoCacheException extends UncheckedIOException {
  private static final long serialVersionUID = 1L;

  NoCacheException(String message, IOException cause) {
    super(message, cause);
  }
}
