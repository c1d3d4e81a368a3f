package org.etcdbench.core.driver;

import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.etcdbench.cluster.grpc.AccessFailures;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.calls.CallSequence;
import org.etcdbench.core.driver.calls.KeyStream;
import org.etcdbench.core.driver.calls.StreamLimited;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.driver.coordination.StubCoordinator;
import org.etcdbench.core.driver.http2.Dialer;
import org.etcdbench.core.driver.http2.Peer;
import org.etcdbench.core.driver.http2.PinnedChannel;
import org.etcdbench.core.driver.http2.RequestShape;
import org.etcdbench.core.driver.http2.UnaryCall;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.workload.Request;
import org.jspecify.annotations.Nullable;

/** A connection of the lean driver, bound to one event loop. */
final class LeanConnection
    implements Connection, CallSequence.Sender, KeyStream.Carrier, StreamLimited {
  private static final byte[] NO_VALUE = {};

  /** A new token is known to all members within a second, unless one is far behind. */
  static final int MAX_PROBES = 40;

  static final long PROBE_PAUSE_MS = 50;

  private final Endpoint endpoint;
  private final LeanLoop loop;
  private final PinnedChannel channel;
  private final DriverSettings settings;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private volatile @Nullable Thread ioThread;
  private volatile OptionalInt streamLimit = OptionalInt.empty();

  LeanConnection(
      Endpoint endpoint,
      LeanLoop loop,
      Dialer dialer,
      Peer peer,
      long seed,
      DriverSettings settings) {
    this.endpoint = endpoint;
    this.loop = loop;
    this.settings = settings;
    this.channel =
        new PinnedChannel(
            loop.eventLoop(),
            loop.ticks(),
            loop.buffers(),
            dialer,
            peer,
            loop.outageOf(endpoint),
            seed);
    loop.eventLoop().execute(this::open);
  }

  private void open() {
    channel.open(settings.connectTimeout());
    channel.submit(new Probe(1));
  }

  /** The first request, which verifies that the member is serving and accepts the user. */
  private final class Probe extends UnaryCall {
    private final int attempt;

    Probe(int attempt) {
      this.attempt = attempt;
      byte[] key = settings.probeKey().getBytes(StandardCharsets.UTF_8);
      ask(RequestShape.range(key.length, true), key, NO_VALUE);
    }

    @Override
    protected void succeeded(boolean found) {
      channel.opened();
      ioThread = Thread.currentThread();
      streamLimit = channel.streamLimit();
      ready.complete(null);
    }

    @Override
    protected void failed(Status status) {
      String token = sentToken();
      if (token != null && attempt < MAX_PROBES && AccessFailures.tokenRefused(status)) {
        retry(token);
        return;
      }
      channel.opened();
      ready.completeExceptionally(
          new ConnectFailedException(
              endpoint, AccessFailures.reason(endpoint, settings.access(), status)));
    }

    /**
     * Retries after a token rejection. This member may have expired a token that others accept, or
     * may not yet have applied a token that another member issued.
     */
    private void retry(String token) {
      if (attempt == 1) {
        settings.tokens().whenReplaced(token, () -> again(0));
        settings.tokens().refused(token);
      } else {
        again(PROBE_PAUSE_MS);
      }
    }

    // The task is cancelled when the loop shuts down.
    @SuppressWarnings("FutureReturnValueIgnored")
    private void again(long afterMs) {
      loop.eventLoop()
          .schedule(() -> channel.submit(new Probe(attempt + 1)), afterMs, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public Endpoint endpoint() {
    return endpoint;
  }

  @Override
  public CompletionStage<Void> ready() {
    return ready;
  }

  @Override
  public Executor loop() {
    return loop.eventLoop();
  }

  @Override
  public Optional<Thread> ioThread() {
    return Optional.ofNullable(ioThread);
  }

  @Override
  public void submit(Request request, Completion completion) {
    if (request.operation() == Operation.LIST_ALL) {
      new LeanPages(channel, loop, request, completion).read(request.key());
      return;
    }
    LeanCall call = loop.take();
    call.ask(request, completion);
    channel.submit(call);
  }

  @Override
  public CallSequence begin(Consumer<Status> failed) {
    return new LeanSequence(channel, loop, settings.timeout(), failed);
  }

  @Override
  public void open(KeyStream stream) {
    LeanKeyStream call = new LeanKeyStream(stream, endpoint, settings.access());
    loop.eventLoop().execute(() -> call.openOn(channel));
  }

  @Override
  public OptionalInt streamLimit() {
    return streamLimit;
  }

  @Override
  public OptionalInt reachedStreamLimit() {
    return channel.reachedStreamLimit();
  }

  /** Uses grpc-java, because these calls need streaming and decoded responses. */
  @Override
  public Coordinator coordinator() {
    return new StubCoordinator(
        loop.grpcChannels().open(endpoint), settings.timeout(), settings.tokens()::current);
  }

  @Override
  public void close() {
    loop.eventLoop().execute(channel::close);
  }
}
