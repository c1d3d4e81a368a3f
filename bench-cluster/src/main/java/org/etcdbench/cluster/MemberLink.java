package org.etcdbench.cluster;

import com.google.common.base.Suppliers;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.DefragmentResponse;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberAddResponse;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MemberRemoveResponse;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.MoveLeaderResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.etcdbench.cluster.grpc.AccessFailures;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.GrpcLoop;
import org.etcdbench.cluster.grpc.TokenHeader;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one member. If a member ID is expected, a response from any other member counts
 * as a failure. Thread-safe.
 */
public final class MemberLink implements AutoCloseable {
  /** The default request timeout; the same as etcdctl's. */
  public static final Duration ASKED = Duration.ofSeconds(5);

  /** The timeout for calls that read the member's entire database. */
  private static final Duration SCAN_TIMEOUT = Duration.ofSeconds(60);

  /** The timeout for calls that copy the database. The member continues after a timeout. */
  private static final Duration COPY_TIMEOUT = Duration.ofMinutes(15);

  /** The key that etcdctl reads as a health check; it need not exist. */
  private static final ByteString HEALTH_KEY = ByteString.copyFromUtf8("health");

  private static final CompletableFuture<Void> CONNECTED = CompletableFuture.completedFuture(null);

  private final MemberAddress address;
  private final ManagedChannel channel;
  private final Caller caller;
  private final Supplier<CompletableFuture<Void>> firstConnection;

  /** Whether the member has ever responded, which means connection setup is complete. */
  private volatile boolean answered;

  /** The ID in the latest response that had one. */
  private volatile @Nullable String responderId;

  /**
   * The client state that all links share.
   *
   * @param names member names by ID, to identify an unexpected responder
   */
  record Caller(Access access, Tokens tokens, Time time, Map<String, String> names) {
    Caller {
      names = Map.copyOf(names);
    }
  }

  /** Connects on first use, through the given loop. */
  static MemberLink open(MemberAddress address, GrpcLoop loop, Caller caller) {
    ManagedChannel channel = loop.open(address.endpoint());
    return new MemberLink(
        address,
        channel,
        caller,
        Suppliers.memoize(() -> FirstConnection.of(channel, loop.scheduler(), ASKED)));
  }

  private MemberLink(
      MemberAddress address,
      ManagedChannel channel,
      Caller caller,
      Supplier<CompletableFuture<Void>> firstConnection) {
    this.address = address;
    this.channel = channel;
    this.caller = caller;
    this.firstConnection = firstConnection;
  }

  /** Wraps a channel without checking the member ID or renewing tokens. */
  public MemberLink(Endpoint endpoint, ManagedChannel channel, Access access, Time time) {
    this(
        new MemberAddress(endpoint, null),
        channel,
        new Caller(access, Tokens.NONE, time, Map.of()),
        () -> CONNECTED);
  }

  /** The member's name, as far as it is known, and its URL. */
  public Endpoint endpoint() {
    return address.endpoint();
  }

  public String url() {
    return address.url().toString();
  }

  /** Returns a message prefix that names the expected member; empty if any is accepted. */
  String subject() {
    return address.id() == null ? "" : "member " + endpoint().member() + ": ";
  }

  /** The expected member's ID, or else that of the last responder; empty if neither is known. */
  public Optional<String> memberId() {
    return Optional.ofNullable(address.id() == null ? responderId : address.id());
  }

  boolean answered() {
    return answered;
  }

  public CompletableFuture<Answer<StatusResponse>> status() {
    return statusWithin(ASKED);
  }

  CompletableFuture<Answer<StatusResponse>> statusWithin(Duration limit) {
    return timed(
            () -> maintenance(limit).status(StatusRequest.getDefaultInstance()),
            StatusResponse::getHeader)
        .thenApply(this::explained);
  }

  private Answer<StatusResponse> explained(Answer<StatusResponse> status) {
    return status.forbidden()
        ? new Answer.Refused<>(
            AccessFailures.statusNotPermitted(caller.access()),
            Status.Code.PERMISSION_DENIED,
            status.tookNs())
        : status;
  }

