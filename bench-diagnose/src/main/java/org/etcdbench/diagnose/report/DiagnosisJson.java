package org.etcdbench.diagnose.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.etcdbench.diagnose.rules.ClusterDiagnosis;
import org.etcdbench.diagnose.rules.Evidence;
import org.etcdbench.diagnose.rules.Growth;
import org.etcdbench.diagnose.rules.History;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Quorum;
import org.etcdbench.diagnose.rules.QuorumWait;
import org.etcdbench.diagnose.rules.SeparateCluster;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.UnreadMembers;
import org.etcdbench.report.export.JsonFields;
import org.etcdbench.report.write.JsonText;

/** A diagnosis as JSON. The fields are listed in {@code docs/reference/fields.md}. */
public final class DiagnosisJson {
  private DiagnosisJson() {}

  public static String of(DiagnosisView view) throws IOException {
    ClusterDiagnosis diagnosis = view.diagnosis();
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    root.put("status", view.status().name().toLowerCase(Locale.ROOT).replace('_', '-'));
    root.put("headline", view.headline());
    JsonFields.array(root, "problems", view.problems(), DiagnosisJson::problem);
    JsonFields.array(
        root,
        "unrecognized",
        diagnosis.warnings(),
        (node, one) ->
            node.put("example", one.example())
                .put("error", one.error())
                .put("count", one.count())
                .put("significant", one.significant()));
    diagnosis.facts().forEach(root.putArray("checked")::add);
    JsonFields.array(
        root,
        "notChecked",
        diagnosis.gaps(),
        (node, gap) -> node.put("what", gap.what()).put("how", gap.how()));
    diagnosis.inputs().forEach(root.putArray("inputs")::add);
    JsonFields.array(
        root,
        "skipped",
        diagnosis.skipped(),
        (node, one) -> node.put("file", one.file()).put("reason", one.reason()));
    JsonFields.array(root, "clusters", diagnosis.clusters(), DiagnosisJson::cluster);
    JsonFields.objectOrNull(
        root, "quorum", Optional.ofNullable(diagnosis.quorum()), DiagnosisJson::quorum);
    root.put("quorumWaits", view.quorumWait().flatMap(QuorumWait::waits).orElse(null));
    view.unread()
        .map(UnreadMembers::names)
        .orElse(List.of())
        .forEach(root.putArray("unreadMembers")::add);
    view.steps().stream().map(NextStep::command).forEach(root.putArray("commands")::add);
    JsonFields.objectOrNull(
        root, "history", Optional.ofNullable(diagnosis.history()), DiagnosisJson::history);
    SnapshotJson.put(root, diagnosis.snapshots());
    StringBuilder text = new StringBuilder();
    JsonText.write(root, text);
    return text.toString();
  }

  /** The {@code problems} array, as a value that Jackson can write. */
  public static Object problems(List<Problem> problems) {
    ArrayNode array = JsonNodeFactory.instance.arrayNode();
    problems.forEach(one -> problem(array.addObject(), one));
    return array;
  }

  private static void problem(ObjectNode node, Problem problem) {
    node.put("code", problem.code())
        .put("severity", JsonFields.lower(problem.severity()))
        .put("title", problem.title());
    problem.members().forEach(node.putArray("members")::add);
    problem.clusters().forEach(node.putArray("clusters")::add);
    problem.sentences().forEach(node.putArray("evidence")::add);
    JsonFields.array(node, "observations", problem.evidence(), DiagnosisJson::observation);
    node.put("advice", problem.advice());
  }

  private static void observation(ObjectNode node, Evidence evidence) {
    Evidence.Period period = evidence.period();
    node.put("member", evidence.member())
        .put("from", period == null ? null : period.from().toString())
        .put("to", period == null ? null : period.to().toString())
        .put("signal", evidence.signal().code())
        .put("value", JsonFields.finite(evidence.value()))
        .put("source", JsonFields.lower(evidence.source()).replace('_', '-'));
  }

  private static void cluster(ObjectNode node, SeparateCluster cluster) {
    node.put("name", cluster.name());
    cluster.members().forEach(node.putArray("members")::add);
    JsonFields.objectOrNull(
        node, "quorum", Optional.ofNullable(cluster.quorum()), DiagnosisJson::quorum);
  }

  private static void quorum(ObjectNode node, Quorum quorum) {
    node.put("voters", quorum.voters())
        .put("up", quorum.up())
        .put("down", quorum.down())
        .put("furtherFailures", quorum.furtherFailures().orElse(null));
  }

  private static void history(ObjectNode node, History history) {
    Optional<Growth> growth = Growth.of(history);
    double peak =
        DoubleStream.of(history.median(Signal.WRITES_PER_SEC))
            .filter(Double::isFinite)
            .max()
            .orElse(Double.NaN);
    node.put("from", history.start().toString())
        .put("to", history.at(history.points() - 1).toString())
        .put("stepSeconds", history.step().toSeconds())
        .put("peakWritesPerSec", JsonFields.finite(peak))
        .put("growthBytesPerDay", growth.map(Growth::bytesPerDay).orElse(null))
        .put(
            "quotaReachedAt",
            growth.map(Growth::quotaReachedAt).map(Instant::toString).orElse(null));
    JsonFields.array(
        node,
        "events",
        history.events(),
        (one, event) ->
            one.put("by", history.at(event.point()).toString())
                .put("kind", event.kind().noun().replace(' ', '-'))
                .put("member", event.member())
                .put("count", event.count()));
  }
}
