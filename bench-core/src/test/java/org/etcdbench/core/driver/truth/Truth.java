package org.etcdbench.core.driver.truth;

import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * The server's record of the requests under one program.
 *
 * @param requests the number received
 * @param abandoned the number cancelled or disconnected before their response was due
 * @param held nanoseconds from receipt to response, for all responses
 * @param exchanges the first {@link #MAX_EXCHANGES} exchanges, in response order
 */
public record Truth(long requests, long abandoned, Histogram held, List<Exchange> exchanges) {
  /** The limit on individually stored exchanges. The histogram is not limited. */
  public static final int MAX_EXCHANGES = 1_000_000;

  /** Accumulates the record. Not thread-safe. */
  static final class Recorder {
    private final Histogram held = new Histogram(3);
    private final List<Exchange> exchanges = new ArrayList<>();
    private long requests;
    private long abandoned;

    /** Counts a received request and returns its number. */
    long read() {
      return requests++;
    }

    void answered(Exchange exchange) {
      held.recordValue(exchange.heldNs());
      if (exchanges.size() < MAX_EXCHANGES) {
        exchanges.add(exchange);
      }
    }

    void abandoned() {
      abandoned++;
    }

    Truth soFar() {
      return new Truth(requests, abandoned, held.copy(), List.copyOf(exchanges));
    }
  }
}
