package org.etcdbench.core.run.loopback;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CampaignResponse;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.ResignResponse;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.etcd.jetcd.api.lock.UnlockResponse;
import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Fake lease, lock and election services that grant every request immediately. */
final class LoopbackLeases {
  private LoopbackLeases() {}

  static List<BindableService> services() {
    return List.of(new Leases(), new Locks(), new Elections());
  }

  static <R> void answer(StreamObserver<R> to, R response) {
    to.onNext(response);
    to.onCompleted();
  }

  private static final class Leases extends LeaseGrpc.LeaseImplBase {
    private static final long TTL_SECONDS = 60;

    private final AtomicLong ids = new AtomicLong();

    @Override
    public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> to) {
      answer(
          to,
          LeaseGrantResponse.newBuilder()
              .setID(ids.incrementAndGet())
              .setTTL(request.getTTL())
              .build());
    }

    @Override
    public void leaseRevoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> to) {
      answer(to, LeaseRevokeResponse.getDefaultInstance());
    }

    @Override
    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
        StreamObserver<LeaseKeepAliveResponse> to) {
      return new StreamObserver<>() {
        @Override
        public void onNext(LeaseKeepAliveRequest request) {
          to.onNext(
              LeaseKeepAliveResponse.newBuilder()
                  .setID(request.getID())
                  .setTTL(TTL_SECONDS)
                  .build());
        }

        @Override
        public void onError(Throwable failure) {
          // the client disconnected
        }

        @Override
        public void onCompleted() {
          to.onCompleted();
        }
      };
    }
  }

  /** Returns the ownership key for a lock or election. */
  private static ByteString key(ByteString name, long lease) {
    return name.concat(ByteString.copyFromUtf8("/" + Long.toHexString(lease)));
  }

  private static final class Locks extends LockGrpc.LockImplBase {
    @Override
    public void lock(LockRequest request, StreamObserver<LockResponse> to) {
      ByteString key = key(request.getName(), request.getLease());
      answer(to, LockResponse.newBuilder().setKey(key).build());
    }

    @Override
    public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> to) {
      answer(to, UnlockResponse.getDefaultInstance());
    }
  }

  private static final class Elections extends ElectionGrpc.ElectionImplBase {
    @Override
    public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> to) {
      LeaderKey leader =
          LeaderKey.newBuilder()
              .setName(request.getName())
              .setKey(key(request.getName(), request.getLease()))
              .setRev(1)
              .setLease(request.getLease())
              .build();
      answer(to, CampaignResponse.newBuilder().setLeader(leader).build());
    }

    @Override
    public void resign(ResignRequest request, StreamObserver<ResignResponse> to) {
      answer(to, ResignResponse.getDefaultInstance());
    }
  }
}
