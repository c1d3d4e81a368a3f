package org.etcdbench.report.format;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.export.AnswerJson;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.view.detail.Pair;
import org.etcdbench.report.view.detail.ReportContext;
import org.etcdbench.report.view.detail.Row;

/** The comparison's figures as JSON, embedded in the page for scripts. */
final class PageData {
  private static final ObjectMapper JSON = new ObjectMapper();

  private PageData() {}

  static String of(BenchResult result, ReportContext context) {
    ObjectNode root = JSON.createObjectNode();
    root.put("id", result.id());
    root.put("status", result.status().name());
    root.put("comparedBy", context.comparison().key().label());
    AnswerJson.put(root, result, context.summary());
    ArrayNode rows = root.putArray("rows");
    ArrayNode ratios = root.putArray("ratios");
    for (ReportContext.Group group : context.groups()) {
      group.rows().forEach(row -> add(rows.addObject(), group, row));
      for (Pair pair : group.pairs()) {
        add(ratios, group, pair, pair.by(Metrics.QPS));
        add(ratios, group, pair, pair.by(Metrics.LATENCY_P99));
      }
    }
    return root.toString();
  }

  private static void add(ObjectNode to, ReportContext.Group group, Row row) {
    to.put("row", group.label());
    to.put("value", row.value());
    to.put("scenario", row.scenario().id());
    to.put("verdict", row.verdict());
    to.put("runs", row.result().runCount());
    for (Metric metric : Metrics.all()) {
      put(to, metric.name(), row.value(metric));
    }
    put(to, "qps_error_pct", Metrics.QPS.errorPct95(row.result()));
    put(to, "littles_law_pct", row.result().littlesLawPct());
    ArrayNode scores = to.putArray("qps_of_runs");
    Measured.runs(row.result()).stream()
        .mapToDouble(Measured::okPerSec)
        .filter(Double::isFinite)
        .forEach(scores::add);
  }

  private static void add(
      ArrayNode ratios, ReportContext.Group group, Pair pair, Difference difference) {
    if (difference.estimate().isEmpty()) {
      return;
    }
    RatioEstimate estimate = difference.estimate().get();
    ObjectNode to = ratios.addObject();
    to.put("row", group.label());
    to.put("base", pair.base().value());
    to.put("other", pair.other().value());
    to.put("metric", difference.metric().name());
    put(to, "ratio", estimate.ratio());
    difference
        .interval()
        .ifPresent(
            interval -> {
              put(to, "low", interval.low());
              put(to, "high", interval.high());
            });
    put(to, "p", estimate.p());
    to.put("design", estimate.design().name().toLowerCase(Locale.ROOT));
  }

  /** Omits an unknown value, because JSON has no NaN. */
  private static void put(ObjectNode to, String name, double value) {
    if (Double.isFinite(value)) {
      to.put(name, value);
    }
  }
}
