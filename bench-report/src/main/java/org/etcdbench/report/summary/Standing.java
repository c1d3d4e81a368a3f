package org.etcdbench.report.summary;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The reliability of a result.
 *
 * @param badge the status word
 * @param reason a sentence that explains the status
 * @param command produces a reliable result; empty if none is needed or none would help
 * @param suggestion the arguments of {@code command}, from which a terminal writes its own form;
 *     null if there is no command, or it was given as text. It does not affect equality.
 */
public record Standing(
    Badge badge, String reason, String command, @Nullable ResultCommand suggestion) {

  public Standing {
    Objects.requireNonNull(badge, "badge is null");
    Objects.requireNonNull(reason, "reason is null");
    Objects.requireNonNull(command, "command is null");
  }

  static Standing of(Badge badge, String reason) {
    return of(badge, reason, Optional.empty());
  }

  static Standing of(Badge badge, String reason, Optional<ResultCommand> next) {
    return new Standing(badge, reason, next.map(ResultCommand::text).orElse(""), next.orElse(null));
  }

  /** Returns a copy whose reason ends with this sentence. */
  Standing withSentence(String sentence) {
    return new Standing(badge, reason + " " + sentence, command, suggestion);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Standing that
        && badge == that.badge
        && reason.equals(that.reason)
        && command.equals(that.command);
  }

  @Override
  public int hashCode() {
    return Objects.hash(badge, reason, command);
  }

  /** The status word of a result. */
  public enum Badge {
    /** There are enough runs, and all are valid. */
    RESULT,
    /** The runs are valid, but not sufficient for a decision. */
    PRELIMINARY,
    /** The benchmark did not finish. */
    PARTIAL,
    /** Some figures are invalid, or nothing was measured. */
    INVALID
  }
}
