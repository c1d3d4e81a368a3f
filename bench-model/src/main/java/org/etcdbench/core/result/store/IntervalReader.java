package org.etcdbench.core.result.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;

/** Reads {@code latency.hlog}. */
final class IntervalReader {
  private IntervalReader() {}

  /** Receives the entries of a log. */
  interface Sink {
    /** Receives one entry at a time, because decoded histograms are large. */
    void accept(List<IntervalEntry> entry) throws IOException;
  }

  /** Passes each entry to the sink in order. Does nothing if the log is missing. */
  static void read(Path log, Sink sink) throws IOException {
    if (Files.notExists(log)) {
      return;
    }
    try (HistogramLogReader reader = new HistogramLogReader(log.toFile())) {
      while (reader.hasNext()) {
        EncodableHistogram next = reader.nextIntervalHistogram();
        if (next instanceof Histogram histogram) {
          sink.accept(List.of(entry(histogram)));
        }
      }
    }
  }

  private static IntervalEntry entry(Histogram histogram) {
    long startMs = histogram.getStartTimeStamp();
    return new IntervalEntry(
        String.valueOf(histogram.getTag()),
        Instant.ofEpochMilli(startMs),
        Duration.ofMillis(Math.max(1, histogram.getEndTimeStamp() - startMs)),
        histogram);
  }
}
