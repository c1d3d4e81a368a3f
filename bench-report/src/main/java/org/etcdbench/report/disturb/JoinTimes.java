package org.etcdbench.report.disturb;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.DisturbStep.SeenChange.Kind;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.StoredTexts;

/**
 * How long a new member took to receive its data and to catch up, from when it was added.
 *
 * @param step the step that added it
 * @param caughtUpSeconds empty if the run ended first
 */
record JoinTimes(
    DisturbStep step,
    String member,
    Optional<Double> snapshotSeconds,
    Optional<Double> respondedSeconds,
    Optional<Double> caughtUpSeconds) {

  /**
   * Each member that the steps added to each database, in the slowest run in which it caught up.
   */
  static List<JoinTimes> of(List<DisturbStep> steps) {
    record Member(Optional<Database> database, String name) {}
    List<JoinTimes> all =
        steps.stream()
            .flatMap(
                step -> StoredTexts.joined(step).map(member -> of(step, member, steps)).stream())
            .toList();
    return Groups.by(
            all, join -> new Member(Optional.ofNullable(join.step().database()), join.member()))
        .values()
        .stream()
        .map(
            runs ->
                Collections.max(
                    runs, Comparator.comparingDouble(join -> join.caughtUpSeconds().orElse(0.0))))
        .toList();
  }

  private static JoinTimes of(DisturbStep added, String member, List<DisturbStep> all) {
    List<SeenChange> seen =
        all.stream()
            .filter(
                step ->
                    step.runNumber() == added.runNumber()
                        && Objects.equals(step.database(), added.database()))
            .flatMap(step -> step.seen().stream())
            .map(StoredTexts::typed)
            .toList();
    Function<Kind, Optional<Double>> after =
        kind ->
            seen.stream()
                .filter(change -> change.kind() == kind && member.equals(change.member()))
                .findFirst()
                .map(change -> change.atSeconds() - added.atSeconds());
    return new JoinTimes(
        added,
        member,
        // this time is from the member's log, whose clock may have been set since
        after.apply(Kind.SNAPSHOT_RECEIVED).filter(at -> at >= 0),
        after.apply(Kind.FIRST_RESPONSE),
        after.apply(Kind.CAUGHT_UP));
  }

  /**
   * Whether the member may have caught up earlier. It serves clients only after it has published
   * itself, which etcd retries every 7 s.
   */
  boolean upperBound() {
    return caughtUpSeconds.flatMap(at -> respondedSeconds.filter(first -> at <= first)).isPresent();
  }
}
