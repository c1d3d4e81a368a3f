package org.etcdbench.cluster;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.UncheckedExecutionException;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.time.Time;

/** Writes, counts and deletes the benchmark's keys. */
public final class PrefixKeys {
  /** The maximum number of prefixes listed. Each costs a scan of all later keys. */
  public static final int MOST_PARTS = 100;

  /** The highest rate of paced deletions, in keys per second. */
  public static final int DELETIONS_PER_SEC = 5_000;

  /** The number of concurrent single puts; enough to share a WAL sync. */
  private static final int CONCURRENT_PUTS = 32;

  private static final Duration READ = Duration.ofMillis(1_500);
  private static final ByteString SLASH = ByteString.copyFromUtf8("/");

  private final Calls calls;
  private final Leases leases;
  private final Time time;
  private final LateWrites lateWrites = new LateWrites();
  private volatile boolean paced;

  PrefixKeys(Calls calls, Time time) {
    this.time = time;
    this.calls = calls;
    this.leases = new Leases(calls);
  }

  /** Returns the tracker of unacknowledged writes, which the load also updates. */
  public LateWrites lateWrites() {
    return lateWrites;
  }

  /**
   * Sets whether deletions leave room for other clients. Paced deletions stay below {@link
   * #DELETIONS_PER_SEC}, and occupy the cluster at most a third of the time.
   */
  public void paceDeletions(boolean on) {
    paced = on;
  }

  /** Returns the leases that mark key prefixes as in use. */
  public Leases leases() {
    return leases;
  }

  private static KVGrpc.KVBlockingStub kv(Duration limit, ManagedChannel channel) {
    return Calls.within(limit, KVGrpc.newBlockingStub(channel));
  }

  /** Writes key-value pairs that reads must find; {@code keys} and {@code values} are by index. */
  void write(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values)
      throws ClusterException {
    new PairWriter(this::commit).write(count, keys, values);
  }

  /** Like {@link #write}, but with one request, and thus one revision, per pair. */
  void writeSingly(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values)
      throws ClusterException {
    for (long from = 0; from < count; from += CONCURRENT_PUTS) {
      List<PutRequest> puts =
          LongStream.range(from, Math.min(count, from + CONCURRENT_PUTS))
              .mapToObj(i -> PairWriter.put(keys.apply(i), values.apply(i)).getRequestPut())
              .toList();
      calls.any("write the history for the watchers", channel -> putAll(channel, puts));
    }
  }

  private List<PutResponse> putAll(ManagedChannel channel, List<PutRequest> puts) {
    KVGrpc.KVFutureStub kv = Calls.within(Calls.LONG_TIMEOUT, KVGrpc.newFutureStub(channel));
    try {
      return Objects.requireNonNull(
          Futures.getUnchecked(Futures.allAsList(puts.stream().map(kv::put).toList())));
    } catch (UncheckedExecutionException e) {
      lateWrites.expect();
      throw Status.fromThrowable(e).asRuntimeException();
    }
  }

  private boolean commit(List<RequestOp> puts) throws ClusterException {
    TxnRequest batch = TxnRequest.newBuilder().addAllSuccess(puts).build();
    String what = "prefill the keys for the reads";
    try {
      return calls.any(what, channel -> commit(channel, batch));
    } catch (ClusterException e) {
      if (tooLarge(String.valueOf(e.getMessage()))) {
        throw new ClusterException(
            e.getMessage()
                + "; the members reject a request of "
                + batch.getSerializedSize()
                + " bytes (one key and its value): increase their --max-request-bytes, or use"
                + " smaller values",
            e);
      }
      throw e;
    }
  }

  private boolean commit(ManagedChannel channel, TxnRequest batch) {
    try {
      kv(Calls.LONG_TIMEOUT, channel).txn(batch);
      return true;
    } catch (StatusRuntimeException e) {
      if (batch.getSuccessCount() > 1 && tooLarge(GrpcFailures.message(e))) {
        return false;
      }
      if (GrpcFailures.outcome(e).mayBeApplied()) {
        lateWrites.expect();
      }
      throw e;
    }
  }

  /** Matches the size limit errors of etcd and of its gRPC server. */
  private static boolean tooLarge(String message) {
    return message.contains("too many operations in txn request")
        || message.contains("request is too large")
        || message.contains("received message larger than max");
  }

  /**
   * Checks that the user may read, write and delete under a prefix. Changes nothing, because etcd
   * also authorizes the transaction branch that is not taken.
   *
   * @throws NotPermittedException if a permission is missing
   */
  public void tryPermission(String prefix) throws ClusterException {
    ByteString key = ByteString.copyFromUtf8(prefix);
    TxnRequest never =
        neverTaken(key)
            .addSuccess(PairWriter.put(key.toByteArray(), new byte[0]))
            .addSuccess(
                RequestOp.newBuilder()
                    .setRequestRange(
                        RangeRequest.newBuilder().setKey(key).setRangeEnd(KeyRange.prefixEnd(key))))
            .addSuccess(
                RequestOp.newBuilder()
                    .setRequestDeleteRange(
                        DeleteRangeRequest.newBuilder()
                            .setKey(KeyRange.after(key))
                            .setRangeEnd(KeyRange.prefixEnd(key))))
            .build();
    calls.any(
        "check the permission to use " + prefix,
        channel -> kv(Calls.SHORT_TIMEOUT, channel).txn(never));
  }

