package org.etcdbench.core.observe.probe;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.driver.LoadTls;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.workload.Request;

/**
 * Reads a key about five times a second from the members in turn, on its own thread and
 * connections. The reads are linearizable, so they wait for the leader, a quorum and pending
 * applies, like other clients' requests. Writes nothing.
 */
public final class LatencyProbe implements AutoCloseable {
  /**
   * With a round period, all reads would meet the same phase of a fixed rate, or of etcd's commits
   * every 100 ms.
   */
  private static final Duration PERIOD = Duration.ofMillis(207);

  /** Matches the timeout of etcd's own clients. A pending probe counts as slow much earlier. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** A member is named if it had several slow reads, and this share of the worst member's. */
  private static final double NAMED_SHARE = 0.25;

  private final List<LatencyLimit> limits;
  private final Duration period;
  private final Time time;
  private final Consumer<String> exceeded;
  private final Request request;
  private final Driver driver;
  private final List<Connection> connections;
  private final RecentProbes recent = new RecentProbes();
  private final Queue<Probe> all = new ConcurrentLinkedQueue<>();
  private final Thread thread;

  private LatencyProbe(
      Cluster cluster,
      List<Endpoint> members,
      Duration period,
      List<LatencyLimit> limits,
      Time time,
      Consumer<String> exceeded) {
    this.limits = List.copyOf(limits);
    this.period = period;
    this.time = time;
    this.exceeded = exceeded;
    this.request = Request.linearizableRange(cluster.probeKey().getBytes(StandardCharsets.UTF_8));
    this.driver =
        Drivers.open(
            DriverKind.LEAN,
            new DriverSettings(
                TIMEOUT,
                cluster.access(),
                cluster.tokens(),
                cluster.probeKey(),
                LoadTls.of(cluster).provider()));
    this.connections = members.stream().map(driver::connect).toList();
    this.thread = new Thread(this::run, "latency-probe");
    thread.setDaemon(true);
  }

  /** Starts probing only the given members. */
  public static LatencyProbe start(
      Cluster cluster,
      List<Endpoint> members,
      List<LatencyLimit> limits,
      Time time,
      Consumer<String> exceeded) {
    return new LatencyProbe(cluster, members, PERIOD, limits, time, exceeded).started();
  }

  /** Starts reading from each of these members about five times a second, without a limit. */
  public static LatencyProbe startOnEach(Cluster cluster, List<Endpoint> members, Time time) {
    return new LatencyProbe(
            cluster, members, PERIOD.dividedBy(members.size()), List.of(), time, violation -> {})
        .started();
  }

  private LatencyProbe started() {
    thread.start();
    return this;
  }

  private void run() {
    try {
      long dueNs = time.nanoTime();
      for (int turn = 0; !reportViolation(); turn++) {
        send(connections.get(turn % connections.size()));
        dueNs += period.toNanos();
        time.sleepUntil(dueNs);
        // Skip the probes that were missed while this process was paused.
        dueNs = time.nanoTime() - dueNs > period.toNanos() ? time.nanoTime() : dueNs;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sends a probe if the member is connected. Lost members are detected elsewhere. */
  private void send(Connection connection) {
    CompletableFuture<Void> ready = connection.ready().toCompletableFuture();
    if (ready.isDone() && !ready.isCompletedExceptionally()) {
      Probe probe = new Probe(connection.endpoint().member(), time);
      recent.add(probe);
      all.add(probe);
      connection.loop().execute(() -> connection.submit(request, probe));
    }
  }

  /** The number of reads sent so far. Thread-safe. */
  public int sent() {
    return all.size();
  }

  /** Summarizes probe latency in a sentence; empty before the first probe. Thread-safe. */
  public Optional<String> waited() {
    return waited(sentNs -> true);
  }

  /** Summarizes only the probes whose send time, as a clock reading, is selected. Thread-safe. */
  public Optional<String> waited(LongPredicate selected) {
    return latency(selected)
        .map(
            reads ->
                String.format(
                    Locale.ROOT,
                    "probe latency under load: mean %.1f ms, max %.1f ms (%s)",
                    reads.meanNs() / NS_PER_MS,
                    reads.maxNs() / NS_PER_MS,
                    Units.count(reads.count(), "read")));
  }

  /**
   * The latency of the probes whose send time is selected; empty if there are none. A pending probe
   * counts with its time so far, and one that a member refused does not count. Thread-safe.
   */
  public Optional<Latency> latency(LongPredicate selected) {
    return Probe.latency(sentAt(selected), time.nanoTime());
  }

  /**
   * Whether every member has a selected probe, and all of them have ended within the limit.
   * Thread-safe.
   */
  public boolean answeredWithin(long limitNs, LongPredicate selected) {
    return Probe.answeredWithin(sentAt(selected), connections.size(), limitNs, time.nanoTime());
  }

  /** Like {@link #latency}, for each member that has one. Thread-safe. */
  public Map<String, MemberLatency> latencyByMember(LongPredicate selected) {
    return Probe.latencyByMember(sentAt(selected), time.nanoTime());
  }

  /** The members whose reads so far exceed a limit, by name; empty if it is kept. Thread-safe. */
  public List<String> membersExceeding(LatencyLimit limit) {
    long nowNs = time.nanoTime();
    List<Probe> probes = List.copyOf(all);
    Map<String, Long> slow =
        RecentProbes.exceeding(limit, probes, nowNs).stream()
            .collect(Collectors.groupingBy(Probe::member, Collectors.counting()));
    long most = slow.values().stream().max(Long::compare).orElse(0L);
    double least = Math.min((double) most, Math.max(2, NAMED_SHARE * most));
    return slow.entrySet().stream()
        .filter(member -> member.getValue() >= least)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /**
   * Each latency that {@link #latency} counts, by the clock reading when it was sent. Thread-safe.
   */
  public Map<Long, Long> latenciesNs() {
    long nowNs = time.nanoTime();
    return all.stream()
        .filter(probe -> !probe.refused())
        .collect(Collectors.toMap(Probe::sentNs, probe -> probe.tookNs(nowNs), Math::max));
  }

  private List<Probe> sentAt(LongPredicate selected) {
    return all.stream().filter(probe -> selected.test(probe.sentNs())).toList();
  }

  /** Reports the first exceeded limit, and returns whether there was one. */
  private boolean reportViolation() {
    long nowNs = time.nanoTime();
    Optional<String> first =
        limits.stream().flatMap(limit -> recent.violation(limit, nowNs).stream()).findFirst();
    first.ifPresent(exceeded);
    return first.isPresent();
  }

  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    connections.forEach(Connection::close);
    driver.close();
  }
}
