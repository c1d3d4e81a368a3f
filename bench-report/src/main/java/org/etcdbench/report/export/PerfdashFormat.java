package org.etcdbench.report.export;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ChartedTests;
import org.etcdbench.report.compare.ResumedStops;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.write.JsonText;

/**
 * Writes the format of etcd's {@code benchmark --report-perfdash}, for Kubernetes' perfdash:
 * response time percentiles in milliseconds to four decimals, labelled with the operation in upper
 * case.
 *
 * <p>Every other scenario key is also a label, even if empty, because perfdash cannot select an
 * item that lacks a label of another item. It has only the {@link ChartedTests}, and no percentile
 * from too few requests.
 */
public final class PerfdashFormat {
  private static final double DIGITS = 1e4;

  private static final Map<String, Metric> PERCENTILES = percentiles();

  private static Map<String, Metric> percentiles() {
    Map<String, Metric> percentiles = new LinkedHashMap<>();
    percentiles.put("Perc50", Metrics.LATENCY_P50);
    percentiles.put("Perc90", Metrics.LATENCY_P90);
    percentiles.put("Perc99", Metrics.LATENCY_P99);
    return percentiles;
  }

  private PerfdashFormat() {}

  public static void write(BenchResult result, Appendable out) throws IOException {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("version", "v1");
    ArrayNode items = object.putArray("dataItems");
    for (ScenarioResult row : ChartedTests.of(result)) {
      Measured measured = Measured.of(row);
      ObjectNode data = data(metric -> metric.ifSupported(measured));
      if (!data.isEmpty()) {
        ObjectNode item = items.addObject();
        item.set("data", data);
        item.set("labels", labels(row));
        item.put("unit", "ms");
      }
    }
    label(object, RowFigures.THROTTLED, result, ScenarioResult::throttled);
    label(object, ResumedStops.FIELD, result, row -> ResumedStops.count(result, row) > 0);
    JsonText.write(object, out);
  }

  /** Lists rows in a label of the file, because a label of an item would rename its series. */
  private static void label(
      ObjectNode file, String name, BenchResult result, Predicate<ScenarioResult> listed) {
    List<String> ids =
        result.scenarios().stream().filter(listed).map(row -> row.scenario().id()).toList();
    if (!ids.isEmpty()) {
      file.withObjectProperty("labels").put(name, String.join(",", ids));
    }
  }

  /**
   * Writes one row as etcd's tool does, so that its series continue: with only its label, and with
   * every percentile that is not withheld, however few requests there were.
   */
  public static void write(ScenarioResult row, String operation, Appendable out)
      throws IOException {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("version", "v1");
    ObjectNode item = object.putArray("dataItems").addObject();
    Measured measured = Measured.of(row);
    item.set(
        "data",
        data(metric -> metric.withheldBy(row.verdict()) ? Double.NaN : metric.of(measured)));
    item.putObject("labels").put("Operation", operation.toUpperCase(Locale.ROOT));
    item.put("unit", "ms");
    JsonText.write(object, out);
  }

  private static ObjectNode data(ToDoubleFunction<Metric> nanos) {
    ObjectNode data = JsonNodeFactory.instance.objectNode();
    PERCENTILES.forEach(
        (name, metric) -> {
          double ms = nanos.applyAsDouble(metric) / Units.NS_PER_MS;
          if (Double.isFinite(ms)) {
            data.put(name, Math.round(ms * DIGITS) / DIGITS);
          }
        });
    return data;
  }

  private static ObjectNode labels(ScenarioResult row) {
    ObjectNode labels = JsonNodeFactory.instance.objectNode();
    labels.put("Operation", row.scenario().name().toUpperCase(Locale.ROOT));
    for (ScenarioKey key : ScenarioKey.values()) {
      // omit newer keys that are unset, so that existing series keep their labels
      boolean later = key.later() && row.key(key).isEmpty();
      if (key != ScenarioKey.OPERATION && !later) {
        labels.put(key.label(), row.key(key).orElse(""));
      }
    }
    return labels;
  }
}
