package org.etcdbench.report.summary.internal.disturb;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.DisturbStep.SeenChange.Kind;
import org.etcdbench.report.internal.StoredTexts;

/** Describes how long a new member took to receive its data and to catch up. */
public final class JoinTimes {

  private JoinTimes() {}

  /** The sentence for the member that a step added; empty if it added none that caught up. */
  public static Optional<String> sentence(DisturbStep step, List<DisturbStep> all) {
    List<SeenChange> seen =
        all.stream().flatMap(one -> one.seen().stream()).map(StoredTexts::typed).toList();
    return StoredTexts.joined(step).flatMap(member -> sentence(member, step.atSeconds(), seen));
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
        // this time is from the member's log, whose clock may have been set since
        .filter(at -> at >= 0)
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
}
