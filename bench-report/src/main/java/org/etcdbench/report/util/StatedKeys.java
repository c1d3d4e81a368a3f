package org.etcdbench.report.util;

import java.util.Optional;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;

/** The keys of a row that reports may state as facts. */
public final class StatedKeys {
  /** The variant of an imported list without a limit, which a scenario cannot express. */
  public static final String NO_LIMIT = "no limit";

  private StatedKeys() {}

  /**
   * Like {@link ScenarioResult#key}, but omits what custom code chooses for itself: its members,
   * client and connections. A number of connections that the user set still tells tests apart.
   */
  public static Optional<String> of(ScenarioResult row, ScenarioKey key) {
    boolean unused =
        key == ScenarioKey.TARGET
            || key == ScenarioKey.DRIVER
            || (key == ScenarioKey.CONNS && row.scenario().load().conns() == 1);
    return unused && row.scenario().custom() ? Optional.empty() : row.key(key);
  }
}
