package org.etcdbench.imports;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;

/** Infers the target of a command that lists as many endpoints as the cluster has members. */
final class EndpointTargets {
  private EndpointTargets() {}

  /** Rows that differ only in their endpoints stay variants of one test, so all or none get it. */
  static void add(List<RowDraft> rows) {
    for (List<RowDraft> alike : OutputVariants.groups(rows, row -> row.scenario().known())) {
      if (alike.stream().allMatch(EndpointTargets::listsAllMembers)) {
        alike.forEach(row -> row.scenario().fill(ScenarioKey.TARGET, Target.ALL.label()));
      }
    }
  }

  private static boolean listsAllMembers(RowDraft row) {
    String endpoints =
        row.origin()
            .map(Origin::settings)
            .or(() -> row.tableOrigin().map(TableOrigin::settings))
            .map(settings -> settings.get(Origin.ENDPOINTS))
            .orElse("");
    long count = Splitter.on(',').omitEmptyStrings().splitToStream(endpoints).distinct().count();
    // one address may be a proxy, or a variable that holds several
    return count > 1
        && row.scenario().get(ScenarioKey.MEMBERS).equals(Optional.of(Long.toString(count)));
  }
}
