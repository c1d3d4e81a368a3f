package org.etcdbench.core.result;

import static org.etcdbench.core.util.Units.MS_PER_S;
import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;

/**
 * The timings of all voters during one run of a test with writes. Members on hosts go by the name
 * of their host.
 *
 * @param roundTripsKnown whether they were measured; otherwise they are 0 in the quorum
 * @param leader the leader's metrics
 * @param followers the metrics of the other voters
 */
public record QuorumRun(
    RunResult run,
    Quorum quorum,
    boolean roundTripsKnown,
    MemberMetrics leader,
    List<MemberMetrics> followers) {
  private static final int MIN_SYNCS = 5;

  /** The metrics and the load have slightly different windows, so their rates differ. */
  private static final double OWN_RATE_MARGIN = 1.2;

  /** Steps are timed apart from the requests, so one that takes all their time can look longer. */
  private static final double STEP_MARGIN = 1.1;

  public QuorumRun {
    followers = List.copyOf(followers);
  }

  /** The runs of a test in which one member led throughout and every voter was observed. */
  public static List<QuorumRun> of(ScenarioResult row) {
    List<RunResult> runs = row.measuredRuns();
    return row.scenario().writes()
        ? runs.stream().flatMap(run -> of(row.scenario(), run, runs).stream()).toList()
        : List.of();
  }

  private static Optional<QuorumRun> of(Scenario test, RunResult run, List<RunResult> repeats) {
    Optional<MemberMetrics> leader = run.observations().flatMap(Observations::leader);
    if (leader.isEmpty()
        || run.ok().count() == 0
        || run.before().others().stream().anyMatch(other -> !other.learner())) {
      return Optional.empty();
    }
    Observations observed = run.observations().orElseThrow();
    List<MemberMetrics> voters =
        observed.members().stream().filter(member -> !isLearner(member)).toList();
    if (!voters.stream().allMatch(QuorumRun::hasTimings)) {
      return Optional.empty();
    }
    List<MemberMetrics> followers =
        voters.stream().filter(member -> !member.member().equals(leader.get().member())).toList();
    Optional<RoundTrips> trips = roundTrips(test, run, repeats);
    Map<String, Double> roundTripsMs = trips.map(RoundTrips::toLeaderMs).orElse(Map.of());
    Quorum quorum =
        new Quorum(
            timing(run, leader.get(), 0),
            followers.stream()
                .map(member -> timing(run, member, roundTripsMs.getOrDefault(member.member(), 0.0)))
                .toList(),
            traffic(test, run, leader.get()));
    return Optional.of(new QuorumRun(run, quorum, trips.isPresent(), leader.get(), followers));
  }

  /**
   * The round trips of a run on its own; {@link #of} also uses the test's other runs. Empty if they
   * were not measured, if the leader has changed since, if they cannot be told from slow disks, or
   * if requests that wait for a quorum were faster than they allow.
   */
  public static Optional<RoundTrips> roundTrips(Scenario test, RunResult run) {
    return roundTrips(test, run, List.of());
  }

  private static Optional<RoundTrips> roundTrips(
      Scenario test, RunResult run, List<RunResult> repeats) {
    return StoredRoundTrips.of(run, repeats)
        .filter(measured -> measured.quorumMs().stream().allMatch(ms -> canWaitFor(test, run, ms)));
  }

  /**
   * Whether the run's latency leaves room for a step of this length in each write or linearizable
   * read.
   */
  public static boolean canWaitFor(Scenario test, RunResult run, double stepMs) {
    // the mean of a mix includes requests that skip the step
    return test.operation() == Operation.MIX
        || stepMs <= STEP_MARGIN * run.ok().meanNs() / NS_PER_MS;
  }

  /** Whether the member's metrics identify it as a learner. */
  public static boolean isLearner(MemberMetrics member) {
    return member.gauge(EtcdMetric.IS_LEARNER.id()).filter(is -> is.max() > 0).isPresent();
  }

  private static boolean hasTimings(MemberMetrics member) {
    return !member.restarted()
        && member
            .histogram(EtcdMetric.WAL_SYNC.id())
            .filter(syncs -> syncs.count() >= MIN_SYNCS)
            .isPresent();
  }

  private static MemberTiming timing(RunResult run, MemberMetrics member, double roundTripMs) {
    return new MemberTiming(
        nameOf(run, member.member()),
        syncMs(member),
        roundTripMs,
        meanMs(member, EtcdMetric.BACKEND_COMMIT));
  }

  /** A member's mean WAL sync time; 0 without syncs. */
  static double syncMs(MemberMetrics member) {
    return meanMs(member, EtcdMetric.WAL_SYNC);
  }

  /** The rate of other clients' writes, at least. */
  static double othersPerSec(RunResult run, MemberMetrics leader) {
    return Math.max(
        0, leader.perSec(EtcdMetric.COMMITTED.id()).orElse(0) - OWN_RATE_MARGIN * run.okPerSec());
  }

  /** The name that a member goes by: that of its host, if it was started on one. */
  public static String nameOf(RunResult run, String member) {
    return run.placement().stream()
        .filter(placed -> placed.member().equals(member))
        .map(MemberHost::host)
        .findFirst()
        .orElse(member);
  }

  /** Returns the mean over all series of a histogram; 0 without observations. */
  private static double meanMs(MemberMetrics member, EtcdMetric metric) {
    List<MetricReading.Histogram> series = member.series(metric, MetricReading.Histogram.class);
    long count = series.stream().mapToLong(MetricReading.Histogram::count).sum();
    return count == 0
        ? 0
        : MS_PER_S * series.stream().mapToDouble(MetricReading.Histogram::sum).sum() / count;
  }

  private static Quorum.Traffic traffic(Scenario test, RunResult run, MemberMetrics leader) {
    double allPerSec = leader.perSec(EtcdMetric.COMMITTED.id()).orElse(run.okPerSec());
    double othersPerSec = othersPerSec(run, leader);
    if (test.clients().equals(OptionalInt.of(1))) {
      return new Quorum.Traffic(othersPerSec, 0);
    }
    return test.load() instanceof OpenLoad open && open.arrival() == Arrival.CONSTANT
        ? new Quorum.Traffic(othersPerSec, run.okPerSec())
        : new Quorum.Traffic(allPerSec, 0);
  }

  /** The learners' disks, by name. Their round trip is not measured, so it is a typical voter's. */
  public List<MemberTiming> learners() {
    return run.observations().stream()
        .flatMap(observed -> observed.members().stream())
        .filter(member -> isLearner(member) && hasTimings(member))
        .map(member -> timing(run, member, quorum.typical().roundTripMs()))
        .sorted(Comparator.comparing(MemberTiming::name))
        .toList();
  }

  /** Whether a CPU quota paused a member, which makes its syncs look slow. */
  public boolean throttled() {
    return Stream.concat(Stream.of(leader), followers.stream())
        .flatMap(member -> member.gauge(MemberMetrics.CPU_THROTTLED).stream())
        .anyMatch(pct -> pct.max() > Cause.HELD_BACK_LIMIT_PCT);
  }

  /** The mean response time of the run. */
  public double latencyMs() {
    return run.ok().meanNs() / NS_PER_MS;
  }

  /** The leader's mean time to apply an entry; 0 before etcd 3.5. */
  public double applyMs() {
    return meanMs(leader, EtcdMetric.APPLY);
  }

  /** The round trip between the generator and the leader; 0 if it was not measured. */
  public double clientRoundTripMs() {
    return run.observations().map(Observations::roundTrips).map(RoundTrips::clientMs).orElse(0.0);
  }

  /** A member's CPU time for each write that the cluster committed; empty if unknown. */
  public OptionalDouble cpuMsPerWrite(MemberMetrics member) {
    double perSec = member.perSec(EtcdMetric.COMMITTED.id()).orElse(0);
    return member.cpuPct().stream()
        .filter(pct -> perSec > 0)
        .map(pct -> pct / 100 * MS_PER_S / perSec)
        .findFirst();
  }

  /** Returns the names of the members that the load's clients connected to. */
  public Set<String> serving() {
    return run.pinned().stream()
        .map(entry -> nameOf(run, entry.substring(0, entry.lastIndexOf('='))))
        .collect(Collectors.toSet());
  }

  /** Sentences about this run, given which members are slow in all runs. */
  public QuorumText text(SlowMembers slow) {
    return new QuorumText(quorum, slow, latencyMs());
  }
}
