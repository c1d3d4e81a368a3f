package org.etcdbench.report.summary;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.ClosestTests;
import org.etcdbench.report.compare.Comparison;

/**
 * A row whose change is compared with no other.
 *
 * @param why the reason for people, which rows with the same cause share
 */
public record SizeGap(ScenarioResult row, Reason reason, String why) {
  /** Why a change is not compared. */
  public enum Reason {
    /** The row or its baseline is invalid. */
    INVALID,
    /** The test lacks one of two sizes, or a figure at both that says something about etcd. */
    NO_CHANGE,
    /** Only an unknown key could decide between several counterparts. */
    AMBIGUOUS,
    /** No other result has a usable change for the test and its sizes. */
    NO_COUNTERPART
  }

  /** For a row that has no change of its own. */
  static SizeGap withoutChange(ScenarioResult row, Comparison.Group test, String baseSize) {
    Comparison.Row first = test.rows().get(0);
    List<Finding.Code> problems =
        Stream.of(first.result(), row)
            .flatMap(one -> one.verdict().findings().stream())
            .filter(Finding::invalidates)
            .map(Finding::code)
            .distinct()
            .toList();
    if (!problems.isEmpty()) {
      return new SizeGap(row, Reason.INVALID, ProblemWords.of(problems));
    }
    if (test.rows().size() == 1) {
      return new SizeGap(row, Reason.NO_CHANGE, "only one size");
    }
    return new SizeGap(
        row,
        Reason.NO_CHANGE,
        first.value().equals(baseSize)
            ? "no figure that both sizes have"
            : "not measured with " + Units.count(Long.parseLong(baseSize), "member"));
  }

  /** For a change that no other result has; {@code found} is what each has at its size. */
  static SizeGap withoutCounterpart(TestChange change, List<ClosestTests.Found> found) {
    List<String> keys =
        found.stream()
            .flatMap(one -> one.undecided().stream())
            .distinct()
            .map(ScenarioKey::label)
            .toList();
    if (!keys.isEmpty()) {
      return new SizeGap(
          change.row(),
          Reason.AMBIGUOUS,
          "several tests could match; set " + Words.list(keys) + " with import -p");
    }
    return new SizeGap(
        change.row(),
        Reason.NO_COUNTERPART,
        found.stream().allMatch(one -> one.tests().isEmpty())
            ? "no counterpart"
            : "the counterpart has no usable change in " + change.change().metric().title());
  }
}
