package org.etcdbench.core.result;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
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
 * @param runs the figures of each run that {@code figures} combines; null if the source has only
 *     one run, or only combined figures
 */
public record ImportedRow(
    String source,
    Set<ScenarioKey> unknown,
    ImportedFigures figures,
    @Nullable String etcdVersion,
    @Nullable List<ImportedFigures> runs) {

  public ImportedRow {
    Objects.requireNonNull(source, "source is null");
    Objects.requireNonNull(figures, "figures is null");
    EnumSet<ScenarioKey> copy = EnumSet.noneOf(ScenarioKey.class);
    copy.addAll(unknown);
    if (copy.contains(ScenarioKey.OPERATION)) {
      throw new IllegalArgumentException("the operation of an imported row must be known");
    }
    unknown = Collections.unmodifiableSet(copy);
    runs = runs == null || runs.isEmpty() ? null : List.copyOf(runs);
    if (runs != null && !Objects.equals(figures.runs(), runs.size())) {
      throw new IllegalArgumentException(
          "figures.runs must be " + runs.size() + ", the number of runs, got: " + figures.runs());
    }
  }
}
