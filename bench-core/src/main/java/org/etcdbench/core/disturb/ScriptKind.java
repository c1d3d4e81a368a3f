package org.etcdbench.core.disturb;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Script;
import org.etcdbench.core.result.StorageRun;
import org.jspecify.annotations.Nullable;

/** The kinds of experiment that apply events under load, and what differs between them. */
public enum ScriptKind {
  /** Measures each event's impact on clients. */
  IMPACT("-disturbed"),
  /** Measures costs by database size. */
  STORAGE("");

  private final String suffix;

  ScriptKind(String suffix) {
    this.suffix = suffix;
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

  /** The figures to save for each database; null if this kind has none. */
  @Nullable List<StorageRun> storageRuns(Supplier<List<StorageRun>> runs) {
    return this == STORAGE ? runs.get() : null;
  }
}
