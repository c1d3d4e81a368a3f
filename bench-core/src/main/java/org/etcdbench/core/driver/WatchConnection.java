package org.etcdbench.core.driver;

import java.util.concurrent.CompletionStage;

/** Watchers of the same keys that share a connection to one member. */
public interface WatchConnection extends AutoCloseable {

  /**
   * Completes when the member has confirmed all watchers, so that each receives every later write.
   * Otherwise fails with a user-facing message.
   */
  CompletionStage<Void> ready();

  /** Cancels the watchers. A few events may still be delivered afterwards. */
  @Override
  void close();
}
