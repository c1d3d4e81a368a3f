package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Writes key-value pairs in batched transactions. Members do not report {@code --max-txn-ops} or
 * {@code --max-request-bytes}, so batches start within etcd's defaults (128 and 1.5 MiB) and are
 * halved whenever one is rejected.
 */
final class PairWriter {
  private static final int MAX_PAIRS = 100;
  private static final int MAX_BYTES = 1 << 20;

  private final Transactions transactions;
  private int maxPairs = MAX_PAIRS;

  PairWriter(Transactions transactions) {
    this.transactions = transactions;
  }

  interface Transactions {
    /**
     * Commits the puts atomically.
     *
     * @return false if the batch exceeds the member's limits; never for a single put
     */
    boolean commit(List<RequestOp> puts) throws ClusterException;
  }

  /** Writes pairs number 0 to count − 1. */
  void write(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values)
      throws ClusterException {
    List<RequestOp> batch = new ArrayList<>();
    int bytes = 0;
    for (long i = 0; i < count; i++) {
      byte[] key = keys.apply(i);
      byte[] value = values.apply(i);
      int size = key.length + value.length;
      if (batch.size() >= maxPairs || (bytes + size > MAX_BYTES && !batch.isEmpty())) {
        commit(batch);
        batch.clear();
        bytes = 0;
      }
      batch.add(put(key, value));
      bytes += size;
    }
    commit(batch);
  }

  /** The arrays are not copied, so they must not change afterwards. */
  static RequestOp put(byte[] key, byte[] value) {
    return RequestOp.newBuilder()
        .setRequestPut(
            PutRequest.newBuilder()
                .setKey(ByteString.copyFrom(key))
                .setValue(UnsafeByteOperations.unsafeWrap(value)))
        .build();
  }

  private void commit(List<RequestOp> batch) throws ClusterException {
    int done = 0;
    while (done < batch.size()) {
      List<RequestOp> part = batch.subList(done, Math.min(done + maxPairs, batch.size()));
      if (transactions.commit(part)) {
        done += part.size();
      } else {
        maxPairs = Math.max(1, part.size() / 2);
      }
    }
  }
}
