package org.etcdbench.core.load.coordination;

import com.google.common.math.IntMath;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.StorageClient;
import org.etcdbench.core.driver.calls.CallSequence;
import org.etcdbench.core.driver.calls.RetryingDriver;
import org.etcdbench.core.driver.calls.StmCalls;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Adds STM transactions to the lean driver, and counts their retries. */
final class StmDriver implements Driver, RetryingDriver {
  /** The default of the Go client's sessions. */
  private static final Duration SESSION_TTL = Duration.ofSeconds(60);

  private final Driver driver;
  private final @Nullable CoordinatedDriver sessions;
  private final Stm stm;
  private final String lockName;
  private final int clientsPerConnection;
  private final LongAdder transactions = new LongAdder();
  private final LongAdder retries = new LongAdder();
  private volatile boolean stopped;

  StmDriver(Driver driver, Scenario scenario, String keyPrefix, Time time) {
    this.driver = driver;
    this.stm = scenario.stm().orElseThrow();
    this.sessions = stm.locks() ? new CoordinatedDriver(driver, SESSION_TTL, true, time) : null;
    this.lockName = keyPrefix + "stmlock";
    this.clientsPerConnection =
        IntMath.divide(scenario.clients().orElse(1), scenario.load().conns(), RoundingMode.CEILING);
  }

  @Override
  public Connection connect(Endpoint endpoint) {
    Connection connection = driver.connect(endpoint);
    return new StmConnection(
        connection,
        sessions == null ? null : sessions.wrap(connection),
        clientsPerConnection,
        this);
  }

  @Override
  public StorageClient storage(Endpoint endpoint) {
    return driver.storage(endpoint);
  }

  StmCalls callsOver(CallSequence.Sender sender) {
    return new StmCalls(sender, stm, lockName, this::admitRetry);
  }

  void countTransaction() {
    transactions.increment();
  }

  /** Returns whether a transaction may start again after a conflict, and counts that. */
  private boolean admitRetry() {
    if (stopped) {
      return false;
    }
    retries.increment();
    return true;
  }

  @Override
  public void stopRetrying() {
    stopped = true;
  }

  @Override
  public long transactions() {
    return transactions.sum();
  }

  @Override
  public long retries() {
    return retries.sum();
  }

  @Override
  public void resetCounts() {
    transactions.reset();
    retries.reset();
  }

  @Override
  public void close() {
    (sessions == null ? driver : sessions).close();
  }
}
