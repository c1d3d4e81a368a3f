package org.etcdbench.cluster;

import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.etcdbench.cluster.grpc.GrpcFailures;

/** Keyless leases with well-known IDs, which show that their holder is alive. Thread-safe. */
public final class Leases {
  private final Calls calls;

  Leases(Calls calls) {
    this.calls = calls;
  }

  private static LeaseGrpc.LeaseBlockingStub lease(ManagedChannel channel) {
    return Calls.within(Calls.SHORT_TIMEOUT, LeaseGrpc.newBlockingStub(channel));
  }

  /** Whether the lease exists and has not expired. */
  public boolean held(long id) throws ClusterException {
    LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
    return calls.any("look up a lease", channel -> lease(channel).leaseTimeToLive(request)).getTTL()
        > 0;
  }

  /**
   * Renews the lease, or grants it if it does not exist.
   *
   * @param ttl the time to live, in whole seconds
   */
  public void hold(long id, Duration ttl) throws ClusterException {
    LeaseGrantRequest request =
        LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl.toSeconds()).build();
    String what = "acquire a lease";
    if (calls.any(what, channel -> keepAlive(channel, id)) <= 0) {
      calls.any(what, channel -> granted(channel, request));
    }
  }

  /** Renews the lease; returns false if it has expired. */
  boolean renew(long id) throws ClusterException {
    return calls.any("renew a lease", channel -> keepAlive(channel, id)) > 0;
  }

  /** An existing lease counts as success: an attempt that timed out may have granted it. */
  private static boolean granted(ManagedChannel channel, LeaseGrantRequest request) {
    try {
      return lease(channel).leaseGrant(request).getTTL() > 0;
    } catch (StatusRuntimeException e) {
      if (GrpcFailures.message(e).contains("lease already exists")) {
        return true;
      }
      throw e;
    }
  }

  /** Returns the new TTL in seconds, or 0 if the lease does not exist. */
  private static long keepAlive(ManagedChannel channel, long id) {
    CompletableFuture<Long> ttl = new CompletableFuture<>();
    StreamObserver<LeaseKeepAliveRequest> requests =
        Calls.within(Calls.SHORT_TIMEOUT, LeaseGrpc.newStub(channel))
            .leaseKeepAlive(
                new StreamObserver<>() {
                  @Override
                  public void onNext(LeaseKeepAliveResponse response) {
                    ttl.complete(response.getTTL());
                  }

                  @Override
                  public void onError(Throwable failure) {
                    ttl.completeExceptionally(failure);
                  }

                  @Override
                  public void onCompleted() {
                    ttl.completeExceptionally(
                        Status.UNAVAILABLE.withDescription("no response").asRuntimeException());
                  }
                });
    requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build());
    requests.onCompleted();
    try {
      return ttl.get();
    } catch (ExecutionException e) {
      throw Status.fromThrowable(e).asRuntimeException();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withDescription("interrupted").asRuntimeException();
    }
  }

  /** Revokes the lease. */
  public void release(long id) throws ClusterException {
    LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
    calls.any("revoke a lease", channel -> lease(channel).leaseRevoke(request));
  }
}
