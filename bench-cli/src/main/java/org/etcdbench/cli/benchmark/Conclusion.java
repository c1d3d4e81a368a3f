package org.etcdbench.cli.benchmark;

import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.existing.RunPrefix;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.export.UsualTest;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.util.Results;

/**
 * What etcd-bench adds to the original's output: the verdict, and what became of the keys.
 *
 * @param keep whether the keys were kept
 * @param program the program's name in a suggested command
 */
record Conclusion(BenchResult result, boolean keep, String program) {
  /** The other notes that change a figure are among the summary's caveats. */
  private static final Set<Finding.Code> AFFECT_FIGURES =
      Set.of(
          Finding.Code.SOME_ERRORS,
          Finding.Code.SENT_LATE,
          Finding.Code.GENERATOR_PAUSED,
          Finding.Code.LATENCY_WITHHELD,
          Finding.Code.WAITED_FOR_SLOTS,
          Finding.Code.STREAM_LIMIT,
          Finding.Code.CPU_THROTTLED,
          Finding.Code.SLOW_APPLY,
          Finding.Code.MEMBER_STALLED);

  private static final Set<Finding.Code> FACTS =
      Set.of(Finding.Code.KEYS_READ, Finding.Code.COMPACTED, Finding.Code.STM_RETRIES);

  /** A shorter run spans fewer than five of etcd's heartbeats and backend commits. */
  private static final double BRIEF_MS = 500;

  /** Returns one line for each statement. */
  List<String> lines() {
    Summary summary = Summary.of(result);
    List<String> lines = new ArrayList<>();
    keys().ifPresent(lines::add);
    lines.addAll(facts());
    if (result.valid()) {
      lines.add("VALID: " + figures());
    } else {
      Standing standing = summary.standing();
      lines.add("INVALID: " + standing.reason());
      Optional.ofNullable(standing.suggestion())
          .ifPresent(command -> lines.add("Try: " + command.text(program)));
    }
    lines.addAll(warnings(summary));
    summary.warnings().forEach(warning -> lines.add("WARNING: " + warning));
    if (result.environment().existingCluster()) {
      lines.addAll(summary.explanation());
    }
    List<String> explanation = new ArrayList<>();
    if (!summary.bottleneck().isEmpty()) {
      explanation.add("Bottleneck: " + summary.bottleneck() + ".");
    }
    explanation.addAll(summary.conditions());
    if (!explanation.isEmpty()) {
      lines.add(String.join(" ", explanation));
    }
    return lines;
  }

  /** Says what the load did that its figures do not show, such as its retries. */
  List<String> facts() {
    return result.scenarios().stream()
        .flatMap(
            row ->
                row.runs().stream()
                    .flatMap(run -> run.findings().stream())
                    .filter(finding -> FACTS.contains(finding.code()))
                    .map(finding -> RowWords.capitalized(size(row) + finding.message())))
        .distinct()
        .toList();
  }

  /** Empty unless the result has several cluster sizes. */
  private String size(ScenarioResult row) {
    int members = row.scenario().members();
    return result.scenarios().stream().allMatch(one -> one.scenario().members() == members)
        ? ""
        : "with " + Units.count(members, "member") + ", ";
  }

  /** One line for each kind of finding that affects a figure, and that the summary leaves out. */
  List<String> warnings(Summary summary) {
    String standing = summary.standing().reason();
    Map<Finding.Code, String> first = new EnumMap<>(Finding.Code.class);
    Results.rows(List.of(result))
        .flatMap(Results::findings)
        .filter(
            finding ->
                finding.invalidates() ? !isOfRun(finding) : AFFECT_FIGURES.contains(finding.code()))
        .forEach(finding -> first.putIfAbsent(finding.code(), finding.message()));
    return first.values().stream()
        .filter(
            message ->
                !standing.contains(message) && !standing.contains(RowWords.capitalized(message)))
        .map("WARNING: "::concat)
        .toList();
  }

  /** The progress output has reported what made a single run invalid. */
  private boolean isOfRun(Finding finding) {
    return Results.runs(result).anyMatch(run -> run.findings().contains(finding));
  }

  private String figures() {
    ScenarioResult row = result.scenarios().get(0);
    if (row.runCount() == 1) {
      double ms =
          Results.runs(result)
                  .flatMap(run -> run.measured().stream())
                  .mapToLong(IterationResult::windowNs)
                  .max()
                  .orElse(0)
              / Units.NS_PER_MS;
      String more = "send more requests: " + Units.time(ms) + " is too short for stable figures";
      if (followsAnnouncedTable()) {
        return ms < BRIEF_MS ? "1 run; " + more : "1 run";
      }
      return "1 run; add --runs=5 for confidence intervals"
          + (ms < BRIEF_MS ? ", and " + more : "");
    }
    if (result.scenarios().stream().filter(one -> !one.scenario().partOfAnother()).count() > 1) {
      return row.runCount() + " runs; the error is half of the 95% confidence interval";
    }
    String figures =
        printedFigures(row).flatMap(Optional::stream).collect(Collectors.joining("; "));
    return row.runCount() + " runs: " + figures + " (95% confidence)";
  }

  /** That announcement has advised more runs, and described the cleanup. */
  private boolean followsAnnouncedTable() {
    return result.environment().existingCluster() && UsualTest.produced(result);
  }

  private Stream<Optional<String>> printedFigures(ScenarioResult test) {
    if (test.scenario().operation() == Operation.MIX) {
      return Stream.of(figures(Operation.LIST, "reads"), figures(Operation.PUT, "writes"));
    }
    if (test.scenario().keyWatches().isPresent()) {
      return Stream.of(
          figures(Operation.CREATE_WATCH, "watches"), figures(Operation.WATCH, "events"));
    }
    return Stream.of(Optional.of(figures(test, "requests")));
  }

  private Optional<String> figures(Operation operation, String noun) {
    return Summaries.part(result, operation).map(part -> figures(part, noun));
  }

  private static String figures(ScenarioResult row, String noun) {
    Measured all = Measured.of(row);
    double meanMs = Metrics.LATENCY_MEAN.ifSupported(all) / Units.NS_PER_MS;
    return Units.number(all.okPerSec())
        + " "
        + noun
        + "/s"
        + error(Metrics.QPS, row)
        + (Double.isNaN(meanMs)
            ? ""
            : ", mean latency " + Units.time(meanMs) + error(Metrics.LATENCY_MEAN, row));
  }

  private static String error(Metric metric, ScenarioResult row) {
    double pct = metric.errorPct95(row);
    return Double.isNaN(pct) ? "" : " ±" + Units.error(pct);
  }

  /** Empty if no key was written to an existing cluster. */
  private Optional<String> keys() {
    return result.scenarios().stream()
        .filter(row -> result.environment().existingCluster() && row.fullKeySizeBytes().isPresent())
        .findFirst()
        .map(this::keys);
  }

  private String keys(ScenarioResult row) {
    RunResult run = row.runs().get(0);
    String length =
        "Keys were "
            + row.fullKeySizeBytes().getAsInt()
            + " bytes long, with the prefix "
            + run.keyPrefix();
    if (keep) {
      List<URI> urls =
          run.before().members().stream().map(member -> URI.create(member.endpoint())).toList();
      return length
          + "; they remain until you run: "
          + new RunPrefix(run.keyPrefix()).deletion(urls);
    }
    boolean left =
        Results.runs(result).anyMatch(one -> Results.has(one.findings(), Finding.Code.LEFT_BEHIND));
    return left || followsAnnouncedTable()
        ? length
        : length + "; they are deleted unless you add --keep";
  }
}
