package org.etcdbench.report.internal.view.forecast;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.internal.Words;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.scaleout.ActualChange;
import org.etcdbench.report.internal.scaleout.PredictionCheck;
import org.etcdbench.report.scaleout.Forecast;

/** Earlier predictions beside what was measured after the change. */
public final class PredictionCheckView {
  /** New disks are not as assumed if their sync time differs by this factor, and by the margin. */
  private static final double SYNC_FACTOR = 1.25;

  private static final double SYNC_MARGIN_MS = 2;

  private PredictionCheckView() {}

  public static Document of(List<PredictionCheck> checks) {
    Map<String, List<PredictionCheck>> byLoad =
        checks.stream()
            .collect(
                Collectors.groupingBy(
                    PredictionCheck::load, LinkedHashMap::new, Collectors.toList()));
    List<Block> blocks = new ArrayList<>();
    for (List<PredictionCheck> same : byLoad.values()) {
      ScenarioResult row = same.get(0).measured();
      List<Table.Line> lines = new ArrayList<>();
      same.forEach(check -> lines.add(ForecastTables.predicted(row, check.predicted())));
      lines.add(ForecastTables.measured(row));
      blocks.add(ForecastTables.table("Writes to the leader, " + same.get(0).load(), row, lines));
    }
    List<String> differences = differences(checks.get(0));
    if (!differences.isEmpty()) {
      blocks.add(new Block.Prose(String.join(" ", differences)));
    }
    String change = checks.get(0).change();
    return Document.of(
        "The earlier prediction"
            + (change.isEmpty() ? "" : " (" + change + ")")
            + ", and the outcome",
        blocks);
  }

  /** The assumptions that did not hold. */
  private static List<String> differences(PredictionCheck check) {
    if (check.actual().isEmpty() || check.predicted().assumed().isEmpty()) {
      return List.of();
    }
    ActualChange actual = check.actual().get();
    Forecast.Members assumed = check.predicted().assumed().get();
    List<String> sentences = new ArrayList<>();
    if (!actual.left().equals(assumed.leaving())) {
      sentences.add(
          names(assumed.leaving()) + " would leave, but " + names(actual.left()) + " did.");
    }
    if (!actual.isLedBy(assumed.leader())) {
      sentences.add(assumed.leader() + " would lead, but " + actual.leader() + " did.");
    }
    // a prediction for fast and for slow new members assumes neither
    if (check.predicted().newMembers().isEmpty()) {
      otherDisks(assumed, actual).ifPresent(sentences::add);
    }
    return sentences.stream().map("It assumed that "::concat).toList();
  }

  private static String names(List<String> members) {
    return members.isEmpty() ? "no member" : Words.list(members);
  }

  private static Optional<String> otherDisks(Forecast.Members assumed, ActualChange actual) {
    if (assumed.joiningSyncMs().isEmpty() || actual.joinedSyncMs().isEmpty()) {
      return Optional.empty();
    }
    double assumedMs =
        assumed.joiningSyncMs().stream().mapToDouble(ms -> ms).average().orElseThrow();
    double actualMs = actual.joinedSyncMs().getAsDouble();
    double fasterMs = Math.min(assumedMs, actualMs);
    return Math.max(assumedMs, actualMs)
            > Math.max(SYNC_FACTOR * fasterMs, fasterMs + SYNC_MARGIN_MS)
        ? Optional.of(
            "new members would sync in "
                + QuorumText.ms(assumedMs)
                + " on average, but they took "
                + QuorumText.ms(actualMs)
                + ".")
        : Optional.empty();
  }
}
