package org.etcdbench.core.coordination;

import java.util.Optional;

/** What etcd promises of leases and locks, and did not keep. Safe for use by several threads. */
public final class BrokenPromises {
  private long count;
  private String first = "";

  /** One more, as a clause. */
  synchronized void add(String what) {
    if (count++ == 0) {
      first = what;
    }
  }

  /** All of them, as a sentence; empty if all was kept. */
  public synchronized Optional<String> sentence() {
    return count == 0
        ? Optional.empty()
        : Optional.of(first + (count == 1 ? "" : " (and " + (count - 1) + " more like this)"));
  }
}
