package org.etcdbench.report.format;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.StepEffect.Check;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.summary.DisturbComparison;
import org.etcdbench.report.summary.DisturbedEvent;
import org.etcdbench.report.summary.DisturbedEvent.Range;
import org.etcdbench.report.text.JsonText;
import org.jspecify.annotations.Nullable;

/** Writes disturb results as JSON. Missing values are null. */
public final class DisturbJson {
  /** Incremented on incompatible format changes. */
  static final int VERSION = 1;

  private DisturbJson() {}

  public static void write(BenchResult result, Appendable out) throws IOException {
    JsonText.write(object(result), out);
  }

  /** Writes each compared result and the differences that the runs support. */
  public static void write(DisturbComparison comparison, Appendable out) throws IOException {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("format_version", VERSION);
    ArrayNode sentences = object.putArray("answer");
    comparison.sentences().forEach(sentences::add);
    object.put("runs_needed", comparison.runsNeeded());
    ArrayNode differences = object.putArray("differences");
    comparison
        .differences()
        .forEach(
            difference ->
                differences
                    .addObject()
                    .put("variant", difference.variant())
                    .put("event", difference.event())
                    .put("gap_ms", difference.gapMs())
                    .put("baseline_gap_ms", difference.baselineGapMs()));
    ArrayNode results = object.putArray("results");
    comparison
        .sides()
        .forEach(side -> results.add(object(side.result()).put("variant", side.name())));
    JsonText.write(object, out);
  }

  static ObjectNode object(BenchResult result) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("format_version", VERSION);
    object.put("result", result.id());
    object.put("profile", result.profile().name());
    DisturbAnswer.of(result)
        .ifPresent(
            answer -> {
              object.put("standing", answer.standing().name().toLowerCase(Locale.ROOT));
              ArrayNode sentences = object.putArray("answer");
              answer.sentences().forEach(sentences::add);
              ArrayNode events = object.putArray("events");
              answer.events().forEach(event -> put(events.addObject(), event));
            });
    StorageJson.put(object, result);
    ArrayNode steps = object.putArray("steps");
    result.disturbed().map(DisturbResult::steps).stream()
        .flatMap(all -> all.stream())
        .forEach(step -> put(steps.addObject(), step));
    result
        .disturbed()
        .flatMap(DisturbResult::audited)
        .ifPresentOrElse(
            audit -> put(object.putObject("audit"), audit), () -> object.putNull("audit"));
    return object;
  }

  private static void put(ObjectNode node, DisturbedEvent event) {
    node.put("event", event.first().event());
    node.put("runs", event.runs().size());
    ObjectNode conclusions = node.putObject("conclusions");
    for (Conclusion conclusion : Conclusion.values()) {
      conclusions.put(key(conclusion), event.count(conclusion));
    }
    for (Figure figure : Figure.values()) {
      event
          .range(figure)
          .ifPresentOrElse(
              range ->
                  put(node.putObject(key(figure)), range).put("attributed", event.caused(figure)),
              () -> node.putNull(key(figure)));
    }
    event
        .recoverySeconds()
        .ifPresentOrElse(
            range -> put(node.putObject("recovery_seconds"), range),
            () -> node.putNull("recovery_seconds"));
  }

  static ObjectNode put(ObjectNode node, Range range) {
    return node.put("median", finite(range.median()))
        .put("min", finite(range.min()))
        .put("max", finite(range.max()));
  }

  private static @Nullable Double finite(double value) {
    return Double.isFinite(value) ? value : null;
  }

  private static void put(ObjectNode node, StepEffect effect) {
    node.put("conclusion", key(effect.conclusion()));
    node.put("window_seconds", effect.windowSeconds());
    node.put("undisturbed_seconds", effect.undisturbedSeconds());
    node.put("paused_ms", effect.pausedMs());
    for (Check check : effect.checks()) {
      node.putObject(key(check.figure()))
          .put("value", check.value())
          .put("undisturbed", check.undisturbed())
          .put("limit", check.limit())
          .put("attributed", check.attributed());
    }
  }

  private static String key(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static void put(ObjectNode node, DisturbStep step) {
    node.put("event", step.event());
    node.put("run", step.runNumber());
    Optional.ofNullable(step.database())
        .ifPresent(database -> node.put("db_size_bytes", database.sizeBytes()));
    node.put("what", step.what());
    node.put("joined", step.joined());
    node.put("failure", step.failed().orElse(null));
    node.put("at_seconds", step.atSeconds());
    node.put("took_seconds", step.tookSeconds());
    ArrayNode impacts = node.putArray("requests");
    step.impacts().forEach(impact -> put(impacts.addObject(), impact));
    ArrayNode seen = node.putArray("seen");
    step.seen()
        .forEach(
            one ->
                seen.addObject()
                    .put("at_seconds", one.atSeconds())
                    .put("what", one.what())
                    .put(
                        "kind",
                        one.kind() == null ? null : one.kind().name().toLowerCase(Locale.ROOT))
                    .put("member", one.member()));
  }

  private static void put(ObjectNode node, RequestImpact impact) {
    node.put("operation", impact.operation().label());
    node.put("gap_ms", impact.gapMs());
    ObjectNode members = node.putObject("member_gaps_ms");
    impact.memberGapsMs().forEach(members::put);
    node.put("due_in_gap", impact.dueInGap());
    node.put("requests", impact.requests());
    node.put("failed", impact.failed());
    ObjectNode down = node.putObject("failed_where_down");
    impact.failedWhereDown().forEach(down::put);
    node.put("longest_ms", impact.longestMs());
    node.put("p99_before_ms", impact.p99Before().orElse(null));
    node.put("p99_meanwhile_ms", impact.p99Meanwhile().orElse(null));
    node.put("p99_after_ms", impact.p99After().orElse(null));
    node.put("recovery_seconds", impact.recovery().orElse(null));
    node.put("recovery_unknown", Boolean.TRUE.equals(impact.recoveryUnknown()));
    node.put("load_paused_seconds", impact.loadPausedSeconds());
    impact
        .checked()
        .ifPresentOrElse(
            effect -> put(node.putObject("effect"), effect), () -> node.putNull("effect"));
  }

  private static void put(ObjectNode node, WriteAudit audit) {
    node.put("acknowledged", audit.acknowledged());
    node.put("unknown", audit.unknown());
    node.put("refused", audit.refused());
    ObjectNode lost = node.putObject("lost");
    audit.lost().forEach(lost::put);
    node.put("ghosts", audit.ghosts());
    ArrayNode asked = node.putArray("asked");
    audit.asked().forEach(asked::add);
  }
}
