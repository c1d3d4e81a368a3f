package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.util.FileSystemTypes;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.util.Results;
import org.etcdbench.report.util.StoredTexts;
import org.etcdbench.report.util.Texts;

/** Describes the conditions of a result, including the resources that each member had. */
final class Caveats {
  private static final String NO_CAPACITY = ", so these results do not measure capacity";

  private static final String SEPARATE_MACHINES = "; for that, use separate --hosts.";

  private static final int FEW_TESTS = 2;

  /** Notes that change what a figure means, and so belong in the summary. */
  private static final Set<Finding.Code> NOTES =
      EnumSet.of(
          Finding.Code.LEASES_STAGGERED,
          Finding.Code.LEASE_TTL_RAISED,
          Finding.Code.LEARNER_LEFT_OUT,
          Finding.Code.HOSTS_DIFFER);

  private final List<BenchResult> results;
  private final Set<Finding.Code> codes = EnumSet.noneOf(Finding.Code.class);
  private final Set<String> notes = new LinkedHashSet<>();
  private String shared = "";

  private Caveats(List<BenchResult> results) {
    this.results = results;
    Results.rows(results).flatMap(Results::findings).forEach(this::add);
  }

  private void add(Finding finding) {
    if (codes.add(finding.code()) && NOTES.contains(finding.code())) {
      notes.add(finding.message());
    }
    if (finding.code() == Finding.Code.SHARED_HOST) {
      shared = finding.message();
    }
  }

  private static boolean managed(BenchResult result) {
    return !result.environment().existingCluster();
  }

  /**
   * Returns all caveats, the most important first.
   *
   * @param estimate the sentence about separate machines, if there is one
   */
  static List<String> of(
      List<BenchResult> results, Comparison comparison, Optional<String> estimate) {
    return new Caveats(results).all(comparison, estimate);
  }

  private List<String> all(Comparison comparison, Optional<String> estimate) {
    List<String> caveats = new ArrayList<>();
    if (codes.contains(Finding.Code.NO_MEMBERS)) {
      caveats.add("No request reached a member: these results measure only the load generator.");
    }
    if (codes.contains(Finding.Code.SHARED_HOST)) {
      caveats.add(machine(comparison));
    }
    results.stream()
        .flatMap(result -> Stream.ofNullable(result.environment().whatIf()))
        .distinct()
        .forEach(keys -> caveats.add("Simulated: " + keys + "."));
    estimate.ifPresent(caveats::add);
    if (codes.contains(Finding.Code.CLUSTERS_INTERFERED)) {
      caveats.add("The machine was nearly saturated, so the clusters may have slowed each other.");
    }
    withheld().ifPresent(caveats::add);

    idleClients(comparison).ifPresent(caveats::add);
    idleEndpoints().ifPresent(caveats::add);

    replaced().ifPresent(caveats::add);
    beforeResuming().ifPresent(caveats::add);
    caveats.addAll(workers());
    notes.forEach(note -> caveats.add(RowWords.sentence(note)));
    if (codes.contains(Finding.Code.DATA_IN_MEMORY)) {
      caveats.add("Data was stored in memory; writes to a disk would be slower.");
    }
    results.stream()
        .flatMap(
            result ->
                FileSystemTypes.networkWarning(result.environment().dataFileSystem()).stream())
        .distinct()
        .forEach(warning -> caveats.add(warning + "."));
    return caveats;
  }

  /** The {@code benchmark} command stores the target {@code all} for any number of connections. */
  private Optional<String> idleEndpoints() {
    return results.stream()
        .filter(result -> !managed(result))
        .filter(
            result ->
                Stream.ofNullable(result.profile().invocation())
                    .anyMatch(Invocation::imitatesEtcdBenchmark))
        .flatMap(result -> result.scenarios().stream())
        .filter(row -> row.scenario().target().equals(Target.ALL))
        .flatMap(row -> idleEndpoints(row).stream())
        .findFirst();
  }

  private static Optional<String> idleEndpoints(ScenarioResult row) {
    int used = Math.min(row.scenario().load().conns(), row.clients().orElse(Integer.MAX_VALUE));
    return row.runs().stream()
        .map(run -> run.before().members().stream().filter(one -> !one.learner()).count())
        .filter(endpoints -> used < endpoints)
        .findFirst()
        .map(
            endpoints ->
                "Only "
                    + used
                    + " of the "
                    + endpoints
                    + " endpoints received requests, because each connection uses one member.");
  }

