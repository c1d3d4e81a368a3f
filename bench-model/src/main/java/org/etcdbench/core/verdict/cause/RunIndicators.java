package org.etcdbench.core.verdict.cause;

import static org.etcdbench.core.util.Units.MS_PER_S;
import static org.etcdbench.core.util.Units.NS_PER_S;
import static org.etcdbench.core.util.Units.PERCENT;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.HostUse;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Scenario;

/** Extracts bottleneck indicators from one run. */
final class RunIndicators {
  private static final double P99 = 0.99;

  /** A mean of fewer samples says more about one delay than about the run. */
  static final int MIN_SAMPLES = 5;

  /** etcd reports each round trip twice every 30 s, so this many take two minutes. */
  private static final int MIN_ROUND_TRIP_REPORTS = 8;

  private final Map<Indicator, Double> found = new EnumMap<>(Indicator.class);

  private RunIndicators() {}

  /** Returns the run's indicators, omitting members without metrics. */
  static Map<Indicator, Double> of(Scenario test, RunResult run) {
    RunIndicators indicators = new RunIndicators();
    indicators.generator(run);
    indicators.hosts(run);
    run.observations().ifPresent(observed -> indicators.observed(run, observed));
    indicators.put(Indicator.QUORUM_ROUND_TRIP_MS, roundTripMs(test, run));
    return indicators.found;
  }

  private void generator(RunResult run) {
    List<GeneratorResult> measured =
        run.measured().stream().flatMap(i -> i.recordedGenerator().stream()).toList();
    double elapsedNs = measured.stream().mapToLong(GeneratorResult::elapsedNs).sum();
    double cpuNs = measured.stream().mapToLong(GeneratorResult::cpuNs).sum();
    if (elapsedNs > 0) {
      found.put(Indicator.GENERATOR_CPU_PCT, PERCENT * cpuNs / elapsedNs);
    }
  }

  private void hosts(RunResult run) {
    List<HostRun> hosts = HostRun.of(run);
    put(Indicator.HOST_BUSY_PCT, hosts.stream().mapToDouble(HostRun::busyPct).max());
    put(
        Indicator.LEADER_LINK_BYTES_PER_SEC,
        hosts.stream()
            .filter(HostRun::leads)
            .flatMap(host -> host.network().stream())
            .mapToDouble(HostUse.Network::sentBytesPerSec)
            .findFirst());
  }

  private void observed(RunResult run, Observations observed) {
    observed
        .machineUse()
        .ifPresent(
            machine -> {
              found.put(Indicator.MACHINE_BUSY_PCT, machine.busyPct());
              found.put(Indicator.MACHINE_STOLEN_PCT, machine.stolenPct());
            });
    // a restart resets a member's counters
    List<MemberMetrics> members =
        observed.members().stream().filter(m -> !m.restarted() && seconds(m) > 0).toList();
    members.stream().filter(MemberMetrics::leader).findFirst().ifPresent(this::leader);
    members.stream()
        .filter(member -> fsyncMeanMs(member).isPresent())
        .min(
            Comparator.comparingDouble(RunIndicators::throttledPct)
                .thenComparing(member -> !member.leader()))
        .ifPresent(member -> put(Indicator.DISK_SYNC_MEAN_MS, fsyncMeanMs(member)));
    most(Indicator.MEMBER_CPU_WAIT_PCT, members.stream().map(MemberMetrics::waitedForOthersPct));
    List<MemberMetrics> followers = members.stream().filter(m -> !m.leader()).toList();
    most(Indicator.FOLLOWER_CPU_PCT, followers.stream().map(MemberMetrics::cpuPct));
    // an unmonitored member might be part of the fastest quorum
    if (members.size() == observed.members().size() && run.before().others().isEmpty()) {
      put(
          Indicator.QUORUM_FSYNC_MEAN_MS,
          completesQuorum(
              followers.stream()
                  .filter(follower -> !QuorumRun.isLearner(follower))
                  .map(RunIndicators::fsyncMeanMs)
                  .toList()));
    }
    most(Indicator.COMMIT_P99_MS, members.stream().map(m -> p99Ms(m, EtcdMetric.BACKEND_COMMIT)));
    most(Indicator.APPLY_BUSY_PCT, members.stream().map(m -> busyPct(m, EtcdMetric.APPLY)));
    others(run, observed, members);
    othersOnCores(observed.members());
    most(
        Indicator.PROPOSALS_UNAPPLIED,
        members.stream().map(member -> gaugeMax(member, EtcdMetric.UNAPPLIED.id())));
    slowApplies(members);
  }

