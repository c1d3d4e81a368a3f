package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.GrpcChannels;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;

/** Makes lease calls to one member, each once and with a deadline. */
public final class LeaseClient implements AutoCloseable {
  private static final String PREFIX = "/audited-leases/";
  private static final String PREFIX_END = "/audited-leases0";

  private final Endpoint member;
  private final ManagedChannel channel;

  /**
   * A lease with one key.
   *
   * @param revision at which the key was written
   */
  public record Granted(long id, Duration ttl, long revision) {}

  /** The leases whose keys exist at a revision. */
  public record Listing(long revision, Set<Long> ids) {}

  /** Connects lazily to the member. */
  public LeaseClient(Endpoint member, Access access, Tokens tokens) {
    this.member = member;
    this.channel = new GrpcChannels(access.tls(), tokens).open(member);
  }

  /** Grants a lease and attaches a key. etcd raises a TTL to at least 1.5 election timeouts. */
  public Granted grant(Duration ttl, Duration timeout) throws ClusterException {
    LeaseGrantResponse lease =
        call(
            LeaseGrpc.getLeaseGrantMethod(),
            LeaseGrantRequest.newBuilder().setTTL(ttl.toSeconds()).build(),
            timeout);
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(PREFIX + lease.getID()))
            .setLease(lease.getID())
            .build();
    return new Granted(
        lease.getID(),
        Duration.ofSeconds(lease.getTTL()),
        call(KVGrpc.getPutMethod(), put, timeout).getHeader().getRevision());
  }

  /** Renews a lease on a new stream; returns false if the lease no longer exists. */
  public boolean renew(long id, Duration timeout) throws ClusterException {
    return call(
                LeaseGrpc.getLeaseKeepAliveMethod(),
                LeaseKeepAliveRequest.newBuilder().setID(id).build(),
                timeout)
            .getTTL()
        > 0;
  }

  /** Lists the leases of all such clients from the member's own data, which needs no leader. */
  public Listing list(Duration timeout) throws ClusterException {
    RangeResponse keys =
        call(
            KVGrpc.getRangeMethod(),
            RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(PREFIX))
                .setRangeEnd(ByteString.copyFromUtf8(PREFIX_END))
                .setSerializable(true)
                .build(),
            timeout);
    return new Listing(
        keys.getHeader().getRevision(),
        keys.getKvsList().stream().map(KeyValue::getLease).collect(Collectors.toSet()));
  }

  private <Q, R> R call(MethodDescriptor<Q, R> method, Q request, Duration timeout)
      throws ClusterException {
    try {
      return ClientCalls.blockingUnaryCall(
          channel,
          method,
          CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS),
          request);
    } catch (StatusRuntimeException e) {
      // gRPC would wait for seconds before it connects to a restarted member
      channel.resetConnectBackoff();
      throw new ClusterException(
          method.getBareMethodName()
              + " failed on "
              + member.member()
              + " in the audit of leases: "
              + GrpcFailures.message(e),
          e);
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
