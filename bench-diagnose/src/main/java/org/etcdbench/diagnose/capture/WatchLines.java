package org.etcdbench.diagnose.capture;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.etcdbench.core.util.Units;

/** Reports the elapsed time and the written bytes of a watch as occasional lines of progress. */
final class WatchLines implements ObjLongConsumer<Duration> {
  private static final Duration PERIOD = Duration.ofSeconds(10);

  private final Consumer<String> progress;
  private final Duration limit;
  private Duration reported = Duration.ZERO;

  WatchLines(Consumer<String> progress, Duration limit) {
    this.progress = progress;
    this.limit = limit;
  }

  @Override
  public void accept(Duration elapsed, long writtenBytes) {
    if (elapsed.minus(reported).compareTo(PERIOD) >= 0 && elapsed.compareTo(limit) < 0) {
      reported = elapsed;
      progress.accept(
          elapsed.toSeconds()
              + " of "
              + limit.toSeconds()
              + " s, "
              + Units.bytes(writtenBytes)
              + " written");
    }
  }
}
