package org.etcdbench.core.load;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.load.record.IterationRecording;

/**
 * The requests that a running load has just released from one of its windows.
 *
 * @param lengthNs how much of the window has been released so far
 * @param parts the requests of each of the scenario's parts, in order
 */
public record ReleasedWindow(
    Instant startedAt, long lengthNs, IterationRecording all, List<IterationRecording> parts) {
  public ReleasedWindow {
    parts = List.copyOf(parts);
  }

  /**
   * Combines the types of request.
   *
   * @param mixed whether each type is a part
   */
  public static ReleasedWindow of(
      Instant startedAt, long lengthNs, List<IterationRecording> kinds, boolean mixed) {
    return new ReleasedWindow(
        startedAt, lengthNs, IterationRecording.merge(kinds), mixed ? kinds : List.of());
  }

  /** Returns a copy with further parts. */
  public ReleasedWindow with(List<IterationRecording> more) {
    return new ReleasedWindow(
        startedAt, lengthNs, all, Stream.concat(parts.stream(), more.stream()).toList());
  }
}
