package org.etcdbench.api.runner;

import java.util.function.Consumer;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.run.RunListener;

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
