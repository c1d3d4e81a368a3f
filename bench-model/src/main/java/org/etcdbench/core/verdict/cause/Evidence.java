package org.etcdbench.core.verdict.cause;

import static org.etcdbench.core.result.Indicator.APPLY_BUSY_PCT;
import static org.etcdbench.core.result.Indicator.COMMIT_P99_MS;
import static org.etcdbench.core.result.Indicator.FSYNC_BUSY_PCT;
import static org.etcdbench.core.result.Indicator.FSYNC_MEAN_MS;
import static org.etcdbench.core.result.Indicator.FSYNC_P99_MS;
import static org.etcdbench.core.result.Indicator.GENERATOR_CPU_PCT;
import static org.etcdbench.core.result.Indicator.LEADER_CPU_LIMIT_PCT;
import static org.etcdbench.core.result.Indicator.LEADER_CPU_PCT;
import static org.etcdbench.core.result.Indicator.LEADER_THROTTLED_PCT;
import static org.etcdbench.core.result.Indicator.MACHINE_BUSY_PCT;
import static org.etcdbench.core.result.Indicator.MACHINE_STOLEN_PCT;
import static org.etcdbench.core.result.Indicator.OTHERS_BUSY_PCT;
import static org.etcdbench.core.result.Indicator.PROPOSALS_UNAPPLIED;
import static org.etcdbench.core.result.Indicator.QUORUM_ROUND_TRIP_MS;
import static org.etcdbench.core.util.Units.NS_PER_MS;
import static org.etcdbench.core.util.Units.PERCENT;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.LogEvents;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.RoundTrips;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/** The checks for each cause. Each returns its evidence, or empty if the cause is absent. */
final class Evidence {
  /** Above this utilization, a serial worker cannot absorb bursts. */
  static final double BUSY_LIMIT_PCT = 90;

  /**
   * With fewer samples, p99 is just the maximum. A member commits ten times per second, so a short
   * window has only a few dozen.
   */
  private static final long MIN_FOR_P99 = 100;

  /** Five periods of the CPU scheduler, and of etcd's database commits. */
  private static final double MIN_OBSERVED_MS = 500;

  static final double CPU_LIMIT_PCT = 85;

  /** The share of throttled scheduler periods that marks a member as CPU-limited. */
  private static final double THROTTLED_LIMIT_PCT = 50;

  /** Normal background activity of the operating system stays below this. */
  private static final double OTHERS_LIMIT_PCT = 10;

  /** The syncs of members on equal disks differ by less than this factor. */
  private static final double CLEARLY_SLOWER = 1.25;

  /** A smaller backlog of unapplied proposals is normal. */
  private static final double FEW_UNAPPLIED = 100;

  /** The share of mean latency above which the quorum round trip is the bottleneck. */
  static final double NETWORK_LIMIT_PCT = 50;

  private static final Set<Code> MEMBERS =
      Set.of(Code.MEMBER_LOST, Code.MEMBER_RESTARTED, Code.MEMBER_SILENT);
  private static final String FULL = "database space exceeded";
  private static final String TOO_MANY = "too many requests";

  private static final String ON_PURPOSE = "limited on purpose by the CPU quota: ";

  private final ScenarioResult result;
  private final HostEvidence hosts;
  private final QuorumEvidence quorum;
  private final Map<Indicator, Double> indicators;

  Evidence(ScenarioResult result, Map<Indicator, Double> indicators) {
    this.result = result;
    this.hosts = new HostEvidence(result);
    this.quorum = new QuorumEvidence(result);
    this.indicators = indicators;
  }

  QuorumEvidence quorum() {
    return quorum;
  }

  WatcherEvidence watchers() {
    return new WatcherEvidence(result);
  }

  HostEvidence hosts() {
    return hosts;
  }

  /** Whether any member's metrics were read. */
  boolean watchedMembers() {
    return result.measuredRuns().stream()
        .flatMap(run -> run.observations().stream())
        .flatMap(observed -> observed.members().stream())
        .anyMatch(member -> member.scrapes() > 0);
  }

  /** Whether the runs together lasted long enough to tell how busy a resource was. */
  boolean longEnough() {
    return result.measuredRuns().stream().mapToLong(Evidence::observedNs).sum()
        >= MIN_OBSERVED_MS * NS_PER_MS;
  }

