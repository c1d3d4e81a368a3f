package org.etcdbench.core.run.scenario;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberHosts;
import org.etcdbench.cluster.SharedHost;
import org.etcdbench.cluster.metrics.LifetimeReader;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.etcdbench.cluster.metrics.Scraper;
import org.etcdbench.core.observe.CpuThrottling;
import org.etcdbench.core.observe.PeerRoundTrips;
import org.etcdbench.core.observe.RunObserver;
import org.etcdbench.core.observe.RunObserver.Observed;
import org.etcdbench.core.plan.ObserveSettings;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.MemberHost;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RoundTrips;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.derived.CompactionStart;
import org.etcdbench.core.run.checks.MemberChecks;
import org.etcdbench.core.run.checks.ServerCounts;
import org.etcdbench.core.run.guard.GuardMonitor;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Collects metrics, logs and host usage across a run's measured iterations. */
final class RunObservation implements AutoCloseable {
  private final Time time;
  private final Cluster cluster;
  private final Scenario scenario;
  private final List<MetricsTarget> targets;

  private long sentBefore;
  private boolean onlyCpuTime;
  private @Nullable RunObserver observer;
  private MemberHosts.@Nullable Watch hostWatch;
  private List<MemberHost> hosts = List.of();
  private @Nullable RoundTrips roundTrips;
  private @Nullable Observed observed;
  private @Nullable Observations observations;

  RunObservation(Time time, Cluster cluster, Scenario scenario, ObserveSettings settings)
      throws ClusterException {
    this.time = time;
    this.cluster = cluster;
    this.scenario = scenario;
    this.targets = MetricsTargets.of(settings, cluster, time);
  }

  /** Leaves out what a run does not need if it serves only to measure the members' CPU time. */
  void limitToCpuTime() {
    onlyCpuTime = true;
  }

  /** Probes the members without a load. Returns a finding if the load must not start. */
  Optional<Finding> probeBeforeLoad(RunGuards guards) throws InterruptedException {
    Optional<PreLoadProbe.SlowReads> slow = PreLoadProbe.run(guards, targets);
    slow.ifPresent(
        reads ->
            observations =
                new Observations(
                    List.of(),
                    List.of(),
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    reads.latency(),
                    null));
    return slow.map(PreLoadProbe.SlowReads::finding);
  }

  /** Measures the distance between members for a test that waits for them. No load runs yet. */
  void measureRoundTrips(RoundTripCache cache, String leader) throws InterruptedException {
    boolean throttled = cluster.memberCpus().filter(MemberCpus::throttles).isPresent();
    if (scenario.needsQuorum() && !targets.isEmpty() && !throttled && !onlyCpuTime) {
      Optional<RoundTrips> measured = cache.toLeader(leader);
      roundTrips =
          measured.isEmpty() || cluster.managed() ? measured.orElse(null) : limited(measured.get());
    }
  }

  private RoundTrips limited(RoundTrips measured) throws InterruptedException {
    Optional<MetricsTarget> leader =
        targets.stream().filter(target -> target.member().equals(measured.leader())).findFirst();
    try {
      return leader.isEmpty()
              || measured.toLeaderMs().values().stream()
                  .allMatch(ms -> ms < RoundTrips.NEGLIGIBLE_MS)
          ? measured
          : PeerRoundTrips.limited(
              measured,
              new LifetimeReader(cluster.access(), time).read(leader.get()),
              cluster.control().statuses());
    } catch (IOException e) {
      // the run reports metrics that cannot be read
      return measured;
    }
  }

  /**
   * Starts observing, unless already started. Call while no load is running.
   *
   * @param sent requests that were sent so far
   */
  void begin(long sent) {
    if (observer == null) {
      sentBefore = sent;
      StartupGarbage.collect();
      SSLContext tls = cluster.access().tls().sslContext();
      observer =
          onlyCpuTime
              ? RunObserver.startForCpuTime(
                  targets, tls, cluster.logs(), cluster.processIds(), time)
              : RunObserver.start(targets, tls, cluster.logs(), cluster.processIds(), time);
      hostWatch = cluster.hosts().map(MemberHosts::watch).orElse(null);
    }
  }

  /**
   * Returns a counter of custom code's requests. It counts nothing on members that someone else
   * started, whose other clients can send any number of requests at any time.
   */
  ReceivedRequestCounter requestCounter(GuardMonitor monitor) {
    Optional<Scraper> scraper =
        scenario.custom() && cluster.startedByTool()
            ? Optional.of(new Scraper(time, targets, cluster.access().tls().sslContext()))
            : Optional.empty();
    return new ReceivedRequestCounter(
        () -> scraper.filter(Scraper::scrape).map(Scraper::metrics),
        () -> monitor.probeReads(ReceivedRequestCounter.METHODS),
        !cluster.managed(),
        time);
  }

