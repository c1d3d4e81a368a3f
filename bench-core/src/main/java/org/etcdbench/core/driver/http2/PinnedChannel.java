package org.etcdbench.core.driver.http2;

import io.grpc.Status;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.driver.libraries.LoopTicker;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls to one server over one connection at a time. Calls wait while a connection is
 * replaced after GOAWAY or stream ID exhaustion, and fail fast while a lost one is redialed. A call
 * is sent a second time only if the server declares it unprocessed, and never a third time. Each
 * call that has a deadline ends by then.
 *
 * <p>All methods except {@link #reachedStreamLimit()} must be called on the event loop, where calls
 * also complete.
 */
// The channel reports write and close failures.
@SuppressWarnings("FutureReturnValueIgnored")
public final class PinnedChannel implements Http2Transport.Owner {
  private static final Status OVERDUE =
      Status.DEADLINE_EXCEEDED.withDescription("no response within the deadline");
  private static final Status CLOSED =
      Status.UNAVAILABLE.withDescription("the connection is closed");
  private static final Status SILENT =
      Status.UNAVAILABLE.withDescription("the server did not send any data within the deadline");

  private final EventLoop loop;
  private final Ticks ticks;
  private final LoopBuffers buffers;
  private final Dialer dialer;
  private final Peer peer;
  private final ReconnectBackoff pause;
  private final Outage outage;
  private final Runnable tick = this::tick;
  private final OpenCalls calls = new OpenCalls();
  private final WaitingCalls waiting = new WaitingCalls();
  private final List<Http2Transport> retired = new ArrayList<>();

  /** The established transport that takes new calls. */
  private @Nullable Http2Transport current;

  /** The transport that is still connecting. */
  private @Nullable Http2Transport connecting;

  private long connectDeadlineNs;

  /** Null until the server's stream limit has delayed a call. */
  private volatile @Nullable Integer reachedStreamLimit;

  /** The status with which new calls fail; null while they may be sent or queued. */
  private @Nullable Status down;

  private @Nullable Future<?> redial;
  private boolean closed;

  /** Deadlines are suspended until this ticker reading; null once the channel is in use. */
  private @Nullable Long openingUntilNs;

  /**
   * Creates an unconnected channel.
   *
   * @param outage shared by all of the loop's channels to this server
   * @param seed seeds the backoff jitter; should differ between channels
   */
  public PinnedChannel(
      EventLoop loop,
      Ticks ticks,
      LoopBuffers buffers,
      Dialer dialer,
      Peer peer,
      Outage outage,
      long seed) {
    this.loop = loop;
    this.ticks = ticks;
    this.buffers = buffers;
    this.dialer = dialer;
    this.peer = peer;
    this.outage = outage;
    this.pause = new ReconnectBackoff(seed);
  }

  /** Begins to connect. */
  public void open() {
    ticks.add(tick);
    dial();
  }

  /**
   * Begins to connect, and allows the connection and the first calls this much time if that is more
   * than their deadline. Normal deadlines apply after {@link #opened}.
   */
  public void open(Duration limit) {
    openingUntilNs = LoopTicker.nanoTime(loop) + limit.toNanos();
    open();
  }

  /** Ends the extra time that {@link #open(Duration)} allows. */
  public void opened() {
    openingUntilNs = null;
  }

  /**
   * Sends the call, or queues it until a stream is available. The call receives its own outcome.
   */
  public void submit(UnaryCall call) {
    submit(call, true);
  }

  /** Like {@link #submit}, for a call that lasts until it is {@link #cancel canceled} or ends. */
  public void submitWithoutDeadline(UnaryCall call) {
    submit(call, false);
  }

  private void submit(UnaryCall call, boolean hasDeadline) {
    Status why = down;
    if (why != null) {
      call.end(why);
      call.report();
      return;
    }
    call.hasDeadline = hasDeadline;
    if (hasDeadline) {
      call.deadlineNs = ticks.deadlineNs();
      calls.add(call);
    }
    Http2Transport transport = current;
    if (transport != null && waiting.isEmpty() && transport.hasCapacity()) {
      transport.send(call);
    } else {
      waiting.add(call);
      if (transport != null && reachedStreamLimit == null) {
        reachedStreamLimit = transport.reachedStreamLimit();
      }
    }
  }

  /** The server's limit on concurrent streams; empty without a limit or a connection. */
  public OptionalInt streamLimit() {
    return current == null ? OptionalInt.empty() : current.streamLimit();
  }

  /** The server's limit on concurrent streams, if it ever delayed a call. Thread-safe. */
  public OptionalInt reachedStreamLimit() {
    Integer limit = reachedStreamLimit;
    return limit == null ? OptionalInt.empty() : OptionalInt.of(limit);
  }

  private void dial() {
    if (closed) {
      return;
    }
    Http2Transport transport = new Http2Transport(peer, buffers, this);
    connecting = transport;
    connectDeadlineNs = ticks.deadlineNs();
    dialer.dial(loop, transport, cause -> transport.close(Status.UNAVAILABLE.withCause(cause)));
  }

  /** Skips the remaining backoff, because another channel has reached the server. */
  void dialNow() {
    if (redial != null && redial.cancel(false)) {
      dial();
    }
  }

  /**
   * Schedules a redial and fails calls until it succeeds.
   *
   * @param reached whether the server accepted the connection and then dropped it unused
   */
  private void goDown(Status why, boolean reached) {
    down = why;
    boolean first = outage.register(this);
    long grownNs = pause.nextNs();
    long pauseNs = first && !reached ? pause.shortestNs() : grownNs;
    redial = loop.schedule(this::dial, pauseNs, TimeUnit.NANOSECONDS);
    failWaiting(why);
  }

  private void failWaiting(Status why) {
    while (!waiting.isEmpty()) {
      UnaryCall call = waiting.removeFirst();
      call.end(why);
      ended(call);
    }
  }

  @Override
  public void established(Http2Transport transport) {
    connecting = null;
    current = transport;
    down = null;
    outage.reconnected(this);
    roomMade();
  }

  @Override
  public void retired(Http2Transport transport, Status why) {
    retired.add(transport);
    if (transport != current && transport != connecting) {
      return;
    }
    current = null;
    connecting = null;
    if (transport.wasUsed()) {
      pause.reset();
      dial();
    } else {
      // Back off, or a server that rejects every connection would cause a busy loop.
      goDown(why, true);
    }
  }

  @Override
  public void lost(Http2Transport transport, Status why) {
    retired.remove(transport);
    if (!closed && (transport == current || transport == connecting)) {
      boolean reached = transport == current && !transport.wasUsed();
      current = null;
      connecting = null;
      if (transport.wasUsed()) {
        pause.reset();
      }
      goDown(why, reached);
    }
  }

  @Override
  public void roomMade() {
    Http2Transport transport = current;
    while (transport != null && !waiting.isEmpty() && transport.hasCapacity()) {
      transport.send(waiting.removeFirst());
    }
  }

  @Override
  public boolean resend(UnaryCall call) {
    if (down != null) {
      return false;
    }
    // The call stays in the list of deadlines, so its second attempt gets no extra time.
    call.rewind();
    waiting.addUnprocessed(call);
    roomMade();
    return true;
  }

  @Override
  public void ended(UnaryCall call) {
    if (call.hasDeadline) {
      calls.remove(call);
    }
    if (!waiting.isEmpty()) {
      roomMade();
    }
    call.report();
  }

  /** Fails a submitted call that has not ended. The call's own callbacks must not do this. */
  public void cancel(UnaryCall call, Status why) {
    Http2Transport transport = call.transport;
    if (transport != null) {
      transport.cancel(call, why);
    } else {
      waiting.remove(call);
      call.end(why);
      ended(call);
    }
  }

  private void tick() {
    if (openingUntilNs != null && !ticks.passed(openingUntilNs)) {
      return;
    }
    for (UnaryCall call = calls.oldest();
        call != null && ticks.passed(call.deadlineNs);
        call = calls.oldest()) {
      cancel(call, OVERDUE);
    }
    if (connecting != null && ticks.passed(connectDeadlineNs)) {
      connecting.close(SILENT);
    }
  }

  /** Closes the connection and fails all pending and future calls. */
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    down = CLOSED;
    ticks.remove(tick);
    outage.forget(this);
    List<Http2Transport> all = new ArrayList<>(retired);
    if (current != null) {
      all.add(current);
    }
    if (connecting != null) {
      all.add(connecting);
    }
    current = null;
    connecting = null;
    all.forEach(transport -> transport.close(CLOSED));
    failWaiting(CLOSED);
  }
}
