package org.etcdbench.core.driver;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The stream that jetcd's {@code keepAliveOnce} opens for one renewal. jetcd 0.8.7 sends the
 * request again when it ends the stream, which would double the member's load, and never completes
 * a renewal whose stream ends without a response.
 */
final class SingleRenewal<Q, R> extends SimpleForwardingClientCall<Q, R> {
  private final AtomicBoolean sent = new AtomicBoolean();

  SingleRenewal(ClientCall<Q, R> call) {
    super(call);
  }

  @Override
  public void sendMessage(Q request) {
    if (!sent.getAndSet(true)) {
      super.sendMessage(request);
    }
  }

  @Override
  public void start(Listener<R> listener, Metadata headers) {
    super.start(new ResponseRequired<>(listener), headers);
  }

  private static final class ResponseRequired<R> extends SimpleForwardingClientCallListener<R> {
    private boolean received;

    ResponseRequired(ClientCall.Listener<R> listener) {
      super(listener);
    }

    @Override
    public void onMessage(R response) {
      received = true;
      super.onMessage(response);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      super.onClose(
          status.isOk() && !received
              ? Status.UNAVAILABLE.withDescription("the member closed the stream")
              : status,
          trailers);
    }
  }
}
