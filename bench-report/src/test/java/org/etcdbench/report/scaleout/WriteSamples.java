package org.etcdbench.report.scaleout;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RoundTrips;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.testing.RecordBuilder;

/** Builds results of writes to the leader, m1, with ten seconds of synthetic metrics. */
public final class WriteSamples {
  private static final Instant FROM = Instant.parse("2026-01-31T12:00:00Z");
  private static final int SECONDS = 10;

  private final ResultSamples samples = new ResultSamples();
  private static final double LEADER_CPU_MS = 0.2;

  private double followerCpuMs = 0.1;
  private double variation;
  private Optional<MachineUse> machine = Optional.empty();
  private List<MetricReading.Bucket> followerBuckets = List.of();
  private int learners;
  private List<String> names = List.of();
  private final Set<String> replaced = new HashSet<>();

  /** The members of later rows share two CPUs. */
  WriteSamples onOneMachine(double busyPct) {
    machine = Optional.of(new MachineUse(2, busyPct, 0, null));
    return this;
  }

  /** Each follower of later rows uses this much CPU time for a write. */
  WriteSamples followerCpuMs(double ms) {
    followerCpuMs = ms;
    return this;
  }

  /**
   * In later rows, syncs are longer by up to this share, so that each run ranks them differently.
   */
  WriteSamples varying(double share) {
    variation = share;
    return this;
  }

  /** The last members of later rows are learners. */
  WriteSamples learners(int count) {
    learners = count;
    return this;
  }

  /** The members of later rows have these names, with the leader first. */
  WriteSamples named(String... members) {
    names = List.of(members);
    return this;
  }

  /** In later rows, this member has another ID. */
  WriteSamples replaced(String member) {
    replaced.add(member);
    return this;
  }

  /** The followers of later rows have this distribution of 100 syncs. */
  WriteSamples followerSyncs(MetricReading.Bucket... buckets) {
    followerBuckets = List.of(buckets);
    return this;
  }

  public WriteSamples row(Load load, double latencyMs, double... syncMs) {
    return row(load, latencyMs, Map.of(), syncMs);
  }

  /** Adds a row of three runs. Round-trip times to the leader default to 0.2 ms. */
  public WriteSamples row(
      Load load, double latencyMs, Map<String, Double> roundTripsMs, double... syncMs) {
    Scenario one = ResultSamples.put(syncMs.length);
    Scenario test = one.with(load, one.warmup(), one.measurement());
    List<RunResult> runs = new ArrayList<>();
    for (int number = 1; number <= 3; number++) {
      RunResult run =
          load instanceof OpenLoad open && open.rate() instanceof Rate.Constant rate
              ? atRate(samples.run(one, number, latencyMs, 0), rate.perSec())
              : samples.run(test, number, latencyMs, 0);
      double[] factors =
          new SplittableRandom(number)
              .doubles(syncMs.length)
              .map(share -> 1 + variation * share)
              .toArray();
      List<MemberMetrics> members =
          IntStream.range(0, syncMs.length)
              .mapToObj(
                  i ->
                      metrics(
                          i, i >= syncMs.length - learners, factors[i] * syncMs[i], run.okPerSec()))
              .toList();
      Map<String, Double> trips =
          members.stream()
              .skip(1)
              .map(MemberMetrics::member)
              .collect(
                  Collectors.toMap(name -> name, name -> roundTripsMs.getOrDefault(name, 0.2)));
      runs.add(
          RecordBuilder.copyOf(run)
              .with(RunResult::run, number)
              .with(
                  RunResult::before,
                  ClusterSnapshot.of(
                      IntStream.range(0, syncMs.length)
                          .mapToObj(i -> status(i, i >= syncMs.length - learners))
                          .toList()))
              .with(
                  RunResult::observed,
                  ResultParts.observations(members)
                      .with(Observations::machine, machine.orElse(null))
                      .with(Observations::membersHere, List.of())
                      .with(Observations::roundTrips, new RoundTrips(name(0), trips, 0.3, null))
                      .build())
              .with(
                  RunResult::findings,
                  machine.stream()
                      .map(any -> new Finding(Finding.Code.SHARED_HOST, "shared"))
                      .toList())
              .build());
    }
    samples.row(test, runs);
    return this;
  }

  private RunResult atRate(RunResult run, double perSec) {
    List<IterationResult> iterations = new ArrayList<>();
    for (IterationResult one : run.iterations()) {
      long windowNs = Math.round(1e9 * one.ok().count() / perSec);
      iterations.add(
          ResultParts.iteration(windowNs, one.outcomes())
              .with(IterationResult::kind, one.kind())
              .with(IterationResult::index, one.index())
              .with(IterationResult::startedAt, FROM)
              .build());
    }
    return samples.run(run.run(), iterations);
  }

  private String name(int index) {
    return names.isEmpty() ? "m" + (index + 1) : names.get(index);
  }

  private MemberStatus status(int index, boolean learner) {
    String name = name(index);
    String id = Integer.toHexString(name.hashCode()) + (replaced.contains(name) ? "2" : "1");
    return ResultParts.member(name, "http://127.0.0.1:1", id)
        .with(MemberStatus::version, "3.5.30")
        .with(MemberStatus::leader, index == 0)
        .with(MemberStatus::learner, learner)
        .build();
  }

  private MemberMetrics metrics(int index, boolean learner, double syncMs, double perSec) {
    double leads = index == 0 ? 1 : 0;
    double learns = learner ? 1 : 0;
    return new MemberMetrics(
        name(index),
        "http://127.0.0.1:1/metrics",
        FROM,
        FROM.plusSeconds(SECONDS),
        SECONDS,
        0,
        null,
        false,
        Map.of(
            "etcd_server_is_leader",
            new MetricReading.Gauge(leads, leads, leads, leads, leads),
            "etcd_server_is_learner",
            new MetricReading.Gauge(learns, learns, learns, learns, learns),
            "etcd_server_proposals_committed_total",
            new MetricReading.Counter(perSec * SECONDS),
            "process_cpu_seconds_total",
            new MetricReading.Counter(
                perSec * SECONDS * (index == 0 ? LEADER_CPU_MS : followerCpuMs) / 1e3),
            "etcd_disk_wal_fsync_duration_seconds",
            new MetricReading.Histogram(
                100, 100 * syncMs / 1e3, index == 0 ? List.of() : followerBuckets)));
  }

  public WriteSamples slowedOnPurpose() {
    samples.environment(ResultSamples.withWhatIf("sync-delay=m4-m7=25ms"));
    return this;
  }

  public BenchResult build() {
    return samples.build();
  }
}
