package org.etcdbench.core.run.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.run.load.ReceivedRequests;
import org.etcdbench.core.time.Time;

/**
 * Counts the requests that the members receive for custom code. Requests that no call waits for can
 * arrive long after the load has ended, so the run's own metrics would miss them.
 */
final class ReceivedRequestCounter {
  /** The gRPC methods for keys, watches, leases, locks and elections. */
  static final Set<String> METHODS =
      Set.of(
          "Range",
          "Put",
          "DeleteRange",
          "Txn",
          "Watch",
          "LeaseGrant",
          "LeaseRevoke",
          "LeaseKeepAlive",
          "LeaseTimeToLive",
          "LeaseLeases",
          "Lock",
          "Unlock",
          "Campaign",
          "Proclaim",
          "Leader",
          "Observe",
          "Resign");

  /** Unlike the counter of started calls, this one includes each request on a stream. */
  private static final List<String> COUNTERS =
      METHODS.stream()
          .map(method -> EtcdMetric.GRPC_RECEIVED.key(Map.of("grpc_method", method)))
          .toList();

  private static final Duration SAMPLE = Duration.ofMillis(250);

  /** Other clients' rate comes from one short sample, so it may be this many times as high. */
  private static final int OTHERS_MARGIN = 2;

  /** A client may still be connecting, or collecting garbage. */
  private static final Duration QUIET = Duration.ofSeconds(1);

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

  /** On an existing cluster, a run renews its own lease less often than this. */
  private static final Duration RENEWAL = Duration.ofSeconds(5);

  private final Supplier<Optional<List<MemberMetrics>>> scrape;
  private final IntSupplier probeReads;
  private final boolean existing;
  private final Time time;

  private Optional<Double> othersPerNs = Optional.empty();
  private Optional<Reading> first = Optional.empty();
  private long callsBefore;

  /**
   * The members' counters at one moment. A probe's read can arrive during the scrape, so the probe
   * is counted on both sides of it.
   */
  private record Reading(long atNs, long requests, int members, int probesBefore, int probesAfter) {

    long requestsSince(Reading earlier) {
      return Math.max(0, requests - earlier.requests - (probesAfter - earlier.probesBefore));
    }
  }

  /**
   * Creates a counter.
   *
   * @param scrape gives the members' metrics since its first call; empty unless it has them all
   * @param probeReads the number of reads that the probe has sent so far
   * @param existing whether the members are measured as an existing cluster
   */
  ReceivedRequestCounter(
      Supplier<Optional<List<MemberMetrics>>> scrape,
      IntSupplier probeReads,
      boolean existing,
      Time time) {
    this.scrape = scrape;
    this.probeReads = probeReads;
    this.existing = existing;
    this.time = time;
  }

  /** Measures the rate of other clients, such as a thread of the set-up. Call before any load. */
  void sampleOthers() throws InterruptedException {
    Optional<Reading> before = read();
    if (before.isPresent()) {
      time.sleep(SAMPLE);
      Reading from = before.get();
      othersPerNs = read().map(to -> (double) to.requestsSince(from) / (to.atNs() - from.atNs()));
    }
  }

  /** Starts counting, unless already started. Call while no load is running. */
  void begin(long calls) {
    if (first.isEmpty() && othersPerNs.isPresent()) {
      first = read();
      callsBefore = calls;
    }
  }

  /**
   * Waits until the code's requests have arrived, or are enough for half of its calls.
   *
   * @return empty if the members' counters are unknown, or the thread is interrupted
   */
  Optional<ReceivedRequests> await(long calls) {
    long endedNs = time.nanoTime();
    long grewNs = endedNs;
    long most = 0;
    try {
      while (true) {
        long nowNs = time.nanoTime();
        Optional<ReceivedRequests> received = received(calls - callsBefore);
        if (received.isEmpty() || received.get().forHalfOfCalls()) {
          return received;
        }
        if (received.get().ofCode() > most) {
          most = received.get().ofCode();
          grewNs = nowNs;
        }
        if (nowNs - grewNs >= QUIET.toNanos() || nowNs - endedNs >= LONGEST_WAIT.toNanos()) {
          return received;
        }
        time.sleep(SAMPLE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private Optional<ReceivedRequests> received(long calls) {
    return first.flatMap(from -> read().map(to -> between(from, to, calls)));
  }

  private ReceivedRequests between(Reading from, Reading to, long calls) {
    long elapsedNs = to.atNs() - from.atNs();
    // each member can have had a probe's read on its way at the first scrape
    long own = existing ? to.members() + 1 + elapsedNs / RENEWAL.toNanos() : 0;
    return new ReceivedRequests(
        calls,
        Math.max(0, to.requestsSince(from) - own),
        Math.round(OTHERS_MARGIN * othersPerNs.orElseThrow() * elapsedNs));
  }

  /** Empty unless the counters of every member are known. */
  private Optional<Reading> read() {
    int probesBefore = probeReads.getAsInt();
    List<MemberMetrics> members = scrape.get().orElse(List.of());
    if (members.isEmpty() || members.stream().anyMatch(MemberMetrics::restarted)) {
      return Optional.empty();
    }
    double requests =
        members.stream()
            .flatMap(member -> COUNTERS.stream().flatMap(key -> member.counter(key).stream()))
            .mapToDouble(MetricReading.Counter::increase)
            .sum();
    return Optional.of(
        new Reading(
            time.nanoTime(),
            Math.round(requests),
            members.size(),
            probesBefore,
            probeReads.getAsInt()));
  }
}
