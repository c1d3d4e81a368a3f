package org.etcdbench.runner;

import java.util.function.Consumer;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.util.Units;

/** Reports a long prefill as lines of progress. */
record PrefillNotice(Consumer<String> progress) implements RunListener {
  private static final int PERCENT = 100;

  @Override
  public void prefilling(long doneBytes, long totalBytes) {
    progress.accept(
        "Writing "
            + Units.bytes(totalBytes)
            + " of initial data"
            + (doneBytes == 0 ? "" : ": " + PERCENT * doneBytes / totalBytes + "%"));
  }
}
