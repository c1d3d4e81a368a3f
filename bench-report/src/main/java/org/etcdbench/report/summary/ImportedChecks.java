package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.summary.Sentences.Role;
import org.etcdbench.report.util.Texts;

/** States the verdicts of an imported check, whose limits differ from those of etcd-bench. */
final class ImportedChecks {
  /** The worst first. */
  private static final List<Code> VERDICTS =
      List.of(Code.CHECK_FAILED, Code.CHECK_INCOMPLETE, Code.CHECK_PASSED);

  private static final Comparator<Finding> WORST_FIRST =
      Comparator.comparingInt(finding -> VERDICTS.indexOf(finding.code()));

  private static final int MAX_TESTS = 4;

  private ImportedChecks() {}

  /** Whether every row of a test has a check's verdict. */
  static boolean judge(Comparison.Group group) {
    return group.rows().stream().noneMatch(row -> verdicts(row.result()).isEmpty());
  }

  private static List<Finding> verdicts(ScenarioResult row) {
    return row.verdict().findings().stream()
        .filter(finding -> VERDICTS.contains(finding.code()))
        .sorted(WORST_FIRST)
        .toList();
  }

  /**
   * Adds the verdict of each test that has one, failures first.
   *
   * @param ofWorst the role of the first verdict; the others are explanations
   */
  static void addTo(Sentences sentences, Comparison comparison, Role ofWorst) {
    List<Comparison.Row> rows =
        ComparedRows.of(comparison)
            .filter(row -> !verdicts(row.result()).isEmpty())
            .sorted(Comparator.comparing(row -> verdicts(row.result()).get(0), WORST_FIRST))
            .toList();
    boolean alone = ComparedRows.of(comparison).count() == 1;
    for (int i = 0; i < Math.min(rows.size(), MAX_TESTS); i++) {
      Comparison.Row row = rows.get(i);
      sentences.add(
          i == 0 ? ofWorst : Role.EXPLANATION,
          sentence(alone ? "" : name(comparison, row), row.result()));
    }
    if (rows.size() > MAX_TESTS) {
      sentences.add(
          Role.EXPLANATION,
          "The notes have the verdicts of "
              + Units.count(rows.size() - MAX_TESTS, "more test")
              + ".");
    }
  }

  private static String name(Comparison comparison, Comparison.Row row) {
    String variant = row.result().key(ScenarioKey.VARIANT).orElse("");
    boolean named =
        comparison.values().size() > 1
            && !row.value().isEmpty()
            && comparison.key().ofScenario().filter(ScenarioKey.VARIANT::equals).isEmpty();
    return Texts.join(", ", named ? Title.named(comparison.key(), row.value()) : "", variant);
  }

  private static String sentence(String name, ScenarioResult row) {
    List<Finding> verdicts = verdicts(row);
    Finding worst = verdicts.get(0);
    String prefix = name.isEmpty() ? "" : RowWords.capitalized(name) + ": ";
    if (verdicts.size() == 1) {
      return prefix.isEmpty() ? RowWords.sentence(worst.message()) : prefix + worst.message() + ".";
    }
    boolean failed = worst.code() == Code.CHECK_FAILED;
    Code counted = failed ? Code.CHECK_FAILED : Code.CHECK_PASSED;
    return prefix
        + (prefix.isEmpty() ? "The" : "the")
        + " check "
        + (failed ? "failed in " : "passed in ")
        + verdicts.stream().filter(verdict -> verdict.code() == counted).count()
        + " of "
        + verdicts.size()
        + " runs."
        + (worst.code() == Code.CHECK_PASSED ? "" : " " + RowWords.sentence(worst.message()));
  }
}