  /** The period of the members' metrics or, without them, of the load. */
  private static long observedNs(RunResult run) {
    return run.observations().stream()
        .flatMap(observed -> observed.members().stream())
        .mapToLong(member -> member.elapsed().toNanos())
        .reduce(run.measured().stream().mapToLong(IterationResult::windowNs).sum(), Math::max);
  }

  Optional<String> generator() {
    return finding(Set.of(Code.GENERATOR_LIMITED, Code.GENERATOR_DOMINATES))
        .map(text -> "limited by the load generator: " + text);
  }

  Optional<String> noSpace() {
    return finding(Set.of(Code.NO_SPACE))
        .or(() -> failures(text -> text.contains(FULL)))
        .map(text -> "the database ran out of space: " + text)
        .or(
            () ->
                finding(Set.of(Code.QUOTA_NEAR))
                    .map(text -> "stopped before the database ran out of space: " + text));
  }

  Optional<String> alarm() {
    return finding(Set.of(Code.ALARM)).map(text -> "an alarm was raised: " + text);
  }

  Optional<String> member() {
    return finding(MEMBERS).map(text -> text + logged(LogEvents.Kind.LATE_HEARTBEAT));
  }

  Optional<String> leaderChange() {
    return finding(Set.of(Code.LEADER_CHANGED))
        .map(text -> text + logged(LogEvents.Kind.LEADER_LOST));
  }

  /** Returns supporting evidence from member logs, or an empty string. */
  private String logged(LogEvents.Kind kind) {
    return Logged.of(result, kind).map(logged -> "; " + logged.sentence()).orElse("");
  }

  Optional<String> tooManyRequests() {
    return failures(text -> text.contains(TOO_MANY))
        .map(text -> "members fell behind in applying proposals: " + text + unapplied());
  }

  private String unapplied() {
    return above(PROPOSALS_UNAPPLIED, FEW_UNAPPLIED)
        .map(
            most ->
                String.format(
                    Locale.ROOT, ", up to %.0f proposals committed but not yet applied", most))
        .orElse("");
  }

  /** Reports failures, unless a full database or request throttling explains all of them. */
  Optional<String> errors() {
    Optional<String> others = failures(text -> !text.contains(FULL) && !text.contains(TOO_MANY));
    return others.isEmpty() && failures(any -> true).isPresent()
        ? Optional.empty()
        : finding(Set.of(Code.ERRORS))
            .map(text -> text + others.map(most -> "; " + most).orElse(""));
  }

  /** Whether CPU throttling made the leader's timings unreliable. */
  boolean leaderThrottled() {
    return above(LEADER_THROTTLED_PCT, Cause.HELD_BACK_LIMIT_PCT).isPresent();
  }

  /** Matches if CPU is the limit and large responses make up most of the traffic. */
  Optional<String> largeRanges() {
    boolean shortOfCpu = Stream.of(leaderCpu(), apply(), cpu()).anyMatch(Optional::isPresent);
    return shortOfCpu ? LargeRanges.of(result.scenario()) : Optional.empty();
  }

  /** Matches if the leader exhausted its CPU quota. */
  Optional<String> leaderCpu() {
    Double used = indicators.get(LEADER_CPU_PCT);
    Double most = indicators.get(LEADER_CPU_LIMIT_PCT);
    Optional<Double> throttled = above(LEADER_THROTTLED_PCT, THROTTLED_LIMIT_PCT);
    boolean usedUp =
        used != null
            && most != null
            && leaderThrottled()
            && used >= BUSY_LIMIT_PCT / PERCENT * most;
    if (throttled.isEmpty() && !usedUp) {
      return Optional.empty();
    }
    return Optional.of(
        (ownQuota() ? ON_PURPOSE : "")
            + "the leader reached its CPU limit"
            + (used == null || most == null
                ? ""
                : " (used " + Units.percent(used, 0) + ", limit " + Units.percent(most, 0) + ")")
            + " and was throttled in "
            + Units.percent(indicators.getOrDefault(LEADER_THROTTLED_PCT, 0.0), 0)
            + " of scheduler periods"
            + logged(LogEvents.Kind.LATE_HEARTBEAT));
  }

