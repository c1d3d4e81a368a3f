package org.etcdbench.report.disturb;

import static org.etcdbench.report.export.JsonFields.array;
import static org.etcdbench.report.export.JsonFields.finite;
import static org.etcdbench.report.export.JsonFields.lower;
import static org.etcdbench.report.export.JsonFields.objectOrNull;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.StepEffect.Check;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.core.result.WatchLag;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.summary.DisturbedEvent;
import org.etcdbench.report.summary.DisturbedEvent.Range;
import org.etcdbench.report.util.StoredTexts;
import org.etcdbench.report.write.JsonText;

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
    comparison.sentences().forEach(object.putArray("answer")::add);
    object.put("runs_needed", comparison.runsNeeded());
    array(
        object,
        "differences",
        comparison.differences(),
        (node, difference) ->
            node.put("variant", difference.variant())
                .put("event", difference.event())
                .put("gap_ms", difference.gapMs())
                .put("baseline_gap_ms", difference.baselineGapMs()));
    array(
        object,
        "watch_differences",
        comparison.watchDifferences(),
        (node, difference) ->
            node.put("variant", difference.variant())
                .put("event", difference.event())
                .put("figure", difference.figure())
                .put("value", finite(difference.value()))
                .put("baseline_value", finite(difference.baselineValue())));
    putResults(object, comparison.sides());
    JsonText.write(object, out);
  }

  static void putResults(ObjectNode object, List<DisturbComparison.Side> sides) {
    ArrayNode results = object.putArray("results");
    sides.forEach(side -> results.add(object(side.result()).put("variant", side.name())));
  }

  private static ObjectNode object(BenchResult result) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("format_version", VERSION);
    object.put("result", result.id());
    object.put("profile", result.profile().name());
    DisturbAnswer answer = DisturbAnswer.of(result);
    object.put("standing", lower(answer.standing()));
    answer.sentences().forEach(object.putArray("answer")::add);
    array(object, "events", answer.events(), DisturbJson::put);
    StorageJson.put(object, result);
    DisturbResult disturbed = result.disturbed().orElseThrow();
    array(object, "steps", disturbed.steps(), DisturbJson::put);
    objectOrNull(object, "audit", disturbed.audited(), DisturbJson::put);
    objectOrNull(
        object,
        "lease_audit",
        Optional.ofNullable(disturbed.leases()),
        (node, audit) -> put(node, audit, disturbed.steps()));
    return object;
  }

  private static void put(ObjectNode node, DisturbedEvent event) {
    node.put("event", event.first().event());
    node.put("runs", event.runs().size());
    ObjectNode conclusions = node.putObject("conclusions");
    for (Conclusion conclusion : Conclusion.values()) {
      conclusions.put(lower(conclusion), event.count(conclusion));
    }
    for (Figure figure : Figure.values()) {
      objectOrNull(
          node,
          lower(figure),
          event.range(figure),
          (child, range) -> put(child, range).put("attributed", event.caused(figure)));
    }
    objectOrNull(node, "recovery_seconds", event.recoverySeconds(), DisturbJson::put);
  }

  static ObjectNode put(ObjectNode node, Range range) {
    return node.put("median", finite(range.median()))
        .put("min", finite(range.min()))
        .put("max", finite(range.max()));
  }

  private static void put(ObjectNode node, StepEffect effect) {
    node.put("conclusion", lower(effect.conclusion()));
    node.put("window_seconds", effect.windowSeconds());
    node.put("undisturbed_seconds", effect.undisturbedSeconds());
    node.put("paused_ms", effect.pausedMs());
    for (Check check : effect.checks()) {
      node.putObject(lower(check.figure()))
          .put("value", check.value())
          .put("undisturbed", check.undisturbed())
          .put("limit", check.limit())
          .put("attributed", check.attributed());
    }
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
    array(node, "requests", step.impacts(), DisturbJson::put);
    Latency reads = step.probeReads();
    if (reads != null) {
      node.putObject("probe_reads")
          .put("count", reads.count())
          .put("median_ms", reads.percentileNs(50) / Units.NS_PER_MS)
          .put("max_ms", reads.maxNs() / Units.NS_PER_MS);
    }
    objectOrNull(node, "watch", Optional.ofNullable(step.watch()), DisturbJson::put);
    array(
        node,
        "seen",
        step.seen(),
        (child, one) ->
            child
                .put("at_seconds", one.atSeconds())
                .put("what", one.what())
                .put("kind", one.kind() == null ? null : lower(one.kind()))
                .put("member", one.member()));
  }

  private static void put(ObjectNode node, RequestImpact impact) {
    node.put("operation", impact.operation().label());
    if (impact.test() != null) {
      node.put("test", impact.test());
    }
    node.put("gap_ms", impact.gapMs());
    impact.memberGapsMs().forEach(node.putObject("member_gaps_ms")::put);
    node.put("due_in_gap", impact.dueInGap());
    node.put("requests", impact.requests());
    node.put("failed", impact.failed());
    impact.failedWhereDown().forEach(node.putObject("failed_where_down")::put);
    node.put("longest_ms", impact.longestMs());
    node.put("p99_before_ms", impact.p99Before().orElse(null));
    node.put("p99_meanwhile_ms", impact.p99Meanwhile().orElse(null));
    node.put("p99_after_ms", impact.p99After().orElse(null));
    node.put("recovery_seconds", impact.recovery().orElse(null));
    node.put("recovery_unknown", Boolean.TRUE.equals(impact.recoveryUnknown()));
    node.put("load_paused_seconds", impact.loadPausedSeconds());
    node.put("unmeasured_seconds", impact.unmeasuredSeconds());
    objectOrNull(node, "effect", impact.checked(), DisturbJson::put);
  }

  private static void put(ObjectNode node, WriteAudit audit) {
    node.put("acknowledged", audit.acknowledged());
    node.put("unknown", audit.unknown());
    node.put("refused", audit.refused());
    audit.lost().forEach(node.putObject("lost")::put);
    node.put("ghosts", audit.ghosts());
    audit.asked().forEach(node.putArray("asked")::add);
    if (audit.skipped() == null) {
      node.putNull("skipped");
    } else {
      audit.notChecked().forEach(node.putArray("skipped")::add);
    }
  }

  private static void put(ObjectNode node, LeaseAudit audit, List<DisturbStep> steps) {
    node.put("ttl_seconds", audit.ttlSeconds());
    node.put("longest_stall_seconds", audit.longestStallSeconds());
    node.put("leader_stall_seconds", StoredTexts.leaderStallSeconds(audit, steps));
    node.put("failed_listings", audit.failedListings());
    node.put("unlisted_seconds", audit.unlistedSeconds());
    node.put("leases", audit.leases());
    node.put("acknowledged", audit.acknowledged());
    node.put("failed", audit.failed());
    array(
        node,
        "expired",
        audit.expired(),
        (child, one) ->
            child
                .put("member", one.member())
                .put("run", one.run())
                .put("at_seconds", one.atSeconds())
                .put("since_renewal_seconds", one.sinceRenewalSeconds())
                .put("lost", one.lost()));
  }

  private static void put(ObjectNode node, WatchLag watch) {
    node.put("member", watch.member());
    node.put("revisions", watch.revisions());
    node.put("remaining_revisions", watch.remainingRevisions());
    ObjectNode before = node.putObject("before");
    for (WatchFigure figure : WatchFigure.values()) {
      node.put(lower(figure), figure.during(watch).filter(Double::isFinite).orElse(null));
      figure.before(watch).ifPresent(value -> before.put(lower(figure), value));
    }
  }
}
