package org.etcdbench.core.driver.http2;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.etcdbench.cluster.grpc.NettyTransport;
import org.jspecify.annotations.Nullable;

/** Connects to a host name or IP address, trying each resolved address in turn. */
// The channel reports write and close failures.
@SuppressWarnings("FutureReturnValueIgnored")
public final class TcpDialer implements Dialer {
  private static final int MIN_CONNECT_TIMEOUT_MS = 100;
  private static final int MIN_USER_TIMEOUT_MS = 1_000;

  private final String host;
  private final int port;
  private final Means means;

  /**
   * The settings and resources of a dialer.
   *
   * @param channel a channel type that is compatible with the event loop
   * @param resolver runs blocking DNS lookups
   * @param timeout the connect timeout, divided among the host's addresses; also used as {@code
   *     TCP_USER_TIMEOUT} where supported
   * @param buffers the event loop's buffers
   * @param secured the TLS settings; null for plaintext
   */
  public record Means(
      Class<? extends Channel> channel,
      Executor resolver,
      Duration timeout,
      LoopBuffers buffers,
      @Nullable Secured secured) {}

  /**
   * The TLS settings of a dialer.
   *
   * @param context must offer {@code h2} through ALPN
   * @param name the server name for SNI and certificate verification
   */
  public record Secured(SslContext context, String name) {}

  public TcpDialer(String host, int port, Means means) {
    this.host = host;
    this.port = port;
    this.means = means;
  }

  @Override
  public void dial(EventLoop loop, ChannelHandler handler, Consumer<Throwable> failed) {
    if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
      resolve(loop, handler, failed, Runnable::run);
    } else {
      means.resolver().execute(() -> resolve(loop, handler, failed, loop));
    }
  }

  private void resolve(
      EventLoop loop, ChannelHandler handler, Consumer<Throwable> failed, Executor then) {
    try {
      InetAddress[] addresses = InetAddress.getAllByName(host);
      then.execute(() -> connect(loop, addresses, 0, handler, failed));
    } catch (UnknownHostException e) {
      UnknownHostException named =
          new UnknownHostException("Unable to resolve host " + e.getMessage());
      then.execute(() -> failed.accept(named));
    }
  }

  private void connect(
      EventLoop loop,
      InetAddress[] addresses,
      int index,
      ChannelHandler handler,
      Consumer<Throwable> failed) {
    bootstrap(loop, addresses.length)
        .handler(initializer(handler))
        .connect(new InetSocketAddress(addresses[index], port))
        .addListener(
            (ChannelFuture connected) -> {
              if (!connected.isSuccess()) {
                onLoop(
                    loop,
                    () -> {
                      if (index + 1 < addresses.length) {
                        connect(loop, addresses, index + 1, handler, failed);
                      } else {
                        failed.accept(connected.cause());
                      }
                    });
              }
            });
  }

  /** If a channel cannot be created, Netty reports the failure outside the event loop. */
  private static void onLoop(EventLoop loop, Runnable task) {
    if (loop.inEventLoop()) {
      task.run();
    } else {
      loop.execute(task);
    }
  }

  // Netty 4.2 has no other option for the receive buffer allocator.
  @SuppressWarnings("deprecation")
  private Bootstrap bootstrap(EventLoop loop, int addresses) {
    long timeoutMs = means.timeout().toMillis();
    Bootstrap bootstrap =
        new Bootstrap()
            .group(loop)
            .channel(means.channel())
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.RCVBUF_ALLOCATOR, means.buffers().receiver())
            .option(
                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                atLeast(MIN_CONNECT_TIMEOUT_MS, timeoutMs / addresses));
    if (NettyTransport.fastest() == NettyTransport.EPOLL
        && EpollSocketChannel.class.isAssignableFrom(means.channel())) {
      // By default, the kernel retransmits to an unresponsive peer for about 15 minutes.
      bootstrap.option(
          EpollChannelOption.TCP_USER_TIMEOUT, atLeast(MIN_USER_TIMEOUT_MS, timeoutMs));
    }
    return bootstrap;
  }

  private static int atLeast(int minMs, long ms) {
    return (int) Math.max(minMs, Math.min(Integer.MAX_VALUE, ms));
  }

  private ChannelInitializer<Channel> initializer(ChannelHandler handler) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        Secured secured = means.secured();
        if (secured != null) {
          channel
              .pipeline()
              .addLast(secured.context().newHandler(channel.alloc(), secured.name(), port));
        }
        channel.pipeline().addLast(new OnceConnected(handler));
      }
    };
  }

  /** Installs the handler only after connecting, because it cannot be reused across attempts. */
  private static final class OnceConnected extends ChannelInboundHandlerAdapter {
    private final ChannelHandler handler;

    OnceConnected(ChannelHandler handler) {
      this.handler = handler;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
      ctx.pipeline().replace(this, null, handler);
    }
  }
}
