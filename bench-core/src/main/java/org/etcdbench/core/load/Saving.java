package org.etcdbench.core.load;

import java.util.function.Supplier;

/**
 * Runs the work that follows a load's last request. That work takes minutes after a load of a day,
 * so anything more urgent must be able to go first.
 */
public interface Saving {
  /** Does the work at once, on the calling thread. */
  Saving DIRECT =
      new Saving() {
        @Override
        public <T> T run(boolean interrupted, Supplier<T> work) {
          return work.get();
        }
      };

  /**
   * Returns the result of the work, which may run on another thread.
   *
   * @param interrupted whether an interrupt ended the load
   */
  <T> T run(boolean interrupted, Supplier<T> work);
}
