package org.etcdbench.jmh.paired;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.nio.ByteBuffer;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Workload;
import org.etcdbench.jmh.Asked;

/** Frames a request as a gRPC message: a compression flag, a four-byte length and the body. */
final class GrpcBody {
  private static final int HEADER_BYTES = 5;

  private GrpcBody() {}

  /** The first request of the benchmark's workload. */
  static byte[] of(Asked asked) {
    Workload workload = TestBed.workload(asked);
    Request request = workload.newRequest();
    workload.fill(request, 0);
    byte[] message = message(asked, request);
    return ByteBuffer.allocate(HEADER_BYTES + message.length)
        .put((byte) 0)
        .putInt(message.length)
        .put(message)
        .array();
  }

  private static byte[] message(Asked asked, Request request) {
    ByteString key = ByteString.copyFrom(request.key());
    PutRequest put =
        PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(request.value())).build();
    RangeRequest range =
        RangeRequest.newBuilder()
            .setKey(key)
            .setSerializable(asked.consistency() == Consistency.SERIALIZABLE)
            .build();
    return switch (asked.operation()) {
      case PUT -> put.toByteArray();
      case RANGE -> range.toByteArray();
      case TXN ->
          TxnRequest.newBuilder()
              .addCompare(
                  Compare.newBuilder()
                      .setResult(Compare.CompareResult.NOT_EQUAL)
                      .setTarget(Compare.CompareTarget.MOD)
                      .setKey(key)
                      .setModRevision(0))
              .addSuccess(RequestOp.newBuilder().setRequestPut(put))
              .addFailure(RequestOp.newBuilder().setRequestRange(range))
              .build()
              .toByteArray();
      default -> throw new IllegalArgumentException("other clients do not support " + asked);
    };
  }
}
