package org.etcdbench.core.driver;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.workload.Request;

/** A base class for decorators that forwards every method to another connection. */
public abstract class ForwardingConnection implements Connection {
  private final Connection connection;

  protected ForwardingConnection(Connection connection) {
    this.connection = connection;
  }

  @Override
  public Endpoint endpoint() {
    return connection.endpoint();
  }

  @Override
  public CompletionStage<Void> ready() {
    return connection.ready();
  }

  @Override
  public Executor loop() {
    return connection.loop();
  }

  @Override
  public Optional<Thread> ioThread() {
    return connection.ioThread();
  }

  @Override
  public Set<Thread> ioThreads() {
    return connection.ioThreads();
  }

  @Override
  public void submit(Request request, Completion completion) {
    connection.submit(request, completion);
  }

  @Override
  public OptionalInt reachedStreamLimit() {
    return connection.reachedStreamLimit();
  }

  @Override
  public Coordinator coordinator() {
    return connection.coordinator();
  }

  @Override
  public void close() {
    connection.close();
  }
}
