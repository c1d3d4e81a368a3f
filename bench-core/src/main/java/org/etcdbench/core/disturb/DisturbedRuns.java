package org.etcdbench.core.disturb;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.scenario.Sessions;
import org.etcdbench.core.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/** Combines the runs of one script into one result. */
final class DisturbedRuns {

  private final DisturbPlan disturb;
  private final Session session;
  private final List<Benchmark.End> ends = new ArrayList<>();

  DisturbedRuns(DisturbPlan disturb, Session session) {
    this.disturb = disturb;
    this.session = session;
  }

  /** Adds a run, and saves the result so far in case the process is killed later. */
  void add(Benchmark.End end) {
    ends.add(end);
    List<ScenarioResult> rows = end.result().scenarios();
    if (end.result().status() == Status.COMPLETE && !rows.isEmpty()) {
      session
          .listener()
          .runEnded(rows.get(0).scenario(), rows.get(0).runs().get(0), result(Status.PARTIAL));
    }
  }

  /**
   * The result of all runs so far.
   *
   * @param last how the last run of any compared configuration ended
   */
  Benchmark.End end(Status last) {
    long complete = ends.stream().filter(end -> end.result().status() == Status.COMPLETE).count();
    return new Benchmark.End(
        result(
            complete == (long) disturb.runs() * disturb.byDatabase().size()
                ? Status.COMPLETE
                : last),
        ends.stream().flatMap(end -> end.failed().stream()).findFirst().orElse(null));
  }

  private BenchResult result(Status status) {
    List<BenchResult> results = ends.stream().map(Benchmark.End::result).toList();
    Map<Scenario, ScenarioResult> rows = new LinkedHashMap<>();
    results.stream()
        .flatMap(result -> result.scenarios().stream())
        .forEach(row -> rows.merge(row.scenario(), row, DisturbedRuns::merge));
    List<DisturbResult> measured =
        results.stream()
            .filter(result -> !result.scenarios().isEmpty())
            .flatMap(result -> result.disturbed().stream())
            .toList();
    Instant startedAt = results.isEmpty() ? session.time().now() : results.get(0).startedAt();
    return Sessions.result(session, disturb.plan(), startedAt, status, List.copyOf(rows.values()))
        .withDisturbance(withStorage(merge(measured), measured));
  }

  private DisturbResult withStorage(DisturbResult merged, List<DisturbResult> runs) {
    Stream<StorageRun> all =
        runs.stream().flatMap(run -> Stream.ofNullable(run.storage())).flatMap(List::stream);
    return new DisturbResult(
        merged.steps(),
        merged.audit(),
        ScriptKind.of(disturb).storageRuns(all::toList),
        merged.leases());
  }

  private static ScenarioResult merge(ScenarioResult first, ScenarioResult second) {
    return ScenarioResult.judged(
        first.scenario(),
        Stream.concat(first.runs().stream(), second.runs().stream()).toList(),
        new Verdict(distinct(first.verdict().findings(), second.verdict().findings())));
  }

  /** A run without an audit leaves the total unknown, unless another run has lost writes. */
  static DisturbResult merge(List<DisturbResult> runs) {
    boolean allAudited = runs.stream().allMatch(run -> run.audited().isPresent());
    return new DisturbResult(
        runs.stream().flatMap(run -> run.steps().stream()).toList(),
        runs.stream()
            .flatMap(run -> run.audited().stream())
            .reduce(DisturbedRuns::merge)
            .filter(audit -> allAudited || !audit.clean())
            .orElse(null),
        null,
        runs.stream()
            .flatMap(run -> Stream.ofNullable(run.leases()))
            .reduce(DisturbedRuns::merge)
            .orElse(null));
  }

  private static LeaseAudit merge(LeaseAudit first, LeaseAudit second) {
    return new LeaseAudit(
        first.ttlSeconds(),
        Math.max(first.longestStallSeconds(), second.longestStallSeconds()),
        first.leases() + second.leases(),
        first.acknowledged() + second.acknowledged(),
        first.failed() + second.failed(),
        Stream.concat(first.expired().stream(), second.expired().stream()).toList(),
        merge(first.leaderStallSeconds(), second.leaderStallSeconds(), Math::max),
        merge(first.failedListings(), second.failedListings(), Long::sum),
        merge(first.unlistedSeconds(), second.unlistedSeconds(), Math::max));
  }

  private static <T> @Nullable T merge(
      @Nullable T first, @Nullable T second, BinaryOperator<T> both) {
    return first == null || second == null ? null : both.apply(first, second);
  }

  private static WriteAudit merge(WriteAudit first, WriteAudit second) {
    Map<String, Long> lost = new LinkedHashMap<>(first.lost());
    second.lost().forEach((member, count) -> lost.merge(member, count, Long::sum));
    return new WriteAudit(
        first.acknowledged() + second.acknowledged(),
        first.unknown() + second.unknown(),
        first.refused() + second.refused(),
        lost,
        first.ghosts() + second.ghosts(),
        first.examples().isEmpty() ? second.examples() : first.examples(),
        distinct(first.asked(), second.asked()),
        distinct(first.notChecked(), second.notChecked()));
  }

  private static <T> List<T> distinct(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