  /**
   * Asks for a user's token. Checking a password runs bcrypt, which can take a busy member much
   * longer than other calls. A member that responds to a status request therefore gets {@link
   * Calls#LONG_TIMEOUT} for the login, and only a silent one is given up after {@link #ASKED}.
   */
  // the login's own result is the one that matters
  @SuppressWarnings("FutureReturnValueIgnored")
  CompletableFuture<Answer<AuthenticateResponse>> logIn(Credentials user) {
    AuthenticateRequest request =
        AuthenticateRequest.newBuilder().setName(user.user()).setPassword(user.password()).build();
    CompletableFuture<Answer<AuthenticateResponse>> login =
        timed(
            () ->
                Calls.within(Calls.LONG_TIMEOUT, AuthGrpc.newFutureStub(channel))
                    .authenticate(request),
            response -> ResponseHeader.getDefaultInstance());
    status()
        .thenAccept(
            status -> {
              if (status instanceof Answer.Refused<StatusResponse> refused && refused.late()) {
                login.complete(
                    new Answer.Refused<>(refused.reason(), refused.code(), refused.tookNs()));
              }
            });
    return login;
  }

  /** Whether the member rejects a token that is not yet in use. Any other failure gives false. */
  CompletableFuture<Boolean> rejects(String token, Duration limit) {
    RangeRequest request =
        RangeRequest.newBuilder().setKey(HEALTH_KEY).setSerializable(true).build();
    return future(kv(limit).withOption(TokenHeader.INSTEAD, token).range(request))
        .handle((response, failure) -> failure != null && AccessFailures.tokenRefused(failure));
  }

  /** A linearizable read: it needs the leader and a majority. */
  public CompletableFuture<Answer<RangeResponse>> readThroughLeader() {
    return readWithin(ASKED);
  }

  CompletableFuture<Answer<RangeResponse>> readWithin(Duration limit) {
    return timed(
        () -> kv(limit).range(RangeRequest.newBuilder().setKey(HEALTH_KEY).build()),
        RangeResponse::getHeader);
  }

  /** A serializable read: it needs nothing but this member's database. */
  public CompletableFuture<Answer<RangeResponse>> readHere() {
    return readHereWithin(COPY_TIMEOUT);
  }

  CompletableFuture<Answer<RangeResponse>> readHereWithin(Duration limit) {
    RangeRequest request =
        RangeRequest.newBuilder().setKey(HEALTH_KEY).setSerializable(true).build();
    return timed(() -> kv(limit).range(request), RangeResponse::getHeader);
  }

