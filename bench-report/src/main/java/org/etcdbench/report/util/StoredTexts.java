package org.etcdbench.report.util;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.DisturbStep.SeenChange.Kind;
import org.etcdbench.core.result.LeaseAudit;

/**
 * Reads the facts that a stored result holds only as text. Reports take all other facts from codes
 * and numbers, so that a change of wording cannot change a decision.
 */
public final class StoredTexts {
  private static final Pattern STORED_JOIN = Pattern.compile("(\\S+) joined as a learner");

  private static final Pattern STORED_LEADER_STALL =
      Pattern.compile(", the leader, stalled for (\\d+(?:\\.\\d+)?) s$");

  private StoredTexts() {}

  /** The event without its time. A result stores both in one field, as in {@code kill@2m}. */
  public static String eventName(DisturbStep step) {
    return step.event().replaceFirst("@.*", "");
  }

  /** Whether the step's event has one of these actions, as a script writes them. */
  public static boolean hasAction(DisturbStep step, String... actions) {
    return Stream.of(actions).anyMatch(step.event()::startsWith);
  }

  /**
   * A stored message without its final period, which is optional, so that a sentence can continue.
   */
  public static String clause(String message) {
    return message.endsWith(".") ? message.substring(0, message.length() - 1) : message;
  }

  /** Results that predate {@link DisturbStep#joined} have only this fixed text. */
  public static Optional<String> joined(DisturbStep step) {
    Matcher stored = STORED_JOIN.matcher(step.what());
    return Optional.ofNullable(step.joined())
        .or(() -> stored.find() ? Optional.of(stored.group(1)) : Optional.empty());
  }

  /** Results that predate {@link SeenChange#kind} have only these fixed texts. */
  public static SeenChange typed(SeenChange change) {
    String[] words = change.what().split(" ", 2);
    if (change.kind() != null || words.length < 2) {
      return change;
    }
    Kind kind =
        switch (words[1].replaceFirst(" of .*", "")) {
          case "answers" -> Kind.FIRST_RESPONSE;
          case "has caught up" -> Kind.CAUGHT_UP;
          case "received a snapshot" -> Kind.SNAPSHOT_RECEIVED;
          default -> null;
        };
    return new SeenChange(change.atSeconds(), change.what(), kind, words[0]);
  }

  /** Results that predate {@link LeaseAudit#leaderStallSeconds} have only this fixed text. */
  public static double leaderStallSeconds(LeaseAudit audit, List<DisturbStep> steps) {
    return Objects.requireNonNullElseGet(
        audit.leaderStallSeconds(),
        () ->
            steps.stream()
                .map(step -> STORED_LEADER_STALL.matcher(step.what()))
                .filter(Matcher::find)
                .mapToDouble(stored -> Double.parseDouble(stored.group(1)))
                .max()
                .orElse(0));
  }
}
