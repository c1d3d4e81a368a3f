package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.quorum.ClientFigure;
import org.etcdbench.report.quorum.MeasuredClients;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Trouble;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Texts;

/** Earlier predictions beside what was measured after the change. */
public final class PredictionCheckView {
  /** New disks are not as assumed if their sync time differs by this factor, and by the margin. */
  private static final double SYNC_FACTOR = 1.25;

  private static final double SYNC_MARGIN_MS = 2;

  private PredictionCheckView() {}

  public static Document of(List<PredictionCheck> checks) {
    List<Block> blocks =
        new ArrayList<>(List.of(new Block.Prose(String.join(" ", verdicts(checks)))));
    blocks.addAll(evidence(checks));
    return Document.of(title(checks), blocks);
  }

  /**
   * Opens the answer of a comparison with the figure that its prediction led with, unless it has a
   * conclusion. A comparison of two sizes has one, but a gain at the same size has only a heading.
   */
  public static Document lead(Document answer, Summary summary, List<PredictionCheck> checks) {
    return checks.stream()
        .filter(check -> summary.headline().conclusion().isEmpty() && check.troubled().isEmpty())
        .flatMap(check -> outcome(check).stream())
        .findFirst()
        .map(answer::openingWith)
        .orElse(answer);
  }

  private static Optional<String> outcome(PredictionCheck check) {
    String before =
        check
            .predicted()
            .clients()
            .map(Forecast.Clients::writes)
            .filter(Forecast.Figure::measured)
            .map(writes -> " instead of " + QuorumText.ms(writes.currentMs()))
            .orElse("");
    return check.clientChecks().stream()
        .filter(one -> one.figure() == ClientFigure.WRITES)
        .findFirst()
        .map(
            one ->
                one.figure().subject() + " took " + QuorumText.ms(one.measuredMs()) + before + ".");
  }

  /** The figures, for a report whose answer has the {@link #verdicts}. */
  public static Section section(List<PredictionCheck> checks) {
    return new Section("prediction", title(checks), "", true, evidence(checks));
  }

  private static List<Block> evidence(List<PredictionCheck> checks) {
    List<Block> blocks = new ArrayList<>();
    for (List<PredictionCheck> same : Groups.by(checks, PredictionCheck::load).values()) {
      ScenarioResult row = same.get(0).measured();
      List<Table.Line> lines = new ArrayList<>();
      same.forEach(check -> lines.add(ForecastTables.predicted(row, check.predicted())));
      lines.add(ForecastTables.measured(row));
      Optional<Table> clients = ClientTable.of(same);
      clients.ifPresent(blocks::add);
      if (clients.isEmpty() || !ClientTable.includesLeader(row)) {
        blocks.add(ForecastTables.table("Writes to the leader, " + same.get(0).load(), row, lines));
      }
    }
    List<String> differences = new ArrayList<>(differences(checks.get(0)));
    if (checks.stream()
        .flatMap(check -> check.clients().stream())
        .anyMatch(MeasuredClients::correctsDistance)) {
      differences.add(
          "In these figures, each member counts as being as far from the load generator as the leader.");
    }
    if (!differences.isEmpty()) {
      blocks.add(new Block.Prose(String.join(" ", differences)));
    }
    return blocks;
  }

  private static String title(List<PredictionCheck> checks) {
    String change = checks.get(0).change();
    return "The earlier prediction"
        + (change.isEmpty() ? "" : " (" + change + ")")
        + ", and the outcome";
  }

  /** Whether the prediction held, with a sentence for each test. */
  public static List<String> verdicts(List<PredictionCheck> checks) {
    Map<String, List<PredictionCheck>> byLoad = Groups.by(checks, PredictionCheck::load);
    return byLoad.values().stream()
        .map(
            same ->
                Collections.min(same, Comparator.comparingDouble(PredictionCheckView::logDistance)))
        .map(check -> verdict(check, byLoad.size() > 1))
        .toList();
  }

  /** Selects the nearer prediction if there is one for fast and one for slow new members. */
  private static double logDistance(PredictionCheck check) {
    return Stream.concat(
            check.clientChecks().stream().map(one -> one.measuredMs() / one.predictedMs().value()),
            check.figures().stream().map(one -> one.measured() / one.predicted().value()))
        .limit(1)
        .mapToDouble(ratio -> Math.abs(Math.log(ratio)))
        .sum();
  }

  /** A prediction assumes that the load is served, so trouble comes before its figures. */
  private static String verdict(PredictionCheck check, boolean namesLoad) {
    RowWords words = RowWords.of(check.troubled(), Set.of());
    List<String> troubles =
        check.troubled().stream().map(row -> words.subject(row) + " " + trouble(row)).toList();
    return troubles.isEmpty()
        ? figures("The prediction", check, namesLoad)
        : RowWords.sentence(String.join(", and ", troubles))
            + figures(" Apart from that, the prediction", check, namesLoad);
  }