  /**
   * Asks for lease 0, which cannot exist. Only the leader can tell, so a follower forwards this.
   */
  CompletableFuture<Answer<LeaseTimeToLiveResponse>> lookUpLease(Duration limit) {
    return timed(
        () ->
            LeaseGrpc.newFutureStub(channel)
                .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS)
                .leaseTimeToLive(LeaseTimeToLiveRequest.getDefaultInstance()),
        LeaseTimeToLiveResponse::getHeader);
  }

  /** Requests this member's copy of the member list. */
  public CompletableFuture<Answer<MemberListResponse>> members() {
    return timed(
        () -> cluster().memberList(MemberListRequest.getDefaultInstance()),
        MemberListResponse::getHeader);
  }

  /** Adds a learner with this peer URL to the member list, without starting it. */
  public CompletableFuture<Answer<MemberAddResponse>> addLearner(String peerUrl) {
    MemberAddRequest request =
        MemberAddRequest.newBuilder().addPeerURLs(peerUrl).setIsLearner(true).build();
    return timed(() -> cluster().memberAdd(request), MemberAddResponse::getHeader);
  }

  /** Promotes a learner to a voter. Fails until the learner has caught up. */
  public CompletableFuture<Answer<ResponseHeader>> promoteLearner(long id) {
    // jetcd before 0.8.6 lacks this call, whose messages have the same fields as a removal's
    MethodDescriptor<MemberRemoveRequest, MemberRemoveResponse> method =
        ClusterGrpc.getMemberRemoveMethod().toBuilder()
            .setFullMethodName(ClusterGrpc.SERVICE_NAME + "/MemberPromote")
            .build();
    MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(id).build();
    return timed(
        () ->
            Futures.transform(
                ClientCalls.futureUnaryCall(
                    channel.newCall(method, cluster().getCallOptions()), request),
                MemberRemoveResponse::getHeader,
                MoreExecutors.directExecutor()),
        Function.identity());
  }

  /** Removes a member from the cluster, which makes its process exit. */
  public CompletableFuture<Answer<MemberRemoveResponse>> remove(long id) {
    MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(id).build();
    return timed(() -> cluster().memberRemove(request), MemberRemoveResponse::getHeader);
  }

  /** Transfers leadership to another member. This member must be the leader. */
  public CompletableFuture<Answer<MoveLeaderResponse>> moveLeader(long id) {
    MoveLeaderRequest request = MoveLeaderRequest.newBuilder().setTargetID(id).build();
    return timed(() -> maintenance(ASKED).moveLeader(request), MoveLeaderResponse::getHeader);
  }

  /** Streams and discards a snapshot, and returns its size in bytes. */
  public CompletableFuture<Answer<Long>> readSnapshot() {
    return blocking(
        over -> {
          Iterator<SnapshotResponse> parts =
              MaintenanceGrpc.newBlockingStub(over)
                  .withDeadlineAfter(COPY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                  .snapshot(SnapshotRequest.getDefaultInstance());
          long bytes = 0;
          while (parts.hasNext()) {
            bytes += parts.next().getBlob().size();
          }
          return bytes;
        });
  }

  /**
   * Reads one page of key-value pairs.
   *
   * @param revision a revision that this member has applied, or 0 for a linearizable read of the
   *     latest
   */
  CompletableFuture<Answer<RangeResponse>> page(KeyRange range, long revision, int maxKeys) {
    RangeRequest request =
        RangeRequest.newBuilder()
            .setKey(range.from())
            .setRangeEnd(range.to())
            .setRevision(revision)
            .setLimit(maxKeys)
            .setSerializable(revision != 0)
            .build();
    return timed(
        () -> kv(SCAN_TIMEOUT).withMaxInboundMessageSize(Integer.MAX_VALUE).range(request),
        RangeResponse::getHeader);
  }

  /** Requests the hash of the member's data at a revision; 0 means the latest. */
  public CompletableFuture<Answer<HashKVResponse>> hash(long revision) {
    return timed(
        () ->
            maintenance(SCAN_TIMEOUT)
                .hashKV(HashKVRequest.newBuilder().setRevision(revision).build()),
        HashKVResponse::getHeader);
  }

  /** Lists, raises or disarms alarms. */
  public CompletableFuture<Answer<AlarmResponse>> alarm(AlarmRequest request) {
    return timed(() -> maintenance(ASKED).alarm(request), AlarmResponse::getHeader);
  }

  /** Defragments the member, which serves no requests meanwhile. */
  public CompletableFuture<Answer<DefragmentResponse>> defragment() {
    return timed(
        () -> maintenance(COPY_TIMEOUT).defragment(DefragmentRequest.getDefaultInstance()),
        DefragmentResponse::getHeader);
  }

  /**
   * Compacts the history before a revision. Completes once this member has physically removed it,
   * even if the call fails as already compacted ({@link Answer#ofCompacted}).
   */
  CompletableFuture<Answer<CompactionResponse>> compact(long revision, Duration limit) {
    return timed(
        () ->
            kv(limit)
                .compact(
                    CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build()),
        CompactionResponse::getHeader);
  }

  /** Runs a blocking call on the current thread. */
  public <T> CompletableFuture<Answer<T>> blocking(Function<ManagedChannel, T> call) {
    long startedNs = caller.time().nanoTime();
    try {
      connecting().get();
    } catch (ExecutionException e) {
      return CompletableFuture.completedFuture(refused(e, caller.time().nanoTime() - startedNs));
    } catch (InterruptedException e) {
      // the call then fails as cancelled
      Thread.currentThread().interrupt();
    }
    return timedAfter(
        CONNECTED,
        () -> {
          try {
            return Futures.immediateFuture(call.apply(channel));
          } catch (StatusRuntimeException e) {
            return Futures.immediateFailedFuture(e);
          }
        },
        answer -> ResponseHeader.getDefaultInstance());
  }

  private ClusterGrpc.ClusterFutureStub cluster() {
    return ClusterGrpc.newFutureStub(channel)
        .withDeadlineAfter(ASKED.toMillis(), TimeUnit.MILLISECONDS);
  }

  private MaintenanceGrpc.MaintenanceFutureStub maintenance(Duration limit) {
    return MaintenanceGrpc.newFutureStub(channel)
        .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  private KVGrpc.KVFutureStub kv(Duration limit) {
    return KVGrpc.newFutureStub(channel).withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns what a call must wait for. Only calls during the first connection attempt wait. */
  private CompletableFuture<Void> connecting() {
    CompletableFuture<Void> attempt = firstConnection.get();
    return attempt.isDone() ? CONNECTED : attempt;
  }

  private <T> CompletableFuture<Answer<T>> timed(
      Supplier<ListenableFuture<T>> call, Function<T, ResponseHeader> header) {
    return timedAfter(connecting(), call, header);
  }

  /**
   * Times a call, and retries once if its token was rejected, which means it had no effect. The
   * retry runs asynchronously so that it cannot block the token renewal thread.
   */
  private <T> CompletableFuture<Answer<T>> timedAfter(
      CompletableFuture<Void> connection,
      Supplier<ListenableFuture<T>> call,
      Function<T, ResponseHeader> header) {
    String token = caller.tokens().current();
    long startedNs = caller.time().nanoTime();
    return connection
        .thenCompose(connected -> future(call.get()))
        .exceptionallyCompose(
            failure ->
                token != null && AccessFailures.tokenRefused(failure)
                    ? replaced(token).thenComposeAsync(another -> future(call.get()))
                    : CompletableFuture.failedFuture(failure))
        .handle(
            (value, failure) -> {
              long tookNs = caller.time().nanoTime() - startedNs;
              return failure == null
                  ? given(value, Responder.of(header.apply(value)), tookNs)
                  : refused(failure, tookNs);
            });
  }

  private static <T> CompletableFuture<T> future(ListenableFuture<T> call) {
    CompletableFuture<T> future = new CompletableFuture<>();
    call.addListener(
        () -> {
          try {
            future.complete(Futures.getDone(call));
          } catch (ExecutionException e) {
            future.completeExceptionally(e);
          }
        },
        MoreExecutors.directExecutor());
    return future;
  }

  /** Completes with true when the token is replaced, or with false on timeout. */
  private CompletableFuture<Boolean> replaced(String token) {
    CompletableFuture<Boolean> replaced = new CompletableFuture<>();
    caller.tokens().whenReplaced(token, () -> replaced.complete(true));
    return replaced.completeOnTimeout(false, ASKED.toMillis(), TimeUnit.MILLISECONDS);
  }

  private <T> Answer<T> given(T value, Optional<Responder> from, long tookNs) {
    answered = true;
    from.ifPresent(one -> responderId = one.memberId());
    Optional<Responder> other = from.filter(one -> !address.accepts(one.memberId()));
    return other.isEmpty()
        ? new Answer.Given<>(value, from.orElse(null), tookNs)
        : new Answer.Refused<>(
            nameOf(other.get()) + " responded at this URL instead", Status.Code.NOT_FOUND, tookNs);
  }

  private <T> Answer<T> refused(Throwable failure, long tookNs) {
    // calls that need the root role fail with another code if the user does not exist
    Status.Code code =
        AccessFailures.unknownUser(failure)
            ? Status.Code.PERMISSION_DENIED
            : Status.fromThrowable(failure).getCode();
    return new Answer.Refused<>(
        AccessFailures.reason(endpoint(), caller.access(), failure), code, tookNs);
  }

  private String nameOf(Responder from) {
    return caller.names().getOrDefault(from.memberId(), "member " + from.memberId());
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
