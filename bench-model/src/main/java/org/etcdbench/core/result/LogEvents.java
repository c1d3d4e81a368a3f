package org.etcdbench.core.result;

import static org.etcdbench.core.util.Units.NS_PER_MS;
import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.etcdbench.core.util.QuotedKeys;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/**
 * Events of one kind in a member's log.
 *
 * @param count number of events, at least 1
 * @param samples the slowest event and the first few others, in log order
 */
public record LogEvents(Kind kind, long count, List<Sample> samples) {
  /** Default maximum number of samples per kind. */
  private static final int FEW_SAMPLES = 5;

  /** Maximum number of samples for events that are marked in charts. */
  private static final int MANY_SAMPLES = 100;

  public LogEvents {
    Objects.requireNonNull(kind, "kind is null");
    samples = List.copyOf(samples);
    if (count < 1 || samples.isEmpty() || samples.size() > Math.min(count, kind.mostSamples())) {
      throw new IllegalArgumentException(
          "count and samples must be >= 1, and samples must not exceed count or "
              + kind.mostSamples()
              + ", got: "
              + count
              + ", "
              + samples.size());
    }
  }

  /** Returns the slowest sample, or the first if none has a duration. */
  public Sample longest() {
    Sample longest = samples.get(0);
    for (Sample sample : samples) {
      if (sample.orZeroNs() > longest.orZeroNs()) {
        longest = sample;
      }
    }
    return longest;
  }

  /** Returns a phrase with the event kind, count and maximum duration. */
  public String describe() {
    return kind.label
        + (count == 1 ? " (once)" : " (" + count + " times)")
        + longest().describe(count);
  }

  /** The kinds of event, identified by etcd's log messages. */
  public enum Kind {
    /** "apply request took too long": an apply exceeded the threshold, by default 100 ms. */
    SLOW_APPLY("a request took too long to apply"),
    /** "request stats": a unary request took more than 300 ms; etcd 3.5 on. */
    SLOW_REQUEST("a request took too long"),
    /** "slow fdatasync": the write-ahead log was synced for more than a second. */
    SLOW_FDATASYNC("a WAL sync was slow"),
    /** "leader failed to send out heartbeat on time": the leader was held up. */
    LATE_HEARTBEAT("a heartbeat was sent late"),
    /** "lost leader" or "leader changed": the member's view of who leads changed. */
    LEADER_LOST("the leader was lost or changed"),
    /** "dropped … since … sending buffer is full (overloaded network)". */
    OVERLOADED_NETWORK("messages to a peer were dropped"),
    /** "waiting for ReadIndex response took too long", or a ReadIndex timeout. */
    SLOW_READ_INDEX("a read waited too long for the leader"),
    /** "finished scheduled compaction": the member removed old history. */
    COMPACTION("history was compacted", MANY_SAMPLES);

    private final String label;
    private final int mostSamples;

    Kind(String label) {
      this(label, FEW_SAMPLES);
    }

    Kind(String label, int mostSamples) {
      this.label = label;
      this.mostSamples = mostSamples;
    }

    /** Returns the maximum number of samples to keep. */
    public int mostSamples() {
      return mostSamples;
    }
  }

  /**
   * One logged event. Fields missing from the log line are null.
   *
   * @param text the log message
   * @param expectedNs etcd's warning threshold
   * @param request the request, abbreviated, and without the private parts of its keys
   * @param responseCount number of keys in the response
   */
  public record Sample(
      Instant at,
      String text,
      @Nullable Long tookNs,
      @Nullable Long expectedNs,
      @Nullable String request,
      @Nullable Long responseCount,
      @Nullable Long responseBytes) {

    public Sample {
      Objects.requireNonNull(at, "at is null");
      Objects.requireNonNull(text, "text is null");
    }

    private long orZeroNs() {
      return tookNs == null ? 0 : tookNs;
    }

    /** Returns the duration and request as a suffix for a description; may be empty. */
    private String describe(long count) {
      StringBuilder words = new StringBuilder();
      if (tookNs != null) {
        words.append(count == 1 ? ", duration " : ", max duration ").append(duration(tookNs));
        if (expectedNs != null) {
          words.append(" (expected: ").append(duration(expectedNs)).append(')');
        }
      }
      if (request != null && !request.isEmpty()) {
        // stored results may have whole keys
        words.append(": ").append(QuotedKeys.hidden(request));
      }
      if (responseCount != null && responseCount > 0 && responseBytes != null) {
        words.append(": ").append(responseCount).append(responseCount == 1 ? " key, " : " keys, ");
        words.append(Units.bytes(responseBytes));
      }
      return words.toString();
    }

    private static String duration(long ns) {
      return ns < NS_PER_S
          ? Units.fixed(ns / NS_PER_MS, ns < NS_PER_MS ? 3 : 0) + " ms"
          : Units.fixed(ns / NS_PER_S, 2) + " s";
    }
  }
}
