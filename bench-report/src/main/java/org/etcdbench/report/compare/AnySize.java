package org.etcdbench.report.compare;

import java.util.Optional;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.ScenarioKey;

/** The keys of a row in a form that is equal at all cluster sizes of one test. */
public final class AnySize {
  private AnySize() {}

  public static Optional<String> key(ScenarioResult row, ScenarioKey key) {
    return PerMemberServers.determine(key, row.scenario())
        ? row.key(key).map(known -> PerMemberServers.VALUE)
        : row.key(key);
  }
}
