package org.etcdbench.report.export;

import static org.etcdbench.report.export.JsonFields.finite;
import static org.etcdbench.report.export.JsonFields.lower;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.ProbeReads;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.quorum.MemberClients;
import org.etcdbench.report.stats.EffectSize;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.util.Subsets;
import org.etcdbench.report.view.detail.FindingNotes;
import org.etcdbench.report.view.detail.Pair;
import org.etcdbench.report.view.detail.Row;
import org.etcdbench.report.view.detail.RowGroup;
import org.etcdbench.report.write.JsonText;

/**
 * Writes the rows of {@code comparison.json}. Field names match the columns of {@code results.csv}.
 * Figures are not rounded, and missing values are null.
 */
public final class JsonFormat {

  /** Incremented on incompatible format changes. */
  public static final int VERSION = 1;

  private static final Pattern WHOLE = Pattern.compile("\\d{1,18}");
  private static final Pattern DECIMAL = Pattern.compile("\\d{1,18}\\.\\d{1,18}");

  private JsonFormat() {}

  /**
   * Adds the comparison of these results to {@code object}, then writes the object. Rows are as
   * stored, whereas the figures of other clients and members match the summary.
   */
  public static void write(
      ObjectNode object,
      Comparison comparison,
      List<BenchResult> results,
      int maxRows,
      Appendable out)
      throws IOException {
    object.put("compared_by", comparison.key().label());
    object.put("base", comparison.base().orElse(null));
    putRows(object, rows(comparison), maxRows);
    Comparison completed = CompletedRuns.of(comparison, results);
    ProbeReads.of(completed).stream()
        .flatMap(List::stream)
        .forEach(
            reads ->
                putReads(object.withArrayProperty("probe_reads").addObject(), comparison, reads));
    MemberClients.of(completed).forEach(test -> putClients(object, comparison, test));
    JsonText.write(object, out);
  }

  /** Adds the first rows, and {@code rows_omitted} if there are more. */
  public static void putRows(ObjectNode object, List<Supplier<ObjectNode>> rows, int maxRows) {
    // each is built as it is written, because all together may not fit the heap
    object.putPOJO("rows", Lists.transform(Subsets.first(rows, maxRows), Supplier::get));
    if (rows.size() > maxRows) {
      object.put("rows_omitted", rows.size() - maxRows);
    }
  }

  /** The rows of a comparison, each with its ratio to the baseline. */
  public static List<Supplier<ObjectNode>> rows(Comparison comparison) {
    List<Supplier<ObjectNode>> rows = new ArrayList<>();
    for (RowGroup group : RowGroup.of(comparison)) {
      IntStream.range(0, group.rows().size()).forEach(i -> rows.add(() -> row(group, i)));
    }
    return rows;
  }

  private static ObjectNode row(RowGroup group, int index) {
    Row row = group.rows().get(index);
    ObjectNode node = JsonNodeFactory.instance.objectNode();
    node.put("name", RowLabels.ofAllKeys().of(row.result()));
    node.put("id", row.result().scenario().id());
    node.put("group", group.label());
    node.put("value", row.value());
    putKeys(node, row.result());
    putFigures(node, row.result());
    node.put(RowFigures.THROTTLED, row.result().throttled());
    putVerdict(node, row.result());
    putCause(node, row.result());
    // the first row is the baseline, so it has no ratio
    if (index == 0) {
      node.putNull("ratio");
    } else {
      putRatio(node, group.pairs().get(index - 1));
    }
    return node;
  }

  private static void putClients(ObjectNode object, Comparison comparison, MemberClients test) {
    test.writes()
        .ms()
        .forEach(
            (member, ms) ->
                object
                    .withArrayProperty("member_clients")
                    .addObject()
                    .put("group", comparison.groups().get(test.group()).label())
                    .put("value", test.row().value())
                    .put("member", member)
                    .put("write_latency_mean_ms", ms)
                    .put(
                        "read_latency_mean_ms",
                        test.reads().map(all -> all.ms().get(member)).orElse(null))
                    .put("slow", test.slowMembers().contains(member)));
  }

