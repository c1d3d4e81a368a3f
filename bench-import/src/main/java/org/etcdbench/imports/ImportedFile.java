package org.etcdbench.imports;

import java.util.List;
import java.util.Objects;
import org.etcdbench.core.result.ScenarioResult;

/**
 * The parsed contents of an imported file.
 *
 * @param rows one per test, in file order; none if the file only repeats tests of an earlier file
 * @param etcdVersions the distinct etcd versions in the file
 * @param warnings one sentence for each assumption made or part ignored
 * @param readings how each table with results was read
 * @param sizes the titles and names from which rows took their cluster size
 * @param unknownWords the headings and cells that were ignored, or whose meaning was guessed
 */
public record ImportedFile(
    String name,
    ImportFormat format,
    List<ScenarioResult> rows,
    List<String> etcdVersions,
    List<String> warnings,
    List<TableReading> readings,
    List<StatedSize> sizes,
    List<UnknownWord> unknownWords) {

  public ImportedFile {
    Objects.requireNonNull(name, "name is null");
    Objects.requireNonNull(format, "format is null");
    rows = List.copyOf(rows);
    etcdVersions = List.copyOf(etcdVersions);
    warnings = List.copyOf(warnings);
    readings = List.copyOf(readings);
    sizes = List.copyOf(sizes);
    unknownWords = List.copyOf(unknownWords);
  }
}
