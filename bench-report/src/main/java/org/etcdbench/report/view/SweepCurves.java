package org.etcdbench.report.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.CurveChart;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.compare.SweptSetting;
import org.etcdbench.report.compare.ValueLabels;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Results;
import org.etcdbench.report.util.Subsets;
import org.etcdbench.report.util.Texts;

/**
 * The first charts of a sweep's page: throughput and latency, with a line for each cluster size.
 */
public final class SweepCurves {
  /** The curves of further tests are folded. */
  private static final int MAX_OPEN_TESTS = 2;

  /** More points than this would touch each other. */
  private static final int MAX_POINTS = 200;

  private final SweptSetting sweep;
  private final List<BenchResult> results;
  private final Summary summary;
  private final RowWords words;

  private SweepCurves(SweptSetting sweep, List<BenchResult> results, Summary summary) {
    this.sweep = sweep;
    this.results = results;
    this.summary = summary;
    this.words =
        RowWords.of(
            sweep.tests().stream().map(test -> test.get(0).result()).toList(),
            Set.of(ScenarioKey.MEMBERS, sweep.key()));
  }

  /** Puts the curves directly below the page's answer, if a setting is swept. */
  public static Document lead(
      Document page, Comparison comparison, List<BenchResult> results, Summary summary) {
    return SweptSetting.of(comparison)
        .map(sweep -> new SweepCurves(sweep, results, summary))
        .map(curves -> page.leadingWith(new Block.Graphic(curves::blocks, List.of())))
        .orElse(page);
  }

  private List<Block> blocks() {
    List<Figure> open = new ArrayList<>();
    List<Figure> folded = new ArrayList<>();
    for (int i = 0; i < sweep.tests().size(); i++) {
      for (Metric metric : List.of(Metrics.QPS, summary.latency())) {
        CurveChart chart = chart(sweep.tests().get(i), metric);
        if (!chart.isEmpty()) {
          (i < MAX_OPEN_TESTS ? open : folded)
              .add(Figure.of(chart, "curve-" + (open.size() + folded.size())));
        }
      }
    }
    List<Block> blocks = new ArrayList<>();
    if (!open.isEmpty()) {
      blocks.add(new Block.Plots(open));
      blocks.add(new Block.Prose(note()));
    }
    if (!folded.isEmpty()) {
      blocks.add(new Block.Folded("Curves of the other tests", List.of(new Block.Plots(folded))));
    }
    return blocks;
  }

  private String note() {
    List<ScenarioResult> rows =
        sweep.tests().stream().flatMap(List::stream).map(Comparison.Row::result).toList();
    boolean sharedCpus =
        results.stream()
            .filter(result -> !result.imported())
            .anyMatch(result -> Summary.of(result).marks().contains(Mark.SHARED_CPUS));
    boolean partial =
        sweep.tests().stream()
            .flatMap(test -> Groups.by(test, this::series).values().stream())
            .anyMatch(line -> line.size() > MAX_POINTS);
    return Texts.join(
        " ",
        rows.stream().anyMatch(row -> row.runCount() > 1)
            ? "The curves are measured, and vertical lines span the runs."
            : "",
        rows.stream().allMatch(row -> row.verdict().valid())
            ? ""
            : "Overloaded and other invalid tests have no point.",
        partial ? "A curve shows at most " + MAX_POINTS + " evenly chosen points." : "",
        sharedCpus ? Mark.SHARED_CPUS.explanation() : "");
  }

  private CurveChart chart(List<Comparison.Row> test, Metric metric) {
    List<CurveChart.Line> lines =
        Groups.map(test, this::series, (label, rows) -> line(label, rows, metric));
    return new CurveChart(
        RowWords.capitalized(words.of(test.get(0).result())) + ": " + metric.title(),
        axisTitle(),
        metric.title(),
        metric.equals(Metrics.QPS) ? Unit.PER_SEC : Unit.MS,
        lines,
        List.of());
  }

  private CurveChart.Line line(String label, List<Comparison.Row> rows, Metric metric) {
    List<Comparison.Row> ascending =
        rows.stream().sorted(Comparator.comparingDouble(sweep::value)).toList();
    return new CurveChart.Line(
        label,
        Subsets.spread(ascending, MAX_POINTS).stream().map(row -> point(row, metric)).toList());
  }

  private String series(Comparison.Row row) {
    String size =
        row.result()
            .key(ScenarioKey.MEMBERS)
            .map(members -> ValueLabels.value(ScenarioKey.MEMBERS, members))
            .orElse("Cluster");
    return summary.key().ofScenario().isPresent() ? size : size + ", " + row.value();
  }

  private String axisTitle() {
    return switch (sweep.key()) {
      case RATE -> "offered requests/s";
      case CONNS -> "connections";
      case VALUE_SIZE -> "bytes per value";
      case KEY_SIZE -> "bytes per key";
      case KEY_SPACE -> "distinct keys";
      case LIMIT -> "keys per list";
      default -> sweep.key().label();
    };
  }

  private CurveChart.Value point(Comparison.Row row, Metric metric) {
    ScenarioResult test = row.result();
    double unit = metric.equals(Metrics.QPS) ? 1 : Units.NS_PER_MS;
    boolean usable = test.measuredAnything() && test.verdict().valid();
    double figure = usable ? metric.ifSupported(Measured.of(test)) / unit : Double.NaN;
    DoubleSummaryStatistics runs =
        DoubleStream.concat(
                DoubleStream.of(figure),
                metric.supportedOverRuns(test).stream()
                    .mapToDouble(score -> score / unit)
                    .filter(Double::isFinite))
            .summaryStatistics();
    return new CurveChart.Value(
        sweep.value(row),
        figure,
        runs.getMin(),
        runs.getMax(),
        Results.hasThroughputQuota(results.get(row.source()), test.scenario()));
  }
}