  /**
   * Checks that the user may read these keys, without reading them.
   *
   * @throws NotPermittedException if the permission is missing
   */
  public void tryReadPermission(ExistingKeys keys) throws ClusterException {
    KeyRange range = KeyRange.of(keys);
    TxnRequest never =
        neverTaken(range.from())
            .addSuccess(
                RequestOp.newBuilder()
                    .setRequestRange(
                        RangeRequest.newBuilder()
                            .setKey(range.from())
                            .setRangeEnd(range.to())
                            .setSerializable(true)))
            .build();
    calls.any(
        "check the permission to read " + keys.label(),
        channel -> kv(Calls.SHORT_TIMEOUT, channel).txn(never));
  }

  private static TxnRequest.Builder neverTaken(ByteString key) {
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.VERSION)
                .setResult(Compare.CompareResult.LESS)
                .setVersion(0));
  }

  /**
   * Returns each member's error for a linearizable read, in member order. An entry is empty if the
   * read succeeded or only lacked permission.
   */
  public List<Optional<String>> failures() throws InterruptedException {
    return calls.members().ask(member -> member.readWithin(READ)).stream()
        .map(
            answer ->
                answer instanceof Answer.Given || answer.forbidden()
                    ? Optional.<String>empty()
                    : Optional.of(answer.reason()))
        .toList();
  }

  /** How many keys there are under a prefix. */
  public long count(String prefix) throws ClusterException {
    return new Members("count the keys under " + prefix).count(under(prefix));
  }

  private static KeyRange under(String prefix) {
    return KeyRange.under(ByteString.copyFromUtf8(prefix));
  }

  /**
   * Counts the keys by the path segment after the prefix, for up to {@link #MOST_PARTS} segments.
   */
  public SortedMap<String, Long> parts(String prefix) throws ClusterException {
    Members members = new Members("look for keys under " + prefix);
    KeyRange left = under(prefix);
    SortedMap<String, Long> parts = new TreeMap<>();
    Optional<KeyStore.First> first = members.first(left);
    while (first.isPresent() && parts.size() < MOST_PARTS) {
      ByteString part = part(first.get().key(), prefix);
      left = new KeyRange(KeyRange.prefixEnd(part), left.to());
      Optional<KeyStore.First> next = members.first(left);
      // concurrent writes can make the two counts inconsistent
      long behind = next.map(KeyStore.First::count).orElse(0L);
      parts.put(part.toStringUtf8(), Math.max(1, first.get().count() - behind));
      first = next;
    }
    return parts;
  }

  private static ByteString part(ByteString key, String prefix) {
    int from = ByteString.copyFromUtf8(prefix).size();
    for (int i = from; i < key.size(); i++) {
      if (key.byteAt(i) == SLASH.byteAt(0)) {
        return key.substring(0, i + 1);
      }
    }
    return key;
  }

  /**
   * Deletes the keys under a prefix and nothing else, a part at a time: one request for all of them
   * would keep every member busy.
   */
  public void delete(String prefix) throws ClusterException {
    Members members = new Members("delete the keys under " + prefix);
    while (members.count(under(prefix)) > 0) {
      new BoundedDeletion(members, ByteString.copyFromUtf8(prefix)).run();
    }
  }

  /** A key store backed by any responding member. */
  private final class Members implements KeyStore {
    /** The action, to complete the message "cannot …". */
    private final String what;

    private Duration pause = Duration.ZERO;

    Members(String what) {
      this.what = what;
    }

    private RangeResponse ask(RangeRequest.Builder request, KeyRange range)
        throws ClusterException {
      RangeRequest full = request.setKey(range.from()).setRangeEnd(range.to()).build();
      return calls.any(what, channel -> kv(Calls.SHORT_TIMEOUT, channel).range(full));
    }

    @Override
    public Optional<First> first(KeyRange range) throws ClusterException {
      RangeResponse answer = ask(RangeRequest.newBuilder().setKeysOnly(true).setLimit(1), range);
      return answer.getKvsList().stream()
          .findFirst()
          .map(pair -> new First(pair.getKey(), answer.getCount()));
    }

    @Override
    public long count(KeyRange range) throws ClusterException {
      return ask(RangeRequest.newBuilder().setCountOnly(true), range).getCount();
    }

    @Override
    public void delete(KeyRange range) throws ClusterException {
      DeleteRangeRequest request =
          DeleteRangeRequest.newBuilder().setKey(range.from()).setRangeEnd(range.to()).build();
      awaitPause();
      long startNs = time.nanoTime();
      long deleted =
          calls
              .any(what, channel -> kv(Calls.SHORT_TIMEOUT, channel).deleteRange(request))
              .getDeleted();
      long forRateNs = Duration.ofSeconds(deleted).toNanos() / DELETIONS_PER_SEC;
      pause = Duration.ofNanos(paced ? Math.max(forRateNs, 2 * (time.nanoTime() - startNs)) : 0);
    }

    private void awaitPause() throws ClusterException {
      try {
        if (!pause.isZero()) {
          time.sleep(pause);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ClusterException("cannot " + what + ": interrupted", e);
      }
    }
  }
}