  private static void putReads(ObjectNode node, Comparison comparison, ProbeReads reads) {
    node.put("group", comparison.groups().get(reads.group()).label())
        .put("value", reads.row().value())
        .put("requests", reads.latency().count())
        .put("latency_mean_ms", reads.meanMs())
        .put("latency_p50_ms", reads.medianMs().orElse(null))
        .put("latency_max_ms", reads.maxMs());
    JsonFields.objectOrNull(node, "ratio", reads.difference(), JsonFormat::putDifference);
  }

  private static void putKeys(ObjectNode node, ScenarioResult row) {
    ObjectNode keys = node.putObject("keys");
    for (ScenarioKey key : ScenarioKey.values()) {
      String value = row.key(key).orElse("");
      if (value.isEmpty()) {
        keys.putNull(key.label());
      } else if (WHOLE.matcher(value).matches()) {
        keys.put(key.label(), Long.parseLong(value));
      } else if (DECIMAL.matcher(value).matches()) {
        keys.put(key.label(), Double.parseDouble(value));
      } else {
        keys.put(key.label(), value);
      }
    }
  }

  private static void putFigures(ObjectNode row, ScenarioResult result) {
    RowFigures.of(result)
        .forEach((name, count) -> row.put(name, count), (n, v) -> row.put(n, finite(v)));
  }

  private static void putVerdict(ObjectNode row, ScenarioResult result) {
    RowVerdict verdict = RowVerdict.of(result);
    row.put("verdict", verdict.label().isEmpty() ? null : verdict.label());
    row.put("valid", verdict.valid());
    ArrayNode findings = row.putArray("findings");
    result.runs().forEach(run -> run.findings().forEach(f -> add(findings, f, run)));
    Set<Finding> ofRuns = FindingNotes.ofRuns(result);
    result.verdict().findings().stream()
        .filter(finding -> !ofRuns.contains(finding))
        .forEach(finding -> add(findings, finding).putNull("run"));
  }

  private static void add(ArrayNode findings, Finding finding, RunResult run) {
    add(findings, finding).put("run", run.run());
  }

  private static ObjectNode add(ArrayNode findings, Finding finding) {
    ObjectNode object = findings.addObject();
    object.put("code", finding.code().name());
    object.put("severity", lower(finding.code().severity()));
    object.put("message", finding.message());
    return object;
  }

  private static void putCause(ObjectNode row, ScenarioResult result) {
    row.put("cause", result.foundCause().map(cause -> lower(cause.kind())).orElse(null));
    ArrayNode also = row.putArray("cause_also");
    result.foundCause().map(Cause::also).orElse(List.of()).forEach(kind -> also.add(lower(kind)));
    row.put("cause_text", result.foundCause().map(Cause::text).orElse(null));
  }

  private static void putRatio(ObjectNode row, Pair pair) {
    ObjectNode ratio = row.putObject("ratio");
    ratio.put("to", pair.base().value());
    ratio.put("valid", pair.valid());
    pair.printed().forEach(difference -> putDifference(ratio, difference));
    pair.costs().forEach(difference -> putDifference(ratio, difference));
  }

  private static void putDifference(ObjectNode ratio, Difference difference) {
    ObjectNode node = ratio.putObject(difference.metric().name());
    node.put("shown", lower(difference.shown()));
    Optional<RatioEstimate> estimate = difference.estimate();
    if (estimate.isEmpty()) {
      node.put("why_not", difference.whyNot());
      return;
    }
    node.put("design", lower(estimate.get().design()));
    node.put("base_runs", estimate.get().baseSize());
    node.put("runs", estimate.get().size());
    node.put("ratio", finite(estimate.get().ratio()));
    Optional<Interval> interval = difference.interval();
    node.put("low", finite(interval.map(Interval::low).orElse(Double.NaN)));
    node.put("high", finite(interval.map(Interval::high).orElse(Double.NaN)));
    node.put("p", finite(estimate.get().p()));
    node.put("adjusted_p", finite(difference.adjustedP()));
    node.put("unconfirmed", difference.unconfirmed());
    node.put("superiority", finite(estimate.get().superiority()));
    node.put("effect", EffectSize.words(estimate.get().superiority()));
  }
}
