package org.etcdbench.core.run.load;

import com.google.common.math.IntMath;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.driver.calls.StreamLimited;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;

/**
 * Refuses a load whose waiters would take all streams of a connection. Each client that waits for a
 * lock holds a stream, so the holder could then neither release the lock nor renew a lease.
 */
final class LockWaiters {
  private LockWaiters() {}

  /**
   * Asks each member for its limit if the load has waiters.
   *
   * @param pinned the member of each connection
   */
  static void requireRoom(Scenario scenario, List<Endpoint> pinned, Cluster cluster)
      throws ClusterException, InterruptedException {
    if (waiters(scenario, 0) == 0) {
      return;
    }
    // Only the lean driver sees the limit, whichever driver sends the load.
    try (Driver lean =
            Drivers.open(
                DriverKind.LEAN, ScenarioDrivers.settings(scenario, cluster, TlsProvider.JDK));
        Connections members = Connections.open(lean, pinned.stream().distinct().toList())) {
      for (Connection member : members.all()) {
        OptionalInt limit = ((StreamLimited) member).streamLimit();
        Optional<String> refusal =
            limit.isEmpty()
                ? Optional.empty()
                : refusal(scenario, pinned.indexOf(member.endpoint()), limit.getAsInt());
        if (refusal.isPresent()) {
          throw new ClusterException(member.endpoint().member() + " " + refusal.get());
        }
      }
    }
  }

  /**
   * Says what the member of a connection does not allow, and the remedy; empty if the load fits.
   *
   * @param connection the index of the connection; earlier ones have the most clients
   */
  static Optional<String> refusal(Scenario scenario, int connection, int streamLimit) {
    int waiters = waiters(scenario, connection);
    int renewalStreams = keepsRenewalStream(scenario) ? 1 : 0;
    if (waiters == 0 || waiters + renewalStreams < streamLimit) {
      return Optional.empty();
    }
    // One spare stream is enough for any operation, driver and length.
    int clientsEach = Math.max(1, streamLimit - 1);
    int clients = scenario.clients().orElseThrow();
    return Optional.of(
        "allows at most "
            + streamLimit
            + " concurrent streams per connection, but "
            + waiters
            + " clients on one connection would each hold a stream while they wait for a lock"
            + (renewalStreams > 0 ? ", and lease renewals hold one more" : "")
            + ", which leaves none for the lock's holder; use at least "
            + IntMath.divide(clients, clientsEach, RoundingMode.CEILING)
            + " connections for "
            + clients
            + " clients, or at most "
            + clientsEach
            + " clients per connection");
  }

  /**
   * The fewest clients of a connection that wait at once and block a holder. An open load counts as
   * none, because its waiters depend on the latency.
   */
  private static int waiters(Scenario scenario, int connection) {
    int conns = scenario.load().conns();
    int clients = (activeClients(scenario) + conns - 1 - connection) / conns;
    if (scenario.stm().filter(Stm::locks).isPresent()) {
      return Math.max(0, clients - 1);
    }
    if (!scenario.operation().takesTurns()) {
      return 0;
    }
    if (scenario.operation().waitsForLeases()) {
      // A dead holder releases nothing, but jetcd needs a new stream for each of its renewals.
      return scenario.driver() == DriverKind.JETCD ? clients : 0;
    }
    return (int) Math.max(0, clients - scenario.data().keySpace());
  }

  /** Clients beyond an exact total send nothing. */
  private static int activeClients(Scenario scenario) {
    int clients = scenario.clients().orElse(0);
    return scenario.warmup().count() == 0
            && scenario.measurement().length() instanceof IterationLength.Requests total
            && total.exact()
        ? (int) Math.min(clients, total.count())
        : clients;
  }

  /**
   * Whether the stream for lease renewals is certain to open on the waiters' connection. That takes
   * at most half of the TTL. STM transactions renew over a connection of their own.
   */
  private static boolean keepsRenewalStream(Scenario scenario) {
    Duration planned = time(scenario.warmup()).plus(time(scenario.measurement()));
    return scenario.driver() == DriverKind.LEAN
        && scenario.operation().takesTurns()
        && planned.compareTo(scenario.leases().orElseThrow().dividedBy(2)) > 0;
  }

  /** The least time that these iterations take. */
  private static Duration time(Iterations iterations) {
    if (iterations.length() instanceof IterationLength.Time each) {
      return each.duration().multipliedBy(iterations.count());
    }
    return iterations.length() instanceof IterationLength.Steady each
        ? each.window().multipliedBy(iterations.count())
        : Duration.ZERO;
  }
}
