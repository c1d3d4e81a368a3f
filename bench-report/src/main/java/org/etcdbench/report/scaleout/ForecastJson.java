package org.etcdbench.report.scaleout;

import static org.etcdbench.report.export.JsonFields.objectOrNull;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.export.AnswerJson;
import org.etcdbench.report.quorum.ClientFigure;
import org.etcdbench.report.summary.FaultTolerance;
import org.etcdbench.report.util.Results;
import org.etcdbench.report.write.JsonText;
import org.jspecify.annotations.Nullable;

/** Writes a forecast as JSON. Field names distinguish measured from predicted figures. */
public final class ForecastJson {
  private static final int FORMAT_VERSION = 1;

  private ForecastJson() {}

  /** Writes a forecast, and whether each prediction meets its targets. */
  public static void write(SavedForecast saved, Appendable out) throws IOException {
    ObjectNode root = tree(saved);
    AnswerJson.putHeadline(root, ForecastHeadline.of(saved.forecast()));
    JsonText.write(root, out);
  }

  static ObjectNode tree(SavedForecast saved) {
    Forecast forecast = saved.forecast();
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    root.put("format_version", FORMAT_VERSION)
        .put("kind", "prediction")
        .put("result", forecast.resultId())
        .put("measured_members", forecast.members())
        .put("change", forecast.change())
        .put("preliminary", forecast.preliminary());
    saved.advice().ifPresent(advice -> AdviceJson.put(root, advice));
    ArrayNode tests = root.putArray("tests");
    for (Forecast.Test test : forecast.tests()) {
      ArrayNode sizes =
          tests
              .addObject()
              .put("id", test.row().scenario().id())
              .put("load", test.load())
              .put("measured_latency_mean_ms", test.measuredMs())
              .put("measured_qps", test.measuredPerSec())
              .put("measured_latency_p99_ms", p99Ms(test.row()))
              .put("model_latency_mean_ms", test.modelMs())
              .putArray("predictions");
      for (Forecast.Size size : test.sizes()) {
        ObjectNode node = put(sizes.addObject(), size, size.measured());
        ArrayNode targets = node.putArray("targets");
        for (Slo slo : saved.targets()) {
          targets
              .addObject()
              .put("target", slo.text())
              .put(
                  "verdict",
                  TargetCheck.of(slo, forecast, size).verdict().name().toLowerCase(Locale.ROOT));
        }
      }
    }
    forecast.remarks().forEach(root.putArray("remarks")::add);
    return root;
  }

  private static ObjectNode put(
      ObjectNode node, Forecast.Size size, Optional<ScenarioResult> measured) {
    node.put("members", size.members())
        .put("tolerated_failures", FaultTolerance.tolerated(size.members()))
        .put("new_members", size.newMembers().isEmpty() ? null : size.newMembers());
    objectOrNull(node, "assumed", size.assumed(), ForecastJson::put);
    objectOrNull(node, "causes", size.causes(), ForecastJson::put);
    objectOrNull(node, "clients", size.clients(), ForecastJson::put);
    objectOrNull(node, "predicted_latency_mean_ms", size.latencyMs(), ForecastJson::put);
    objectOrNull(node, "predicted_latency_p99_ms", size.p99Ms(), ForecastJson::put);
    objectOrNull(node, "predicted_qps", size.perSec(), ForecastJson::put);
    return node.put("predicted_bottleneck", size.limit().orElse(null))
        .put("withheld", size.withheld().orElse(null))
        .put(
            "measured_latency_mean_ms",
            measured
                .filter(row -> !row.verdict().withholds(Slo.Figure.MEAN))
                .map(row -> row.ok().meanNs() / Units.NS_PER_MS)
                .orElse(null))
        .put("measured_latency_p99_ms", measured.map(ForecastJson::p99Ms).orElse(null))
        .put("measured_qps", measured.map(ScenarioResult::okPerSec).orElse(null));
  }

  private static @Nullable Double p99Ms(ScenarioResult row) {
    return Forecast.p99Ms(row).stream().boxed().findFirst().orElse(null);
  }

  private static void put(ObjectNode node, Forecast.Clients clients) {
    node.put("writes_per_sec", clients.writesPerSec());
    for (ClientFigure figure : ClientFigure.values()) {
      Forecast.Figure one = PredictedClients.figure(clients, figure);
      put(
          node.putObject(figure.key())
              .put("current_ms", one.currentMs())
              .put("current_measured", one.measured())
              .putObject("predicted_ms"),
          one.predictedMs());
    }
    clients.slowMembers().forEach(node.putArray("slow_members")::add);
    put(node.putObject("causes"), clients.causes());
  }

  /** Adds a prediction with its outcome. */
  public static void put(ObjectNode node, PredictionCheck check) {
    node.put("load", check.load())
        .put("change", check.change())
        .put("held", check.held().orElse(null))
        .put("within_noise", check.withinNoise().orElse(null));
    put(node, check.predicted(), Optional.of(check.measured()).filter(Results::hasUsableLatency));
    ArrayNode checks = node.putArray("client_checks");
    for (PredictionCheck.ClientCheck one : check.clientChecks()) {
      put(
          checks
              .addObject()
              .put("figure", one.figure().key())
              .put("measured_ms", one.measuredMs())
              .put("held", one.held())
              .put("within_noise", one.withinNoise())
              .putObject("predicted_ms"),
          one.predictedMs());
    }
  }

  private static void put(ObjectNode node, Forecast.Range range) {
    node.put("value", range.value()).put("low", range.low()).put("high", range.high());
  }

  private static void put(ObjectNode node, Forecast.Members members) {
    node.put("leader", members.leader());
    members.leaving().forEach(node.putArray("leaving")::add);
    members.joiningSyncMs().forEach(node.putArray("joining_sync_ms")::add);
    members.improved().forEach(name -> node.withArrayProperty("improved").add(name));
  }

  private static void put(ObjectNode node, Forecast.Causes causes) {
    node.put("member_count_ms", causes.memberCountMs())
        .put("disks_ms", causes.disksMs())
        .put("network_ms", causes.networkMs())
        .put("slow_quorum", causes.slowQuorum())
        .put("slow_member_ms", causes.slowMemberMs().stream().boxed().findFirst().orElse(null))
        .put("reason", causes.reason())
        .put("remedy", causes.remedy());
  }
}