  /** Removes and returns the points of the members and the generator so far. */
  List<SeriesPoint> takePoints() {
    return observer == null ? List.of() : observer.takePoints();
  }

  /** When the members began compactions while they were observed. */
  List<CompactionStart> compactions() {
    return observer == null ? List.of() : observer.compactions();
  }

  /** The points that remained when the observation ended. */
  List<SeriesPoint> lastPoints() {
    return observed == null ? List.of() : observed.points();
  }

  /**
   * Stops observing, if started. Call after the last iteration.
   *
   * @param sent requests that were sent so far
   * @param probeReads the latency of the probe during the measured iterations
   */
  void end(long sent, Optional<Latency> probeReads, Map<String, MemberLatency> probeReadsByMember) {
    RunObserver running = observer;
    if (running == null || observed != null) {
      return;
    }
    if (hostWatch != null) {
      hosts = hostWatch.end();
    }
    Observed seen = running.end();
    observed = seen;
    observations =
        new Observations(
            seen.members(),
            seen.logs(),
            seen.pauses(),
            seen.machine(),
            seen.whole() ? ServerCounts.of(scenario, sent - sentBefore, seen.members()) : null,
            cluster.sharedHost().map(SharedHost::membersHere).orElse(List.of()),
            roundTrips,
            onlyCpuTime || (seen.whole() && scenario.custom()) ? sent - sentBefore : null,
            probeReads.orElse(null),
            probeReadsByMember);
  }

  /** What was observed; empty if nothing was measured, and the reads before the load were fast. */
  Optional<Observations> observations() {
    return Optional.ofNullable(observations);
  }

  /** Where the members ran, and how their hosts were used if anything was measured. */
  List<MemberHost> hosts() {
    return hosts.isEmpty() ? cluster.hosts().map(MemberHosts::placement).orElse(hosts) : hosts;
  }

  /** Marks the hosts of unresponsive members that cannot be reached either. */
  void findLostHosts(ClusterSnapshot after) {
    List<MemberHost> checked = new ArrayList<>();
    try {
      for (MemberHost host : hosts()) {
        boolean silent =
            after.members().stream()
                .anyMatch(member -> member.name().equals(host.member()) && !member.answered());
        boolean lost = silent && cluster.hosts().orElseThrow().isLost(host.member());
        checked.add(lost ? new MemberHost(host.member(), host.host(), host.use(), true) : host);
      }
      hosts = checked;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns findings from member metrics and CPU throttling. */
  List<Finding> findings(List<Finding> known) {
    List<MemberMetrics> members = observed == null ? List.of() : observed.members();
    List<Finding> findings = new ArrayList<>(MemberChecks.of(members, known));
    if (observed != null) {
      observed.throttled().stream()
          .filter(throttling -> !isOwnQuota(throttling))
          .map(throttling -> new Finding(Finding.Code.CPU_THROTTLED, throttling.sentence()))
          .forEach(findings::add);
      throttledLatency(observed).ifPresent(findings::add);
    }
    if (known.stream().anyMatch(finding -> finding.code() == Finding.Code.PROBE_LATENCY)) {
      WatcherSample.take(new Scraper(time, targets, cluster.access().tls().sslContext()), time)
          .ifPresent(findings::add);
    }
    return findings;
  }

  /** A quota counts as throttling unless the kernel shows that it was not reached. */
  private Optional<Finding> throttledLatency(Observed seen) {
    boolean waited =
        cluster.processIds().isEmpty() || seen.throttled().stream().anyMatch(this::isOwnQuota);
    return cluster
        .memberCpus()
        .filter(cpus -> cpus.throttles() && waited)
        .map(
            cpus ->
                new Finding(
                    Finding.Code.THROTTLED_LATENCY,
                    "each member had a quota of "
                        + cpus.label()
                        + " CPU, so latency includes waiting for the quota"));
  }

  /** Whether the throttling comes from the CPU quota that etcd-bench set. */
  private boolean isOwnQuota(CpuThrottling throttling) {
    return cluster.memberCpus().flatMap(MemberCpus::equalShare).isPresent()
        && cluster.processIds().keySet().containsAll(throttling.processes());
  }

  @Override
  public void close() {
    if (hostWatch != null) {
      hostWatch.close();
    }
    if (observer != null && observed == null) {
      observer.close();
    }
  }
}
