package org.etcdbench.core.cluster;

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
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberAddResponse;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberPromoteResponse;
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
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.driver.AccessFailures;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.driver.Tokens;
import org.etcdbench.core.time.Time;

/**
 * One member and the connection to it. If it is known who is meant, an answer of another member is
 * none. Safe for use by several threads.
 */
public final class MemberLink implements AutoCloseable {
  /** As long as etcdctl waits. */
  public static final Duration ASKED = Duration.ofSeconds(5);

  /** A member reads all of its data for it. */
  private static final Duration HASHED = Duration.ofSeconds(60);

  /** A member copies all of its data; it goes on with it also if nobody waits. */
  private static final Duration DEFRAGMENTED = Duration.ofMinutes(15);

  /** The key that etcdctl reads to see whether a member serves; it need not exist. */
  private static final ByteString HEALTH_KEY = ByteString.copyFromUtf8("health");

  private final MemberAddress address;
  private final ManagedChannel channel;
  private final Caller caller;

  /** Whether it has ever answered: what only a first answer needs, it has done by then. */
  private volatile boolean answered;

  /**
   * Who asks.
   *
   * @param access how the members let us in
   * @param tokens what each request carries
   * @param names of members that may answer for another, by their ids
   */
  record Caller(Access access, Tokens tokens, Time time, Map<String, String> names) {
    Caller {
      names = Map.copyOf(names);
    }
  }

  /** A connection that is there, or will be when it is used; closed by us. */
  MemberLink(MemberAddress address, ManagedChannel channel, Caller caller) {
    this.address = address;
    this.channel = channel;
    this.caller = caller;
  }

  /** The same, to whoever answers there, as nobody. */
  public MemberLink(Endpoint endpoint, ManagedChannel channel, Access access, Time time) {
    this(
        new MemberAddress(endpoint, null),
        channel,
        new Caller(access, Tokens.NONE, time, Map.of()));
  }

  /** The member's name, as far as it is known, and its URL. */
  public Endpoint endpoint() {
    return address.endpoint();
  }

  /** Its client URL. */
  public String url() {
    return address.url().toString();
  }

  /** Which member is meant, to stand before what is said of it; empty if that is who answers. */
  String subject() {
    return address.id() == null ? "" : "member " + endpoint().member() + ": ";
  }

  boolean answered() {
    return answered;
  }

