package org.etcdbench.cli.console;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes the resources that a forced exit would leave behind. Thread-safe. */
public final class Leftovers {
  private volatile @Nullable String sentence;

  /**
   * Registers resources that may be left behind.
   *
   * @param what a sentence that names the resources, their location and how to remove them
   */
  public void mayBe(String what) {
    sentence = what;
  }

  /** Returns the registered description, if any. */
  public Optional<String> sentence() {
    return Optional.ofNullable(sentence);
  }
}
