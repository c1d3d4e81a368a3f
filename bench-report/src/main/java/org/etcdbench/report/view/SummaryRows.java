package org.etcdbench.report.view;

import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;

/** Chooses the rows of the summary table. Each shorter variant omits the least important row. */
final class SummaryRows {
  /** The compared values of a test stay together, up to this many. */
  static final int MAX_VALUES = 50;

  private static final int MIN_ROWS = 3;
  private static final int MAX_ROWS = 20;
  private static final int MAX_VALUES_SIDE_BY_SIDE = 4;

  /** The seven tests of a size comparison are shown even if targets lengthen the summary. */
  private static final int MIN_COMPARED_ROWS = 7;

  /** This many of the slowest request kinds in a mix rank before the most frequent ones. */
  private static final int SLOWEST_PARTS = 2;

  private final Summary summary;
  private final List<Row> all;

  /** The rows of the longest variant, the most important first. */
  private final Supplier<List<Row>> ranked = Suppliers.memoize(this::rank);

  private final boolean hasChanges;

  /** A test's figures for one compared value or one phase. */
  record Row(TestRow test, Figures figures) {
    /** Whether the requests are by design too few for a median, like full lists in a mix. */
    boolean rare() {
      return (test.part() || !test.times().isEmpty())
          && Double.isNaN(figures.medianMs())
          && Double.isFinite(figures.longestMs());
    }

    /**
     * Whether there are too few requests for a percentile, as with one client on a slow network.
     */
    boolean hasOnlyMean() {
      return !rare()
          && figures.usable()
          && Double.isFinite(figures.meanMs())
          && Double.isNaN(figures.medianMs())
          && Double.isNaN(figures.latencyMs());
    }

    boolean phase() {
      return !test.figures().contains(figures);
    }
  }

  SummaryRows(Summary summary) {
    this.summary = summary;
    this.hasChanges =
        summary.compares() && summary.key().ofScenario().filter(ScenarioKey.RATE::equals).isEmpty();
    this.all =
        summary.tests().stream()
            .flatMap(test -> figures(test).map(one -> new Row(test, one)))
            .toList();
  }

  /** Whether values are compared with a baseline; different request rates are not. */
  boolean hasChanges() {
    return hasChanges;
  }

  /** Whether each test has a single row for all compared values. */
  boolean sideBySide() {
    return hasChanges() && summary.values().size() <= MAX_VALUES_SIDE_BY_SIDE;
  }

  List<Row> all() {
    return all;
  }

  private Stream<Figures> figures(TestRow test) {
    if (sideBySide()) {
      // invalid figures, if there are any, determine the rank of the test
      return test.figures().stream().min(Comparator.comparing(Figures::usable)).stream();
    }
    List<Figures> phases = test.figures().get(0).phases();
    return phases.isEmpty() || test.part() || test.figures().size() > 1
        ? test.figures().stream()
        : phases.stream();
  }

  int variants() {
    int tests = (int) summary.tests().stream().filter(test -> !test.part()).count();
    int min = Math.max(MIN_ROWS, sideBySide() ? Math.min(tests, MIN_COMPARED_ROWS) : 0);
    return Math.max(1, Math.min(all().size(), MAX_ROWS) - min + 1);
  }

  /** The rows of a variant, in their original order. Rows that are compared stay together. */
  List<Row> shown(int variant) {
    List<Row> top = ranked.get().subList(0, ranked.get().size() - variant);
    if (!hasChanges) {
      return all.stream().filter(top::contains).toList();
    }
    Set<TestRow> tests = Sets.newIdentityHashSet();
    top.forEach(row -> tests.add(row.test()));
    return summary.tests().stream()
        .filter(tests::contains)
        .map(test -> test.withFirstFigures(MAX_VALUES))
        .flatMap(test -> figures(test).map(one -> new Row(test, one)))
        .toList();
  }

  private List<Row> rank() {
    return all.stream().sorted(byImportance()).limit(MAX_ROWS).toList();
  }

  /** Ranks tests before their parts, and invalid rows before valid ones. */
  private Comparator<Row> byImportance() {
    Set<TestRow> changed = Sets.newIdentityHashSet();
    summary.tests().stream()
        .filter(test -> test.figures().stream().anyMatch(one -> test.telling(one).significant()))
        .forEach(changed::add);
    // the latency of the last watcher is an upper bound for the others
    List<TestRow> watchers =
        all.stream()
            .map(Row::test)
            .filter(test -> test.part() && !test.times().isEmpty())
            .distinct()
            .toList();
    List<TestRow> earlierWatchers = watchers.subList(0, Math.max(0, watchers.size() - 1));
    List<Row> slowest =
        all.stream()
            .filter(row -> !watchers.contains(row.test()))
            .filter(row -> row.test().part() && Double.isFinite(row.figures().longestMs()))
            .sorted(Comparator.comparingDouble(row -> -row.figures().longestMs()))
            .limit(SLOWEST_PARTS)
            .toList();
    return Comparator.comparing((Row row) -> row.test().part())
        .thenComparing(row -> row.figures().usable())
        .thenComparing(row -> earlierWatchers.contains(row.test()))
        .thenComparing(row -> !changed.contains(row.test()))
        .thenComparing(row -> !slowest.contains(row))
        .thenComparingDouble(row -> row.test().part() ? -row.figures().perSec() : 0);
  }
}
