package org.etcdbench.report.disturb;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.util.StoredTexts;

/** Answers how long it took to add members, and whether requests failed. */
final class GrowthSentence {
  private GrowthSentence() {}

  /**
   * The sentence; empty if no new member caught up.
   *
   * @param members the initial size
   * @param steps those of all runs on one database
   */
  static Optional<String> of(int members, List<DisturbStep> steps) {
    List<JoinTimes> joins = JoinTimes.of(steps);
    if (joins.stream().allMatch(join -> join.caughtUpSeconds().isEmpty())) {
      return Optional.empty();
    }
    boolean removes =
        steps.stream().anyMatch(step -> StoredTexts.hasAction(step, "remove", "replace"));
    String change =
        removes
            ? "The cluster got " + Units.count(joins.size(), "new member")
            : "The cluster grew from " + members + " to " + (members + joins.size()) + " members";
    String data =
        Optional.ofNullable(steps.get(0).database())
            .map(database -> " with " + Units.bytes(database.sizeBytes()))
            .orElse("");
    boolean repeated = steps.stream().anyMatch(step -> step.runNumber() > 1);
    return Optional.of(
        change
            + data
            + ": "
            + times(joins, repeated)
            + ", and "
            + failures(steps)
            + (repeated ? " (all runs)." : "."));
  }

  private static String times(List<JoinTimes> joins, boolean repeated) {
    List<String> seconds =
        joins.stream()
            .flatMap(join -> join.caughtUpSeconds().stream())
            .map(time -> Units.fixed(time, 1))
            .toList();
    List<String> behind =
        joins.stream()
            .filter(join -> join.caughtUpSeconds().isEmpty())
            .map(JoinTimes::member)
            .toList();
    return (seconds.size() == 1 ? "the join took " : "the joins took ")
        + (repeated || joins.stream().anyMatch(JoinTimes::upperBound) ? "at most " : "")
        + Words.list(seconds)
        + " s"
        + (behind.isEmpty() ? "" : ", " + Words.list(behind) + " had not caught up");
  }

  /** Other events have their own failures. */
  private static String failures(List<DisturbStep> steps) {
    List<DisturbStep> joining =
        steps.stream()
            .filter(step -> StoredTexts.hasAction(step, "add-member", "replace", "promote"))
            .toList();
    List<RequestImpact> impacts =
        joining.stream().flatMap(step -> step.impacts().stream()).toList();
    if (impacts.stream().allMatch(impact -> impact.requests() == 0)) {
      return "failures were not measured";
    }
    long failed = impacts.stream().mapToLong(RequestImpact::failed).sum();
    return (failed == 0 ? "no request" : Units.groupedCount(failed, "request"))
        + " failed"
        + (joining.size() < steps.size() ? " meanwhile" : "");
  }
}
