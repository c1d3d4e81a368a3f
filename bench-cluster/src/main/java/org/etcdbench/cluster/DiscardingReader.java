package org.etcdbench.cluster;

import com.google.common.io.ByteStreams;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;

/**
 * Reads ranges from one member, and discards the responses without parsing them. Parsing megabytes
 * would cause garbage collections, and those would show in the latency of the load.
 */
public final class DiscardingReader implements AutoCloseable {
  private static final MethodDescriptor<RangeRequest, Long> RANGE =
      KVGrpc.getRangeMethod().toBuilder(
              KVGrpc.getRangeMethod().getRequestMarshaller(), new Length())
          .build();

  private final Calls calls;

  /** Connects lazily to the member. */
  public DiscardingReader(Endpoint member, Access access, Time time) {
    this.calls = new Calls(List.of(new MemberAddress(member, null)), access, time);
  }

  /**
   * Sends a linearizable range request, and returns the size of its response in bytes.
   *
   * @param end the first key after the range
   * @param limit 0 for all keys
   */
  public long read(byte[] first, byte[] end, int limit) throws ClusterException {
    RangeRequest request =
        RangeRequest.newBuilder()
            .setKey(ByteString.copyFrom(first))
            .setRangeEnd(ByteString.copyFrom(end))
            .setLimit(limit)
            .build();
    return calls.any(
        "read a large list",
        channel ->
            ClientCalls.blockingUnaryCall(
                channel,
                RANGE,
                CallOptions.DEFAULT
                    .withMaxInboundMessageSize(Integer.MAX_VALUE)
                    .withDeadlineAfter(Calls.LONG_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
                request));
  }

  @Override
  public void close() {
    calls.close();
  }

  private static final class Length implements MethodDescriptor.Marshaller<Long> {
    @Override
    public InputStream stream(Long value) {
      throw new UnsupportedOperationException("a client sends no responses");
    }

    @Override
    public Long parse(InputStream response) {
      try {
        return ByteStreams.exhaust(response);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
