package org.etcdbench.core.load.kubernetes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.StorageClient;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Outcome;

/**
 * The background requests of one API server, as kube-apiserver 1.34 sends them. Used by one thread
 * at a time. A failed request is simply sent again at its next turn.
 */
// no result is needed, and each request has a deadline
@SuppressWarnings("FutureReturnValueIgnored")
final class ApiServer implements AutoCloseable {
  /** Each cached resource is polled every minute, with 10% jitter on average. */
  private static final int POLL_SECONDS = 66;

  private static final int ENDPOINT_SECONDS = 10;
  private static final Duration ENDPOINT_TTL = Duration.ofSeconds(15);
  private static final int ENDPOINT_BYTES = 130;
  private static final int IDENTITY_BYTES = 550;
  private static final int COUNT_SECONDS = 30;

  private final StorageClient client;
  private final Connection lists;
  private final List<Resource> resources;
  private final String prefix;
  private final byte[] endpointKey;
  private final byte[] identityKey;
  private final Revisions own = new Revisions();
  private final List<String> unchanging;
  private final List<StorageClient.Watch> watches;
  private final AtomicLong revision = new AtomicLong();
  private long polls;

  /**
   * Creates the server and opens its watches.
   *
   * @param prefix the prefix for keys outside the load's resources
   * @param timed whether the load's own watchers receive the changes
   */
  ApiServer(
      int number,
      StorageClient client,
      Connection lists,
      List<Resource> resources,
      String prefix,
      boolean timed) {
    this.client = client;
    this.lists = lists;
    this.resources = resources;
    this.prefix = prefix;
    this.endpointKey = (prefix + "endpoints/" + number).getBytes(StandardCharsets.UTF_8);
    this.identityKey = (prefix + "identities/" + number).getBytes(StandardCharsets.UTF_8);
    List<Resource> cached = resources.stream().filter(Resource::cached).toList();
    this.unchanging =
        IntStream.range(0, Math.max(1, ApiServers.CACHED_RESOURCES - cached.size()))
            .mapToObj(i -> prefix + "resource-" + i + "/")
            .toList();
    this.watches =
        Stream.concat(
                unchanging.stream(),
                cached.stream().filter(one -> !timed || !one.changes()).map(Resource::prefix))
            .map(client::watch)
            .toList();
  }

  /** Sends the requests that are due in this second. */
  void tick(long second) {
    watches.forEach(StorageClient.Watch::repair);
    for (; polls < (second + 1) * ApiServers.CACHED_RESOURCES / POLL_SECONDS; polls++) {
      // a consistent read from the cache: ask for the revision, and wait for the watch to reach it
      client
          .get(prefix.getBytes(StandardCharsets.UTF_8))
          .thenAccept(now -> revision.accumulateAndGet(now, Math::max));
      watches.get((int) (polls % watches.size())).requestProgress();
    }
    if (second % ENDPOINT_SECONDS == 0) {
      renewEndpoint();
      write(identityKey, IDENTITY_BYTES, 0);
    }
    if (second % COUNT_SECONDS == COUNT_SECONDS / 2) {
      resources.stream().filter(one -> !one.cached()).forEach(one -> client.count(one.prefix()));
    }
  }

  /** Also imitates the reads of the service and its endpoints, using keys of similar size. */
  private void renewEndpoint() {
    client
        .get(endpointKey)
        .thenCompose(read -> client.grant(ENDPOINT_TTL))
        .thenCompose(lease -> write(endpointKey, ENDPOINT_BYTES, lease))
        .thenCompose(written -> client.get(identityKey))
        .thenCompose(read -> client.list(prefix + "endpoints/"))
        .thenCompose(read -> client.get(identityKey));
  }

  private CompletableFuture<Void> write(byte[] key, int valueBytes, long lease) {
    return client
        .update(key, new byte[valueBytes], own.of(key), lease)
        .thenAccept(written -> own.written(key, written));
  }

  /** The newest revision that this server has seen; 0 before the first response. */
  long revision() {
    return revision.get();
  }

  CompletableFuture<Void> compact(long upTo) {
    return client.compact(upTo);
  }

  /** Lists every cached resource at the same time. Fails with a message if a list does. */
  CompletableFuture<Void> listAll() {
    unchanging.forEach(client::list);
    return CompletableFuture.allOf(
        resources.stream()
            .filter(one -> one.cached() && one.prefilled())
            .map(this::list)
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> list(Resource resource) {
    CompletableFuture<Void> listed = new CompletableFuture<>();
    Completion completion =
        new Completion() {
          @Override
          public void succeeded() {
            listed.complete(null);
          }

          @Override
          public void failed(Outcome outcome, String message) {
            listed.completeExceptionally(new IOException(message));
          }
        };
    lists.loop().execute(() -> lists.submit(resource.listAll(), completion));
    return listed;
  }

  @Override
  public void close() {
    client.close();
    lists.close();
  }
}
