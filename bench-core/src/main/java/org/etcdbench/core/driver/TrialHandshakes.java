package org.etcdbench.core.driver;

import com.google.common.base.Throwables;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.etcdbench.cluster.grpc.NettyTransport;
import org.etcdbench.core.access.UntrustedMemberException;
import org.etcdbench.core.driver.http2.LoopBuffers;
import org.etcdbench.core.driver.http2.TcpDialer;
import org.etcdbench.core.util.TlsAlerts;

/**
 * Finds out whether BoringSSL can connect to members. It refuses some keys that etcd and Java
 * accept, such as a member's Ed25519 key, and Netty has no setting to allow them.
 */
final class TrialHandshakes {
  /** Matches Netty's TLS handshake timeout. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private TrialHandshakes() {}

  /** Tries all members at once, and sends no request. An unreachable member is no evidence. */
  static Optional<URI> findIncompatible(
      SslContext context, Optional<String> serverName, Set<URI> members) {
    if (members.isEmpty()) {
      return Optional.empty();
    }
    EventLoopGroup group = NettyTransport.NIO.loops(1, "tls-trial");
    try {
      LoopBuffers buffers = new LoopBuffers();
      Map<URI, Trial> trials = new TreeMap<>();
      for (URI url : members) {
        TcpDialer.Secured secured =
            new TcpDialer.Secured(context, serverName.orElse(url.getHost()));
        TcpDialer dialer =
            new TcpDialer(
                url.getHost(),
                url.getPort(),
                new TcpDialer.Means(
                    NioSocketChannel.class, Runnable::run, TIMEOUT, buffers, secured));
        Trial trial = new Trial();
        group.execute(() -> dialer.dial(group.next(), trial, trial::failed));
        trials.put(url, trial);
      }
      // a member logs a warning about an abandoned handshake, so all of them must end
      trials.values().forEach(trial -> trial.incompatible.join());
      return trials.entrySet().stream()
          .filter(trial -> trial.getValue().incompatible.join())
          .map(Map.Entry::getKey)
          .findFirst();
    } finally {
      var unused = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
  }

  private static boolean isIncompatibility(Throwable failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    return causes.stream().anyMatch(SSLException.class::isInstance)
        && causes.stream().noneMatch(TrialHandshakes::failsWithAnyProvider);
  }

  private static boolean failsWithAnyProvider(Throwable cause) {
    return cause instanceof UntrustedMemberException
        || cause instanceof NotSslRecordException
        || cause instanceof SslHandshakeTimeoutException
        || TlsAlerts.received(cause).filter(TlsAlerts::rejectsCertificate).isPresent();
  }

  private static final class Trial extends ChannelInboundHandlerAdapter {
    private final CompletableFuture<Boolean> incompatible =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(false, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);

    void failed(Throwable failure) {
      incompatible.complete(isIncompatibility(failure));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
      if (event instanceof SslHandshakeCompletionEvent handshake) {
        incompatible.complete(!handshake.isSuccess() && isIncompatibility(handshake.cause()));
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      failed(cause);
    }
  }
}
