package org.etcdbench.report.format;

import static org.etcdbench.report.format.internal.export.JsonFields.objectOrNull;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import org.etcdbench.report.scaleout.Forecast;
import org.etcdbench.report.text.JsonText;

/** Writes a forecast as JSON. Field names distinguish measured from predicted figures. */
public final class ForecastJson {
  private static final int FORMAT_VERSION = 1;

  private ForecastJson() {}

  public static void write(Forecast forecast, Appendable out) throws IOException {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    root.put("format_version", FORMAT_VERSION)
        .put("kind", "prediction")
        .put("result", forecast.resultId())
        .put("measured_members", forecast.members());
    ArrayNode tests = root.putArray("tests");
    for (Forecast.Test test : forecast.tests()) {
      ArrayNode sizes =
          tests
              .addObject()
              .put("id", test.row().scenario().id())
              .put("load", test.load())
              .put("measured_latency_mean_ms", test.measuredMs())
              .put("measured_qps", test.measuredPerSec())
              .put("model_latency_mean_ms", test.modelMs())
              .putArray("predictions");
      for (Forecast.Size size : test.sizes()) {
        ObjectNode node = sizes.addObject().put("members", size.members());
        objectOrNull(node, "predicted_latency_mean_ms", size.latencyMs(), ForecastJson::put);
        objectOrNull(node, "predicted_qps", size.perSec(), ForecastJson::put);
        node.put("predicted_bottleneck", size.limit().orElse(null))
            .put("withheld", size.withheld().orElse(null));
      }
    }
    forecast.remarks().forEach(root.putArray("remarks")::add);
    JsonText.write(root, out);
  }

  private static void put(ObjectNode node, Forecast.Range range) {
    node.put("value", range.value()).put("low", range.low()).put("high", range.high());
  }
}