  /** Whether etcd-bench itself set the CPU limit. */
  private boolean ownQuota() {
    return finding(Set.of(Code.THROTTLED_LATENCY)).isPresent();
  }

  Optional<String> apply() {
    // the wait for a watcher counts as applying
    return leaderThrottled() || watchers().text().isPresent() ? Optional.empty() : busyApplying();
  }

  private Optional<String> busyApplying() {
    return above(APPLY_BUSY_PCT, BUSY_LIMIT_PCT)
        .map(
            pct ->
                "a member was busy applying proposals "
                    + Units.percent(pct, 0)
                    + " of the time"
                    + unapplied()
                    + logged(LogEvents.Kind.SLOW_APPLY));
  }

  /** Matches if WAL syncs saturate the disk or dominate write latency. */
  Optional<String> walFsync() {
    if (!writes() || leaderThrottled() || quorum.slowDisks().isPresent()) {
      return Optional.empty();
    }
    List<String> found =
        Stream.of(busySyncing(), share()).flatMap(Optional::stream).collect(Collectors.toList());
    if (found.isEmpty()) {
      return Optional.empty();
    }
    slowSync().filter(ofLeader -> !waitsForAFollower()).ifPresent(found::add);
    return Optional.of(
        (waitsForAFollower() ? "limited by the quorum's disks: " : "limited by the leader's disk: ")
            + String.join(", ", found)
            + logged(LogEvents.Kind.SLOW_FDATASYNC));
  }

  private boolean waitsForAFollower() {
    Double leaderMs = indicators.get(FSYNC_MEAN_MS);
    return leaderMs != null
        && busySyncing().isEmpty()
        && above(Indicator.QUORUM_FSYNC_MEAN_MS, CLEARLY_SLOWER * leaderMs).isPresent();
  }

  private boolean writes() {
    return result.scenario().writes();
  }

  private Optional<String> busySyncing() {
    return Optional.ofNullable(indicators.get(FSYNC_BUSY_PCT))
        .filter(pct -> pct >= BUSY_LIMIT_PCT)
        .map(pct -> "fsync was running " + Units.percent(pct, 0) + " of the time");
  }

  private Optional<String> slowSync() {
    return above(FSYNC_P99_MS, LatencyMetric.WAL_SYNC.limitMs())
        .filter(ms -> enough(EtcdMetric.WAL_SYNC.id(), MemberMetrics::leader))
        .map(ms -> "fsync p99 " + Units.fineMs(ms) + mean());
  }

  /**
   * Matches if the sync takes over half of the write latency or, with a single client, is its
   * largest part. With more clients, queueing obscures the disk's share.
   */
  private Optional<String> share() {
    double responseMs = responseMs();
    return new TimeSplit(result.scenario(), indicators)
        .write()
        .filter(
            parts ->
                parts.syncMs() > responseMs / 2
                    || (result.clients().equals(OptionalInt.of(1))
                        && parts.syncIsLargestOf(responseMs)))
        .flatMap(parts -> partOfLatency(parts.syncMs()))
        .map(part -> "fsync takes " + part + " mean write latency");
  }

  /**
   * Words such as {@code 3.00 ms of the 4.00 ms}; empty if the requests were too few, or too fast
   * for this step.
   */
  private Optional<String> partOfLatency(double stepMs) {
    List<RunResult> runs = result.measuredRuns();
    long fitting =
        runs.stream().filter(run -> QuorumRun.canWaitFor(result.scenario(), run, stepMs)).count();
    if (result.ok().count() < RunIndicators.MIN_SAMPLES || 2 * fitting < runs.size()) {
      return Optional.empty();
    }
    String part = stepMs <= responseMs() ? Units.fineMs(stepMs) : "most";
    return Optional.of(part + " of the " + Units.fineMs(responseMs()));
  }

  private double responseMs() {
    return result.ok().meanNs() / NS_PER_MS;
  }

  /** Whether a fixed rate was sustained, and no member logged a stalled sync. */
  boolean servedWithoutStalls() {
    return result.scenario().load() instanceof OpenLoad
        && result.measuredRuns().stream().noneMatch(RunResult::fellBehind)
        && finding(Set.of(Code.OVERLOADED)).isEmpty()
        && Logged.of(result, LogEvents.Kind.SLOW_FDATASYNC).isEmpty();
  }

