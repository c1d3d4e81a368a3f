package org.etcdbench.core.driver;

import io.grpc.Status;
import io.netty.channel.EventLoop;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.etcdbench.cluster.grpc.AccessFailures;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.GrpcChannels;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.driver.http2.LoopBuffers;
import org.etcdbench.core.driver.http2.Outage;
import org.etcdbench.core.driver.http2.RequestShape;
import org.etcdbench.core.driver.http2.Ticks;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.workload.Request;
import org.jspecify.annotations.Nullable;

/**
 * State shared by the connections of one event loop. Confined to that loop, except for the
 * accessors used to create connections.
 */
final class LeanLoop {
  private static final int CACHED_SHAPES = 64;

  private final EventLoop eventLoop;
  private final Ticks ticks;
  private final LoopBuffers buffers = new LoopBuffers();
  private final Tokens tokens;
  private final GrpcChannels grpcChannels;
  private final @Nullable Shape[] shapes = new Shape[CACHED_SHAPES];
  private final Map<Endpoint, Outage> outages = new ConcurrentHashMap<>();
  private int nextShape;
  private Shape last = Shape.of(Request.linearizableRange(new byte[0]));
  private @Nullable LeanCall spare;

  /** A cached request shape and the request properties that select it. */
  private record Shape(
      Operation operation,
      boolean serializable,
      int keyBytes,
      int valueBytes,
      int txnPuts,
      boolean inTxn,
      Request.@Nullable Page page,
      long revision,
      RequestShape ofRequest) {

    static Shape of(Request request) {
      RequestShape alone = encode(request);
      return new Shape(
          request.operation(),
          request.serializable(),
          request.key().length,
          request.value().length,
          request.txnPuts(),
          request.inTxn(),
          request.page(),
          request.revision(),
          request.inTxn() ? alone.inTxn() : alone);
    }

    private static RequestShape encode(Request request) {
      int keyBytes = request.key().length;
      int valueBytes = request.value().length;
      boolean serializable = request.serializable();
      int puts = request.txnPuts();
      return switch (request.operation()) {
        case PUT -> RequestShape.put(keyBytes, valueBytes);
        case RANGE -> RequestShape.range(keyBytes, serializable);
        case HISTORY ->
            RequestShape.past(keyBytes, new byte[0], 0, serializable, request.revision());
        case TXN ->
            puts == 0
                ? RequestShape.update(keyBytes, valueBytes)
                : RequestShape.puts(puts, keyBytes / puts, valueBytes);
        case LIST ->
            RequestShape.list(keyBytes, page(request).end(), page(request).limit(), serializable);
        case KEYS ->
            RequestShape.keys(keyBytes, page(request).end(), page(request).limit(), serializable);
        case COUNT -> RequestShape.count(keyBytes, page(request).end(), serializable);
        case DELETE -> RequestShape.delete(keyBytes);
        case REMOVE -> RequestShape.remove(keyBytes);
        case CREATE, CONFLICT -> RequestShape.create(keyBytes, valueBytes);
        default ->
            throw new IllegalArgumentException(
                request.operation() + " requires more than one call");
      };
    }

    private static Request.Page page(Request request) {
      return Objects.requireNonNull(request.page(), "a read of a range without a page");
    }

    boolean fits(Request request) {
      return request.operation() == operation
          && request.serializable() == serializable
          && request.key().length == keyBytes
          && request.value().length == valueBytes
          && request.txnPuts() == txnPuts
          && request.inTxn() == inTxn
          && request.page() == page
          && request.revision() == revision;
    }
  }

  LeanLoop(EventLoop eventLoop, DriverSettings settings) {
    this.eventLoop = eventLoop;
    this.ticks = new Ticks(eventLoop, settings.timeout());
    this.tokens = settings.tokens();
    this.grpcChannels = new GrpcChannels(settings);
  }

  EventLoop eventLoop() {
    return eventLoop;
  }

  /** Requests a new token if the call failed because its token was rejected. */
  void failed(@Nullable String token, Status status) {
    if (token != null && AccessFailures.tokenRefused(status)) {
      tokens.refused(token);
    }
  }

  GrpcChannels grpcChannels() {
    return grpcChannels;
  }

  Ticks ticks() {
    return ticks;
  }

  LoopBuffers buffers() {
    return buffers;
  }

  /** The reconnection state shared by this loop's connections to one member. */
  Outage outageOf(Endpoint endpoint) {
    return outages.computeIfAbsent(endpoint, lost -> new Outage());
  }

  /** Returns the request's shape, trying the most recently used one first. */
  RequestShape shapeOf(Request request) {
    if (!last.fits(request)) {
      last = find(request);
    }
    return last.ofRequest;
  }

  private Shape find(Request request) {
    for (Shape shape : shapes) {
      if (shape != null && shape.fits(request)) {
        return shape;
      }
    }
    Shape made = Shape.of(request);
    shapes[nextShape] = made;
    nextShape = (nextShape + 1) % CACHED_SHAPES;
    return made;
  }

  /** Takes a call from the pool, or creates one. */
  LeanCall take() {
    LeanCall call = spare;
    if (call == null) {
      return new LeanCall(this);
    }
    spare = call.nextSpare;
    call.nextSpare = null;
    return call;
  }

  /** Returns a finished call to the pool. */
  void recycle(LeanCall call) {
    call.nextSpare = spare;
    spare = call;
  }
}
