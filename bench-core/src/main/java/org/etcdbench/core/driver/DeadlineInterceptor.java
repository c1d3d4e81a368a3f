package org.etcdbench.core.driver;

import io.etcd.jetcd.api.LeaseGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.jspecify.annotations.Nullable;

/**
 * Sets a deadline on unary calls and lease renewals, and runs callbacks on the I/O thread. Other
 * streams have no deadline.
 */
final class DeadlineInterceptor implements ClientInterceptor {
  private static final String RENEWAL = LeaseGrpc.getLeaseKeepAliveMethod().getFullMethodName();

  private final long timeoutNs;
  private final long connectTimeoutNs;
  private final Future<?> ready;

  /** Uses the connect timeout as the deadline until {@code ready} completes. */
  DeadlineInterceptor(DriverSettings settings, Future<?> ready) {
    this.timeoutNs = settings.timeout().toNanos();
    this.connectTimeoutNs = settings.connectTimeout().toNanos();
    this.ready = ready;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    CallOptions direct = options.withExecutor(Runnable::run);
    if (method.getFullMethodName().equals(RENEWAL)) {
      return new SingleRenewal<>(
          next.newCall(method, direct.withDeadlineAfter(timeoutNs, TimeUnit.NANOSECONDS)));
    }
    if (!method.getType().serverSendsOneMessage()) {
      return next.newCall(method, direct);
    }
    long limitNs = ready.isDone() ? timeoutNs : connectTimeoutNs;
    ClientCall<Q, R> call =
        next.newCall(method, direct.withDeadlineAfter(limitNs, TimeUnit.NANOSECONDS));
    return new SimpleForwardingClientCall<>(call) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        super.start(new BufferingListener<>(listener), headers);
      }
    };
  }

  /**
   * Withholds the message until the status arrives, because jetcd's stub ignores a later status.
   */
  private static final class BufferingListener<R> extends SimpleForwardingClientCallListener<R> {
    private @Nullable R message;

    BufferingListener(ClientCall.Listener<R> listener) {
      super(listener);
    }

    @Override
    public void onMessage(R received) {
      message = received;
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      R received = message;
      if (!status.isOk()) {
        super.onClose(status, trailers);
      } else if (received == null) {
        super.onClose(
            Status.INTERNAL.withDescription("the response contains no message"), trailers);
      } else {
        super.onMessage(received);
        super.onClose(status, trailers);
      }
    }
  }
}
