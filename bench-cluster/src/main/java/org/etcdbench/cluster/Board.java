package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;

/**
 * A message board in etcd through which worker processes communicate. Notices are small messages
 * that every process watches; parcels are large payloads read on demand. A process's keys expire
 * with its lease. Thread-safe.
 */
public final class Board implements AutoCloseable {
  /** The key prefix shared by all boards. */
  public static final String OF_ALL = "/etcd-bench/workers/";

  /** The TTL that each process requests for its lease; see {@link #grantedTtl}. */
  public static final Duration TTL = Duration.ofSeconds(10);

  /** Well below etcd's request limit of 1.5 MiB. */
  private static final int PIECE_BYTES = 512 << 10;

  private static final String NOTICES = "notices/";
  private static final String PARCELS = "parcels/";

  private final Calls calls;
  private final String prefix;
  private final Time time;
  private final Notices notices;
  private final long lease;
  private final Duration ttl;
  private final Thread keeper = new Thread(this::keepAlive, "board");
  private volatile long renewedNs;

  private Board(Calls calls, String name, Time time) throws ClusterException {
    this.calls = calls;
    this.prefix = OF_ALL + name + "/";
    this.time = time;
    this.notices = new Notices(calls, prefix + NOTICES, time);
    notices.connect();
    LeaseGrantRequest request = LeaseGrantRequest.newBuilder().setTTL(TTL.toSeconds()).build();
    LeaseGrantResponse granted =
        calls.any(
            "acquire a lease",
            channel ->
                Calls.within(Calls.SHORT_TIMEOUT, LeaseGrpc.newBlockingStub(channel))
                    .leaseGrant(request));
    this.lease = granted.getID();
    this.ttl = Duration.ofSeconds(granted.getTTL());
    this.renewedNs = time.nanoTime();
  }

  /** Connects to the board of this name. */
  public static Board open(List<URI> urls, Access access, String name, Time time)
      throws ClusterException {
    Calls calls =
        new Calls(
            urls.stream().map(url -> new MemberAddress(Endpoint.of(url), null)).toList(),
            access,
            time);
    try {
      Board board = new Board(calls, name, time);
      board.keeper.setDaemon(true);
      board.keeper.start();
      return board;
    } catch (ClusterException e) {
      calls.close();
      throw e;
    }
  }

  private void keepAlive() {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        time.sleep(TTL.dividedBy(5));
        if (new Leases(calls).renew(lease)) {
          renewedNs = time.nanoTime();
        }
        notices.connect();
      } catch (InterruptedException e) {
        return;
      } catch (ClusterException e) {
        // retry after the next pause; cutOff() reports a lasting failure
      }
    }
  }

  /**
   * A process counts as lost if it does not renew its lease within this time. It exceeds {@link
   * #TTL} if 1.5 election timeouts do.
   */
  public Duration grantedTtl() {
    return ttl;
  }

  /** Whether this process has failed to renew its lease within the granted TTL. */
  public boolean cutOff() {
    return time.nanoTime() - renewedNs > ttl.toNanos();
  }

  /** Returns the notices posted by all processes. */
  public Notices notices() {
    return notices;
  }

  /** Posts a notice; returns false if another process has one of this name. */
  public boolean post(String name, String text) throws ClusterException {
    ByteString key = key(NOTICES + name);
    TxnRequest unlessThere =
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(key)
                    .setTarget(Compare.CompareTarget.CREATE)
                    .setCreateRevision(0))
            .addSuccess(
                RequestOp.newBuilder().setRequestPut(put(key, ByteString.copyFromUtf8(text))))
            .addFailure(
                RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)))
            .build();
    TxnResponse answer = ask(kv -> kv.txn(unlessThere));
    // an earlier attempt may have succeeded despite timing out
    return answer.getSucceeded()
        || answer.getResponses(0).getResponseRange().getKvs(0).getLease() == lease;
  }

  /** Removes a notice posted by any process. Works even if the database is full. */
  public void remove(String name) throws ClusterException {
    ask(kv -> kv.deleteRange(DeleteRangeRequest.newBuilder().setKey(key(NOTICES + name)).build()));
  }

  /** Stores a parcel of any size, then posts a notice of the same name. */
  public void send(String name, byte[] content) throws ClusterException {
    int pieces = 0;
    for (int from = 0; from < content.length; from += PIECE_BYTES) {
      PutRequest piece =
          put(
              key(PARCELS + name + "/" + pieces++),
              ByteString.copyFrom(content, from, Math.min(PIECE_BYTES, content.length - from)));
      ask(kv -> kv.put(piece));
    }
    post(name, Integer.toString(pieces));
  }

  /** Reads a parcel without removing it. Its notice must have arrived. */
  public byte[] read(String name) throws ClusterException {
    ByteString content = ByteString.EMPTY;
    for (int i = 0; i < Integer.parseInt(notices.get(name).orElseThrow().text()); i++) {
      RangeRequest piece = RangeRequest.newBuilder().setKey(key(PARCELS + name + "/" + i)).build();
      RangeResponse found = ask(kv -> kv.range(piece));
      if (found.getKvsCount() == 0) {
        throw new ClusterException(
            name + " no longer exists because the worker that sent it has exited");
      }
      content = content.concat(found.getKvs(0).getValue());
    }
    return content.toByteArray();
  }

  /** Deletes all notices and parcels whose names have this prefix. */
  public void clear(String beginning) throws ClusterException {
    for (ByteString from : List.of(key(NOTICES + beginning), key(PARCELS + beginning))) {
      ask(
          kv ->
              kv.deleteRange(
                  DeleteRangeRequest.newBuilder()
                      .setKey(from)
                      .setRangeEnd(KeyRange.prefixEnd(from))
                      .build()));
    }
  }

  private ByteString key(String name) {
    return ByteString.copyFromUtf8(prefix + name);
  }

  private PutRequest put(ByteString key, ByteString value) {
    return PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease).build();
  }

  private <T> T ask(Function<KVGrpc.KVBlockingStub, T> call) throws ClusterException {
    return calls.any(
        "reach the other workers",
        channel -> call.apply(Calls.within(Calls.SHORT_TIMEOUT, KVGrpc.newBlockingStub(channel))));
  }

  /** Revokes the lease, even if the calling thread is interrupted. */
  @Override
  public void close() {
    boolean interrupted = Thread.interrupted();
    keeper.interrupt();
    try (calls) {
      new Leases(calls).release(lease);
    } catch (ClusterException e) {
      // the lease will expire anyway
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