  /** Only a hint, because a CPU shortage also slows syncs. */
  Optional<String> slowSyncs() {
    if (!writes()
        || leaderThrottled()
        || walFsync().isPresent()
        || quorum.slowDisks().isPresent()) {
      return Optional.empty();
    }
    Optional<String> slow =
        slowSync().map(text -> "slow WAL syncs: " + text + logged(LogEvents.Kind.SLOW_FDATASYNC));
    return slow.or(
        () ->
            Logged.of(result, LogEvents.Kind.SLOW_FDATASYNC)
                .map(logged -> "slow WAL syncs: " + logged.sentence()));
  }

  private String mean() {
    Double mean = indicators.get(FSYNC_MEAN_MS);
    return mean == null ? "" : ", mean " + Units.fineMs(mean);
  }

  Optional<String> cpu() {
    if (leaderCpu().isPresent()) {
      // a leader at its CPU quota would be no faster on a dedicated machine
      return Optional.empty();
    }
    Optional<String> follower = throttledMember();
    if (follower.isPresent()) {
      return follower.map(
          name -> (ownQuota() ? ON_PURPOSE : "CPU-bound: ") + name + " reached its CPU limit");
    }
    Double machine = indicators.get(MACHINE_BUSY_PCT);
    Double stolen = indicators.get(MACHINE_STOLEN_PCT);
    double taken = (machine == null ? 0 : machine) + (stolen == null ? 0 : stolen);
    if (sharesWithGenerator() && taken > CPU_LIMIT_PCT) {
      return Optional.of(
          "CPU-bound on a shared host: CPU usage was "
              + busy(taken, stolen)
              + logged(LogEvents.Kind.LATE_HEARTBEAT));
    }
    if (hosts.cpu().isPresent()) {
      return hosts.cpu();
    }
    Double leader = indicators.get(LEADER_CPU_PCT);
    Double most = indicators.get(LEADER_CPU_LIMIT_PCT);
    if (leader != null && most != null && leader > CPU_LIMIT_PCT / PERCENT * most) {
      return Optional.of(
          "CPU-bound: the leader used "
              + Units.percent(leader, 0)
              + " CPU (limit "
              + Units.percent(most, 0)
              + ")"
              + logged(LogEvents.Kind.LATE_HEARTBEAT));
    }
    return Optional.empty();
  }

  /** Finds a member that was throttled in most scheduler periods, if half of the runs have one. */
  private Optional<String> throttledMember() {
    List<String> ofRuns =
        result.measuredRuns().stream()
            .flatMap(run -> run.observations().stream())
            .flatMap(observed -> observed.members().stream().filter(Evidence::isThrottled).limit(1))
            .map(MemberMetrics::member)
            .toList();
    return ofRuns.stream()
        .filter(any -> 2 * ofRuns.size() >= result.measuredRuns().size())
        .findFirst();
  }

  private static boolean isThrottled(MemberMetrics member) {
    return member
        .gauge(MemberMetrics.CPU_THROTTLED)
        .filter(pct -> pct.max() > THROTTLED_LIMIT_PCT)
        .isPresent();
  }

  private String busy(double taken, @Nullable Double stolen) {
    String host =
        stolen != null && stolen > 1
            ? ", including " + Units.percent(stolen, 0) + " steal time"
            : "";
    String others =
        above(OTHERS_BUSY_PCT, OTHERS_LIMIT_PCT)
            .map(
                pct ->
                    (host.isEmpty() ? ", including " : " and ")
                        + Units.percent(pct, 0)
                        + " from other processes")
            .orElse("");
    return Units.percentAbove(taken, CPU_LIMIT_PCT) + host + others + figures();
  }

  private boolean sharesWithGenerator() {
    return result.measuredRuns().stream().anyMatch(RunResult::sharedGeneratorsHost);
  }

