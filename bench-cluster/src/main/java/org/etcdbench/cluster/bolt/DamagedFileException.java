package org.etcdbench.cluster.bolt;

import java.io.IOException;

/** Thrown if a database is truncated or inconsistent. The message never quotes its content. */
public final class DamagedFileException extends IOException {
  private static final long serialVersionUID = 1L;

  public DamagedFileException(String detail) {
    super(detail);
  }
}
