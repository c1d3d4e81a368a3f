package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.RowWords;

/**
 * What figures are not good for, a sentence each. What a machine gave to each member belongs here,
 * too.
 */
final class Caveats {
  private static final String NO_CAPACITY = "these results do not measure capacity.";

  /** The kernel's work for members and generator is among it: up to 7% on a machine that rests. */
  private static final double OTHERS_LIMIT_PCT = 15;

  private static final int FEW_TESTS = 2;

  /** Notes that change what a figure means, and so belong in the summary. */
  private static final Set<Finding.Code> WARNINGS =
      EnumSet.of(Finding.Code.LEASES_STAGGERED, Finding.Code.LEARNER_LEFT_OUT);

  private final List<BenchResult> results;
  private final Set<Finding.Code> codes = EnumSet.noneOf(Finding.Code.class);
  private final Set<String> warnings = new LinkedHashSet<>();
  private String shared = "";

  private Caveats(List<BenchResult> results) {
    this.results = results;
    results.stream()
        .flatMap(result -> result.scenarios().stream())
        .flatMap(
            row ->
                Stream.concat(
                    row.verdict().findings().stream(),
                    row.runs().stream().flatMap(run -> run.findings().stream())))
        .forEach(this::add);
  }

  private void add(Finding finding) {
    if (codes.add(finding.code()) && WARNINGS.contains(finding.code())) {
      warnings.add(finding.message());
    }
    if (finding.code() == Finding.Code.SHARED_HOST) {
      shared = finding.message();
    }
  }

  /** Of members that others started, some may have machines of their own. */
  private static boolean managed(BenchResult result) {
    return !result.environment().existingCluster();
  }

  static List<String> of(List<BenchResult> results, Comparison comparison, List<TestRow> tests) {
    return new Caveats(results).all(comparison, tests);
  }

  private List<String> all(Comparison comparison, List<TestRow> tests) {
    List<String> caveats = new ArrayList<>();
    if (codes.contains(Finding.Code.NO_MEMBERS)) {
      caveats.add("No request reached a member: these results measure only the load generator.");
    }
    if (codes.contains(Finding.Code.SHARED_HOST)) {
      caveats.add(machine(comparison, tests));
    }
    otherPrograms().ifPresent(caveats::add);
    caveats.addAll(workers());
    warnings.forEach(warning -> caveats.add(RowWords.capitalized(warning) + "."));
    if (codes.contains(Finding.Code.DATA_IN_MEMORY)) {
      caveats.add("Data was stored in memory; writes to a disk would be slower.");
    }
    return caveats;
  }

  /** Each worker's latency where there are few tests, and in any case those that are far off. */
  private List<String> workers() {
    List<ScenarioResult> rows =
        results.stream()
            .flatMap(result -> result.scenarios().stream())
            .filter(row -> row.runs().stream().anyMatch(run -> run.byWorker().isPresent()))
            .toList();
    RowWords words = RowWords.of(rows, Set.of());
    List<String> sentences = new ArrayList<>();
    if (rows.size() > FEW_TESTS) {
      sentences.add("Several workers sent the load; the notes list each worker's latency.");
    }
    for (ScenarioResult row : rows) {
      row.verdict().findings().stream()
          .filter(
              note ->
                  note.code() == Finding.Code.WORKER_APART
                      || (note.code() == Finding.Code.WORKERS && rows.size() <= FEW_TESTS))
          .forEach(
              note ->
                  sentences.add(
                      RowWords.capitalized(
                          (rows.size() == 1 ? "" : words.of(row) + ": ") + note.message() + ".")));
    }
    return sentences;
  }

  /** Who else worked on the machine while it was measured; empty where hardly anybody did. */
  private Optional<String> otherPrograms() {
    return results.stream()
        .flatMap(result -> result.scenarios().stream())
        .flatMap(row -> row.foundCause().stream())
        .flatMap(cause -> Stream.ofNullable(cause.indicators().get(Indicator.OTHERS_BUSY_PCT)))
        .max(Comparator.naturalOrder())
        .filter(pct -> pct > OTHERS_LIMIT_PCT)
        .map(
            pct ->
                "Other processes used up to "
                    + Math.round(pct)
                    + "% of the CPU; run again when the machine is idle.");
  }

  /** What members had of their machine, and what that makes of the figures. */
  private String machine(Comparison comparison, List<TestRow> tests) {
    if (results.stream().noneMatch(Caveats::managed)) {
      return shared.replaceFirst("[.]$", "") + ", so " + NO_CAPACITY;
    }
    Set<String> shares = new LinkedHashSet<>();
    results.forEach(
        result -> result.environment().sharesOfMembers().ifPresent(one -> shares.add(one.label())));
    boolean equal = shares.size() == 1 && !shares.contains(MemberCpus.SHARED);
    return equal
        ? equalMachines(shares.iterator().next(), comparison, tests)
        : oneMachine(comparison, tests);
  }

  private String equalMachines(String cpus, Comparison comparison, List<TestRow> tests) {
    String waited =
        codes.contains(Finding.Code.MEMBERS_SHARED_CPU)
            ? "; in some tests they still competed for CPU"
            : "";
    boolean oneClient =
        tests.stream()
            .filter(test -> test.load().equals("1 client"))
            .flatMap(test -> test.figures().stream())
            .anyMatch(figures -> figures.bottlenecks().contains(Cause.Kind.LEADER_CPU));
    return "Each member had "
        + cpus
        + (Double.parseDouble(cpus) > 1 ? " CPUs" : " CPU")
        + ", and all shared one disk"
        + DiskTimes.of(comparison).map(times -> " (" + times + ")").orElse("")
        + waited
        + ". "
        + (oneClient ? "A full CPU would lower the latency for 1 client. " : "")
        + "These results do not measure capacity.";
  }

  private String oneMachine(Comparison comparison, List<TestRow> tests) {
    List<String> cpus =
        results.stream().map(result -> result.environment().usableCpus()).distinct().toList();
    String machine =
        "All members shared "
            + (cpus.size() == 1 && !cpus.get(0).isEmpty()
                ? "one machine with " + cpus.get(0) + (cpus.get(0).equals("1") ? " CPU" : " CPUs")
                : "one machine");
    boolean cpu =
        tests.stream()
            .flatMap(test -> test.figures().stream())
            .anyMatch(figures -> figures.bottlenecks().contains(Cause.Kind.CPU));
    if (!sizes(comparison) || !cpu) {
      return machine + ", so " + NO_CAPACITY;
    }
    return machine
        + ", so "
        + NO_CAPACITY
        + " Expect a smaller drop on separate machines."
        + OwnMachines.estimate(comparison).map(estimate -> " " + estimate).orElse("");
  }

  private static boolean sizes(Comparison comparison) {
    return comparison.values().size() > 1
        && comparison.key().ofScenario().filter(ScenarioKey.MEMBERS::equals).isPresent();
  }
}
