package org.etcdbench.report.scaleout;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Preconditions;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.quorum.ClientFigure;
import org.etcdbench.report.scaleout.Forecast.Range;
import org.etcdbench.report.write.JsonText;

/**
 * The text of {@code predictions.json}: the forecasts that were made from a result, newest first.
 */
public final class SavedPredictions {
  private static final int MAX_FORECASTS = 20;
  private static final String FOLLOW_UP = "follow_up";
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

  /** Whether a forecast leads the reports of this result, so that a further one is a follow-up. */
  public boolean hasLeading(String resultId) {
    return leadingNode(resultId).isPresent();
  }

  /** The text with one more forecast. The oldest ones are dropped, except the leading one. */
  public String with(SavedForecast newest) throws IOException {
    Optional<JsonNode> leading = leadingNode(newest.forecast().resultId());
    ObjectNode added = ForecastJson.tree(newest);
    leading.ifPresent(any -> added.put(FOLLOW_UP, true));
    List<JsonNode> kept = new ArrayList<>(values(forecasts).limit(MAX_FORECASTS - 1).toList());
    leading.filter(node -> !kept.contains(node)).ifPresent(node -> kept.set(kept.size() - 1, node));
    StringBuilder text = new StringBuilder();
    JsonText.write(MAPPER.createArrayNode().add(added).addAll(kept), text);
    return text.toString();
  }

  private Optional<JsonNode> leadingNode(String resultId) {
    return of(resultId).filter(node -> !node.path(FOLLOW_UP).asBoolean()).findFirst();
  }

