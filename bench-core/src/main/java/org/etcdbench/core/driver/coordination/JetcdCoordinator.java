package org.etcdbench.core.driver.coordination;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchResponse;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A coordinator on jetcd's Lease, Lock and Election clients. jetcd opens a new stream for each
 * on-demand lease renewal.
 */
public final class JetcdCoordinator implements Coordinator {
  private static final GetOption SERIALIZABLE = GetOption.builder().withSerializable(true).build();

  private final KV kv;
  private final Lease leases;
  private final Lock locks;
  private final Election elections;
  private final Watch watches;

  /** Uses the client without taking ownership of it. */
  public JetcdCoordinator(Client client) {
    this.kv = client.getKVClient();
    this.leases = client.getLeaseClient();
    this.locks = client.getLockClient();
    this.elections = client.getElectionClient();
    this.watches = client.getWatchClient();
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }

  private static String text(ByteSequence bytes) {
    return bytes.toString(StandardCharsets.UTF_8);
  }

  @Override
  public CompletableFuture<Granted> grant(long ttlSeconds) {
    return leases
        .grant(ttlSeconds)
        .thenApply(response -> new Granted(response.getID(), response.getTTL()));
  }

  @Override
  public CompletableFuture<Void> keepAlive(long lease) {
    return leases.keepAliveOnce(lease).thenAccept(renewed -> {});
  }

  @Override
  public CompletableFuture<Void> revoke(long lease) {
    return leases.revoke(lease).thenAccept(revoked -> {});
  }

  @Override
  public CompletableFuture<Place> lock(String name, long lease) {
    return locks
        .lock(bytes(name), lease)
        .thenApply(response -> new Place(name, text(response.getKey()), lease, null));
  }

  @Override
  public CompletableFuture<Void> unlock(Place held) {
    return locks.unlock(bytes(held.key())).thenAccept(unlocked -> {});
  }

  @Override
  public CompletableFuture<Place> campaign(String name, long lease) {
    return elections
        .campaign(bytes(name), lease, ByteSequence.EMPTY)
        .thenApply(
            response -> {
              LeaderKey leader = response.getLeader();
              return new Place(name, text(leader.getKey()), lease, leader.getRevision());
            });
  }

  @Override
  public CompletableFuture<Void> resign(Place held) {
    long revision = Objects.requireNonNull(held.revision(), "cannot resign from a lock");
    return elections
        .resign(new LeaderKey(bytes(held.name()), bytes(held.key()), revision, held.lease()))
        .thenAccept(resigned -> {});
  }

  @Override
  public CompletableFuture<Long> revision(Place held) {
    Long known = held.revision();
    return known != null
        ? CompletableFuture.completedFuture(known)
        : kv.get(bytes(held.key()), SERIALIZABLE).thenApply(JetcdCoordinator::created);
  }

  private static long created(GetResponse response) {
    if (response.getKvs().isEmpty()) {
      throw Status.NOT_FOUND.withDescription("the lock key no longer exists").asRuntimeException();
    }
    return response.getKvs().get(0).getCreateRevision();
  }

  @Override
  public CompletableFuture<Void> attach(List<String> keys, List<Long> ids) {
    Op[] puts = new Op[keys.size()];
    for (int i = 0; i < puts.length; i++) {
      PutOption option = PutOption.builder().withLeaseId(ids.get(i)).build();
      puts[i] = Op.put(bytes(keys.get(i)), ByteSequence.EMPTY, option);
    }
    return kv.txn().Then(puts).commit().thenAccept(written -> {});
  }

  @Override
  public CompletableFuture<AutoCloseable> deletions(
      String prefix, Consumer<String> deleted, Consumer<Throwable> failed) {
    CompletableFuture<Void> created = new CompletableFuture<>();
    WatchOption option =
        WatchOption.builder().isPrefix(true).withNoPut(true).withCreateNotify(true).build();
    Consumer<WatchResponse> listener =
        response -> {
          created.complete(null);
          response.getEvents().forEach(event -> deleted.accept(text(event.getKeyValue().getKey())));
        };
    Watch.Watcher watcher =
        watches.watch(
            bytes(prefix),
            option,
            listener,
            failure -> {
              if (!created.completeExceptionally(failure)) {
                failed.accept(failure);
              }
            });
    return created.thenApply(begun -> watcher);
  }

  @Override
  public void close() {
    // The connection owns and closes the client.
  }
}