  private static String trouble(ScenarioResult row) {
    Trouble trouble = Trouble.of(row).orElseThrow();
    return Texts.join(" ", trouble.happened(row), trouble.when(row));
  }

  private static String figures(String prediction, PredictionCheck check, boolean namesLoad) {
    String members = check.predicted().newMembers();
    String subject =
        prediction
            + (members.isEmpty() ? "" : " for " + members + " new members")
            + (namesLoad ? " (" + check.load() + ")" : "");
    int all = check.clientChecks().size() + check.figures().size();
    if (all == 0) {
      return subject + " cannot be checked, because the measured latency was withheld.";
    }
    List<Miss> missed = misses(check);
    if (missed.isEmpty()) {
      return subject + " held for " + scope(check) + ".";
    }
    boolean noise = missed.stream().allMatch(Miss::withinNoise);
    // the table has every figure, so the first miss in each direction stands for the others
    List<Miss> named =
        Groups.by(missed, Miss::better).values().stream().map(same -> same.get(0)).toList();
    String figures =
        named.stream().limit(noise ? 1 : all).map(Miss::text).collect(Collectors.joining(", and "));
    if (!check.clientChecks().isEmpty()
        && check.clientChecks().stream().allMatch(PredictionCheck.ClientCheck::held)) {
      return subject + " held for " + scope(check) + ", but " + figures + ".";
    }
    if (noise) {
      return subject + " may have held: " + figures + ".";
    }
    return subject
        + (missed.size() == all ? " did not hold: " : " held only in part: ")
        + figures
        + ".";
  }

  private record Miss(String figures, boolean better, boolean withinNoise) {
    String text() {
      return figures
          + (better ? ", which is better than predicted" : ", which is worse than predicted")
          + (withinNoise ? " (a miss within the measurement's own interval)" : "");
    }
  }

  /** A clause for each figure that lies outside its predicted interval. */
  static List<String> missedFigures(PredictionCheck check) {
    return misses(check).stream().map(Miss::text).toList();
  }

  private static List<Miss> misses(PredictionCheck check) {
    return Stream.concat(
            check.clientChecks().stream()
                .filter(one -> !one.held())
                .map(one -> new Miss(miss(one), one.better(), one.withinNoise())),
            check.figures().stream()
                .filter(one -> !one.held())
                .map(one -> new Miss(miss(one), one.better(), one.withinNoise())))
        .toList();
  }

  private static String scope(PredictionCheck check) {
    if (!check.clientChecks().isEmpty()) {
      return "the clients of all members";
    }
    return "writes to the leader"
        + (check.predicted().clients().isEmpty() || !check.troubled().isEmpty()
            ? ""
            : ", but those over all members were not measured");
  }

  private static String miss(PredictionCheck.ClientCheck check) {
    return RowWords.uncapitalized(check.figure().subject())
        + " took "
        + outside(check.measuredMs(), " ms", check.predictedMs(), Units::ms, QuorumText::number);
  }

  private static String miss(PredictionCheck.Checked figure) {
    boolean throughput = figure.metric().equals(Metrics.QPS);
    DoubleFunction<String> digits = throughput ? Units::number : Units::ms;
    return "the "
        + figure.metric().title()
        + " of writes to the leader was "
        + outside(figure.measured(), throughput ? "/s" : " ms", figure.predicted(), digits, digits);
  }

  /** Such as {@code 9.1 ms instead of 3.0 to 4.4}. Rounding may put the value into the range. */
  private static String outside(
      double value,
      String unit,
      Forecast.Range range,
      DoubleFunction<String> digits,
      DoubleFunction<String> rangeDigits) {
    boolean narrowly =
        rangeDigits
            .apply(value)
            .equals(rangeDigits.apply(value < range.low() ? range.low() : range.high()));
    return digits.apply(value)
        + unit
        + (narrowly ? ", just outside " : " instead of ")
        + rangeDigits.apply(range.low())
        + " to "
        + rangeDigits.apply(range.high());
  }

  /** The assumptions that did not hold. */
  private static List<String> differences(PredictionCheck check) {
    if (check.actual().isEmpty() || check.predicted().assumed().isEmpty()) {
      return List.of();
    }
    ActualChange actual = check.actual().get();
    Forecast.Members assumed = check.predicted().assumed().get();
    List<String> sentences = new ArrayList<>();
    if (!actual.left(assumed).equals(assumed.leaving())) {
      sentences.add(
          names(assumed.leaving()) + " would leave, but " + names(actual.left(assumed)) + " did.");
    }
    if (!actual.stillSlow(assumed).isEmpty()) {
      sentences.add(names(actual.stillSlow(assumed)) + " would no longer be slow.");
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