  /**
   * The forecast that leads the reports of this result; empty if there is none.
   *
   * @throws IOException if it is incomplete, or does not fit the result
   */
  public Optional<SavedForecast> leading(BenchResult result) throws IOException {
    try {
      return leadingNode(result.id()).map(node -> forecast(node, result));
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Jackson has {@code valueStream} only since 2.19, and a user's project may have an older one.
   */
  private static Stream<JsonNode> values(JsonNode array) {
    return Streams.stream(array);
  }

  private Stream<JsonNode> of(String resultId) {
    return values(forecasts).filter(node -> node.path("result").asText().equals(resultId));
  }

  private static SavedForecast forecast(JsonNode node, BenchResult stored) {
    BenchResult result = CompletedRuns.of(stored);
    String change = node.path("change").asText();
    List<Forecast.Test> tests = values(node.path("tests")).map(test -> test(test, result)).toList();
    Preconditions.checkArgument(!tests.isEmpty(), "a prediction has no tests");
    return new SavedForecast(
        new Forecast(
            result.id(),
            result.environment().etcdVersion(),
            tests.get(0).row().voters(),
            tests,
            values(node.path("remarks")).map(JsonNode::asText).toList(),
            change,
            CompletedRuns.wasStopped(stored)),
        values(node.at("/tests/0/predictions/0/targets"))
            .map(target -> TargetCheck.predictable(Slo.parse(target.path("target").asText())))
            .toList(),
        AdviceJson.read(node, CompletedRuns.wasStopped(stored)));
  }

  private static Forecast.Test test(JsonNode node, BenchResult result) {
    String id = node.path("id").asText();
    ScenarioResult row =
        result.scenarios().stream()
            .filter(one -> one.scenario().id().equals(id))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("the result has no test '" + id + "'"));
    List<Forecast.Size> sizes =
        values(node.path("predictions")).map(SavedPredictions::size).toList();
    double measuredMs = node.path("measured_latency_mean_ms").asDouble();
    Preconditions.checkArgument(
        measuredMs > 0
            && Double.isFinite(measuredMs)
            && !sizes.isEmpty()
            && sizes.stream().allMatch(size -> size.members() > 0),
        "the prediction for %s is incomplete",
        id);
    return new Forecast.Test(
        row,
        node.path("load").asText(),
        measuredMs,
        row.okPerSec(),
        node.path("model_latency_mean_ms").asDouble(),
        sizes);
  }

  /**
   * The predictions for tests that the later result has; empty if there are none. They come from
   * the newest of the forecasts that are closest to the change that was made.
   */
  public List<PredictionCheck> check(BenchResult before, BenchResult after) {
    BenchResult earlier = CompletedRuns.of(before);
    BenchResult later = CompletedRuns.of(after);
    return of(before.id())
        .map(forecast -> check(forecast, earlier, later))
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
            .filter(row -> row.scenario().id().equals(test.path("id").asText()))
            .flatMap(
                row ->
                    PredictionCheck.of(
                        test.path("load").asText(),
                        forecast.path("change").asText(),
                        size,
                        row,
                        after)
                        .stream())
            .forEach(checks::add);
      }
    }
    return forecast.has("options") ? followed(checks) : checks;
  }

  /** Of unrelated options, only the one that was followed can be checked. */
  private static List<PredictionCheck> followed(List<PredictionCheck> checks) {
    return checks.stream().filter(PredictionCheck::wasAttempted).limit(1).toList();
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
        Optional.of(node.path("assumed")).filter(JsonNode::isObject).map(SavedPredictions::members),
        causes(node.path("causes")),
        clients(node.path("clients")),
        List.of());
  }

  private static Optional<Forecast.Clients> clients(JsonNode node) {
    Map<ClientFigure, Forecast.Figure> figures = new EnumMap<>(ClientFigure.class);
    for (ClientFigure one : ClientFigure.values()) {
      figure(node.path(one.key())).ifPresent(figure -> figures.put(one, figure));
    }
    return causes(node.path("causes"))
        .filter(any -> figures.size() == ClientFigure.values().length)
        .map(
            causes ->
                new Forecast.Clients(
                    node.path("writes_per_sec").asDouble(),
                    requireNonNull(figures.get(ClientFigure.WRITES)),
                    requireNonNull(figures.get(ClientFigure.SLOWEST_WRITES)),
                    requireNonNull(figures.get(ClientFigure.READS)),
                    requireNonNull(figures.get(ClientFigure.SLOWEST_READS)),
                    values(node.path("slow_members")).map(JsonNode::asText).toList(),
                    causes));
  }

  private static Optional<Forecast.Figure> figure(JsonNode node) {
    double currentMs = node.path("current_ms").asDouble();
    return range(node.path("predicted_ms"))
        .filter(any -> currentMs > 0 && Double.isFinite(currentMs))
        .map(
            range ->
                new Forecast.Figure(currentMs, node.path("current_measured").asBoolean(), range));
  }

  private static Optional<Forecast.Causes> causes(JsonNode node) {
    return Optional.of(
            new Forecast.Causes(
                node.path("member_count_ms").asDouble(Double.NaN),
                node.path("disks_ms").asDouble(Double.NaN),
                node.path("network_ms").asDouble(Double.NaN),
                node.path("slow_quorum").asBoolean(),
                DoubleStream.of(node.path("slow_member_ms").asDouble())
                    .filter(ms -> ms > 0)
                    .findFirst(),
                node.path("reason").asText(""),
                node.path("remedy").asText("")))
        .filter(
            causes ->
                Double.isFinite(causes.memberCountMs() + causes.disksMs() + causes.networkMs()));
  }

  private static Forecast.Members members(JsonNode node) {
    return new Forecast.Members(
        node.path("leader").asText(),
        values(node.path("leaving")).map(JsonNode::asText).toList(),
        values(node.path("joining_sync_ms")).map(JsonNode::asDouble).toList(),
        values(node.path("improved")).map(JsonNode::asText).toList());
  }

  private static Optional<Range> range(JsonNode node) {
    return Range.ifOrdered(
            node.path("value").asDouble(),
            node.path("low").asDouble(),
            node.path("high").asDouble())
        .filter(range -> Double.isFinite(range.high()));
  }
}
