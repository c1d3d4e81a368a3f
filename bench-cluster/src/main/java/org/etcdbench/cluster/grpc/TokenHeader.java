package org.etcdbench.cluster.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Adds the auth token to each grpc-java call, and reports rejected tokens. */
public final class TokenHeader implements ClientInterceptor {
  /** A token for one call, which replaces the current one. */
  public static final CallOptions.Key<String> INSTEAD = CallOptions.Key.create("token");

  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private static final String AUTHENTICATE = "etcdserverpb.Auth/Authenticate";

  private final Tokens tokens;

  public TokenHeader(Tokens tokens) {
    this.tokens = tokens;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    // etcd 3.4 rejects an Authenticate call that carries an expired token.
    String token = method.getFullMethodName().equals(AUTHENTICATE) ? null : tokenOf(options);
    ClientCall<Q, R> call = next.newCall(method, options);
    return token == null ? call : new Authenticated<>(call, token);
  }

  private @Nullable String tokenOf(CallOptions options) {
    String instead = options.getOption(INSTEAD);
    return instead == null ? tokens.current() : instead;
  }

  private final class Authenticated<Q, R> extends SimpleForwardingClientCall<Q, R> {
    private final String token;

    Authenticated(ClientCall<Q, R> call, String token) {
      super(call);
      this.token = token;
    }

    @Override
    public void start(Listener<R> listener, Metadata headers) {
      headers.put(TOKEN, token);
      super.start(
          new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onClose(Status status, @Nullable Metadata trailers) {
              if (AccessFailures.tokenRefused(status)) {
                tokens.refused(token);
              }
              super.onClose(status, trailers);
            }
          },
          headers);
    }
  }
}
