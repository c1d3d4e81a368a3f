package org.etcdbench.core.profile;

import java.time.Duration;
import java.util.Optional;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Scenario;

/** Profile settings for the compactions that accompany a load. */
record CompactionLayer(Axis<Duration> interval, Axis<Long> keep) {
  static CompactionLayer read(Section section) {
    return new CompactionLayer(
        section.single(
            "compact-interval",
            (name, text) -> new PeriodicCompaction(Values.duration(name, text), 0).interval()),
        section.single(
            "compact-keep",
            (name, text) ->
                new PeriodicCompaction(
                        PeriodicCompaction.SHORTEST_INTERVAL, Values.whole(name, text))
                    .keptRevisions()));
  }

  CompactionLayer over(CompactionLayer below) {
    return new CompactionLayer(interval.over(below.interval), keep.over(below.keep));
  }

  Optional<PeriodicCompaction> settings() {
    return interval.plain().stream()
        .findFirst()
        .map(
            pause ->
                new PeriodicCompaction(
                    pause, keep.only(PeriodicCompaction.DEFAULT_KEPT_REVISIONS)));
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
