package org.etcdbench.core.cluster.relay;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.time.Time;

/**
 * Keeps members on this machine apart: it stands in front of their ports for each other, and what
 * they send each other is under way for half a round trip. One event loop of its own serves all.
 * Safe for use by several threads.
 */
// what becomes of a connection is told by the connection itself
@SuppressWarnings("FutureReturnValueIgnored")
public final class Relay implements AutoCloseable {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final AttributeKey<Boolean> UNANSWERED = AttributeKey.valueOf("unanswered");

  private final Time time;
  private final PeerDelay delay;
  private final Holding holding;
  private final Reached reached;
  private final EventLoopGroup loop;
  private final long thread;
  private final long startedNs;
  private final Set<Caller> callers = ConcurrentHashMap.newKeySet();

  /** Asks the gate: that may take long, and whoever may pass must not wait for it. */
  private final Executor doorkeeper =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          new DefaultThreadFactory("peer-relay-gate", true));

  private volatile Gate gate = Gate.OPEN;

  private Relay(PeerDelay delay, Time time) {
    this.time = time;
    this.delay = delay;
    this.holding = new Holding(delay);
    this.reached = new Reached(delay);
    this.loop =
        new MultiThreadIoEventLoopGroup(
            1,
            new DefaultThreadFactory(PeerDelay.THREAD, true),
            Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    this.thread = loop.submit(() -> Thread.currentThread().getId()).syncUninterruptibly().getNow();
    this.startedNs = time.nanoTime();
  }

  /**
   * Begins; nothing passes yet.
   *
   * @param delay how far members are from each other, more than nothing
   */
  public static Relay start(PeerDelay delay, Time time) {
    if (delay.none()) {
      throw new IllegalArgumentException("the relay requires a peer delay");
    }
    return new Relay(delay, time);
  }

  /**
   * From where to where something passes, both on loopback.
   *
   * @param port where others reach the member
   * @param memberPort where it listens itself
   * @param distance added to what the member sends back. Raft messages travel on connections that
   *     the receiver opens, so this lengthens the round trip to each other member once.
   */
  public record Way(int port, int memberPort, Duration distance) {
    /** To a member that is no further away than the others. */
    public Way(int port, int memberPort) {
      this(port, memberPort, Duration.ZERO);
    }
  }

  /** Says which connections may be there. */
  public interface Gate {
    /** All of them. */
    Gate OPEN = (callerPort, way) -> true;

    /**
     * Whether this one may.
     *
     * @param callerPort from which it was opened
     * @param way the port where others reach the member
     */
    boolean passes(int callerPort, int way);
  }

  /** Somebody who speaks to a member. */
  private record Caller(Channel channel, int way) {
    boolean passes(Gate gate) {
      return !(channel.remoteAddress() instanceof InetSocketAddress address)
          || gate.passes(address.getPort(), way);
    }
  }

  /**
   * Lets only these connections live from now on, and ends those that may not. Whoever comes in
   * vain gets no answer, as in a network that is cut: one who is refused tries again at once, many
   * times a second.
   */
  public void let(Gate connections) {
    gate = connections;
    for (Caller caller : callers) {
      // one that got no answer so far comes again, and is judged anew
      if (caller.channel().hasAttr(UNANSWERED) || !caller.passes(connections)) {
        caller.channel().close();
      }
    }
  }

  /** Ways that are open until this is closed. */
  public interface Passage extends AutoCloseable {
    /** None at all. */
    Passage NONE = () -> {};

    /** Ends them, with all connections. */
    @Override
    void close();
  }

  /**
   * Opens ways; the members need not be there yet.
   *
   * @throws IOException if a port is taken; none is open then
   */
  public Passage open(List<Way> ways) throws IOException {
    ChannelGroup channels = new DefaultChannelGroup(loop.next(), true);
    Passage passage = () -> channels.close().awaitUninterruptibly();
    for (Way way : ways) {
      ChannelFuture bound = listen(way, channels).awaitUninterruptibly();
      if (!bound.isSuccess()) {
        passage.close();
        throw new IOException("port " + way.port() + ": " + bound.cause().getMessage());
      }
      channels.add(bound.channel());
    }
    return passage;
  }

  private ChannelFuture listen(Way way, ChannelGroup channels) {
    Direction.Timing there = new Direction.Timing(holding, reached);
    PeerDelay far =
        new PeerDelay(delay.roundTrip().plus(way.distance().multipliedBy(2)), delay.jitter());
    Direction.Timing back =
        way.distance().isZero() ? there : new Direction.Timing(new Holding(far), new Reached(far));
    return new ServerBootstrap()
        .group(loop)
        .channel(
            Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.AUTO_READ, false)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel caller) {
                channels.add(caller);
                caller.pipeline().addLast(new Arrival(way, channels, there, back));
              }
            })
        .bind(LOOPBACK, way.port());
  }

  /** Reaches the member for somebody who wants to speak to it. */
  private final class Arrival extends ChannelInboundHandlerAdapter {
    private final Way way;
    private final ChannelGroup channels;
    private final Direction.Timing there;
    private final Direction.Timing back;

    Arrival(Way way, ChannelGroup channels, Direction.Timing there, Direction.Timing back) {
      this.there = there;
      this.back = back;
      this.way = way;
      this.channels = channels;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
      Channel caller = ctx.channel();
      Caller who = new Caller(caller, way.port());
      callers.add(who);
      caller.closeFuture().addListener(closed -> callers.remove(who));
      Gate asked = gate;
      if (asked == Gate.OPEN) {
        reach(caller);
        return;
      }
      doorkeeper.execute(
          () -> {
            boolean passes = who.passes(asked);
            try {
              loop.execute(() -> judged(caller, asked, passes));
            } catch (RejectedExecutionException e) {
              // the relay was closed meanwhile, and the caller with it
            }
          });
    }

    private void judged(Channel caller, Gate by, boolean passes) {
      if (gate != by) {
        // it comes again
        caller.close();
        return;
      }
      if (passes) {
        reach(caller);
        return;
      }
      caller.attr(UNANSWERED).set(true);
      caller.pipeline().remove(this);
      caller.pipeline().addLast(new Unanswered());
      caller.config().setAutoRead(true);
    }

    private void reach(Channel caller) {
      new Bootstrap()
          .group(loop)
          .channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
          .option(ChannelOption.TCP_NODELAY, true)
          .option(ChannelOption.AUTO_READ, false)
          .handler(new ChannelInboundHandlerAdapter())
          .connect(new InetSocketAddress(LOOPBACK, way.memberPort()))
          .addListener((ChannelFuture connected) -> met(caller, connected));
    }

    private void met(Channel caller, ChannelFuture connected) {
      if (!connected.isSuccess()) {
        // a member that is not there must be missed at once
        caller.close();
        return;
      }
      channels.add(connected.channel());
      if (!caller.isActive()) {
        connected.channel().close();
        return;
      }
      caller.pipeline().remove(this);
      Direction.join(caller, connected.channel(), time, there, back);
    }
  }

  /** What somebody says who is cut off is lost. */
  private static final class Unanswered extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object read) {
      ReferenceCountUtil.release(read);
    }

    /** A connection that breaks is closed by Netty. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      ctx.close();
    }
  }

  /** The round trip that was added at the median; empty if nothing has passed. */
  public OptionalDouble reachedNs() {
    return reached.roundTripNs();
  }

  /** How much of one CPU it took since it began, in percent. */
  public double cpuPct() {
    long elapsedNs = Math.max(1, time.nanoTime() - startedNs);
    return 100.0 * cpuTime().toNanos() / elapsedNs;
  }

  /** The CPU time of its thread, which is neither the members' nor the load generator's. */
  public Duration cpuTime() {
    // -1 of a thread that has ended
    return Duration.ofNanos(
        Math.max(0, ManagementFactory.getThreadMXBean().getThreadCpuTime(thread)));
  }

  /** Ends all ways. */
  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
