package org.etcdbench.diagnose.capture;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Serializable reads, which a member serves from its local data. */
final class Ranges {
  private static final long LIMIT_SECONDS = 60;

  /** Large enough for any page of keys or any value that a member accepts. */
  private static final int MAX_BYTES = 256 << 20;

  private Ranges() {}

  private static KVGrpc.KVFutureStub kv(ManagedChannel channel) {
    return KVGrpc.newFutureStub(channel)
        .withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS)
        .withMaxInboundMessageSize(MAX_BYTES);
  }

  /**
   * Reads keys without their values.
   *
   * @param revision 0 for the member's latest
   * @param maxKeys the maximum number of keys
   */
  static RangeResponse keys(ManagedChannel channel, KeySpan span, long revision, int maxKeys) {
    return answer(
        kv(channel)
            .range(
                RangeRequest.newBuilder()
                    .setKey(span.from())
                    .setRangeEnd(span.to())
                    .setRevision(revision)
                    .setLimit(maxKeys)
                    .setKeysOnly(true)
                    .setSerializable(true)
                    .build()));
  }

  /** Fetches the values concurrently and returns their sizes in bytes, skipping missing keys. */
  static List<Integer> valueSizes(ManagedChannel channel, List<byte[]> keys) {
    List<ListenableFuture<RangeResponse>> answers = new ArrayList<>();
    for (byte[] key : keys) {
      answers.add(
          kv(channel)
              .range(
                  RangeRequest.newBuilder()
                      .setKey(ByteString.copyFrom(key))
                      .setSerializable(true)
                      .build()));
    }
    return answers.stream()
        .flatMap(answer -> answer(answer).getKvsList().stream())
        .map(KeyValue::getValue)
        .map(ByteString::size)
        .toList();
  }

  /** Waits for the response, and fails like a blocking stub. */
  private static RangeResponse answer(ListenableFuture<RangeResponse> call) {
    try {
      return call.get();
    } catch (ExecutionException e) {
      throw Status.fromThrowable(e).asRuntimeException();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withDescription("interrupted").withCause(e).asRuntimeException();
    }
  }
}
