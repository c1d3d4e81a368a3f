package org.etcdbench.cli.internal.benchmark;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.record.RequestListener;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Shows on a terminal how many of a fixed number of requests are done, and the time left. */
public final class RequestCounter implements RunListener, AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(500);

  private final @Nullable PrintWriter live;
  private final Time time;
  private @Nullable Thread thread;

  /** Writes to a stream that can erase its current line; shows nothing if that is null. */
  public RequestCounter(@Nullable PrintWriter live, Time time) {
    this.live = live;
    this.time = time;
  }

  @Override
  public RequestListener requests(Scenario scenario, IterationResult.Kind kind) {
    PrintWriter terminal = live;
    if (terminal == null
        || !(scenario.measurement().length() instanceof IterationLength.Requests total)) {
      return RequestListener.NONE;
    }
    close();
    LongAdder done = new LongAdder();
    Thread counting = new Thread(() -> show(terminal, done, total.count()), "request-counter");
    counting.setDaemon(true);
    counting.start();
    thread = counting;
    return (call, outcome, responseNs) -> done.increment();
  }

  private void show(PrintWriter terminal, LongAdder counter, long total) {
    long startedNs = time.nanoTime();
    try {
      while (true) {
        time.sleep(PERIOD);
        terminal.print("\r\u001b[K" + line(counter.sum(), total, time.nanoTime() - startedNs));
        terminal.flush();
      }
    } catch (InterruptedException e) {
      // the iteration has ended
    }
  }

  static String line(long done, long total, long elapsedNs) {
    String count = Units.number(done) + " of " + Units.number(total) + " requests";
    if (done == 0) {
      return count;
    }
    double leftMs = elapsedNs / Units.NS_PER_MS * (total - done) / done;
    return count + ", " + Units.clock(Duration.ofMillis(Math.round(leftMs))) + " left";
  }

  @Override
  public void iterationEnded(Scenario scenario, IterationResult iteration) {
    close();
  }

  @Override
  public void close() {
    if (thread != null) {
      thread.interrupt();
      Uninterruptibles.joinUninterruptibly(thread);
      thread = null;
    }
  }
}
