package org.etcdbench.report.summary;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.result.Cause;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;

/** Names what limited the tests of a summary. */
record BottleneckText(Comparison comparison, boolean acrossResults) {

  /** Names the bottleneck, separately for each side if compared results differ. */
  String of(List<TestRow> tests) {
    List<Figures> all = tests.stream().flatMap(test -> test.figures().stream()).toList();
    Map<String, String> byValue = new LinkedHashMap<>();
    for (String value : comparison.values()) {
      byValue.put(
          value, mostFrequent(all.stream().filter(one -> one.value().equals(value)).toList()));
    }
    if (!acrossResults || Set.copyOf(byValue.values()).size() == 1) {
      return mostFrequent(all);
    }
    return byValue.entrySet().stream()
        .filter(side -> !side.getValue().isEmpty())
        .map(side -> side.getValue() + " " + Title.side(comparison.key(), side.getKey()))
        .collect(Collectors.joining("; "));
  }

  /** Lists primary bottlenecks by frequency, with counts unless all measurements agree. */
  private String mostFrequent(List<Figures> measured) {
    List<Cause.Kind> kinds =
        measured.stream()
            .flatMap(
                figures ->
                    figures.bottlenecks().stream()
                        .limit(1)
                        .filter(kind -> figures.usable() || kind == Cause.Kind.GENERATOR))
            .toList();
    List<Cause.Kind> found = kinds.stream().filter(kind -> kind != Cause.Kind.NONE).toList();
    if (found.isEmpty()) {
      return kinds.isEmpty() || !measured.stream().allMatch(Figures::usable) ? "" : "none found";
    }
    return found.stream()
        .collect(
            Collectors.groupingBy(
                kind -> kind, () -> new EnumMap<>(Cause.Kind.class), Collectors.counting()))
        .entrySet()
        .stream()
        .sorted((a, b) -> Long.compare(b.getValue(), a.getValue()))
        .map(
            kind ->
                label(kind.getKey())
                    + (kind.getValue() == kinds.size()
                        ? ""
                        : " (" + kind.getValue() + " of " + kinds.size() + ")"))
        .collect(Collectors.joining(", "));
  }

  /** Slow disks are named if all tests name the same ones. */
  private String label(Cause.Kind kind) {
    List<String> labels =
        ComparedRows.of(comparison)
            .flatMap(row -> row.result().foundCause().stream())
            .filter(cause -> cause.kind() == kind)
            .map(cause -> cause.label(kind))
            .distinct()
            .toList();
    return labels.size() == 1 ? labels.get(0) : kind.label();
  }
}
