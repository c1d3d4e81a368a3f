package org.etcdbench.core.run.load;

import java.time.Duration;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/** Estimates how much longer a run takes because it reads a large range instead of an empty one. */
public final class RangeReadTime {
  /** How fast a member on 2 CPUs loads and sends values. */
  private static final double BYTES_PER_SEC = 500e6;

  /**
   * A read counts all keys of its range, whatever its limit is. One CPU counts from 4 million keys
   * per second in a range of 65,536 long keys to 12 million in one of 3,000 short keys.
   */
  private static final double COUNTED_KEYS_PER_SEC = 6e6;

  private static final int CPUS = 2;

  private RangeReadTime() {}

  /**
   * Returns the time for one kind of read in a test; zero unless the test has a number of requests.
   *
   * @param keys the number of keys in the range
   * @param bytes the size of one response
   */
  public static Duration of(Scenario test, Scenario read, long keys, double bytes) {
    double share =
        test.mixed().map(mix -> mix.share(mix.calls().get(test.kinds().indexOf(read)))).orElse(1.0);
    double reads =
        test.measurement().length() instanceof IterationLength.Requests each
            ? share * each.count() * test.measurement().count()
            : 0;
    double pages =
        read.operation() == Operation.LIST_ALL
            ? Math.max(1, (double) keys / read.listed().orElseThrow())
            : 1;
    int cpus = Math.min(CPUS, test.clients().orElse(1));
    double seconds = pages * (bytes / BYTES_PER_SEC + keys / (cpus * COUNTED_KEYS_PER_SEC));
    return Duration.ofMillis(Math.round(reads * seconds * Units.MS_PER_S));
  }
}
