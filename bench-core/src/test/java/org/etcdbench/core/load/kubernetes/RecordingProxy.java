package org.etcdbench.core.load.kubernetes;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.grpc.Endpoint;
import org.jspecify.annotations.Nullable;

/** Forwards gRPC calls from a loopback port to a member, and keeps every request message. */
final class RecordingProxy implements AutoCloseable {
  private static final MethodDescriptor.Marshaller<byte[]> BYTES =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] value) {
          return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
          try {
            return stream.readAllBytes();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        }
      };

  private final ManagedChannel member;
  private final Server server;
  private final Map<String, Queue<byte[]>> requests = new ConcurrentHashMap<>();

  RecordingProxy(Endpoint endpoint) throws IOException {
    member =
        NettyChannelBuilder.forAddress(endpoint.uri().getHost(), endpoint.uri().getPort())
            .usePlaintext()
            .proxyDetector(address -> null)
            .build();
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .permitKeepAliveTime(1, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true)
            .fallbackHandlerRegistry(
                new HandlerRegistry() {
                  @Override
                  public ServerMethodDefinition<?, ?> lookupMethod(
                      String name, @Nullable String authority) {
                    return ServerMethodDefinition.create(
                        MethodDescriptor.newBuilder(BYTES, BYTES)
                            .setFullMethodName(name)
                            .setType(MethodDescriptor.MethodType.UNKNOWN)
                            .build(),
                        (call, headers) -> forward(call));
                  }
                })
            .build()
            .start();
  }

  private ServerCall.Listener<byte[]> forward(ServerCall<byte[], byte[]> in) {
    ClientCall<byte[], byte[]> out = member.newCall(in.getMethodDescriptor(), CallOptions.DEFAULT);
    in.sendHeaders(new Metadata());
    out.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(byte[] message) {
            in.sendMessage(message);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            in.close(status, new Metadata());
          }
        },
        new Metadata());
    in.request(Integer.MAX_VALUE);
    out.request(Integer.MAX_VALUE);
    return new ServerCall.Listener<>() {
      @Override
      public void onMessage(byte[] message) {
        requests
            .computeIfAbsent(
                in.getMethodDescriptor().getFullMethodName(), name -> new ConcurrentLinkedQueue<>())
            .add(message);
        out.sendMessage(message);
      }

      @Override
      public void onHalfClose() {
        out.halfClose();
      }
    };
  }

  Endpoint endpoint() {
    return Endpoint.of(URI.create("http://127.0.0.1:" + server.getPort()));
  }

  /** The requests of this method so far. */
  <Q> List<Q> requests(MethodDescriptor<Q, ?> method) {
    return requests.getOrDefault(method.getFullMethodName(), new ConcurrentLinkedQueue<>()).stream()
        .map(bytes -> method.parseRequest(new ByteArrayInputStream(bytes)))
        .toList();
  }

  @Override
  public void close() {
    server.shutdownNow();
    member.shutdownNow();
  }
}
