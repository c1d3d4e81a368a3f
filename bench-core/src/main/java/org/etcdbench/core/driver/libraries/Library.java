package org.etcdbench.core.driver.libraries;

import com.google.common.base.Throwables;
import java.util.List;

/** A library that a user's project may have in another version than etcd-bench. */
public enum Library {
  JETCD("jetcd", "io.etcd", "jetcd.Client", "jetcd.api.KVGrpc"),
  GRPC(
      "gRPC",
      "io.grpc",
      "Status",
      "internal.GrpcUtil",
      "netty.NettyChannelBuilder",
      "protobuf.ProtoUtils",
      "stub.ClientCalls"),
  NETTY(
      "Netty",
      "io.netty",
      "channel.Channel",
      "buffer.ByteBuf",
      "handler.codec.ByteToMessageDecoder",
      "handler.codec.http2.Http2Headers",
      "handler.ssl.SslHandler",
      "util.NetUtil"),
  /** Apart from {@link #NETTY}, because the drivers also work if it does not load. */
  EPOLL("Netty's epoll", "io.netty", "channel.epoll.Epoll"),
  VERTX("Vert.x", "io.vertx", "core.Vertx"),
  JACKSON(
      "Jackson",
      "com.fasterxml.jackson",
      "core.JsonParser",
      "databind.ObjectMapper",
      "dataformat.yaml.YAMLFactory",
      "datatype.jsr310.JavaTimeModule"),
  PROTOBUF("protobuf", "com.google.protobuf", "Message"),
  GUAVA("Guava", "com.google.common", "base.Splitter");

  private final String title;
  private final String rootPackage;

  // the list is immutable
  @SuppressWarnings("ImmutableEnumChecker")
  private final List<String> classes;

  /** The classes are relative to the package, with one for each jar that the product needs. */
  Library(String title, String rootPackage, String... classes) {
    this.title = title;
    this.rootPackage = rootPackage;
    this.classes = List.of(classes);
  }

  /** The name for people. */
  public String title() {
    return title;
  }

  /** Whether the error is about one of this library's classes. */
  public boolean isNamedIn(Throwable error) {
    return Throwables.getCausalChain(error).stream()
        .anyMatch(cause -> cause.toString().replace('/', '.').contains(rootPackage + "."));
  }

  String rootPackage() {
    return rootPackage;
  }

  List<String> classFiles() {
    return classes.stream()
        .map(name -> (rootPackage + "." + name).replace('.', '/') + ".class")
        .toList();
  }
}