  /** The measured round trip. etcd's own metric is used only if that does not cover all voters. */
  private static OptionalDouble roundTripMs(Scenario test, RunResult run) {
    if (run.observations().map(Observations::roundTrips).isPresent()
        && run.before().others().stream().allMatch(MemberStatus::learner)) {
      return QuorumRun.roundTrips(test, run).stream()
          .flatMapToDouble(trips -> trips.quorumMs().stream())
          .findFirst();
    }
    return run.observations().stream()
        .flatMapToDouble(observed -> reportedRoundTripMs(run, observed).stream())
        .filter(ms -> QuorumRun.canWaitFor(test, run, ms))
        .findFirst();
  }

  private static OptionalDouble reportedRoundTripMs(RunResult run, Observations observed) {
    List<MetricReading.Histogram> peers =
        observed
            .leader()
            .filter(leader -> !leader.restarted())
            .flatMap(new Learners(run, observed.members())::voters)
            .orElse(List.of());
    return peers.stream().allMatch(reports -> reports.count() >= MIN_ROUND_TRIP_REPORTS)
        ? completesQuorum(peers.stream().map(RunIndicators::meanMs).toList())
        : OptionalDouble.empty();
  }

  /** Computes the machine's CPU usage excluding the members and the generator. */
  private void others(RunResult run, Observations observed, List<MemberMetrics> members) {
    Double generatorPct = found.get(Indicator.GENERATOR_CPU_PCT);
    Optional<MachineUse> machine = observed.machineUse();
    if (!allHere(run, observed)
        || machine.isEmpty()
        || generatorPct == null
        || members.size() < observed.members().size()
        || members.stream().anyMatch(member -> member.cpuPct().isEmpty())) {
      return;
    }
    double ownPct = generatorPct + members.stream().flatMapToDouble(m -> m.cpuPct().stream()).sum();
    double otherRunsPct = Objects.requireNonNullElse(machine.get().otherRunsPct(), 0.0);
    found.put(
        Indicator.OTHERS_BUSY_PCT,
        Math.max(0, machine.get().busyPct() - otherRunsPct - ownPct / machine.get().cpus()));
  }

  /** One slow member can slow the cluster, so an average over members would hide it. */
  private void othersOnCores(List<MemberMetrics> members) {
    List<OptionalDouble> pcts =
        members.stream().map(member -> gaugeMax(member, MemberMetrics.OTHERS_ON_CORES)).toList();
    if (pcts.stream().allMatch(OptionalDouble::isPresent)) {
      most(Indicator.OTHERS_ON_CORES_PCT, pcts.stream());
    }
  }

  /** Whether every member, including any without an endpoint, is local and monitored. */
  private static boolean allHere(RunResult run, Observations observed) {
    Set<String> watched =
        observed.members().stream().map(MemberMetrics::member).collect(Collectors.toSet());
    return run.before().others().isEmpty()
        && !watched.isEmpty()
        && watched.equals(Set.copyOf(observed.here()));
  }

  private static OptionalDouble gaugeMax(MemberMetrics member, String name) {
    return member
        .gauge(name)
        .map(gauge -> OptionalDouble.of(gauge.max()))
        .orElse(OptionalDouble.empty());
  }

  /** Returns 0 if the member had no CPU limit or never reached it. */
  private static double throttledPct(MemberMetrics member) {
    return gaugeMax(member, MemberMetrics.CPU_THROTTLED).orElse(0);
  }

  private void leader(MemberMetrics leader) {
    put(Indicator.LEADER_CPU_PCT, leader.cpuPct());
    // GOMAXPROCS can exceed the CPU quota
    put(
        Indicator.LEADER_CPU_LIMIT_PCT,
        Stream.of(EtcdMetric.GO_MAX_PROCS.id(), MemberMetrics.CPU_LIMIT)
            .flatMap(limit -> leader.gauge(limit).stream())
            .mapToDouble(cpus -> PERCENT * cpus.max())
            .min());
    put(Indicator.LEADER_THROTTLED_PCT, gaugeMax(leader, MemberMetrics.CPU_THROTTLED));
    put(Indicator.FSYNC_MEAN_MS, fsyncMeanMs(leader));
    put(Indicator.FSYNC_P99_MS, p99Ms(leader, EtcdMetric.WAL_SYNC));
    put(Indicator.FSYNC_BUSY_PCT, busyPct(leader, EtcdMetric.WAL_SYNC));
    put(Indicator.APPLY_MEAN_MS, meanMs(leader, EtcdMetric.APPLY));
    proposalsPerFsync(leader);
    List<MetricReading.Counter> sent =
        leader.series(EtcdMetric.PEER_SENT_BYTES, MetricReading.Counter.class);
    if (!sent.isEmpty()) {
      double bytes = sent.stream().mapToDouble(MetricReading.Counter::increase).sum();
      found.put(Indicator.PEER_BYTES_PER_SEC, bytes / seconds(leader));
    }
  }

