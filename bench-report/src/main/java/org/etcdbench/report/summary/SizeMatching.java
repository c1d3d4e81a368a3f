package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.compare.ClosestTests;
import org.etcdbench.report.compare.Comparison;

/** Finds the counterparts of each change of a result, and the reason for each row without one. */
final class SizeMatching {
  private final SizeChanges.Side subject;
  private final List<Reference> references;
  private final List<SizeRow> rows = new ArrayList<>();
  private final List<SizeGap> gaps = new ArrayList<>();

  private record Reference(SizeChanges.Side side, ClosestTests tests, TestChanges changes) {
    Optional<ChangePair> pair(TestChange own) {
      return tests
          .to(own.row())
          .only()
          .flatMap(test -> changes.of(test, own.change().metric()))
          .filter(other -> other.base().scenario().members() == own.base().scenario().members())
          .map(other -> new ChangePair(own, other, side));
    }
  }

  /**
   * Matches the changes.
   *
   * @param selected the subject's tests that count
   */
  SizeMatching(SizeChanges.Side subject, List<SizeChanges.Side> others, Set<Scenario> selected) {
    this.subject = subject;
    this.references =
        others.stream()
            .map(side -> new Reference(side, ClosestTests.in(side.result()), changes(side)))
            .toList();
    Map<Scenario, TestChange> changes = new HashMap<>();
    changes(subject).all().forEach(change -> changes.put(change.row().scenario(), change));
    String base = subject.bySize().base().orElse("");
    for (Comparison.Group test : KeyFigures.headlineGroups(subject.bySize()).toList()) {
      test.rows().stream()
          .filter(row -> test.rows().size() == 1 || !row.value().equals(base))
          .map(Comparison.Row::result)
          .filter(row -> selected.contains(row.scenario()))
          .forEach(
              row ->
                  Optional.ofNullable(changes.get(row.scenario()))
                      .ifPresentOrElse(
                          this::add, () -> gaps.add(SizeGap.withoutChange(row, test, base))));
    }
  }

  private static TestChanges changes(SizeChanges.Side side) {
    return new TestChanges(side.result(), side.bySize());
  }

  private void add(TestChange change) {
    if (change.sharedCpus() && !subject.hasSlowMembers()) {
      gaps.add(
          new SizeGap(change.row(), SizeGap.Reason.NO_CHANGE, "members queued for the same CPUs"));
      return;
    }
    List<ChangePair> pairs = references.stream().flatMap(one -> one.pair(change).stream()).toList();
    rows.add(new SizeRow(change, pairs));
    if (pairs.isEmpty()) {
      gaps.add(
          SizeGap.withoutCounterpart(
              change, references.stream().map(one -> one.tests().to(change.row())).toList()));
    }
  }

  List<SizeRow> rows() {
    return List.copyOf(rows);
  }

  List<SizeGap> gaps() {
    return List.copyOf(gaps);
  }
}
