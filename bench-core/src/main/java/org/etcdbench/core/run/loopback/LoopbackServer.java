package org.etcdbench.core.run.loopback;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collections;
import org.etcdbench.cluster.existing.RunPrefix;
import org.etcdbench.core.util.NativeLibraries;

/**
 * A fake etcd server on loopback that responds immediately and stores nothing. Every read returns
 * the requested key with the value passed to {@link #serve}.
 */
final class LoopbackServer implements AutoCloseable {
  static {
    NativeLibraries.prepare();
  }

  private static final ResponseHeader HEADER =
      ResponseHeader.newBuilder()
          .setClusterId(1)
          .setMemberId(1)
          .setRevision(1)
          .setRaftTerm(1)
          .build();

  /** Kept small, because many responses are in flight in the generator's own memory. */
  private static final int MAX_PAGE_BYTES = 256 << 10;

  private static final ByteString RUN_PREFIXES = ByteString.copyFromUtf8(RunPrefix.OF_ALL);

  private final Server server;
  private volatile ByteString value = ByteString.EMPTY;

  private LoopbackServer() throws IOException {
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(anyPort)
            .directExecutor()
            .addService(new KeyValues())
            .addService(new Watches());
    LoopbackLeases.services().forEach(builder::addService);
    LoopbackMembership.services(HEADER).forEach(builder::addService);
    this.server = builder.build().start();
  }

  static LoopbackServer start() throws IOException {
    return new LoopbackServer();
  }

  int port() {
    return server.getPort();
  }

  /** Sets the value that subsequent reads return. */
  void serve(byte[] found) {
    value = ByteString.copyFrom(found);
  }

  /** Implements the KV calls that workloads use. */
  private final class KeyValues extends KVGrpc.KVImplBase {
    private final PutResponse written = PutResponse.newBuilder().setHeader(HEADER).build();
    private final TxnResponse changed =
        TxnResponse.newBuilder()
            .setHeader(HEADER)
            .setSucceeded(true)
            .addResponses(ResponseOp.newBuilder().setResponsePut(written))
            .build();

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> answer) {
      answer.onNext(written);
      answer.onCompleted();
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> answer) {
      TxnResponse.Builder response = changed.toBuilder();
      while (response.getResponsesCount() < request.getSuccessCount()) {
        response.addResponses(changed.getResponses(0));
      }
      answer.onNext(response.build());
      answer.onCompleted();
    }

    @Override
    public void deleteRange(
        DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> answer) {
      answer.onNext(DeleteRangeResponse.newBuilder().setHeader(HEADER).setDeleted(1).build());
      answer.onCompleted();
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> answer) {
      RangeResponse.Builder response = RangeResponse.newBuilder().setHeader(HEADER);
      // a run refuses a cluster that has keys under its prefix
      if (request.getCountOnly() && request.getKey().startsWith(RUN_PREFIXES)) {
        LoopbackLeases.answer(answer, response.build());
        return;
      }
      KeyValue found =
          KeyValue.newBuilder()
              .setKey(request.getKey())
              .setValue(value)
              .setCreateRevision(1)
              .setModRevision(1)
              .setVersion(1)
              .build();
      int keys =
          (int)
              Math.max(1, Math.min(request.getLimit(), MAX_PAGE_BYTES / found.getSerializedSize()));
      answer.onNext(response.setCount(keys).addAllKvs(Collections.nCopies(keys, found)).build());
      answer.onCompleted();
    }
  }

  /** Confirms every watch, and sends no events. */
  private static final class Watches extends WatchGrpc.WatchImplBase {
    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> to) {
      return new StreamObserver<>() {
        private long nextId;

        @Override
        public void onNext(WatchRequest request) {
          if (request.hasCreateRequest()) {
            to.onNext(
                WatchResponse.newBuilder()
                    .setHeader(HEADER)
                    .setWatchId(nextId++)
                    .setCreated(true)
                    .build());
          }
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

  @Override
  public void close() {
    server.shutdownNow();
  }
}
