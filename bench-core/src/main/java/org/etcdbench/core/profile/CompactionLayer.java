package org.etcdbench.core.profile;

import java.util.Optional;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.setting.Settings;

/** Interprets the settings of the compactions that accompany a load. */
final class CompactionLayer {
  private CompactionLayer() {}

  static Optional<PeriodicCompaction> settings(Layer layer) {
    long kept = layer.value(Settings.COMPACT_KEEP);
    return layer
        .get(Settings.COMPACT_INTERVAL)
        .only(Optional.empty())
        .map(pause -> new PeriodicCompaction(pause, kept));
  }

  /** Returns an error message if the scenario cannot be accompanied by its compactions. */
  static Optional<String> settingsError(Scenario scenario) {
    if (scenario.compaction() == null) {
      return Optional.empty();
    }
    if (scenario.driver() == DriverKind.LOOPBACK) {
      return Optional.of(
          "compact-interval requires an etcd cluster and cannot run with the loopback driver");
    }
    if (scenario.apiServers().isPresent()) {
      return Optional.of(
          "compact-interval cannot be combined with api-servers, which compact by themselves");
    }
    return scenario.operations().stream()
        .filter(Operation::needsRevision)
        .findFirst()
        .map(
            operation ->
                "compact-interval cannot be combined with "
                    + operation.label()
                    + ", which reads the revisions that a compaction removes");
  }
}
