package org.etcdbench.report.gate;

import static org.etcdbench.report.export.JsonFields.array;
import static org.etcdbench.report.export.JsonFields.lower;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import org.etcdbench.report.export.AnswerJson;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.EffectSize;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.write.JsonText;

/** Writes a gate decision as JSON. Numbers are not rounded, and missing values are null. */
public final class GateJson {
  /** Incremented on incompatible format changes. */
  private static final int VERSION = 1;

  private GateJson() {}

  public static void write(GateAnswer answer, Appendable out) throws IOException {
    JsonText.write(object(answer), out);
  }

  static ObjectNode object(GateAnswer answer) {
    GateReport report = answer.report();
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("format_version", VERSION);
    object.put("verdict", lower(answer.verdict()));
    object.put("result", report.result());
    object.put("baseline", report.baseline());
    object.put("profile", report.profile());
    object.put("advice", report.advice().orElse(null));
    ArrayNode figures = object.putArray("figures");
    report.figures().forEach(figure -> put(figures.addObject(), figure));
    Function<GatedRow, List<Metric>> skipped = report.skipped();
    array(
        object,
        "errors",
        report.errors(),
        (node, errors) -> put(node, errors, skipped.apply(errors.row())));
    report.notGated().forEach(object.putArray("not_gated")::add);
    report.baselines().forEach(object.putArray("baselines")::add);
    object.put("draws", report.samplesAreResults() ? "results" : "runs");
    array(object, "explanations", report.explanations(), GateJson::put);
    report.unchecked().forEach(object.putArray("unchecked")::add);
    report.outliers().forEach(object.putArray("outliers")::add);
    object.put("worse_since", report.loss() instanceof LossStatus.Open open ? open.since() : null);
    object.put("accepted", report.loss() instanceof LossStatus.Accepted);
    Optional<Suspicion> suspicion = Suspicion.of(report);
    Optional<Candidate> one = suspicion.flatMap(Suspicion::figure).map(GatedFigure::candidate);
    object.put("suspicious", suspicion.isPresent());
    object.put("suspected_factor", suspicion.map(Suspicion::factor).orElse(null));
    object.put("suspected_row", one.map(figure -> figure.row().label()).orElse(null));
    object.put(
        "suspected_metric", one.map(figure -> figure.difference().metric().name()).orElse(null));
    object.put("passed", answer.outcome() == GateAnswer.Outcome.PASSED);
    AnswerJson.putTargets(object, answer.targets().objectives());
    return object;
  }

  private static void put(ObjectNode node, GatedFigure figure) {
    RatioEstimate estimate = figure.candidate().estimate();
    Optional<Interval> interval = estimate.interval95();
    Optional<Double> effect = figure.candidate().effect();
    Metric metric = figure.candidate().difference().metric();
    node.put("row", figure.candidate().row().label());
    node.put("metric", metric.name());
    node.put("verdict", lower(figure.verdict()));
    node.put("reason", figure.reason());
    node.put("baseline", figure.candidate().difference().base());
    node.put("value", figure.candidate().difference().other());
    node.put("ratio", estimate.ratio());
    node.put("low", interval.map(Interval::low).orElse(null));
    node.put("high", interval.map(Interval::high).orElse(null));
    node.put("superiority", effect.orElse(null));
    node.put("effect", effect.map(EffectSize::words).orElse(null));
    node.put("p", estimate.p());
    node.put("adjusted_p", figure.adjustedP());
    node.put("baseline_runs", figure.candidate().baseRuns());
    node.put("runs", figure.candidate().runs());
    node.put("tolerance", figure.candidate().tolerance());
    node.put("ratio_limit", figure.candidate().ratioLimit());
    Optional<RunsAdvice> needed = figure.runsNeeded();
    node.put("runs_needed", needed.map(RunsAdvice::perSide).orElse(null));
    node.put("runs_needed_at_least", needed.map(RunsAdvice::leastOnly).orElse(null));
    node.put("visible_change", figure.visible().orElse(null));
    node.put("latency_throttled", GateCells.throttled(figure));
    node.put("lower_bound", figure.lowerBound());
    node.put("usual_min", figure.usual().map(Interval::low).orElse(null));
    node.put("usual_max", figure.usual().map(Interval::high).orElse(null));
  }

  private static void put(ObjectNode node, GatedErrors errors, List<Metric> skippedMetrics) {
    node.put("row", errors.row().label());
    node.put("verdict", lower(errors.verdict()));
    put(node, "baseline_rate", errors.knownBaseRate());
    put(node, "rate", errors.knownRate());
    node.put("limit", errors.limit());
    ArrayNode skipped = node.putArray("skipped_metrics");
    skippedMetrics.forEach(metric -> skipped.add(metric.name()));
    errors.row().withheld().forEach(metric -> skipped.add(metric.name()));
  }

  private static void put(ObjectNode node, GateExplanation explanation) {
    node.put("row", explanation.row().label());
    node.put("cause", lower(explanation.cause()));
    array(
        node,
        "changes",
        explanation.changes(),
        (object, change) -> {
          object.put("name", change.name());
          object.put("unit", change.unit());
          object.put("baseline", change.baseline());
          object.put("value", change.value());
        });
    Optional<GateExplanation.Rise> rise = Optional.ofNullable(explanation.rise());
    node.put("metric", rise.map(known -> known.latency().name()).orElse(null));
    node.put("rise_ms", rise.map(GateExplanation.Rise::totalMs).orElse(null));
    node.put("explained_ms", rise.map(GateExplanation.Rise::explainedMs).orElse(null));
  }

  private static void put(ObjectNode node, String name, OptionalDouble value) {
    if (value.isPresent()) {
      node.put(name, value.getAsDouble());
    } else {
      node.putNull(name);
    }
  }
}
