package org.etcdbench.core.driver.coordination;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A coordinator that calls etcd's gRPC API directly. */
public final class StubCoordinator implements Coordinator {
  private final ManagedChannel channel;
  private final Duration timeout;
  private final KeepAliveStream keepAlives;

  /**
   * Takes ownership of a channel whose calls carry an auth token.
   *
   * @param token supplies the token that the channel adds to a new call
   */
  public StubCoordinator(
      ManagedChannel channel, Duration timeout, Supplier<@Nullable String> token) {
    this.channel = channel;
    this.timeout = timeout;
    this.keepAlives = new KeepAliveStream(channel, timeout, token);
  }

  private <Q, R, T> CompletableFuture<T> call(
      MethodDescriptor<Q, R> method, Q request, Function<R, T> read) {
    return UnaryCalls.send(
        channel, method, request, Deadline.after(timeout.toNanos(), TimeUnit.NANOSECONDS), read);
  }

  @Override
  public CompletableFuture<Granted> grant(long ttlSeconds) {
    return call(
        LeaseGrpc.getLeaseGrantMethod(),
        LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build(),
        response -> new Granted(response.getID(), response.getTTL()));
  }

  @Override
  public CompletableFuture<Void> keepAlive(long lease) {
    return keepAlives.renew(lease);
  }

  @Override
  public CompletableFuture<Void> revoke(long lease) {
    return call(
        LeaseGrpc.getLeaseRevokeMethod(),
        LeaseRevokeRequest.newBuilder().setID(lease).build(),
        StubCoordinator::nothing);
  }

  private static @Nullable Void nothing(Object response) {
    return null;
  }

  @Override
  public CompletableFuture<Place> lock(String name, long lease) {
    return call(
        LockGrpc.getLockMethod(),
        LockRequest.newBuilder().setName(ByteString.copyFromUtf8(name)).setLease(lease).build(),
        response -> new Place(name, response.getKey().toStringUtf8(), lease, null));
  }

  @Override
  public CompletableFuture<Void> unlock(Place held) {
    return call(
        LockGrpc.getUnlockMethod(),
        UnlockRequest.newBuilder().setKey(ByteString.copyFromUtf8(held.key())).build(),
        StubCoordinator::nothing);
  }

  @Override
  public CompletableFuture<Place> campaign(String name, long lease) {
    return call(
        ElectionGrpc.getCampaignMethod(),
        CampaignRequest.newBuilder().setName(ByteString.copyFromUtf8(name)).setLease(lease).build(),
        response -> {
          LeaderKey leader = response.getLeader();
          return new Place(name, leader.getKey().toStringUtf8(), lease, leader.getRev());
        });
  }

  @Override
  public CompletableFuture<Void> resign(Place held) {
    LeaderKey.Builder leader =
        LeaderKey.newBuilder()
            .setName(ByteString.copyFromUtf8(held.name()))
            .setKey(ByteString.copyFromUtf8(held.key()))
            .setLease(held.lease());
    Long revision = held.revision();
    if (revision != null) {
      leader.setRev(revision);
    }
    return call(
        ElectionGrpc.getResignMethod(),
        ResignRequest.newBuilder().setLeader(leader).build(),
        StubCoordinator::nothing);
  }

  @Override
  public CompletableFuture<Long> revision(Place held) {
    Long known = held.revision();
    if (known != null) {
      return CompletableFuture.completedFuture(known);
    }
    return call(
        KVGrpc.getRangeMethod(),
        // A serializable read suffices, because this member granted the lock.
        RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(held.key()))
            .setSerializable(true)
            .build(),
        StubCoordinator::created);
  }

  private static long created(RangeResponse response) {
    if (response.getKvsCount() == 0) {
      throw Status.NOT_FOUND.withDescription("the lock key no longer exists").asRuntimeException();
    }
    return response.getKvs(0).getCreateRevision();
  }

  @Override
  public CompletableFuture<Void> attach(List<String> keys, List<Long> leases) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (int i = 0; i < keys.size(); i++) {
      PutRequest.Builder put =
          PutRequest.newBuilder()
              .setKey(ByteString.copyFromUtf8(keys.get(i)))
              .setLease(leases.get(i));
      txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
    }
    return call(KVGrpc.getTxnMethod(), txn.build(), StubCoordinator::nothing);
  }

  @Override
  public CompletableFuture<AutoCloseable> deletions(
      String prefix, Consumer<String> deleted, Consumer<Throwable> failed) {
    return new DeletionStream(deleted, failed).open(channel, prefix);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
