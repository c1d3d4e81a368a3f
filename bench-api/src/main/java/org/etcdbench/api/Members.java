package org.etcdbench.api;

import io.etcd.jetcd.ClientBuilder;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.driver.internal.JetcdClients;

/** A managed cluster that runs until it is closed or the process exits. */
public final class Members implements AutoCloseable {
  private final ClusterProvider provider;
  private final Cluster cluster;

  Members(ClusterProvider provider, int size) throws ClusterException, InterruptedException {
    this.provider = provider;
    try {
      this.cluster = provider.open(size, "members");
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      provider.close();
      throw e;
    }
  }

  /** Returns the client URLs. */
  public List<URI> endpoints() {
    return cluster.endpoints().stream().map(Endpoint::uri).toList();
  }

  /** Returns the credentials that a client needs. Members on hosts use mutual TLS by default. */
  public Access access() {
    return cluster.access();
  }

  /**
   * Returns a jetcd builder that has the {@link #endpoints} and the {@link #access}.
   *
   * @throws BenchException if jetcd's client does not work with the project's other libraries
   */
  public ClientBuilder clientBuilder() {
    return BenchException.unchecked(
        () -> {
          LibraryCheck.requireJetcd();
          return JetcdClients.builder(endpoints(), access());
        });
  }

  /**
   * Creates a benchmark on these members. They have no other clients, so the load is never stopped
   * to protect other clients.
   */
  public Bench bench() {
    return new Bench(Placement.of(endpoints(), Optional.of(cluster.access())))
        .set("stop-if", "never");
  }

  /** Stops the members and deletes their data. */
  @Override
  public void close() {
    try (provider) {
      cluster.close();
    } catch (ClusterException e) {
      throw new BenchException(String.valueOf(e.getMessage()), e);
    }
  }
}
