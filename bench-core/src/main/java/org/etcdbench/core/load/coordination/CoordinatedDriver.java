package org.etcdbench.core.load.coordination;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.StorageClient;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/**
 * Adds lease, lock and election operations to another driver. Keeps the clients' leases alive and
 * revokes them on close.
 */
public final class CoordinatedDriver implements Driver {
  /** Renewal checks per TTL. As in etcd's clients, a lease is renewed after a third of its TTL. */
  private static final int CHECKS_PER_TTL = 6;

  private final Driver driver;
  private final CoordinationContext context;
  private final List<CoordinatedConnection> connections = new CopyOnWriteArrayList<>();
  private final Thread keeper = new Thread(this::renewLeases, "lease-keeper");

  /**
   * Wraps a driver and takes ownership of it.
   *
   * @param ttl the lease TTL, in whole seconds
   * @param membersGoOn whether the cluster outlives the load, so that leases must be revoked
   */
  public CoordinatedDriver(Driver driver, Duration ttl, boolean membersGoOn, Time time) {
    this.driver = driver;
    this.context = new CoordinationContext(ttl, membersGoOn, new BrokenPromises(), time);
    keeper.setDaemon(true);
    keeper.start();
  }

  /**
   * Adds a scenario's STM transactions to the lean driver, and takes ownership of that.
   *
   * @param keyPrefix precedes the name of the lock
   */
  public static Driver forStm(Driver lean, Scenario scenario, String keyPrefix, Time time) {
    return new StmDriver(lean, scenario, keyPrefix, time);
  }

  private void renewLeases() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        context.time().sleep(context.ttl().dividedBy(CHECKS_PER_TTL));
        long thirdNs = context.ttl().toNanos() / 3;
        connections.forEach(connection -> connection.leasePool().renew(thirdNs));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public Optional<String> brokenPromises() {
    return context.broken().sentence();
  }

  @Override
  public Connection connect(Endpoint endpoint) {
    return wrap(driver.connect(endpoint));
  }

  /** Takes ownership of a connection of the wrapped driver. */
  CoordinatedConnection wrap(Connection plain) {
    CoordinatedConnection connection = new CoordinatedConnection(plain, context);
    connections.add(connection);
    return connection;
  }

  @Override
  public StorageClient storage(Endpoint endpoint) {
    return driver.storage(endpoint);
  }

  @Override
  public void close() {
    keeper.interrupt();
    driver.close();
  }
}
