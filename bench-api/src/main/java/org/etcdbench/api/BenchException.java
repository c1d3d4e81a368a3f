package org.etcdbench.api;

import java.io.IOException;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.binary.EtcdNotFoundException;
import org.jspecify.annotations.Nullable;

/** A benchmark could not be carried out, or requests failed; the message says why. */
public final class BenchException extends RuntimeException {
  BenchException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** What may go wrong with members, files and waiting. */
  interface Work<T> {
    T get() throws ClusterException, EtcdNotFoundException, IOException, InterruptedException;
  }

  /** Does it; an interrupted thread stays so. */
  static <T> T unchecked(Work<T> work) {
    try {
      return work.get();
    } catch (ClusterException | EtcdNotFoundException | IOException e) {
      throw new BenchException(String.valueOf(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BenchException("interrupted", e);
    }
  }
}
