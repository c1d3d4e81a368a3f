package org.etcdbench.api;

import io.etcd.jetcd.ClientBuilder;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.existing.ExistingSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.driver.JetcdClients;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.runner.OwnClusters;
import org.etcdbench.runner.Runner;

/** A managed cluster that runs until it is closed or the process exits. */
public final class Members implements AutoCloseable {
  private final ClusterProvider provider;
  private final Cluster cluster;
  private final List<Result> unread = new CopyOnWriteArrayList<>();

  Members(Runner runner, int size) throws ClusterException, IOException, InterruptedException {
    this.provider = runner.openClusters(new LogListener());
    MemberSetup setup;
    try {
      setup = runner.memberSetup(provider, new LogListener());
      this.cluster = provider.open(size, "members");
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      provider.close();
      throw e;
    }
    OwnClusters.started(endpoints(), setup);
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
   * Creates a benchmark on these members. They have no other clients, so the load needs no consent,
   * and is never stopped to protect other clients. Their data is compared by hashes up to 256 MiB.
   */
  public Bench bench() {
    return new Bench(Placement.of(endpoints(), Optional.of(cluster.access())))
        .hashUpTo(ExistingSettings.MODERATE_HASH_BYTES)
        .set("stop-if", "never")
        .afterRun(this::remember);
  }

  private void remember(Result result) {
    unread.add(result);
    unread.removeIf(one -> !one.hasUnreadTargets());
  }

  /**
   * Returns the results of {@link Bench#run} on {@link #bench} that have targets, and on which
   * neither {@link Result#targets} nor {@link Result#assertTargets} has been called, oldest first.
   * The JUnit extension asserts their targets after each test.
   */
  public List<Result> resultsWithUnreadTargets() {
    return unread.stream().filter(Result::hasUnreadTargets).toList();
  }

  /** Stops the members and deletes their data. */
  @Override
  public void close() {
    OwnClusters.stopped(endpoints());
    try (provider) {
      cluster.close();
    } catch (ClusterException e) {
      throw new BenchException(String.valueOf(e.getMessage()), e);
    }
  }
}
