package org.etcdbench.core.load;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.util.SpillFile;

/** A load whose finished seconds can leave the heap while it runs. */
interface ReleasingLoop extends LoadLoop {
  /** A second counts as finished at this age. By default, a request times out before that. */
  long FINISHED_AFTER_NS = Duration.ofSeconds(15).toNanos();

  /**
   * Moves the finished seconds to a file. The load's result is the same as without this call. Any
   * one thread may call it.
   *
   * @return one entry for each window that has begun; none before the first, or after the load
   */
  List<ReleasedWindow> release(SpillFile file);
}
