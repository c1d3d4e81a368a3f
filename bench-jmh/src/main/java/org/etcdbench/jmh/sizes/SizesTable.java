package org.etcdbench.jmh.sizes;

import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.summary.KeyFigure;
import org.etcdbench.report.summary.Summary;

/**
 * Prints how much the headline figures vary between starts, and how many starts show a difference.
 */
record SizesTable(List<BenchResult> results) {

  void write() {
    Map<String, List<KeyFigure>> byName =
        results.stream()
            .flatMap(result -> KeyFigure.of(result).stream())
            .collect(
                Collectors.groupingBy(KeyFigure::name, LinkedHashMap::new, Collectors.toList()));
    System.out.println(
        "figure                      starts  mean ratio  lowest  highest  SD of a run");
    byName.forEach(
        (name, figures) -> {
          DoubleSummaryStatistics ratios =
              figures.stream().mapToDouble(KeyFigure::estimate).summaryStatistics();
          System.out.printf(
              Locale.ROOT,
              "%-27s %6d %11.2f %7.2f %8.2f %11.1f%%%n",
              name,
              figures.size(),
              ratios.getAverage(),
              ratios.getMin(),
              ratios.getMax(),
              runDeviationPct(figures));
        });
    System.out.printf(
        Locale.ROOT,
        "%d of %d starts reported a difference.%n",
        results.stream().filter(SizesTable::differs).count(),
        results.size());
  }

  /** The standard deviation of one run's ratio, pooled over all starts. */
  private static double runDeviationPct(List<KeyFigure> figures) {
    return 100
        * Math.sqrt(
            figures.stream()
                .flatMapToDouble(
                    figure ->
                        figure.logStandardError().stream()
                            .map(error -> error * error * figure.runs()))
                .average()
                .orElse(Double.NaN));
  }

  private static boolean differs(BenchResult result) {
    return Summary.of(result).headline().lines().stream()
        .anyMatch(line -> line.change().significant());
  }
}