  /** What it says of itself. */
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
   * Calls#LARGE} for the login, and only a silent one is given up after {@link #ASKED}.
   */
  // the login's own result is the one that matters
  @SuppressWarnings("FutureReturnValueIgnored")
  CompletableFuture<Answer<AuthenticateResponse>> logIn(Credentials user) {
    AuthenticateRequest request =
        AuthenticateRequest.newBuilder().setName(user.user()).setPassword(user.password()).build();
    CompletableFuture<Answer<AuthenticateResponse>> login =
        timed(
            () -> Calls.within(Calls.LARGE, AuthGrpc.newFutureStub(channel)).authenticate(request),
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
    return readHereWithin(DEFRAGMENTED);
  }

  CompletableFuture<Answer<RangeResponse>> readHereWithin(Duration limit) {
    RangeRequest request =
        RangeRequest.newBuilder().setKey(HEALTH_KEY).setSerializable(true).build();
    return timed(() -> kv(limit).range(request), RangeResponse::getHeader);
  }

  /** The member list, as it has it. */
  public CompletableFuture<Answer<MemberListResponse>> members() {
    return timed(
        () -> cluster().memberList(MemberListRequest.getDefaultInstance()),
        MemberListResponse::getHeader);
  }

  /** Has the cluster add a learner, which others reach at this URL; it is yet to be started. */
  public CompletableFuture<Answer<MemberAddResponse>> addLearner(String peerUrl) {
    MemberAddRequest request =
        MemberAddRequest.newBuilder().addPeerURLs(peerUrl).setIsLearner(true).build();
    return timed(() -> cluster().memberAdd(request), MemberAddResponse::getHeader);
  }

  /** Has the cluster make a learner a voter; refused while it has too little of the log. */
  public CompletableFuture<Answer<MemberPromoteResponse>> promote(long id) {
    MemberPromoteRequest request = MemberPromoteRequest.newBuilder().setID(id).build();
    return timed(() -> cluster().memberPromote(request), MemberPromoteResponse::getHeader);
  }

  /** Has the cluster take a member out, which then ends. */
  public CompletableFuture<Answer<MemberRemoveResponse>> remove(long id) {
    MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(id).build();
    return timed(() -> cluster().memberRemove(request), MemberRemoveResponse::getHeader);
  }

  /** Has this one, which leads, hand over to another. */
  public CompletableFuture<Answer<MoveLeaderResponse>> moveLeader(long id) {
    MoveLeaderRequest request = MoveLeaderRequest.newBuilder().setTargetID(id).build();
    return timed(() -> maintenance(ASKED).moveLeader(request), MoveLeaderResponse::getHeader);
  }

  /** Reads all of its data, as for a backup, and throws it away; how many bytes there were. */
  public CompletableFuture<Answer<Long>> readSnapshot() {
    return blocking(
        over -> {
          Iterator<SnapshotResponse> parts =
              MaintenanceGrpc.newBlockingStub(over)
                  .withDeadlineAfter(DEFRAGMENTED.toMillis(), TimeUnit.MILLISECONDS)
                  .snapshot(SnapshotRequest.getDefaultInstance());
          long bytes = 0;
          while (parts.hasNext()) {
            bytes += parts.next().getBlob().size();
          }
          return bytes;
        });
  }

  /**
   * A page of the keys in a range, with their values.
   *
   * @param revision that this member must have already; 0 for the latest that the cluster has,
   *     which a member that cannot reach the others does not know
   */
  CompletableFuture<Answer<RangeResponse>> page(KeyRange range, long revision, int most) {
    RangeRequest request =
        RangeRequest.newBuilder()
            .setKey(range.from())
            .setRangeEnd(range.to())
            .setRevision(revision)
            .setLimit(most)
            .setSerializable(revision != 0)
            .build();
    return timed(
        () -> kv(HASHED).withMaxInboundMessageSize(Integer.MAX_VALUE).range(request),
        RangeResponse::getHeader);
  }

  /** The hash over its data at a revision; at the latest if that is 0. */
  public CompletableFuture<Answer<HashKVResponse>> hash(long revision) {
    return timed(
        () -> maintenance(HASHED).hashKV(HashKVRequest.newBuilder().setRevision(revision).build()),
        HashKVResponse::getHeader);
  }

  /** Asks for alarms, or changes one. */
  public CompletableFuture<Answer<AlarmResponse>> alarm(AlarmRequest request) {
    return timed(() -> maintenance(ASKED).alarm(request), AlarmResponse::getHeader);
  }

  /** Has it copy its database without what is free; it serves nothing meanwhile. */
  public CompletableFuture<Answer<DefragmentResponse>> defragment() {
    return timed(
        () -> maintenance(DEFRAGMENTED).defragment(DefragmentRequest.getDefaultInstance()),
        DefragmentResponse::getHeader);
  }

  /**
   * Drops the history of all keys before a revision. It answers when this member has removed it
   * from its database; also if it was dropped before, and it then refuses ({@link
   * Answer#ofCompacted}).
   */
  CompletableFuture<Answer<CompactionResponse>> compact(long revision, Duration limit) {
    return timed(
        () ->
            kv(limit)
                .compact(
                    CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build()),
        CompactionResponse::getHeader);
  }

  /** Another call, which blocks the thread that makes it. */
  public <T> CompletableFuture<Answer<T>> blocking(Function<ManagedChannel, T> call) {
    return timed(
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

  /**
   * A request that is refused for its token was not carried out, so it is sent once more; not by
   * the thread that brings the new token, which others need.
   */
  private <T> CompletableFuture<Answer<T>> timed(
      Supplier<ListenableFuture<T>> call, Function<T, ResponseHeader> header) {
    String token = caller.tokens().current();
    long startedNs = caller.time().nanoTime();
    return future(call.get())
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

  /** Ends when there is another token, or none for a while. */
  private CompletableFuture<Boolean> replaced(String token) {
    CompletableFuture<Boolean> replaced = new CompletableFuture<>();
    caller.tokens().whenReplaced(token, () -> replaced.complete(true));
    return replaced.completeOnTimeout(false, ASKED.toMillis(), TimeUnit.MILLISECONDS);
  }

  private <T> Answer<T> given(T value, Optional<Responder> from, long tookNs) {
    answered = true;
    Optional<Responder> other = from.filter(one -> !address.means(one.memberId()));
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
