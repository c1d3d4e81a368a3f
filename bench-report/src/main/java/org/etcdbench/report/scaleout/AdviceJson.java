package org.etcdbench.report.scaleout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Preconditions;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.scaleout.Advice.Effort;
import org.etcdbench.report.scaleout.Advice.Option;
import org.etcdbench.report.scaleout.Advice.Rank;
import org.etcdbench.report.scaleout.Forecast.Range;

/** The fields that {@link Advice} adds to the JSON of a forecast. */
final class AdviceJson {
  private AdviceJson() {}

  static void put(ObjectNode root, Advice advice) {
    root.put("diagnosis", advice.diagnosis());
    advice.options().forEach(one -> put(root.withArrayProperty("options").addObject(), one));
  }

  private static void put(ObjectNode node, Option option) {
    Optional<Range> ms = option.meanMs();
    node.put("action", option.action())
        .put("members", option.members())
        .put("mean_ms", ms.map(Range::value).orElse(null))
        .put("mean_low_ms", ms.map(Range::low).orElse(null))
        .put("mean_high_ms", ms.map(Range::high).orElse(null))
        .put("measured", ms.filter(Range::isExact).isPresent())
        .put("failures_tolerated", option.failuresTolerated())
        .put("needs_hardware", option.effort() == Effort.HARDWARE)
        .put("recommended", option.recommended())
        .put("best_without_hardware", option.isBestWithoutHardware());
    ArrayNode targets = node.putArray("targets");
    for (TargetCheck check : option.targets()) {
      Optional<Range> figure = check.figure();
      targets
          .addObject()
          .put("target", check.slo().text())
          .put("verdict", check.verdict().name().toLowerCase(Locale.ROOT))
          .put("value", figure.map(Range::value).orElse(null))
          .put("low", figure.map(Range::low).orElse(null))
          .put("high", figure.map(Range::high).filter(Double::isFinite).orElse(null));
    }
  }

  /**
   * Reads what {@link #put} wrote; empty for the forecast of a plan.
   *
   * @throws IllegalArgumentException if it is incomplete
   */
  static Optional<Advice> read(JsonNode root, boolean preliminary) {
    List<Option> options = new ArrayList<>();
    for (JsonNode node : root.path("options")) {
      options.add(option(node, options.isEmpty(), preliminary));
    }
    Preconditions.checkArgument(
        options.stream().allMatch(one -> isComplete(one, options.get(0))),
        "the options are incomplete");
    return Optional.ofNullable(root.path("diagnosis").textValue())
        .map(diagnosis -> new Advice(diagnosis, options));
  }

  private static boolean isComplete(Option option, Option now) {
    boolean needsMean = option.effort() == Effort.NONE || option.rank() != Rank.OTHER;
    return option.members() > 0
        && option.targets().size() == now.targets().size()
        && (option.meanMs().isPresent() || !needsMean);
  }

  private static Option option(JsonNode node, boolean first, boolean preliminary) {
    Effort change = node.path("needs_hardware").asBoolean() ? Effort.HARDWARE : Effort.MEMBERSHIP;
    Rank other =
        node.path("best_without_hardware").asBoolean() ? Rank.BEST_WITHOUT_HARDWARE : Rank.OTHER;
    return new Option(
        node.path("action").asText(),
        node.path("members").asInt(),
        first ? Effort.NONE : change,
        Range.ifOrdered(
                node.path("mean_ms").asDouble(),
                node.path("mean_low_ms").asDouble(),
                node.path("mean_high_ms").asDouble())
            .filter(range -> Double.isFinite(range.high())),
        Streams.stream(node.path("targets")).map(one -> target(one, preliminary)).toList(),
        node.path("recommended").asBoolean() ? Rank.RECOMMENDED : other);
  }

  private static TargetCheck target(JsonNode node, boolean preliminary) {
    return new TargetCheck(
        TargetCheck.predictable(Slo.parse(node.path("target").asText())),
        Range.ifOrdered(
            node.path("value").asDouble(),
            node.path("low").asDouble(),
            node.path("high").asDouble(Double.POSITIVE_INFINITY)),
        preliminary);
  }
}