  private void proposalsPerFsync(MemberMetrics leader) {
    leader
        .histogram(EtcdMetric.WAL_SYNC.id())
        .filter(syncs -> syncs.count() > 0)
        .ifPresent(
            syncs ->
                leader
                    .counter(EtcdMetric.COMMITTED.id())
                    .ifPresent(
                        proposals ->
                            found.put(
                                Indicator.PROPOSALS_PER_FSYNC,
                                proposals.increase() / syncs.count())));
  }

  private void slowApplies(List<MemberMetrics> members) {
    List<MetricReading.Counter> slow =
        members.stream()
            .flatMap(
                member ->
                    member.series(EtcdMetric.SLOW_APPLIES, MetricReading.Counter.class).stream())
            .toList();
    if (!slow.isEmpty()) {
      found.put(
          Indicator.SLOW_APPLIES, slow.stream().mapToDouble(MetricReading.Counter::increase).sum());
    }
  }

  /**
   * Returns the time of the follower that completes the quorum: with n voters, the ⌊n ÷ 2⌋-th
   * fastest. Empty if any follower's time is unknown.
   */
  private static OptionalDouble completesQuorum(List<OptionalDouble> followers) {
    if (followers.isEmpty() || followers.stream().anyMatch(OptionalDouble::isEmpty)) {
      return OptionalDouble.empty();
    }
    List<Double> sorted = new ArrayList<>();
    followers.forEach(value -> value.ifPresent(sorted::add));
    sorted.sort(null);
    int needed = (followers.size() + 1) / 2;
    return OptionalDouble.of(sorted.get(needed - 1));
  }

  private static double seconds(MemberMetrics member) {
    return member.elapsed().toNanos() / NS_PER_S;
  }

  private static OptionalDouble fsyncMeanMs(MemberMetrics member) {
    return meanMs(member, EtcdMetric.WAL_SYNC);
  }

  private static OptionalDouble meanMs(MemberMetrics member, EtcdMetric metric) {
    List<MetricReading.Histogram> series = member.series(metric, MetricReading.Histogram.class);
    long count = series.stream().mapToLong(MetricReading.Histogram::count).sum();
    double sum = series.stream().mapToDouble(MetricReading.Histogram::sum).sum();
    return count < MIN_SAMPLES ? OptionalDouble.empty() : OptionalDouble.of(MS_PER_S * sum / count);
  }

  private static OptionalDouble meanMs(MetricReading.Histogram histogram) {
    OptionalDouble mean = histogram.mean();
    return mean.isEmpty() ? mean : OptionalDouble.of(MS_PER_S * mean.getAsDouble());
  }

  private static OptionalDouble p99Ms(MemberMetrics member, EtcdMetric metric) {
    return member
        .histogram(metric.id())
        .flatMap(histogram -> histogram.quantile(P99))
        .map(quantile -> OptionalDouble.of(MS_PER_S * quantile.value()))
        .orElse(OptionalDouble.empty());
  }

  /** Returns the share of time spent in all series of a metric, whose work is serial. */
  private static OptionalDouble busyPct(MemberMetrics member, EtcdMetric metric) {
    List<MetricReading.Histogram> series = member.series(metric, MetricReading.Histogram.class);
    double sum = series.stream().mapToDouble(MetricReading.Histogram::sum).sum();
    return series.isEmpty()
        ? OptionalDouble.empty()
        : OptionalDouble.of(PERCENT * sum / seconds(member));
  }

  private void put(Indicator indicator, OptionalDouble value) {
    value.ifPresent(known -> found.put(indicator, known));
  }

  private void most(Indicator indicator, Stream<OptionalDouble> values) {
    put(indicator, values.flatMapToDouble(OptionalDouble::stream).max());
  }
}
