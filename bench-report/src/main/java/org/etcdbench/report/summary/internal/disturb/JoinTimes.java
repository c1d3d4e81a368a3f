package org.etcdbench.report.summary.internal.disturb;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.DisturbStep.SeenChange.Kind;

/** Describes how long a new member took to receive its data and to catch up. */
public final class JoinTimes {

  private static final Pattern STORED_JOIN = Pattern.compile("(\\S+) joined as a learner");

  private JoinTimes() {}

  /** The sentence for the member that a step added; empty if it added none that caught up. */
  public static Optional<String> sentence(DisturbStep step, List<DisturbStep> all) {
    List<SeenChange> seen =
        all.stream().flatMap(one -> one.seen().stream()).map(JoinTimes::typed).toList();
    return joined(step).flatMap(member -> sentence(member, step.atSeconds(), seen));
  }

  private static Optional<String> sentence(
      String member, double addedSeconds, List<SeenChange> seen) {
    Function<Kind, Optional<Double>> after =
        kind ->
            seen.stream()
                .filter(change -> change.kind() == kind && member.equals(change.member()))
                .findFirst()
                .map(change -> change.atSeconds() - addedSeconds);
    Optional<Double> responded = after.apply(Kind.FIRST_RESPONSE);
    List<String> parts = new ArrayList<>();
    after
        .apply(Kind.SNAPSHOT_RECEIVED)
        .ifPresent(at -> parts.add("received a snapshot after " + seconds(at)));
    responded.ifPresent(at -> parts.add("first responded after " + seconds(at)));
    String before = parts.isEmpty() ? "" : "; it " + String.join(" and ", parts);
    // a member serves clients only after it has published itself, which etcd retries every 7 s
    return after
        .apply(Kind.CAUGHT_UP)
        .map(
            at ->
                member
                    + " caught up "
                    + (responded.filter(first -> at <= first).isPresent() ? "in at most " : "in ")
                    + seconds(at)
                    + before
                    + ".");
  }

  private static String seconds(double value) {
    return Units.fixed(value, 1) + " s";
  }

  /** Results that predate {@link DisturbStep#joined} have only this fixed text. */
  private static Optional<String> joined(DisturbStep step) {
    Matcher stored = STORED_JOIN.matcher(step.what());
    return Optional.ofNullable(step.joined())
        .or(() -> stored.find() ? Optional.of(stored.group(1)) : Optional.empty());
  }

  /** Results that predate {@link SeenChange#kind} have only these fixed texts. */
  private static SeenChange typed(SeenChange change) {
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
}
