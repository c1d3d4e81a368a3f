package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.RowWords;

/** Describes tests that measure durations, such as lock handovers. */
final class DurationSentence {
  private DurationSentence() {}

  /** A sentence with the medians; empty if there is none. */
  static String sentence(List<TestRow> tests) {
    Map<String, TreeSet<Double>> medians = new LinkedHashMap<>();
    for (TestRow test : tests) {
      String what = RowWords.uncapitalized(test.operation()) + " " + test.times();
      test.figures().stream()
          .filter(one -> one.usable() && Double.isFinite(one.medianMs()))
          .forEach(
              one -> medians.computeIfAbsent(what, first -> new TreeSet<>()).add(one.medianMs()));
    }
    List<String> parts = new ArrayList<>();
    medians.forEach((what, times) -> parts.add(what + " " + range(times)));
    return parts.isEmpty()
        ? ""
        : RowWords.capitalized(Words.list(parts)) + " (median" + (parts.size() > 1 ? "s)." : ").");
  }

  private static String range(SortedSet<Double> sorted) {
    String least = Units.time(sorted.first());
    String most = Units.time(sorted.last());
    return least.equals(most) ? least : least + " to " + most;
  }
}
