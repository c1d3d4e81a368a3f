package org.etcdbench.cluster.grpc;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.ThreadFactory;
import org.etcdbench.core.util.NativeLibraries;

/** The I/O transports of Netty, through the classes that both Netty 4.1 and 4.2 have. */
public enum NettyTransport {
  EPOLL,
  NIO;

  static {
    NativeLibraries.prepare();
  }

  private static final NettyTransport FASTEST = epollLoads() ? EPOLL : NIO;

  private static boolean epollLoads() {
    try {
      return Epoll.isAvailable();
    } catch (NoClassDefFoundError e) {
      // bench-junit does not bring it
      return false;
    }
  }

  /** Returns epoll if the project has it and its native library loads. */
  public static NettyTransport fastest() {
    return FASTEST;
  }

  /** Creates event loops on daemon threads. */
  // Netty 4.2 deprecates these groups, but a user's Netty 4.1 has no others.
  @SuppressWarnings("deprecation")
  public EventLoopGroup loops(int count, String threadName) {
    // Netty caches buffers and objects for threads from DefaultThreadFactory.
    ThreadFactory threads = new DefaultThreadFactory(threadName, true);
    if (this == EPOLL) {
      return new EpollEventLoopGroup(count, threads);
    }
    return new NioEventLoopGroup(count, threads);
  }

  public Class<? extends Channel> channel() {
    return this == EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  public Class<? extends ServerChannel> serverChannel() {
    return this == EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
  }
}
