package org.etcdbench.core.verdict.cause;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.etcdbench.core.result.HostUse;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;

/** Checks host metrics for bottlenecks; each method returns its evidence. */
final class HostEvidence {
  /** Framing takes 6% of an Ethernet link, and a load does not fill it evenly. */
  private static final double LINK_LIMIT_PCT = 85;

  /** The share of samples that must show a backlog, which excludes brief bursts. */
  private static final double BACKLOG_LIMIT_PCT = 60;

  /** Unacknowledged data is normal for one round trip; it must wait several times as long. */
  private static final double QUEUE_ROUND_TRIPS = 3;

  private static final double SHORTEST_QUEUE_MS = 3;

  /**
   * A receiver that does not read also fills the sender's queue, and then has this share unread.
   */
  private static final double UNREAD_SHARE = 0.2;

  private static final double MIN_CLIENT_QUEUE_BYTES = 64 << 10;

  private final ScenarioResult result;

  HostEvidence(ScenarioResult result) {
    this.result = result;
  }

  /** Returns each run's first matching host, provided that most runs have one. */
  private List<HostRun> inMostRuns(Predicate<HostRun> holds) {
    List<HostRun> found =
        result.measuredRuns().stream()
            .flatMap(run -> HostRun.of(run).stream().filter(holds).limit(1))
            .toList();
    return 2 * found.size() > result.measuredRuns().size() ? found : List.of();
  }

  Optional<String> leaderLink() {
    List<HostRun> found =
        inMostRuns(
            host ->
                host.leads()
                    && result.scenario().writes()
                    && !host.others().isEmpty()
                    && (isAtLinkSpeed(host) || hasPeerBacklog(host)));
    return Optional.of(found)
        .filter(any -> !any.isEmpty())
        .map(
            hosts ->
                "limited by the leader's network link: "
                    + sending(hosts)
                    + "; the leader sends every write to each of its "
                    + followers());
  }

  private String followers() {
    int count = result.scenario().members() - 1;
    return Units.count(count, "follower");
  }

  Optional<String> clientLink() {
    List<HostRun> found =
        inMostRuns(
            host ->
                hasClientBacklog(host)
                    || (isAtLinkSpeed(host) && !(host.leads() && result.scenario().writes())));
    return Optional.of(found)
        .filter(any -> !any.isEmpty())
        .map(hosts -> "limited by the network between members and clients: " + sending(hosts));
  }

  private static boolean isAtLinkSpeed(HostRun host) {
    return linkUsedPct(host) >= LINK_LIMIT_PCT;
  }

  /** Zero if the speed is unknown. */
  private static double linkUsedPct(HostRun host) {
    return host.network()
        .flatMap(
            link ->
                Optional.ofNullable(link.speedBytesPerSec())
                    .map(speed -> PERCENT * link.sentBytesPerSec() / speed))
        .orElse(0.0);
  }

  /** Finds a limit that the interface does not report, such as that of a cloud instance. */
  private static boolean hasPeerBacklog(HostRun host) {
    double unread =
        host.others().stream()
            .flatMap(other -> other.queues().stream())
            .mapToDouble(HostUse.Queues::unreadBytes)
            .sum();
    return host.queues()
            .filter(
                queues ->
                    queues.backlogPct() >= BACKLOG_LIMIT_PCT
                        && unread < UNREAD_SHARE * queues.toPeersBytes())
            .isPresent()
        && waitsLongerThanItTravels(host);
  }

  private static boolean hasClientBacklog(HostRun host) {
    return host.queues()
            .filter(
                queues ->
                    queues.toClientsBytes()
                        >= Math.max(MIN_CLIENT_QUEUE_BYTES, queues.toPeersBytes()))
            .isPresent()
        && host.use().sendQueueMs().orElse(0) > host.meanLatencyMs() / 2
        && waitsLongerThanItTravels(host);
  }

  private static boolean waitsLongerThanItTravels(HostRun host) {
    return host.use().sendQueueMs().orElse(0)
        > Math.max(SHORTEST_QUEUE_MS, QUEUE_ROUND_TRIPS * host.use().idleRoundTripMs());
  }

  private static String sending(List<HostRun> hosts) {
    double usedPct = median(hosts, HostEvidence::linkUsedPct);
    return names(hosts)
        + " sent "
        + Units.bitRate(
            median(hosts, host -> host.network().map(HostUse.Network::sentBytesPerSec).orElse(0.0)))
        + (usedPct >= LINK_LIMIT_PCT
            ? ", " + Units.percent(usedPct, 0) + " of the link's speed"
            : ", and data waited "
                + Units.fineMs(median(hosts, host -> host.use().sendQueueMs().orElse(0)))
                + " to be delivered");
  }

  /** CPU usage of a host that does not run the generator. */
  Optional<String> cpu() {
    List<HostRun> leaders = inMostRuns(host -> host.leads() && isBusy(host));
    List<HostRun> found = leaders.isEmpty() ? inMostRuns(HostEvidence::isBusy) : leaders;
    return Optional.of(found)
        .filter(any -> !any.isEmpty())
        .map(
            hosts ->
                "CPU-bound: CPU usage of "
                    + (leaders.isEmpty()
                        ? names(hosts)
                        : "the leader's host (" + names(hosts) + ")")
                    + " was "
                    + Units.percentAbove(median(hosts, HostRun::busyPct), Evidence.CPU_LIMIT_PCT));
  }

  private static boolean isBusy(HostRun host) {
    return host.busyPct() > Evidence.CPU_LIMIT_PCT && !host.run().sharedGeneratorsHost();
  }

  private static double median(List<HostRun> hosts, ToDoubleFunction<HostRun> value) {
    return Causes.median(hosts.stream().map(value::applyAsDouble).toList());
  }

  private static String names(List<HostRun> hosts) {
    return hosts.stream().map(HostRun::host).distinct().sorted().collect(Collectors.joining(", "));
  }
}
