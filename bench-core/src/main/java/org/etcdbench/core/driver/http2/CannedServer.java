package org.etcdbench.core.driver.http2;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.etcdbench.cluster.grpc.NettyTransport;
import org.etcdbench.core.util.NativeLibraries;

/**
 * A server on loopback for warming up the lean driver. It has almost no code of its own, whereas a
 * gRPC server would keep the JIT compilers busy for longer than the driver does.
 */
public final class CannedServer implements AutoCloseable {
  static {
    NativeLibraries.prepare();
  }

  private final EventLoopGroup loop;
  private final int port;

  /**
   * Starts the server on a free port. With TLS, clients must not verify its certificate.
   *
   * @param largeResponses whether it can also warm up the reading of large responses
   */
  public CannedServer(boolean tls, boolean largeResponses) throws IOException {
    Optional<SslContext> context = tls ? Optional.of(tlsContext()) : Optional.empty();
    this.loop = NettyTransport.fastest().loops(1, "canned-server");
    LoopBuffers buffers = new LoopBuffers();
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NettyTransport.fastest().serverChannel())
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    context.ifPresent(
                        secure -> channel.pipeline().addLast(secure.newHandler(channel.alloc())));
                    channel.pipeline().addLast(new CannedResponder(buffers, largeResponses));
                  }
                })
            .bind(InetAddress.getLoopbackAddress(), 0)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close();
      throw new IOException(bound.cause().getMessage(), bound.cause());
    }
    this.port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
  }

  private static SslContext tlsContext() throws IOException {
    try {
      ThrowawayIdentity identity = ThrowawayIdentity.generate();
      return SslContextBuilder.forServer(identity.key(), identity.certificate())
          .sslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
          .applicationProtocolConfig(
              new ApplicationProtocolConfig(
                  ApplicationProtocolConfig.Protocol.ALPN,
                  ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                  ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                  ApplicationProtocolNames.HTTP_2))
          .build();
    } catch (GeneralSecurityException e) {
      throw new SSLException(e);
    }
  }

  public int port() {
    return port;
  }

  /** Returns when the port and all connections are closed. */
  @Override
  public void close() {
    var unused = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
