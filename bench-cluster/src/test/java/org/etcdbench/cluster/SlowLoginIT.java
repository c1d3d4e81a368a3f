package org.etcdbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;

/**
 * The server is a fake, because how long a real member takes for bcrypt depends on the machine.
 * {@code PasswordSecrecyIT} covers a member that does not respond at all.
 */
@SystemTest
class SlowLoginIT {
  @Test
  void waitsForTheLoginOfAMemberThatRespondsToOtherRequests() throws Exception {
    InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    Server member =
        NettyServerBuilder.forAddress(loopback).addService(new SlowAuth()).build().start();
    Endpoint endpoint = Endpoint.of(URI.create("http://127.0.0.1:" + member.getPort()));
    Access user = new Access(Access.OPEN.tls(), new Credentials("bench", "secret"));

    try (GrpcControlPlane control = new GrpcControlPlane(List.of(endpoint), user, Time.SYSTEM)) {
      control.authenticate();

      assertThat(control.tokens().current()).isEqualTo("token of bench");
    } finally {
      member.shutdownNow();
    }
  }

  private static final class SlowAuth extends AuthGrpc.AuthImplBase {
    @Override
    public void authenticate(
        AuthenticateRequest request, StreamObserver<AuthenticateResponse> response) {
      CompletableFuture.delayedExecutor(
              MemberLink.ASKED.plusSeconds(1).toMillis(), TimeUnit.MILLISECONDS)
          .execute(
              () -> {
                response.onNext(
                    AuthenticateResponse.newBuilder()
                        .setToken("token of " + request.getName())
                        .build());
                response.onCompleted();
              });
    }
  }
}
