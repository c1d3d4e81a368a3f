package org.etcdbench.report.export;

import static org.etcdbench.report.export.JsonFields.array;
import static org.etcdbench.report.export.JsonFields.finite;
import static org.etcdbench.report.export.JsonFields.lower;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResumedStop;
import org.etcdbench.report.compare.ResumedStops;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.summary.ChangePair;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.SizeChanges;
import org.etcdbench.report.summary.SizeChangesAnswer;
import org.etcdbench.report.summary.SizeRow;
import org.etcdbench.report.summary.Summary;

/** Writes the headline and the verdicts of targets, with the same fields for every command. */
public final class AnswerJson {
  private AnswerJson() {}

  /** Adds the headline and the targets of a result with this summary. */
  public static void put(ObjectNode object, BenchResult result, Summary summary) {
    putHeadline(object, summary.shownChanges(result.kind()));
    putTargets(object, summary.objectives());
    putResumedStops(object, List.of(result));
  }

  /** Adds the field {@code resumed_stops}, if a result was resumed after a protective stop. */
  public static void putResumedStops(ObjectNode object, List<BenchResult> results) {
    for (BenchResult result : results) {
      for (ResumedStop stop : result.profile().stops()) {
        object
            .withArrayProperty(ResumedStops.FIELD)
            .addObject()
            .put("result", result.id())
            .put("id", stop.test().id())
            .put("run", stop.run())
            .put("code", stop.reason().code().name());
      }
    }
  }

  /** Adds the field {@code targets}. */
  public static void putTargets(ObjectNode object, List<Objective> targets) {
    array(object, "targets", targets, AnswerJson::put);
  }

  /** Adds the field {@code headline}. */
  public static void putHeadline(ObjectNode object, List<HeadlineChange> changes) {
    array(object, "headline", changes, AnswerJson::put);
  }

  /** Adds the field {@code size_changes}, and the conclusion from them. */
  public static void putSizeChanges(ObjectNode object, SizeChanges changes) {
    object.put("size_conclusion", lower(new SizeChangesAnswer(changes).conclusion()));
    for (SizeRow row : changes.rows()) {
      for (ChangePair pair : row.pairs()) {
        ObjectNode node = object.withArrayProperty("size_changes").addObject();
        node.put("decision", lower(pair.decision()))
            .put("conclusion", lower(row.conclusion()))
            .put("share", pair.share().map(ChangePair.Share::fraction).orElse(null))
            .put("share_is_bound", pair.share().filter(ChangePair.Share::atMost).isPresent())
            .put("slow_members", pair.source().hasSlowMembers())
            .put("shared_cpus", pair.reference().sharedCpus());
        put(
            node.putObject("subject").put("result", changes.subject().result().id()),
            pair.subject().change());
        put(
            node.putObject("reference").put("result", pair.source().result().id()),
            pair.reference().change());
      }
    }
  }

  private static void put(ObjectNode node, HeadlineChange change) {
    node.put("test", change.test())
        .put("load", change.load())
        .put("id", change.scenario().id())
        .put("base", change.base().value())
        .put("value", change.other().value())
        .put("metric", change.metric().name())
        .put("ratio", finite(change.ratio()))
        .put("low", finite(change.interval().map(Interval::low).orElse(Double.NaN)))
        .put("high", finite(change.interval().map(Interval::high).orElse(Double.NaN)))
        .put("decision", lower(change.decision()))
        .put("basis", lower(change.basis()))
        .put("runs", change.runs())
        .put("quantity", lower(change.quantity()))
        .put("base_figure", finite(change.base().figure()))
        .put("figure", finite(change.other().figure()));
  }

  private static void put(ObjectNode node, Objective target) {
    Objective.Verdict unmet =
        target.missed() ? Objective.Verdict.MISSED : Objective.Verdict.UNKNOWN;
    node.put("target", target.slo().text())
        .put("verdict", lower(target.met() ? Objective.Verdict.MET : unmet));
    array(node, "outcomes", target.outcomes(), AnswerJson::put);
  }

  private static void put(ObjectNode node, Objective.Outcome outcome) {
    node.put("value", outcome.value())
        .put("verdict", lower(outcome.verdict()))
        .put("worst", finite(outcome.worst()))
        .put("test", outcome.test().isEmpty() ? null : outcome.test());
    outcome.skippedTests().forEach(node.putArray("skipped")::add);
  }
}
