package org.etcdbench.core.driver.truth;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.grpc.Endpoint;

/**
 * A fake etcd KV server (Put and Range, without TLS) that responds as its {@link Program} specifies
 * and records the actual timings as a {@link Truth}. It stores nothing; every range finds its key.
 *
 * <p>The server runs on its own thread. Any other thread may call its methods.
 */
public final class ProgrammedServer implements AutoCloseable {
  private final Answers answers = new Answers();
  private final EventLoopGroup loop;
  private final Channel listener;
  private final Script script;

  private ProgrammedServer(Program program) throws InterruptedException {
    boolean epoll = Epoll.isAvailable();
    IoHandlerFactory sockets = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    this.script = new Script(program);
    this.loop =
        new MultiThreadIoEventLoopGroup(
            1,
            new DefaultThreadFactory("programmed-server", true),
            executor -> new PunctualIoHandler(sockets.newHandler(executor), answers));
    this.listener =
        new ServerBootstrap()
            .group(loop)
            .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel.pipeline().addLast(KvConnection.create(script, answers));
                  }
                })
            .bind(InetAddress.getLoopbackAddress(), 0)
            .sync()
            .channel();
  }

  /** Starts a server on a free loopback port. */
  public static ProgrammedServer start(Program program) throws InterruptedException {
    return new ProgrammedServer(program);
  }

  /** The server's endpoint, with the member name {@code truth}. */
  public Endpoint endpoint() {
    InetSocketAddress address = (InetSocketAddress) listener.localAddress();
    return new Endpoint(
        "truth",
        URI.create("http://" + address.getAddress().getHostAddress() + ":" + address.getPort()));
  }

  /** Switches programs, resetting request numbers and records. Pending responses are unaffected. */
  public void use(Program program) throws Exception {
    onLoop(
        () -> {
          script.use(program);
          return true;
        });
  }

  /** The records for the current program. */
  public Truth truth() throws Exception {
    return onLoop(() -> script.recorder().soFar());
  }

  private <T> T onLoop(Callable<T> task) throws Exception {
    return loop.next().submit(task).get();
  }

  /** Closes all connections and drops pending responses. */
  @Override
  public void close() {
    loop.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
