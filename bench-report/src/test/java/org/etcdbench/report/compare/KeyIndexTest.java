package org.etcdbench.report.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.scenario.ScenarioKey.CLIENTS;
import static org.etcdbench.core.scenario.ScenarioKey.KEY_SPACE;
import static org.etcdbench.core.scenario.ScenarioKey.OPERATION;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.core.scenario.ScenarioKey;
import org.junit.jupiter.api.Test;

class KeyIndexTest {
  private static final List<String> VALUES = List.of("1", "2", "unknown", "absent");

  private static KnownKeys row(List<String> cells) {
    Map<ScenarioKey, String> all =
        Map.of(OPERATION, cells.get(0), CLIENTS, cells.get(1), KEY_SPACE, cells.get(2));
    return new KnownKeys(
        Maps.filterValues(all, value -> !value.equals("unknown") && !value.equals("absent")),
        Maps.filterValues(all, "unknown"::equals).keySet(),
        cells.get(3).equals("imported"));
  }

  @Test
  void findsTheSameRowsAsTryingEachOne() {
    List<KnownKeys> rows =
        Lists.cartesianProduct(
                List.of("put", "range"), VALUES, VALUES, List.of("imported", "measured"))
            .stream()
            .map(KeyIndexTest::row)
            .toList();
    KeyIndex<KnownKeys> index = new KeyIndex<>(rows, row -> row);

    for (Set<ScenarioKey> keys : Sets.powerSet(Set.of(OPERATION, CLIENTS, KEY_SPACE))) {
      for (KnownKeys row : rows) {
        assertThat(index.matching(row, keys))
            .isEqualTo(
                rows.stream().filter(other -> row.distanceTo(other, keys).isPresent()).toList());
      }
    }
  }
}
