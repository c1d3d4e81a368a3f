package org.etcdbench.core.result;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.etcdbench.core.scenario.ScenarioKey;
import org.jspecify.annotations.Nullable;

/**
 * A result row imported from another tool or a manually maintained table.
 *
 * @param source the file and position of the row
 * @param unknown keys missing from the source, for which the scenario holds placeholders; never the
 *     operation
 * @param etcdVersion null if unknown
 */
public record ImportedRow(
    String source,
    Set<ScenarioKey> unknown,
    ImportedFigures figures,
    @Nullable String etcdVersion) {

  public ImportedRow {
    Objects.requireNonNull(source, "source is null");
    Objects.requireNonNull(figures, "figures is null");
    EnumSet<ScenarioKey> copy = EnumSet.noneOf(ScenarioKey.class);
    copy.addAll(unknown);
    if (copy.contains(ScenarioKey.OPERATION)) {
      throw new IllegalArgumentException("the operation of an imported row must be known");
    }
    unknown = Collections.unmodifiableSet(copy);
  }

  /** Creates a row with an unknown etcd version. */
  public ImportedRow(String source, Set<ScenarioKey> unknown, ImportedFigures figures) {
    this(source, unknown, figures, null);
  }
}
