package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/** Shows whether the figures can be trusted: findings, generator metrics and cluster state. */
public final class CheckSection {
  /** How far response time may exceed service time under a closed load, in percent. */
  private static final int AGREEMENT_PCT = 2;

  private CheckSection() {}

  public static Section of(ReportContext context, RunNotes notes) {
    List<Block> blocks = new ArrayList<>();
    blocks.add(generator(context));
    blocks.addAll(
        items(Stream.concat(agreement(context).stream(), notes.generator().stream()).toList()));
    blocks.add(new Block.Graphic(() -> List.of(ClusterTable.of(context)), List.of()));
    if (!notes.clusters().isEmpty()) {
      blocks.add(
          new Block.Group("Cluster state before and after the runs", items(notes.clusters())));
    }
    if (!notes.logs().isEmpty()) {
      blocks.add(new Block.Folded("Member logs during measurement", notes.logs()));
    }
    return new Section(
        "checks",
        "Checks",
        "Load generator metrics, and cluster state before and after the runs.",
        blocks);
  }

  public static Section findings(List<Block> blocks) {
    return new Section(
        "findings", "Findings", "Problems and conditions that affect the figures.", blocks);
  }

  /** A bulleted list, or no block if there are no items. */
  static List<Block> items(List<String> items) {
    return items.isEmpty() ? List.of() : List.of(new Block.Items(items));
  }

  private static Block generator(ReportContext context) {
    // under a closed load, service time normally just repeats response time
    boolean times =
        context
            .rows()
            .filter(CheckSection::hasServiceTime)
            .anyMatch(row -> row.open() || sentLate(row));
    boolean waited =
        context.rows().anyMatch(row -> GeneratorColumns.WAITED.value().applyAsDouble(row) > 0);
    RowTable table = new RowTable(context);
    GeneratorColumns.TIMES.forEach(column -> table.figures(column, times));
    table.figures(GeneratorColumns.WAITED, waited);
    GeneratorColumns.COST.forEach(column -> table.figures(column, column.inTexts()));
    Block.Graphic full =
        table.build(
            "Load generator", times ? "Response time is service time plus send delay." : "");
    boolean sizes =
        context.comparison().key().ofScenario().equals(Optional.of(ScenarioKey.MEMBERS));
    // when only sizes are compared, the generator matters only if it delayed requests
    return times || waited || !sizes ? full : new Block.Graphic(full.page(), peakCost(context));
  }

  private static List<Block> peakCost(ReportContext context) {
    String cpuUs = Units.fixed(max(context, Metrics.GENERATOR_CPU) / Units.NS_PER_US, 1);
    String busiest = Units.percent(max(context, Metrics.GENERATOR_BUSIEST_THREAD), 0);
    return cpuUs.isEmpty()
        ? List.of()
        : List.of(
            new Block.Prose(
                "The load generator used up to "
                    + cpuUs
                    + " \u00b5s of CPU time per request, and its busiest thread up to "
                    + busiest
                    + " of a CPU."));
  }

  private static double max(ReportContext context, Metric metric) {
    return context
        .rows()
        .mapToDouble(row -> row.value(metric))
        .filter(Double::isFinite)
        .max()
        .orElse(Double.NaN);
  }

  private static Optional<String> agreement(ReportContext context) {
    List<Row> closed = context.rows().filter(row -> !row.open() && hasServiceTime(row)).toList();
    if (closed.isEmpty()) {
      return Optional.empty();
    }
    long late = closed.stream().filter(CheckSection::sentLate).count();
    String scope = context.rows().anyMatch(Row::open) ? " of closed-loop tests" : "";
    return Optional.of(
        late == 0
            ? "Response and service time"
                + scope
                + " agree within "
                + AGREEMENT_PCT
                + "% (mean and p99)."
            : String.format(
                Locale.ROOT,
                "Response time%s is more than %d%% above service time in %d of %d tests, in which the generator sent requests later than scheduled.",
                scope,
                AGREEMENT_PCT,
                late,
                closed.size()));
  }

  /** Imported rows have only a response time. */
  private static boolean hasServiceTime(Row row) {
    return row.measured().service().count() > 0;
  }

  private static boolean sentLate(Row row) {
    return exceeds(row, Metrics.LATENCY_MEAN, Metrics.SERVICE_MEAN)
        || exceeds(row, Metrics.LATENCY_P99, Metrics.SERVICE_P99);
  }

  private static boolean exceeds(Row row, Metric response, Metric service) {
    return response.of(row.measured()) > service.of(row.measured()) * (1 + AGREEMENT_PCT / 100.0);
  }
}
