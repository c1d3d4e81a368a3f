package org.etcdbench.report.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.internal.scaleout.ActualChange;
import org.etcdbench.report.internal.scaleout.PredictionCheck;
import org.etcdbench.report.scaleout.Forecast;
import org.etcdbench.report.scaleout.Forecast.Range;
import org.etcdbench.report.text.JsonText;

/**
 * The text of {@code predictions.json}: the forecasts that were made from a result, newest first.
 */
public final class SavedPredictions {
  private static final int MAX_FORECASTS = 20;
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final ArrayNode forecasts;

  private SavedPredictions(ArrayNode forecasts) {
    this.forecasts = forecasts;
  }

  /**
   * Reads the file's text.
   *
   * @throws IOException if it is not a JSON array
   */
  public static SavedPredictions parse(String text) throws IOException {
    try {
      if (MAPPER.readTree(text) instanceof ArrayNode array) {
        return new SavedPredictions(array);
      }
    } catch (JsonProcessingException e) {
      throw new IOException("invalid JSON: " + e.getOriginalMessage(), e);
    }
    throw new IOException("expected a JSON array");
  }

  /** The text with one more forecast. The oldest ones are dropped. */
  public String with(Forecast newest) throws IOException {
    ArrayNode all = MAPPER.createArrayNode().add(ForecastJson.tree(newest, List.of()));
    forecasts.valueStream().limit(MAX_FORECASTS - 1).forEach(all::add);
    StringBuilder text = new StringBuilder();
    JsonText.write(all, text);
    return text.toString();
  }

  /**
   * The predictions for tests that the later result has; empty if there are none. They come from
   * the newest of the forecasts that are closest to the change that was made.
   */
  public List<PredictionCheck> check(BenchResult before, BenchResult after) {
    return forecasts
        .valueStream()
        .filter(forecast -> forecast.path("result").asText().equals(before.id()))
        .map(forecast -> check(forecast, before, after))
        .filter(checks -> !checks.isEmpty())
        .min(Comparator.comparing(checks -> checks.get(0).resemblance()))
        .orElse(List.of());
  }

  private static List<PredictionCheck> check(
      JsonNode forecast, BenchResult before, BenchResult after) {
    List<PredictionCheck> checks = new ArrayList<>();
    for (JsonNode test : forecast.path("tests")) {
      for (JsonNode prediction : test.path("predictions")) {
        Forecast.Size size = size(prediction);
        before.scenarios().stream()
            .filter(
                row ->
                    row.scenario().id().equals(test.path("id").asText())
                        && size.latencyMs().isPresent())
            .forEach(
                row ->
                    PredictionCheck.sameTest(row, size.members(), after)
                        .map(
                            later ->
                                new PredictionCheck(
                                    test.path("load").asText(),
                                    forecast.path("change").asText(),
                                    size,
                                    later,
                                    ActualChange.between(row, later)))
                        .ifPresent(checks::add));
      }
    }
    return checks;
  }

  private static Forecast.Size size(JsonNode node) {
    return new Forecast.Size(
        node.path("members").asInt(),
        range(node.path("predicted_latency_mean_ms")),
        range(node.path("predicted_qps")),
        Optional.ofNullable(node.path("withheld").textValue()),
        Optional.ofNullable(node.path("predicted_bottleneck").textValue()),
        node.path("new_members").asText(""),
        range(node.path("predicted_latency_p99_ms")),
        Optional.empty(),
        Optional.of(node.path("assumed"))
            .filter(JsonNode::isObject)
            .map(SavedPredictions::members));
  }

  private static Forecast.Members members(JsonNode node) {
    return new Forecast.Members(
        node.path("leader").asText(),
        node.path("leaving").valueStream().map(JsonNode::asText).toList(),
        node.path("joining_sync_ms").valueStream().map(JsonNode::asDouble).toList());
  }

  private static Optional<Range> range(JsonNode node) {
    return Stream.of("value", "low", "high").allMatch(key -> node.path(key).isNumber())
        ? Optional.of(
            new Range(
                node.path("value").asDouble(),
                node.path("low").asDouble(),
                node.path("high").asDouble()))
        : Optional.empty();
  }
}
