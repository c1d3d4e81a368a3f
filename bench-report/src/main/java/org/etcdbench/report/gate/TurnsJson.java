package org.etcdbench.report.gate;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.export.AnswerJson;
import org.etcdbench.report.export.KeptResultJson;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.write.JsonText;

/** Writes the results and gate decisions of an interleaved comparison as JSON. */
public final class TurnsJson {
  /** Incremented on incompatible format changes. */
  private static final int VERSION = 1;

  private TurnsJson() {}

  /**
   * Writes the results and decisions.
   *
   * @param directories the directory of each result, in the same order
   * @param decisions each later result compared with the first; empty if a result is incomplete or
   *     invalid
   */
  public static void write(
      List<BenchResult> results,
      List<String> directories,
      List<GateAnswer> decisions,
      Appendable out)
      throws IOException {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("format_version", VERSION);
    ArrayNode kept = object.putArray("results");
    for (int i = 0; i < results.size(); i++) {
      ObjectNode one = KeptResultJson.object(results.get(i), directories.get(i));
      AnswerJson.putTargets(one, Targets.of(results.get(i)).objectives());
      kept.add(one);
    }
    ArrayNode decided = object.putArray("decisions");
    decisions.forEach(decision -> decided.add(GateJson.object(decision)));
    AnswerJson.putHeadline(object, decisions.isEmpty() ? List.of() : headline(results));
    JsonText.write(object, out);
  }

  /** Variants that ran side by side competed for CPUs, so only their decisions count. */
  private static List<HeadlineChange> headline(List<BenchResult> results) {
    BenchResult base = results.get(0);
    if (base.environment().sharesOfMembers().filter(MemberCpus::sideBySide).isPresent()) {
      return List.of();
    }
    return results.stream()
        .skip(1)
        .map(other -> List.of(base, other))
        .map(pair -> Summary.of(Comparison.by(new ComparedKey.OfResult(), pair), pair))
        .flatMap(summary -> summary.headline().changes().stream())
        .toList();
  }
}
