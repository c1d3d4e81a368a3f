package org.etcdbench.core.load;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.record.IterationRecording;
import org.etcdbench.core.result.GeneratorResult;
import org.jspecify.annotations.Nullable;

/**
 * What became of one iteration.
 *
 * @param startedAt when its window opened, or its load started if it never did
 * @param windowNs length of the window
 * @param recording what ended in it
 * @param generator what the load generator did meanwhile
 * @param unanswered requests that nobody answered, not even by their deadline
 * @param stopReason why it ended early; null if it did not
 * @param parts the same of each of the scenario's parts, in their order
 */
public record LoopResult(
    Instant startedAt,
    long windowNs,
    IterationRecording recording,
    GeneratorResult generator,
    int unanswered,
    @Nullable StopReason stopReason,
    List<Part> parts) {

  /**
   * What became of one kind of request.
   *
   * @param recording what ended of it
   * @param generator its part in the load generator's work; null where that is not known
   */
  public record Part(IterationRecording recording, @Nullable GeneratorResult generator) {}

  public LoopResult {
    parts = List.copyOf(parts);
  }

  /** The same with further parts, and another reason why it ended early; null for none. */
  LoopResult with(List<Part> more, @Nullable StopReason reason) {
    return new LoopResult(
        startedAt,
        windowNs,
        recording,
        generator,
        unanswered,
        reason,
        Stream.concat(parts.stream(), more.stream()).toList());
  }

  public Optional<StopReason> stopped() {
    return Optional.ofNullable(stopReason);
  }

  public boolean interrupted() {
    return stopped().filter(reason -> reason.kind() == StopReason.Kind.INTERRUPTED).isPresent();
  }
}
