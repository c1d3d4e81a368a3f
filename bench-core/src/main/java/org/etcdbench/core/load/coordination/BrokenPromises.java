package org.etcdbench.core.load.coordination;

import java.util.Optional;

/** Collects violations of etcd's lease and lock guarantees. Thread-safe. */
public final class BrokenPromises {
  private long count;
  private String first = "";

  /** Records a violation, described as a clause. */
  synchronized void add(String what) {
    if (count++ == 0) {
      first = what;
    }
  }

  /** Summarizes the violations in one sentence; empty if there were none. */
  public synchronized Optional<String> sentence() {
    return count == 0
        ? Optional.empty()
        : Optional.of(first + (count == 1 ? "" : " (and " + (count - 1) + " more like this)"));
  }
}
