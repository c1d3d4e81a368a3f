package org.etcdbench.report.util;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * The parts of an imported variant, such as {@code rw-ratio 8, new}. A result stores them as one
 * text, whose hash is in the test's ID. The importers' words for a workload are therefore a stored
 * format, and must never be reworded.
 *
 * @param workload the settings that change the requests, but have no key
 * @param name the other parts, which say what was tested: a file, a title, a version, a label
 */
public record ImportedVariant(List<String> workload, List<String> name) {
  /** Precedes the ratio of reads to writes of a heat map. */
  public static final String RATIO = "rw-ratio ";

  /** The properties that shape the load, from {@code pkg/prop/prop.go} of go-ycsb. */
  public static final Set<String> YCSB_SETTINGS =
      Set.of(
          "dotransactions",
          "workload",
          "recordcount",
          "operationcount",
          "fieldcount",
          "fieldlength",
          "fieldlengthdistribution",
          "writeallfields",
          "readproportion",
          "updateproportion",
          "insertproportion",
          "scanproportion",
          "readmodifywriteproportion",
          "requestdistribution",
          "maxscanlength",
          "scanlengthdistribution",
          "insertorder",
          "batch.size");

  private static final Pattern WORKLOAD =
      Pattern.compile(
          String.join(
              "|",
              RATIO + "[\\d.]+",
              "txn-put|\\S+ puts? per transaction",
              "compaction every \\S+ to the last \\S+ revisions",
              "watch-get|watch-latency|prevkv|(?:watchers|watchers-per-stream|streams|events) \\S+",
              "check perf|load (?:s|m|l|xl)",
              "limited to \\d+/s|(?:" + String.join("|", YCSB_SETTINGS) + ") \\S+",
              "sequential keys|(?:total|command) \\d+",
              "\\d+-byte values|[\\d,]+ (?:request|client)s?"));

  private static final Pattern WORKLOAD_OF_READS =
      Pattern.compile(StatedKeys.NO_LIMIT + "|count only|keys only|streamed|range .+");

  /** The heading and the cell of a table's unrecognized column of numbers: {@code Batch 16}. */
  private static final Pattern NUMERIC_COLUMN = Pattern.compile("\\D+ [\\d.]+");

  public ImportedVariant {
    workload = List.copyOf(workload);
    name = List.copyOf(name);
  }

  /** Splits a row's variant. Both parts are empty if it has none. */
  public static ImportedVariant of(ScenarioResult row) {
    List<String> parts =
        row.key(ScenarioKey.VARIANT).map(Splitter.on(", ")::splitToList).orElse(List.of());
    boolean reads = row.scenario().operation().hasConsistency();
    Predicate<String> known =
        WORKLOAD.asMatchPredicate().or(part -> reads && WORKLOAD_OF_READS.matcher(part).matches());
    if (parts.stream().noneMatch(known)) {
      // titles and the names of files follow the columns, so the last part is always a name
      long columns = parts.stream().takeWhile(NUMERIC_COLUMN.asMatchPredicate()).count();
      int split = (int) Math.min(columns, Math.max(0, parts.size() - 1));
      return new ImportedVariant(parts.subList(0, split), parts.subList(split, parts.size()));
    }
    return new ImportedVariant(
        parts.stream().filter(known).toList(), parts.stream().filter(known.negate()).toList());
  }

  /**
   * Whether the imported rows vary in both parts, so that comparing their whole variants would
   * present a change of workload as the effect of a build.
   */
  public static boolean varyInBothParts(List<ScenarioResult> rows) {
    Map<List<String>, Set<List<String>>> names =
        rows.stream()
            .filter(row -> row.importedRow().isPresent())
            .map(ImportedVariant::of)
            .collect(
                Collectors.groupingBy(
                    ImportedVariant::workload,
                    Collectors.mapping(ImportedVariant::name, Collectors.toSet())));
    return names.size() > 1
        && names.entrySet().stream()
            .anyMatch(one -> !one.getKey().isEmpty() && one.getValue().size() > 1);
  }

  /** Whether the variant is only the ratio of a heat map. */
  public boolean isRatio() {
    return name.isEmpty() && workload.stream().anyMatch(part -> part.startsWith(RATIO));
  }
}
