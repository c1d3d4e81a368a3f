package org.etcdbench.cluster.existing;

import java.time.Duration;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.Leases;
import org.etcdbench.core.time.Time;

/**
 * A lease that marks a run as active, so that other runs leave its keys alone. It expires if the
 * run is killed.
 */
final class RunLease implements AutoCloseable {
  /** A killed or suspended run counts as finished after this time. */
  static final Duration TTL = Duration.ofSeconds(60);

  private static final Duration PERIOD = TTL.dividedBy(4);

  private final Leases leases;
  private final long id;
  private final Time time;
  private final Thread thread = new Thread(this::keepAlive, "run-lease");

  private RunLease(Leases leases, long id, Time time) {
    this.leases = leases;
    this.id = id;
    this.time = time;
    thread.setDaemon(true);
  }

  /** Acquires the run's lease and renews it until closed. */
  static RunLease take(Leases leases, RunPrefix prefix, Time time) throws ClusterException {
    leases.hold(prefix.leaseId(), TTL);
    RunLease lease = new RunLease(leases, prefix.leaseId(), time);
    lease.thread.start();
    return lease;
  }

  private void keepAlive() {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        time.sleep(PERIOD);
        leases.hold(id, TTL);
      } catch (InterruptedException e) {
        return;
      } catch (ClusterException e) {
        // retry in the next period; the TTL spans several periods
      }
    }
  }

  /** Revokes the lease on a best-effort basis. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join();
      leases.release(id);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ClusterException e) {
      // the lease will expire anyway
    }
  }
}
