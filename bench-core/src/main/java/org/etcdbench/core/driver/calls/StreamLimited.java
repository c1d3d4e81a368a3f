package org.etcdbench.core.driver.calls;

import java.util.OptionalInt;

/** A connection that reads the server's HTTP/2 settings, which gRPC's own client hides. */
public interface StreamLimited {
  /**
   * The limit on concurrent streams when the connection became ready; empty if there was none.
   * Thread-safe.
   */
  OptionalInt streamLimit();
}