  private Optional<String> replaced() {
    List<ReplacedRun> runs =
        Results.rows(results)
            .flatMap(row -> row.runs().stream())
            .flatMap(run -> run.replacedRuns().stream())
            .filter(spoiled -> spoiled.reason().code() != Finding.Code.INTERRUPTED)
            .toList();
    String reasons =
        runs.stream()
            .map(
                spoiled ->
                    spoiled.run().lostHosts().isEmpty()
                        ? "the load generator was delayed"
                        : spoiled.reason().message())
            .distinct()
            .collect(Collectors.joining(" or "));
    return runs.isEmpty()
        ? Optional.empty()
        : Optional.of("Replaced " + Units.count(runs.size(), "run") + " in which " + reasons + ".");
  }

  private Optional<String> beforeResuming() {
    return Results.rows(results)
        .flatMap(row -> row.runs().stream())
        .flatMap(run -> run.replacedRuns().stream())
        .flatMap(dropped -> dropped.evidence().stream())
        .filter(
            kept -> kept.errors() > 0 || kept.findings().stream().anyMatch(Finding::invalidates))
        .findAny()
        .map(any -> "Faults in the repetition that was measured again after resuming still count.");
  }

  private Optional<String> withheld() {
    List<List<Slo.Figure>> byTest =
        Results.rows(results).flatMap(row -> Stream.ofNullable(row.verdict().withheld())).toList();
    String figures =
        byTest.stream()
            .flatMap(List::stream)
            .distinct()
            .sorted()
            .map(Slo.Figure::label)
            .collect(Collectors.joining(", "));
    return byTest.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Withheld in "
                + Units.count(byTest.size(), "measurement")
                + " because of load generator delays: "
                + figures
                + ".");
  }

  private static Optional<String> idleClients(Comparison comparison) {
    DoubleSummaryStatistics idlePct =
        ComparedRows.of(comparison)
            .map(Comparison.Row::result)
            .filter(
                row ->
                    row.verdict().valid()
                        && Results.has(row.verdict().findings(), Finding.Code.CLIENTS_IDLE))
            .mapToDouble(row -> -row.littlesLawPct())
            .filter(pct -> pct > ScenarioResult.LITTLES_LAW_LIMIT_PCT)
            .summaryStatistics();
    return idlePct.getCount() == 0
        ? Optional.empty()
        : Optional.of(
            "In "
                + Units.count(idlePct.getCount(), "imported test")
                + ", clients were idle for "
                + (idlePct.getCount() > 1 ? "up to " : "")
                + Units.percent(idlePct.getMax(), 0)
                + " of the time, so the cluster may sustain more.");
  }

  /** Reports outlying workers, and each worker's latency if there are few tests. */
  private List<String> workers() {
    List<ScenarioResult> rows =
        Results.rows(results)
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

  /** Describes the resources that members shared, and how that limits the results. */
  private String machine(Comparison comparison) {
    if (results.stream().anyMatch(result -> result.environment().hosts() != null)) {
      return RowWords.capitalized(shared) + NO_CAPACITY + ".";
    }
    if (results.stream().noneMatch(Caveats::managed)) {
      return StoredTexts.clause(shared) + NO_CAPACITY + ".";
    }
    List<MemberCpus> shares =
        results.stream()
            .flatMap(result -> result.environment().sharesOfMembers().stream())
            .toList();
    if (shares.stream().anyMatch(MemberCpus::sideBySide)) {
      return "The variants competed for CPUs in throughput tests, so compare their CPU time per request, not their throughput or latency.";
    }
    boolean equal =
        shares.stream().map(MemberCpus::label).distinct().count() == 1
            && tests().anyMatch(shares.get(0)::appliesTo);
    return (equal ? equalMachines(shares.get(0), comparison) : oneMachine()) + SEPARATE_MACHINES;
  }

  private Stream<Scenario> tests() {
    return Results.rows(results).map(ScenarioResult::scenario);
  }

  private String equalMachines(MemberCpus share, Comparison comparison) {
    String cpus = share.label() + (share.equalShare().orElseThrow() > 1 ? " CPUs" : " CPU");
    // sync times and contention are mentioned only if all tests had the same CPU share
    boolean everyTest = tests().allMatch(share::appliesTo);
    String limited = everyTest ? "Tests" : "Throughput tests";
    return (share.throttles()
            ? limited + " had a quota of " + cpus + " per member. Members"
            : "Each member had " + cpus + ", and all")
        + " shared one disk"
        + DiskTimes.of(comparison)
            .filter(times -> everyTest)
            .map(times -> " (" + times + ")")
            .orElse("")
        + (everyTest && codes.contains(Finding.Code.MEMBERS_SHARED_CPU)
            ? "; in some tests they still competed for CPU"
            : "")
        + ". These results do not measure capacity";
  }

  private String oneMachine() {
    String cpus = Texts.common(results.stream().map(result -> result.environment().usableCpus()));
    String size = cpus.isEmpty() ? "" : " with " + cpus + (cpus.equals("1") ? " CPU" : " CPUs");
    return "All members shared one machine" + size + NO_CAPACITY;
  }
}
