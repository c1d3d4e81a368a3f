package org.etcdbench.core.run.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.etcdbench.cluster.metrics.Scraper;
import org.etcdbench.core.observe.probe.LatencyLimit;
import org.etcdbench.core.observe.probe.LatencyProbe;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.derived.StopLimits;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;

/**
 * Finds out whether other clients' reads exceed their limit without any load. A guard would stop
 * the load at once, and a lower load would not help.
 */
public final class PreLoadProbe {
  /** Six reads from each member. */
  private static final Duration WINDOW = Duration.ofMillis(1250);

  /** Reads must be slow in every window, so that a brief stall, such as a compaction, can pass. */
  private static final int WINDOWS = 3;

  private static final Duration POLL = Duration.ofMillis(10);

  private static final int MIN_SYNCS = 5;

  /** Reads that were too slow, and the finding that describes them. */
  record SlowReads(Latency latency, Finding finding) {}

  private PreLoadProbe() {}

  /**
   * Refuses a load that has no run to hold the finding.
   *
   * @throws ClusterException if reads are too slow
   */
  public static void require(Cluster cluster, Plan plan, Time time)
      throws ClusterException, InterruptedException {
    if (cluster.managed() || plan.stopRules().latencies().isEmpty()) {
      return;
    }
    List<MetricsTarget> targets = MetricsTargets.of(plan.observe(), cluster, time);
    Optional<SlowReads> slow = run(RunGuards.all(cluster, plan.stopRules(), time), targets);
    if (slow.isPresent()) {
      throw new ClusterException(
          "no load was sent, to protect the cluster's other clients: "
              + slow.get().finding().message());
    }
  }

  /** Empty if the load may start. Returns at once if no limit applies, as on managed members. */
  static Optional<SlowReads> run(RunGuards guards, List<MetricsTarget> targets)
      throws InterruptedException {
    List<LatencyLimit> limits = guards.rules().latencies();
    if (limits.isEmpty()) {
      return Optional.empty();
    }
    Time time = guards.time();
    Scraper scraper = new Scraper(time, targets, guards.cluster().access().tls().sslContext());
    long limitNs = limits.stream().mapToLong(one -> one.limit().toNanos()).min().orElseThrow();
    List<Endpoint> voters = guards.voters(guards.cluster().endpoints());
    try (LatencyProbe probe = LatencyProbe.startOnEach(guards.cluster(), voters, time)) {
      for (int window = 0; window < WINDOWS; window++) {
        long startNs = time.nanoTime();
        if (window == 1) {
          scraper.scrape();
        }
        awaitDecision(probe, startNs, limitNs, time);
        LongPredicate inWindow = sentNs -> sentNs - startNs >= 0;
        if (probe.latency(inWindow).filter(reads -> reads.maxNs() > limitNs).isEmpty()) {
          return Optional.empty();
        }
      }
      for (LatencyLimit limit : limits) {
        List<String> members = probe.membersExceeding(limit);
        if (!members.isEmpty()) {
          Latency reads = probe.latency(sentNs -> true).orElseThrow();
          scraper.scrape();
          String where = members.size() == voters.size() ? "every member" : Words.list(members);
          return Optional.of(new SlowReads(reads, finding(limit, where, reads, scraper.metrics())));
        }
      }
      return Optional.empty();
    }
  }

  /**
   * Waits until the window ends, or until its end can change nothing. A read that is sent later
   * than one limit before the end has no time to exceed the limit, so only the earlier ones decide.
   */
  private static void awaitDecision(LatencyProbe probe, long startNs, long limitNs, Time time)
      throws InterruptedException {
    long endNs = startNs + WINDOW.toNanos();
    time.sleepUntil(endNs - Math.min(limitNs, WINDOW.toNanos()));
    while (endNs - time.nanoTime() > 0
        && !probe.answeredWithin(limitNs, sentNs -> sentNs - startNs >= 0)) {
      time.sleepUntil(time.nanoTime() + Math.min(POLL.toNanos(), endNs - time.nanoTime()));
    }
  }

  private static Finding finding(
      LatencyLimit limit, String where, Latency reads, List<MemberMetrics> members) {
    return new Finding(
        Finding.Code.PROBE_LATENCY,
        "even without the load, reads through "
            + where
            + " took up to "
            + Units.time(reads.maxNs() / Units.NS_PER_MS)
            + ", which exceeds stop-if "
            + limit
            + slowDisks(members).map("; "::concat).orElse("")
            + StopLimits.advice((double) reads.maxNs()));
  }

  /** A clause that names the members with slow disks; empty if there are none, or too few syncs. */
  private static Optional<String> slowDisks(List<MemberMetrics> members) {
    List<MemberTiming> disks = members.stream().flatMap(member -> timing(member).stream()).toList();
    if (disks.isEmpty()) {
      return Optional.empty();
    }
    // the clause does not depend on which member leads
    Quorum all = new Quorum(disks.get(0), disks.subList(1, disks.size()), Quorum.Traffic.NONE);
    return new QuorumText(all, SlowMembers.in(List.of(all)), all.commitMs())
        .clauses().stream().findFirst();
  }

  private static Optional<MemberTiming> timing(MemberMetrics member) {
    return member
        .histogram(EtcdMetric.WAL_SYNC.id())
        .filter(syncs -> syncs.count() >= MIN_SYNCS)
        .map(syncs -> Units.MS_PER_S * syncs.mean().orElseThrow())
        .map(syncMs -> new MemberTiming(member.member(), syncMs, 0, 0));
  }
}
