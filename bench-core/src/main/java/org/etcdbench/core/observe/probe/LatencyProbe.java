package org.etcdbench.core.observe.probe;

import static org.etcdbench.core.internal.Units.NS_PER_MS;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSettings;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Request;

/**
 * Reads a key five times a second, from each member in turn, over connections of its own and from a
 * thread of its own. The reads are linearizable: they wait for the leader, for a majority, and
 * until the member has applied what was committed before them, as the requests of other clients do.
 * They write nothing.
 */
public final class LatencyProbe implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(200);

  /** As long as etcd's own clients wait for an answer; an overdue one counts long before. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final List<LatencyLimit> limits;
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
      List<LatencyLimit> limits,
      Time time,
      Consumer<String> exceeded) {
    this.limits = List.copyOf(limits);
    this.time = time;
    this.exceeded = exceeded;
    this.request =
        Request.linearizableRange((cluster.keyPrefix() + "probe").getBytes(StandardCharsets.UTF_8));
    this.driver =
        Drivers.open(
            DriverKind.LEAN, new DriverSettings(TIMEOUT, cluster.access(), cluster.tokens()));
    this.connections = members.stream().map(driver::connect).toList();
    this.thread = new Thread(this::run, "latency-probe");
    thread.setDaemon(true);
  }

  /**
   * Starts to ask.
   *
   * @param exceeded is told at most once, as a sentence, that a limit was exceeded; from another
   *     thread
   */
  public static LatencyProbe start(
      Cluster cluster, List<LatencyLimit> limits, Time time, Consumer<String> exceeded) {
    return start(cluster, cluster.endpoints(), limits, time, exceeded);
  }

  /** The same for some of the cluster's members. */
  public static LatencyProbe start(
      Cluster cluster,
      List<Endpoint> members,
      List<LatencyLimit> limits,
      Time time,
      Consumer<String> exceeded) {
    LatencyProbe probe = new LatencyProbe(cluster, members, limits, time, exceeded);
    probe.thread.start();
    return probe;
  }

  private void run() {
    try {
      long dueNs = time.nanoTime();
      for (int turn = 0; !tell(); turn++) {
        ask(connections.get(turn % connections.size()));
        dueNs += PERIOD.toNanos();
        time.sleepUntil(dueNs);
        // what a pause of this program left out is not made up for
        dueNs = time.nanoTime() - dueNs > PERIOD.toNanos() ? time.nanoTime() : dueNs;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A member that cannot be reached is not asked: that it is lost is for others to tell. */
  private void ask(Connection connection) {
    CompletableFuture<Void> ready = connection.ready().toCompletableFuture();
    if (ready.isDone() && !ready.isCompletedExceptionally()) {
      Probe probe = new Probe(connection.endpoint().member(), time);
      recent.add(probe);
      all.add(probe);
      connection.loop().execute(() -> connection.submit(request, probe));
    }
  }

  /** How many reads it has sent so far; may be called by any thread. */
  public int sent() {
    return all.size();
  }

  /**
   * How long other clients have waited so far, as a sentence; empty while nobody was asked. May be
   * called by any thread.
   */
  public Optional<String> waited() {
    long nowNs = time.nanoTime();
    long[] tookNs = all.stream().mapToLong(probe -> probe.tookNs(nowNs)).sorted().toArray();
    return tookNs.length == 0
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "probe latency under load: median %.1f ms, max %.1f ms (%d %s)",
                tookNs[(tookNs.length - 1) / 2] / NS_PER_MS,
                tookNs[tookNs.length - 1] / NS_PER_MS,
                tookNs.length,
                tookNs.length == 1 ? "read" : "reads"));
  }

  /** Returns whether there was anything to tell. */
  private boolean tell() {
    long nowNs = time.nanoTime();
    Optional<String> first =
        limits.stream().flatMap(limit -> recent.beyond(limit, nowNs).stream()).findFirst();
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
