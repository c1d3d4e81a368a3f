package org.etcdbench.core.run.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;

/** The connections of a run, all established before any load. */
public final class Connections implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  static final Connections NONE = new Connections(List.of(), List.of());

  private final List<Endpoint> pinned;
  private final List<Connection> all;

  private Connections(List<Endpoint> pinned, List<Connection> all) {
    this.pinned = pinned;
    this.all = all;
  }

  public static Connections open(Driver driver, List<Endpoint> pinned)
      throws ClusterException, InterruptedException {
    Connections connections = new Connections(List.copyOf(pinned), new ArrayList<>());
    boolean ready = false;
    try {
      pinned.forEach(endpoint -> connections.all.add(driver.connect(endpoint)));
      connections.awaitReady();
      ready = true;
      return connections;
    } finally {
      if (!ready) {
        connections.close();
      }
    }
  }

  private void awaitReady() throws ClusterException, InterruptedException {
    CompletableFuture<?>[] ready =
        all.stream()
            .map(connection -> connection.ready().toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    await(CompletableFuture.allOf(ready), all.size() + " connections");
  }

  /** Waits for connections or watches to be established, with a descriptive failure. */
  static void await(CompletableFuture<?> ready, String what)
      throws ClusterException, InterruptedException {
    try {
      ready.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new ClusterException(String.valueOf(cause.getMessage()), e);
    } catch (TimeoutException e) {
      throw new ClusterException(
          what + " were not established within " + LIMIT.toSeconds() + " s", e);
    }
  }

  List<Endpoint> pinned() {
    return pinned;
  }

  public List<Connection> all() {
    return Collections.unmodifiableList(all);
  }

  @Override
  public void close() {
    all.forEach(Connection::close);
  }
}
