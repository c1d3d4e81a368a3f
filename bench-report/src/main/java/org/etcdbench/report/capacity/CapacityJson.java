package org.etcdbench.report.capacity;

import static org.etcdbench.report.export.JsonFields.array;
import static org.etcdbench.report.export.JsonFields.lower;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.export.JsonFields;
import org.etcdbench.report.export.RowFigures;
import org.etcdbench.report.write.JsonText;

/** Writes capacity results as JSON. Missing values are null. */
public final class CapacityJson {
  /** Incremented on incompatible format changes. */
  private static final int VERSION = 1;

  private CapacityJson() {}

  public static void write(BenchResult result, Appendable out) throws IOException {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("format_version", VERSION);
    object.put("result", result.id());
    object.put("profile", result.profile().name());
    array(object, "capacities", CapacityAnswer.of(result), CapacityJson::put);
    JsonText.write(object, out);
  }

  private static void put(ObjectNode node, CapacityAnswer answer) {
    node.put("test", answer.test());
    node.put("members", answer.members());
    answer.targetsHeld().stream().map(Slo::text).forEach(node.putArray("targets")::add);
    node.put("standing", lower(answer.standing()));
    put(node, answer.estimate(), answer.planningPerSec());
    node.put("holds_per_sec", answer.holds().orElse(null));
    node.put("fails_per_sec", answer.fails().orElse(null));
    CapacityResult first = answer.searches().get(0);
    node.put("asked_per_sec", first.asked().orElse(null));
    node.put("asked_verdict", first.asked().map(rate -> lower(answer.askedVerdict())).orElse(null));
    node.put("held_seconds", answer.heldSeconds());
    node.put("bottleneck", answer.bottleneck().isEmpty() ? null : answer.bottleneck());
    node.put(RowFigures.THROTTLED, answer.throttled());
    node.put("answer", answer.sentence());
    array(node, "searches", answer.searches(), CapacityJson::put);
  }

  private static void put(ObjectNode node, CapacityResult search) {
    node.put("end", lower(search.end()));
    node.put("why", search.why());
    put(node, search.estimated(), search.planningPerSec());
    node.put("holds_per_sec", search.holds().orElse(null));
    node.put("fails_per_sec", search.fails().orElse(null));
    array(node, "trials", search.trials(), CapacityJson::put);
  }

  private static void put(ObjectNode node, CapacityTrial trial) {
    node.put("per_sec", trial.perSec());
    node.put("verdict", lower(trial.verdict()));
    node.put("overloaded", trial.overloaded());
    node.put("reason", lower(trial.reason()));
    node.put("seconds", trial.seconds());
    node.put("late_pct", trial.latePct());
    node.put("episodes", trial.episodes());
    node.put("p50_ms", trial.p50().orElse(null));
    node.put("p99_ms", trial.p99().orElse(null));
    node.put("operation", trial.only().map(Operation::label).orElse(null));
    node.put("generator_delayed", trial.generatorDelayed());
    node.put("recovery_seconds", trial.recovery().orElse(null));
    node.put("steal_pct", trial.steal().orElse(null));
    node.put("reference_per_sec", trial.reference().orElse(null));
    node.put("excluded", trial.exclusion().map(JsonFields::lower).orElse(null));
  }

  private static void put(
      ObjectNode node, Optional<CapacityEstimate> estimate, Optional<Double> planningPerSec) {
    node.put("estimate_per_sec", estimate.map(CapacityEstimate::perSec).orElse(null));
    node.put("low_per_sec", estimate.map(CapacityEstimate::lowPerSec).orElse(null));
    node.put("high_per_sec", estimate.map(CapacityEstimate::highPerSec).orElse(null));
    node.put("planning_per_sec", planningPerSec.orElse(null));
  }
}
