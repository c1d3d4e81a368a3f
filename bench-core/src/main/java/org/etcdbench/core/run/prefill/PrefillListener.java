package org.etcdbench.core.run.prefill;

/** Receives the progress of a prefill. */
@FunctionalInterface
public interface PrefillListener {
  void prefilling(long doneBytes, long totalBytes);
}
