package org.etcdbench.cluster.relay;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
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
import org.etcdbench.cluster.grpc.NettyTransport;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.NativeLibraries;

/**
 * A TCP proxy in front of local members' peer ports that delays each direction by half a round
 * trip. One dedicated event loop serves all connections. Thread-safe.
 */
// channel events report the outcome of each operation
@SuppressWarnings("FutureReturnValueIgnored")
public final class Relay implements AutoCloseable {
  static {
    NativeLibraries.prepare();
  }

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final AttributeKey<Boolean> UNANSWERED = AttributeKey.valueOf("unanswered");

  private final Time time;
  private final PeerDelay delay;
  private final DelayCalculator calculator;
  private final MeasuredDelay measured;
  private final EventLoopGroup loop;
  private final long thread;
  private final long startedNs;
  private final Set<Caller> callers = ConcurrentHashMap.newKeySet();

  /** Runs gate checks, which may be slow and must not delay other traffic. */
  private final Executor gateExecutor =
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
    this.calculator = new DelayCalculator(delay);
    this.measured = new MeasuredDelay(delay);
    this.loop = NettyTransport.fastest().loops(1, PeerDelay.THREAD);
    this.thread = loop.submit(() -> Thread.currentThread().getId()).syncUninterruptibly().getNow();
    this.startedNs = time.nanoTime();
  }

  /**
   * Starts a relay with no routes.
   *
   * @param delay the simulated delay; must not be zero
   */
  public static Relay start(PeerDelay delay, Time time) {
    if (delay.none()) {
      throw new IllegalArgumentException("the relay requires a peer delay");
    }
    return new Relay(delay, time);
  }

  /**
   * A route from a relay port to a member's port, both on loopback.
   *
   * @param port the advertised peer port
   * @param memberPort the port on which the member listens
   * @param distance extra delay for the member's responses. Raft messages travel on connections
   *     that the receiver opens, so this adds once to the round trip to each peer.
   */
  public record Way(int port, int memberPort, Duration distance) {}

  /** Decides which connections are allowed, to simulate network partitions. */
  public interface Gate {
    /** Allows all connections. */
    Gate OPEN = (callerPort, way) -> true;

    /**
     * Whether to allow a connection.
     *
     * @param callerPort the source port
     * @param way the relay port that accepted the connection
     */
    boolean passes(int callerPort, int way);
  }

  /** An inbound connection and the relay port that accepted it. */
  private record Caller(Channel channel, int way) {
    boolean passes(Gate gate) {
      return !(channel.remoteAddress() instanceof InetSocketAddress address)
          || gate.passes(address.getPort(), way);
    }
  }

  /**
   * Installs a gate and closes the connections it blocks. New blocked connections get no response,
   * as in a real partition; refusing them would cause many retries per second.
   */
  public void let(Gate connections) {
    gate = connections;
    for (Caller caller : callers) {
      // close previously blocked connections too, so that they reconnect through the new gate
      if (caller.channel().hasAttr(UNANSWERED) || !caller.passes(connections)) {
        caller.channel().close();
      }
    }
  }

  /** A handle to a set of open routes. */
  public interface Passage extends AutoCloseable {
    /** A handle with no routes. */
    Passage NONE = () -> {};

    /** Closes the routes and their connections. */
    @Override
    void close();
  }

  /**
   * Opens the routes. The members need not be running yet.
   *
   * @throws IOException if a port is in use, in which case no route stays open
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
    Direction.Timing there = new Direction.Timing(calculator, measured);
    PeerDelay far =
        new PeerDelay(delay.roundTrip().plus(way.distance().multipliedBy(2)), delay.jitter());
    Direction.Timing back =
        way.distance().isZero()
            ? there
            : new Direction.Timing(new DelayCalculator(far), new MeasuredDelay(far));
    return new ServerBootstrap()
        .group(loop)
        .channel(NettyTransport.fastest().serverChannel())
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.AUTO_READ, false)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel caller) {
                channels.add(caller);
                caller.pipeline().addLast(new InboundHandler(way, channels, there, back));
              }
            })
        .bind(LOOPBACK, way.port());
  }

  /** Checks an inbound connection against the gate and connects it to the member. */
  private final class InboundHandler extends ChannelInboundHandlerAdapter {
    private final Way way;
    private final ChannelGroup channels;
    private final Direction.Timing there;
    private final Direction.Timing back;

    InboundHandler(Way way, ChannelGroup channels, Direction.Timing there, Direction.Timing back) {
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
        connectToMember(caller);
        return;
      }
      gateExecutor.execute(
          () -> {
            boolean passes = who.passes(asked);
            try {
              loop.execute(() -> onGateDecision(caller, asked, passes));
            } catch (RejectedExecutionException e) {
              // the relay has closed, which also closed this connection
            }
          });
    }

    private void onGateDecision(Channel caller, Gate by, boolean passes) {
      if (gate != by) {
        // the gate changed during the check; the caller will reconnect
        caller.close();
        return;
      }
      if (passes) {
        connectToMember(caller);
        return;
      }
      caller.attr(UNANSWERED).set(true);
      caller.pipeline().remove(this);
      caller.pipeline().addLast(new DiscardHandler());
      caller.config().setAutoRead(true);
    }

    private void connectToMember(Channel caller) {
      new Bootstrap()
          .group(loop)
          .channel(NettyTransport.fastest().channel())
          .option(ChannelOption.TCP_NODELAY, true)
          .option(ChannelOption.AUTO_READ, false)
          .handler(new ChannelInboundHandlerAdapter())
          .connect(new InetSocketAddress(LOOPBACK, way.memberPort()))
          .addListener((ChannelFuture connected) -> onConnected(caller, connected));
    }

    private void onConnected(Channel caller, ChannelFuture connected) {
      if (!connected.isSuccess()) {
        // fail immediately, as a direct connection to a stopped member would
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

  /** Discards all data from a blocked connection. */
  private static final class DiscardHandler extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object read) {
      ReferenceCountUtil.release(read);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      ctx.close();
    }
  }

  /** Returns the median round-trip delay actually added; empty if no data has passed. */
  public OptionalDouble reachedNs() {
    return measured.roundTripNs();
  }

  /** Returns the relay's mean CPU usage since it started, as a percentage of one CPU. */
  public double cpuPct() {
    long elapsedNs = Math.max(1, time.nanoTime() - startedNs);
    return 100.0 * cpuTime().toNanos() / elapsedNs;
  }

  /** Returns the relay thread's CPU time, which counts toward neither members nor generator. */
  public Duration cpuTime() {
    // the JVM reports -1 for a terminated thread
    return Duration.ofNanos(
        Math.max(0, ManagementFactory.getThreadMXBean().getThreadCpuTime(thread)));
  }

  /** Closes all routes and stops the event loop. */
  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
