package org.etcdbench.core.driver;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.GrpcChannels;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.core.driver.coordination.Prefixes;
import org.etcdbench.core.driver.coordination.UnaryCalls;
import org.etcdbench.core.scenario.Outcome;

/** Sends the same messages as etcd's {@code client/v3/kubernetes}, through grpc-java. */
final class GrpcStorageClient implements StorageClient {
  private static final int KEYS_PER_PAGE = 10_000;

  /** Enough for any realistic page, though not for the longest keys that a profile allows. */
  private static final int MAX_RESPONSE_BYTES = 64 << 20;

  private final ManagedChannel channel;
  private final Duration timeout;

  GrpcStorageClient(Endpoint endpoint, DriverSettings settings) {
    this.channel =
        new GrpcChannels(settings)
            .builder(endpoint)
            .maxInboundMessageSize(MAX_RESPONSE_BYTES)
            .build();
    this.timeout = settings.timeout();
  }

  private Deadline deadline() {
    return Deadline.after(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  private <Q, R> CompletableFuture<R> call(
      MethodDescriptor<Q, R> method, Q request, Deadline deadline) {
    return UnaryCalls.send(channel, method, request, deadline, Function.<R>identity())
        .whenComplete(
            (response, failure) -> {
              // gRPC's growing pause between connection attempts would add to an outage
              if (failure != null && GrpcFailures.outcome(failure) == Outcome.UNAVAILABLE) {
                channel.resetConnectBackoff();
              }
            });
  }

  @Override
  public CompletableFuture<Written> create(byte[] key, byte[] value, long lease) {
    ByteString name = ByteString.copyFrom(key);
    TxnRequest txn = guarded(name, 0, put(name, value, lease)).build();
    return call(KVGrpc.getTxnMethod(), txn, deadline())
        .thenApply(
            response ->
                response.getSucceeded()
                    ? new Written(response.getHeader().getRevision(), 0)
                    : new Written(0, 1));
  }

  @Override
  public CompletableFuture<Written> update(byte[] key, byte[] value, long revision, long lease) {
    ByteString name = ByteString.copyFrom(key);
    return change(name, put(name, value, lease), new Written(revision, 0), deadline());
  }

  @Override
  public CompletableFuture<Written> delete(byte[] key, long revision) {
    ByteString name = ByteString.copyFrom(key);
    RequestOp delete =
        RequestOp.newBuilder()
            .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(name))
            .build();
    return change(name, delete, new Written(revision, 0), deadline());
  }

  private CompletableFuture<Written> change(
      ByteString key, RequestOp write, Written known, Deadline deadline) {
    TxnRequest txn =
        guarded(key, known.revision(), write)
            .addFailure(
                RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)))
            .build();
    return call(KVGrpc.getTxnMethod(), txn, deadline)
        .thenCompose(
            response ->
                response.getSucceeded()
                    ? CompletableFuture.completedFuture(
                        new Written(
                            write.hasRequestPut() ? response.getHeader().getRevision() : 0,
                            known.conflicts()))
                    : change(
                        key,
                        write,
                        new Written(revisionRead(response), known.conflicts() + 1),
                        deadline));
  }

  private static long revisionRead(TxnResponse response) {
    RangeResponse read = response.getResponses(0).getResponseRange();
    return read.getKvsCount() == 0 ? 0 : read.getKvs(0).getModRevision();
  }

  private static TxnRequest.Builder guarded(ByteString key, long revision, RequestOp write) {
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(revision))
        .addSuccess(write);
  }

  private static RequestOp put(ByteString key, byte[] value, long lease) {
    return RequestOp.newBuilder()
        .setRequestPut(
            PutRequest.newBuilder()
                .setKey(key)
                .setValue(ByteString.copyFrom(value))
                .setLease(lease))
        .build();
  }

  @Override
  public CompletableFuture<Long> get(byte[] key) {
    return range(RangeRequest.newBuilder().setKey(ByteString.copyFrom(key)).setLimit(1))
        .thenApply(response -> response.getHeader().getRevision());
  }

  @Override
  public CompletableFuture<Void> list(String prefix) {
    return range(under(prefix)).thenRun(() -> {});
  }

  @Override
  public CompletableFuture<Void> count(String prefix) {
    return range(under(prefix).setCountOnly(true)).thenRun(() -> {});
  }

  @Override
  public CompletableFuture<Void> revisions(String prefix, ObjLongConsumer<byte[]> each) {
    return pages(under(prefix).setKeysOnly(true).setLimit(KEYS_PER_PAGE), each);
  }

  private CompletableFuture<Void> pages(
      RangeRequest.Builder request, ObjLongConsumer<byte[]> each) {
    return range(request)
        .thenCompose(
            page -> {
              for (KeyValue pair : page.getKvsList()) {
                each.accept(pair.getKey().toByteArray(), pair.getModRevision());
              }
              if (!page.getMore()) {
                return CompletableFuture.completedFuture(null);
              }
              ByteString last = page.getKvs(page.getKvsCount() - 1).getKey();
              return pages(request.setKey(last.concat(ByteString.copyFrom(new byte[1]))), each);
            });
  }

  private CompletableFuture<RangeResponse> range(RangeRequest.Builder request) {
    return call(KVGrpc.getRangeMethod(), request.build(), deadline());
  }

  private static RangeRequest.Builder under(String prefix) {
    ByteString from = ByteString.copyFromUtf8(prefix);
    return RangeRequest.newBuilder().setKey(from).setRangeEnd(Prefixes.behind(from));
  }

  @Override
  public CompletableFuture<Long> grant(Duration ttl) {
    return call(
            LeaseGrpc.getLeaseGrantMethod(),
            LeaseGrantRequest.newBuilder().setTTL(ttl.toSeconds()).build(),
            deadline())
        .thenApply(response -> response.getID());
  }

  @Override
  public CompletableFuture<Void> revoke(long lease) {
    return call(
            LeaseGrpc.getLeaseRevokeMethod(),
            LeaseRevokeRequest.newBuilder().setID(lease).build(),
            deadline())
        .thenRun(() -> {});
  }

  @Override
  public CompletableFuture<Void> compact(long revision) {
    return tryCompact(revision).thenRun(() -> {});
  }

  @Override
  public CompletableFuture<Boolean> tryCompact(long revision) {
    return call(
            KVGrpc.getCompactMethod(),
            CompactionRequest.newBuilder().setRevision(revision).build(),
            deadline())
        .thenApply(response -> true)
        .exceptionallyCompose(
            // OUT_OF_RANGE: the history has already been compacted further
            failure ->
                Status.fromThrowable(failure).getCode() == Status.Code.OUT_OF_RANGE
                    ? CompletableFuture.completedFuture(false)
                    : CompletableFuture.failedFuture(failure));
  }

  @Override
  public Watch watch(String prefix) {
    DiscardingWatch watch = new DiscardingWatch(channel, ByteString.copyFromUtf8(prefix));
    watch.repair();
    return watch;
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
