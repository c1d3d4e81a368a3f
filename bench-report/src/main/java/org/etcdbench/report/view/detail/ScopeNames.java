package org.etcdbench.report.view.detail;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.RowWords;

/**
 * Names some rows of a result, in their order. A test that is selected at every cluster size is
 * named once, without the size.
 */
final class ScopeNames {
  private record Named(int position, String test, String withSize) {}

  private final ListMultimap<Scenario, Named> rows = ArrayListMultimap.create();
  private final Multiset<String> rowsByTest = HashMultiset.create();

  ScopeNames(List<ScenarioResult> all, RowWords withSize) {
    RowWords anySize = RowWords.of(all, Set.of(ScenarioKey.MEMBERS));
    for (ScenarioResult row : all) {
      Named named = new Named(rows.size(), anySize.of(row), withSize.of(row));
      rows.put(row.scenario(), named);
      rowsByTest.add(named.test());
    }
  }

  /** The number of tests, each at all its sizes. */
  int tests() {
    return rowsByTest.elementSet().size();
  }

  List<String> of(Set<Scenario> selected) {
    List<Named> named =
        selected.stream()
            .flatMap(test -> rows.get(test).stream())
            .sorted(Comparator.comparingInt(Named::position))
            .toList();
    Multiset<String> selectedByTest = HashMultiset.create();
    named.forEach(row -> selectedByTest.add(row.test()));
    return named.stream()
        .map(
            row ->
                selectedByTest.count(row.test()) < rowsByTest.count(row.test())
                    ? row.withSize()
                    : row.test())
        .distinct()
        .toList();
  }

  List<String> except(Set<Scenario> excluded) {
    return of(Sets.difference(rows.keySet(), excluded));
  }
}
