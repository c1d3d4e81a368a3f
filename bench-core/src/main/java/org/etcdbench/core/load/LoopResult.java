package org.etcdbench.core.load;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.result.CompletionRate;
import org.etcdbench.core.result.GeneratorResult;
import org.jspecify.annotations.Nullable;

/**
 * The result of one iteration.
 *
 * @param startedAt when the window opened, or when the load started if it never opened
 * @param windowNs the length of the window; for a closed load, corrected for requests at its edges
 * @param generator the load generator's own statistics
 * @param unanswered the number of requests with no outcome, even after their deadline
 * @param stopReason why the iteration ended early, or null
 * @param parts the results of the scenario's parts, in order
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
   * The result for one kind of request.
   *
   * @param generator this kind's share of the generator's work; null if unknown
   * @param windowNs the length of its own window, which opens with the load's; null if they are
   *     equal
   */
  public record Part(
      IterationRecording recording, @Nullable GeneratorResult generator, @Nullable Long windowNs) {}

  public LoopResult {
    parts = List.copyOf(parts);
  }

  /** Returns a copy with additional parts and the given stop reason. */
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

  /** The time between the window's edges, without the correction of {@link #windowNs}. */
  public long clockNs() {
    CompletionRate completions = generator.completions();
    return completions == null ? windowNs : completions.clockNs();
  }

  public Optional<StopReason> stopped() {
    return Optional.ofNullable(stopReason);
  }

  public boolean interrupted() {
    return stopped().filter(reason -> reason.kind() == StopReason.Kind.INTERRUPTED).isPresent();
  }
}
