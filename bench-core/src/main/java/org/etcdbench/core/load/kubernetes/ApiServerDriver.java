package org.etcdbench.core.load.kubernetes;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.StorageClient;
import org.etcdbench.core.driver.WatchConnection;
import org.etcdbench.core.driver.WatchListener;
import org.etcdbench.core.driver.WatchedKeys;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Keys;
import org.etcdbench.core.workload.Workload;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes another driver's connections behave like those of Kubernetes API servers. */
public final class ApiServerDriver implements Driver {
  private static final Logger log = LoggerFactory.getLogger(ApiServerDriver.class);

  /** Cannot collide with a key set name in a profile. */
  private static final String OWN_KEYS = "_api-servers/";

  private static final Duration REVOCATION = Duration.ofSeconds(3);

  private final Driver driver;
  private final Scenario scenario;
  private final ApiServers servers;
  private final List<Resource> resources;
  private final String prefix;
  private final Time time;
  private final Revisions revisions = new Revisions();
  private final List<EventLeases> leases;
  private final List<StorageClient> clients = new ArrayList<>();
  private @Nullable CompletableFuture<Void> loaded;
  private @Nullable Background background;
  private volatile long connectedRevision;

  /** Wraps a driver and takes ownership of it. The scenario must have API servers. */
  public ApiServerDriver(Driver driver, Scenario scenario, Workload workload, Time time) {
    this.driver = driver;
    this.scenario = scenario;
    this.servers = scenario.apiServers().orElseThrow();
    this.resources = Resource.of(workload);
    this.prefix = workload.keys().prefix() + OWN_KEYS;
    this.time = time;
    this.leases = Stream.generate(() -> new EventLeases(time)).limit(servers.count()).toList();
  }

  @Override
  public Connection connect(Endpoint endpoint) {
    StorageClient client = driver.storage(endpoint);
    clients.add(client);
    if (loaded == null) {
      loaded =
          CompletableFuture.allOf(
              resources.stream()
                  .filter(Resource::compared)
                  .map(resource -> client.revisions(resource.prefix(), revisions::note))
                  .toArray(CompletableFuture<?>[]::new));
    }
    return new StorageConnection(
        driver.connect(endpoint),
        client,
        revisions,
        leases.get(clients.size() % leases.size()),
        CompletableFuture.allOf(
            loaded,
            client
                .get(prefix.getBytes(StandardCharsets.UTF_8))
                .thenAccept(now -> connectedRevision = now)));
  }

  @Override
  public WatchConnection watch(
      Endpoint endpoint, WatchedKeys keys, int watchers, WatchListener listener) {
    return driver.watch(endpoint, keys, watchers, listener);
  }

  /** The prefixes whose changes the load's own watchers must receive. */
  public List<Keys> watchedKeys() {
    return resources.stream()
        .filter(one -> one.cached() && one.changes())
        .map(one -> one.keys().keys())
        .toList();
  }

  /** Starts the background requests. The servers connect to these members in turn. */
  public void startBackground(List<Endpoint> members, boolean mayCompact) {
    revisions.resetCounts();
    List<ApiServer> all = new ArrayList<>();
    for (int i = 0; i < servers.count(); i++) {
      Endpoint member = members.get(i % members.size());
      all.add(
          new ApiServer(
              i + 1,
              driver.storage(member),
              driver.connect(member),
              resources,
              prefix,
              scenario.watchers() > 0));
    }
    background = new Background(all, servers.housekeeping() == null, mayCompact, time);
    background.start(connectedRevision);
  }

  /** Triggers the housekeeping or relist that is configured for the named phase. */
  public void phaseStarts(String name) {
    Background running = Objects.requireNonNull(background, "the background was not started");
    if (name.equals(servers.housekeeping())) {
      running.housekeep();
    } else if (name.equals(scenario.watched().orElseThrow().rewatch())) {
      running.listAll();
    }
  }

  /** Findings on the servers' background work and its failures. */
  public List<Finding> findings() {
    List<String> parts = new ArrayList<>(background == null ? List.of() : background.report());
    if (revisions.conflicts() > 0) {
      parts.add(
          String.format(
              Locale.ROOT,
              "%,d conflicts occurred in %,d writes, and their retries count as latency",
              revisions.conflicts(),
              revisions.writes()));
    }
    List<Finding> findings = new ArrayList<>();
    if (!parts.isEmpty()) {
      findings.add(new Finding(Finding.Code.API_SERVERS, String.join("; ", parts)));
    }
    Optional.ofNullable(background)
        .flatMap(Background::failure)
        .ifPresent(why -> findings.add(new Finding(Finding.Code.API_SERVER_FAILED, why)));
    return findings;
  }

  @Override
  public void close() {
    if (background != null) {
      background.close();
    }
    revokeLeases();
    clients.forEach(StorageClient::close);
    driver.close();
  }

  /** Revokes the event leases, whose keys would otherwise expire during the next test. */
  private void revokeLeases() {
    CompletableFuture<?>[] revoked =
        leases.stream()
            .flatMap(ofServer -> ofServer.live().stream())
            .map(lease -> clients.get(clients.size() - 1).revoke(lease))
            .toArray(CompletableFuture<?>[]::new);
    try {
      CompletableFuture.allOf(revoked).get(REVOCATION.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      log.debug("some event leases have expired, or will expire by themselves", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
