package org.etcdbench.core.run.internal.disturb;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.etcdbench.core.disturb.Script;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.run.DisturbPlan;
import org.etcdbench.core.run.Plan;
import org.jspecify.annotations.Nullable;

/** The kinds of experiment that apply events under load, and what differs between them. */
public enum ScriptKind {
  /** Measures each event's impact on clients, including their recovery after the last one. */
  IMPACT("-disturbed", Duration.ofSeconds(20)),
  /** Measures costs by database size. After the last event, only its requests need to complete. */
  STORAGE("", Duration.ofSeconds(7));

  private final String suffix;
  private final Duration loadAfterEvents;

  ScriptKind(String suffix, Duration loadAfterEvents) {
    this.suffix = suffix;
    this.loadAfterEvents = loadAfterEvents;
  }

  public static ScriptKind of(DisturbPlan plan) {
    return plan.sizesStorage() ? STORAGE : IMPACT;
  }

  /** The kind that {@code run} makes of a plan; empty for ordinary tests. */
  public static Optional<ScriptKind> ofRun(Plan plan) {
    return DisturbPlan.sizesStorage(plan) ? Optional.of(STORAGE) : Optional.empty();
  }

  public DisturbPlan plan(Plan loads, Script script, Map<String, Path> binaries) {
    return new DisturbPlan(loads, script, binaries, this == STORAGE);
  }

  public String resultName(Plan plan) {
    return plan.source().name() + suffix;
  }

  public Duration loadAfterEvents() {
    return loadAfterEvents;
  }

  /** The figures to save for each database; null if this kind has none. */
  @Nullable List<StorageRun> storageRuns(Supplier<List<StorageRun>> runs) {
    return this == STORAGE ? runs.get() : null;
  }
}