  Optional<String> network() {

    double responseMs = responseMs();
    // a full link lengthens round trips too
    return result.scenario().needsQuorum()
            && responseMs > 0
            && !leaderThrottled()
            && hosts.leaderLink().isEmpty()
            && quorum.distantMembers().isEmpty()
        ? above(QUORUM_ROUND_TRIP_MS, NETWORK_LIMIT_PCT / PERCENT * responseMs)
            .filter(ms -> ms >= RoundTrips.NEGLIGIBLE_MS)
            .flatMap(this::partOfLatency)
            .map(
                part ->
                    "limited by the network between members: the quorum round trip takes "
                        + part
                        + " mean latency")
        : Optional.empty();
  }

  /** Only a hint: a CPU shortage also slows commits, and writes do not wait for them. */
  Optional<String> slowCommits() {
    return above(COMMIT_P99_MS, LatencyMetric.COMMIT.limitMs())
        .filter(ms -> !leaderThrottled() && enough(EtcdMetric.BACKEND_COMMIT.id(), member -> true))
        .map(ms -> "slow backend commits: p99 " + Units.fineMs(ms));
  }

  /** Whether a p99 is meaningful for the slowest of these members in each run. */
  private boolean enough(String metric, Predicate<MemberMetrics> members) {
    return result.measuredRuns().stream()
            .flatMap(run -> run.observations().stream())
            .flatMap(
                observed ->
                    observed.members().stream()
                        .filter(members)
                        .flatMap(member -> member.histogram(metric).stream())
                        .max(Comparator.comparingDouble(events -> events.mean().orElse(0)))
                        .stream())
            .mapToLong(MetricReading.Histogram::count)
            .sum()
        >= MIN_FOR_P99;
  }

  /** Returns the known CPU and fsync figures as a suffix in parentheses. */
  String figures() {
    List<String> known = new ArrayList<>();
    add(known, "leader CPU ", LEADER_CPU_PCT, leaderLimit());
    add(known, "generator CPU ", GENERATOR_CPU_PCT, "");
    Double fsync = indicators.get(FSYNC_P99_MS);
    if (fsync != null && result.scenario().writes()) {
      known.add("fsync p99 " + Units.fineMs(fsync));
    }
    return known.isEmpty() ? "" : " (" + String.join(", ", known) + ")";
  }

  /** Returns a suffix that names a possible bottleneck that was not monitored. */
  String unwatched() {
    return sharesWithGenerator() && !indicators.containsKey(MACHINE_BUSY_PCT)
        ? "; CPU usage of the host that members share with the generator is unknown"
        : "";
  }

  /** Describes the leader's CPU limit. An unknown limit is omitted if host usage is known. */
  private String leaderLimit() {
    Double most = indicators.get(LEADER_CPU_LIMIT_PCT);
    if (most != null) {
      return " of " + Units.percent(most, 0);
    }
    boolean hostUsageKnown = sharesWithGenerator() && indicators.containsKey(MACHINE_BUSY_PCT);
    return hostUsageKnown ? "" : " of an unknown limit";
  }

  private void add(List<String> known, String what, Indicator indicator, String suffix) {
    Double pct = indicators.get(indicator);
    if (pct != null) {
      known.add(what + Units.percent(pct, 0) + suffix);
    }
  }

  private Optional<Double> above(Indicator indicator, double limit) {
    return Optional.ofNullable(indicators.get(indicator)).filter(value -> value > limit);
  }

  private Stream<Finding> findings() {
    return Stream.concat(
        result.verdict().findings().stream(),
        result.runs().stream().flatMap(run -> run.findings().stream()));
  }

  private Optional<String> finding(Set<Code> codes) {
    return findings()
        .filter(finding -> codes.contains(finding.code()))
        .map(Finding::message)
        .findFirst();
  }

  /** Describes the most frequent matching error and its count. */
  private Optional<String> failures(Predicate<String> of) {
    Map<String, Long> counts = new HashMap<>();
    for (RunResult run : result.measuredRuns()) {
      for (IterationResult iteration : run.measured()) {
        iteration.errorTexts().forEach((text, count) -> counts.merge(text, count, Long::sum));
      }
    }
    return counts.entrySet().stream()
        .filter(entry -> of.test(entry.getKey()))
        .max(Comparator.comparing(Map.Entry<String, Long>::getValue))
        .map(most -> most.getValue() + " requests failed with \"" + most.getKey() + "\"");
  }
}
