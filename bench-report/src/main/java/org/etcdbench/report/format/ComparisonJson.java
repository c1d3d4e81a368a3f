package org.etcdbench.report.format;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.capacity.CapacityChange;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.DefaultComparison;
import org.etcdbench.report.compare.InvocationSpread;
import org.etcdbench.report.compare.Omission;
import org.etcdbench.report.compare.OtherWrites;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.disturb.StorageJson;
import org.etcdbench.report.export.AnswerJson;
import org.etcdbench.report.export.JsonFormat;
import org.etcdbench.report.scaleout.ForecastJson;
import org.etcdbench.report.scaleout.PredictionCheck;
import org.etcdbench.report.summary.SizeChanges;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.write.JsonText;

/** Writes a comparison as JSON, with the same row fields as {@code comparison.json}. */
public final class ComparisonJson {
  private ComparisonJson() {}

  /** Writes a comparison, with the earlier predictions for the later result, if there are any. */
  public static void write(
      Comparison comparison,
      List<BenchResult> results,
      List<PredictionCheck> checks,
      int maxRows,
      Appendable out)
      throws IOException {
    ObjectNode object = begin(results);
    Comparison compared = results.size() > 1 ? comparison.shared() : comparison;
    Summary summary = Summary.of(compared, results);
    AnswerJson.putHeadline(object, summary.headline().changes());
    SizeChanges.ofMeasured(comparison, results)
        .ifPresent(changes -> AnswerJson.putSizeChanges(object, changes));
    if (InvocationSpread.appliesTo(comparison)) {
      object.put("start_spread", InvocationSpread.isAssumed(comparison) ? "assumed" : "given");
    }
    putConditions(object, compared, results);
    for (PredictionCheck check : checks) {
      ForecastJson.put(object.withArrayProperty("predictions").addObject(), check);
    }
    ArrayNode omissions = object.putArray("not_compared");
    for (Omission omission : Omission.of(comparison, results)) {
      addOmission(omissions, results.get(omission.source()), omission.row(), omission.reason());
    }
    JsonFormat.write(object, comparison, results, maxRows, out);
  }

  /** Writes results whose figures must not be compared. A row's ratio stays within its result. */
  public static void write(
      SizeChanges changes, List<BenchResult> results, int maxRows, Appendable out)
      throws IOException {
    ObjectNode object = begin(results);
    AnswerJson.putHeadline(
        object, changes.rows().stream().map(row -> row.subject().change()).toList());
    AnswerJson.putSizeChanges(object, changes);
    putConditions(
        object, new Comparison(new ComparedKey.OfResult(), List.of(), List.of()), results);
    ArrayNode omissions = object.putArray("not_compared");
    changes
        .gaps()
        .forEach(
            gap -> addOmission(omissions, changes.subject().result(), gap.row(), gap.reason()));
    object.put("compared_by", ScenarioKey.MEMBERS.label());
    object.put("base", changes.subject().bySize().base().orElseThrow());
    List<Supplier<ObjectNode>> rows = new ArrayList<>();
    for (SizeChanges.Side side : changes.sides()) {
      JsonFormat.rows(side.bySize())
          .forEach(row -> rows.add(() -> row.get().put("result", side.result().id())));
    }
    JsonFormat.putRows(object, rows, maxRows);
    JsonText.write(object, out);
  }

  private static ObjectNode begin(List<BenchResult> results) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("format_version", JsonFormat.VERSION);
    results.stream().map(BenchResult::id).forEach(object.putArray("results")::add);
    return object;
  }

  private static void addOmission(
      ArrayNode omissions, BenchResult result, ScenarioResult row, Enum<?> reason) {
    omissions
        .addObject()
        .put("result", result.id())
        .put("name", RowLabels.ofAllKeys().of(row))
        .put("reason", reason.name().toLowerCase(Locale.ROOT));
  }

  /** Adds what else can have caused a difference between the results. */
  private static void putConditions(
      ObjectNode object, Comparison compared, List<BenchResult> results) {
    ArrayNode omitted = object.putArray("omitted_runs");
    for (BenchResult result : results) {
      CompletedRuns.shortenedTest(result)
          .ifPresent(
              test ->
                  omitted
                      .addObject()
                      .put("result", result.id())
                      .put("id", test.scenario().id())
                      .put("run", CompletedRuns.stoppedRun(result).orElseThrow().run()));
    }
    AnswerJson.putResumedStops(object, results);
    putSetupDifferences(object, results);
    List<Optional<OtherWrites>> others =
        OtherWrites.of(
            results.stream().map(CompletedRuns::of).toList(), CompletedRuns.of(compared, results));
    ArrayNode rates = object.putArray("other_writes_per_sec");
    others.forEach(writes -> rates.add(writes.map(OtherWrites::perSec).orElse(null)));
    object.put(
        "other_writes_differ",
        OtherWrites.differ(others.stream().flatMap(Optional::stream).toList()));
  }

  /** Writes a comparison of capacity searches. */
  public static void writeCapacities(
      List<CapacityChange> changes, List<BenchResult> results, Appendable out) throws IOException {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    changes.stream().map(CapacityChange::sentence).forEach(object.putArray("capacities")::add);
    putSetupDifferences(object, results);
    JsonText.write(object, out);
  }

  private static void putSetupDifferences(ObjectNode object, List<BenchResult> results) {
    ArrayNode differences = object.putArray("setup_differences");
    for (BenchResult other : results.subList(1, results.size())) {
      for (Mismatch difference : SetupDifferences.between(results.get(0), other)) {
        differences
            .addObject()
            .put("result", other.id())
            .put("name", difference.name())
            .put("base", difference.value())
            .put("value", difference.other());
      }
    }
  }

  /** Writes {@code comparison.json}, which compares the rows of a result by the default key. */
  static void write(BenchResult result, Appendable out) throws IOException {
    Comparison comparison = DefaultComparison.of(result);
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("format_version", JsonFormat.VERSION);
    object.put("id", result.id());
    object.put("status", result.status().name().toLowerCase(Locale.ROOT));
    object.put("valid", result.valid());
    object.put("started_at", result.startedAt().toString());
    object.put("ended_at", result.endedAt().toString());
    object.put("profile", result.profile().name());
    object.put("tool_version", result.environment().toolVersion());
    object.put("etcd_version", result.environment().etcdVersion());
    AnswerJson.put(object, result, Summary.of(result, comparison, result.profile().objectives()));
    StorageJson.put(object, result);
    JsonFormat.write(object, comparison, List.of(result), Integer.MAX_VALUE, out);
  }
}
