package org.etcdbench.core.observe.log;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.result.LogEvents;
import org.etcdbench.core.result.LogEvents.Kind;
import org.etcdbench.core.result.LogEvents.Sample;
import org.jspecify.annotations.Nullable;

/**
 * Counts events of one kind, keeping the first few and the longest as samples. A stalled leader
 * logs a late heartbeat per follower; these count as one event, so that counts do not depend on
 * cluster size.
 */
public final class EventTally {
  /** Lines for different peers within this time belong to one heartbeat round. */
  private static final Duration ROUND = Duration.ofMillis(5);

  private final Kind kind;
  private final List<Sample> first = new ArrayList<>();
  private final Set<String> peersOfRound = new HashSet<>();
  private @Nullable Instant lastLineOfRound;
  private @Nullable Sample longest;
  private long count;

  public EventTally(Kind kind) {
    this.kind = kind;
  }

  /** Returns whether the line begins a new event. */
  public boolean add(LogLine line) {
    Sample sample = line.sample();
    boolean begins = !continuesRound(line);
    if (begins) {
      peersOfRound.clear();
      count++;
      if (first.size() < kind.mostSamples()) {
        first.add(sample);
      }
    }
    if (line.to() != null) {
      peersOfRound.add(line.to());
    }
    lastLineOfRound = sample.at();
    if (longest == null || tookNs(sample) > tookNs(longest)) {
      longest = sample;
    }
    return begins;
  }

  private boolean continuesRound(LogLine line) {
    return kind == Kind.LATE_HEARTBEAT
        && lastLineOfRound != null
        && line.to() != null
        && !peersOfRound.isEmpty()
        && !peersOfRound.contains(line.to())
        && Duration.between(lastLineOfRound, line.sample().at()).abs().compareTo(ROUND) <= 0;
  }

  private static long tookNs(Sample sample) {
    Long tookNs = sample.tookNs();
    return tookNs == null ? 0 : tookNs;
  }

  LogEvents events() {
    List<Sample> samples = new ArrayList<>(first);
    if (longest != null && !samples.contains(longest)) {
      // Replacing the last sample preserves time order, as the longest is no earlier.
      samples.set(samples.size() - 1, longest);
    }
    return new LogEvents(kind, count, samples);
  }
}
