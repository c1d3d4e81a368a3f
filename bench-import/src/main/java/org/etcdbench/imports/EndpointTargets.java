package org.etcdbench.imports;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;

/** Infers the target of a command that lists as many endpoints as the cluster has members. */
final class EndpointTargets {
  private EndpointTargets() {}

  /** Rows that differ only in endpoints or size must stay comparable, so all or none get it. */
  static void add(List<RowDraft> rows) {
    for (List<RowDraft> alike : OutputVariants.groups(rows, EndpointTargets::keysBesidesSize)) {
      if (alike.stream().allMatch(EndpointTargets::listsAllMembers)) {
        alike.forEach(row -> row.scenario().fill(ScenarioKey.TARGET, Target.ALL.label()));
      }
    }
  }

  private static Map<ScenarioKey, String> keysBesidesSize(RowDraft row) {
    return Map.copyOf(Maps.filterKeys(row.scenario().known(), key -> key != ScenarioKey.MEMBERS));
  }

  private static boolean listsAllMembers(RowDraft row) {
    int count = row.endpoints();
    // one address may be a proxy, or a variable that holds several
    return count > 1
        && row.scenario().get(ScenarioKey.MEMBERS).equals(Optional.of(Integer.toString(count)));
  }
}
