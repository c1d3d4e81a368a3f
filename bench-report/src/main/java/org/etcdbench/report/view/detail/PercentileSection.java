package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.PercentileChart;
import org.etcdbench.report.chart.PercentileChart.At;
import org.etcdbench.report.chart.PercentileChart.Curve;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.metric.Metrics;

/** Plots response time by percentile, with one curve for each compared value. */
final class PercentileSection {
  private static final double[] PERCENTILES = {
    0, 10, 20, 30, 40, 50, 60, 70, 75, 80, 85, 90, 92.5, 95, 97, 98, 99, 99.3, 99.5, 99.7, 99.8,
    99.9, 99.93, 99.95, 99.97, 99.98, 99.99, 99.995, 99.999, 99.9995, 99.9999
  };

  /** The subset of {@link #PERCENTILES} that the table shows. */
  private static final List<Double> TABLED = List.of(0.0, 50.0, 90.0, 99.0, 99.9, 99.99, 99.999);

  private PercentileSection() {}

  /** Empty if no row has a latency histogram. */
  static Optional<Section> of(ReportContext context) {
    List<Figure> figures = new ArrayList<>();
    List<Table.Body> bodies = new ArrayList<>();
    for (ReportContext.Group group : context.groups()) {
      List<Curve> curves = new ArrayList<>();
      List<Table.Line> lines = new ArrayList<>();
      for (Row row : group.rows()) {
        List<At> points = points(row.result().ok());
        if (!points.isEmpty()) {
          String value = context.value(row);
          String name = row.valid() ? value : value + " (invalid)";
          if (row.result().verdict().withheld() != null) {
            name += " (with generator delays)";
          }
          curves.add(new Curve(name, points));
          lines.add(line(name, points));
        }
      }
      if (!curves.isEmpty()) {
        bodies.add(new Table.Body(group.name(), lines));
        List<PercentileChart.Target> targets =
            context.slos(group.rows().get(0)).stream()
                .flatMap(slo -> target(slo).stream())
                .toList();
        PercentileChart chart = new PercentileChart(group.name(), curves, targets);
        figures.add(Figure.of(chart, "percentiles-" + figures.size()));
      }
    }
    return figures.isEmpty()
        ? Optional.empty()
        : Optional.of(section(figures, table(context, bodies)));
  }

  private static Section section(List<Figure> figures, Table table) {
    return new Section(
        "latency",
        "Latency by percentile",
        "Response time of all successful requests, on a logarithmic axis. Each line ends where fewer than "
            + Metrics.LEAST_BEYOND_QUANTILE
            + " requests were slower.",
        List.of(new Block.Plots(figures), new Block.Folded("As a table", List.of(table))));
  }

  /** Empty unless the target limits a percentile. */
  private static Optional<PercentileChart.Target> target(Slo slo) {
    Optional<Double> percentile =
        switch (slo.figure()) {
          case P50 -> Optional.of(50.0);
          case P90 -> Optional.of(90.0);
          case P99 -> Optional.of(99.0);
          case P999 -> Optional.of(99.9);
          case QPS, MEAN, MAX, ERRORS -> Optional.empty();
        };
    return percentile.map(at -> new PercentileChart.Target(slo.text(), new At(at, slo.limit())));
  }

  private static Table table(ReportContext context, List<Table.Body> bodies) {
    List<Table.Head> heads = new ArrayList<>(List.of(Table.Head.text(context.keyName())));
    for (double percentile : TABLED) {
      String name = "p" + Units.trimmed(percentile, 3);
      heads.add(Table.Head.figures((percentile == 0 ? "min" : name) + " (ms)"));
    }
    return new Table("Response time by percentile", "", heads, bodies);
  }

  private static Table.Line line(String name, List<At> points) {
    return Table.Line.of(
        name,
        TABLED.stream()
            .map(
                percentile ->
                    points.stream()
                        .filter(at -> at.percentile() == percentile)
                        .map(at -> Units.ms(at.ms()))
                        .findFirst()
                        .orElse(""))
            .toArray(String[]::new));
  }

  private static List<At> points(Latency latency) {
    List<At> points = new ArrayList<>();
    if (latency.count() > 0) {
      Histogram histogram = latency.decode();
      for (double percentile : PERCENTILES) {
        if (supported(latency.count(), percentile)) {
          long ns = Math.min(histogram.getValueAtPercentile(percentile), latency.maxNs());
          points.add(new At(percentile, ns / Units.NS_PER_MS));
        }
      }
    }
    return points;
  }

  private static boolean supported(long count, double percentile) {
    // allow for rounding: 100 - 99.9 is less than 0.1 in doubles
    return count * (100 - percentile) / 100 >= Metrics.LEAST_BEYOND_QUANTILE - 1e-6;
  }
}
