package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CampaignResponse;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Both drivers send the same renewals, and report the same failures. The member is a fake. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = {"LEAN", "JETCD"})
@QuickSystemTest
class CoordinatorFailuresIT {
  private static final Duration SHORT = Duration.ofMillis(200);

  @Parameter DriverKind kind;

  private final List<Long> renewed = new CopyOnWriteArrayList<>();
  private volatile Consumer<StreamObserver<?>> otherCalls = response -> {};
  private volatile Consumer<StreamObserver<LeaseKeepAliveResponse>> renewals = response -> {};

  private volatile String token = "first";
  private Server member;
  private Driver driver;
  private Connection connection;
  private Coordinator coordinator;

  @AfterEach
  void close() {
    coordinator.close();
    connection.close();
    driver.close();
    member.shutdownNow();
  }

  private void connect(Duration timeout) throws Exception {
    member =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .directExecutor()
            .addService(new EmptyStore())
            .addService(new Leases())
            .addService(new Elections())
            .addService(new Watches())
            .build()
            .start();
    driver = Drivers.open(kind, DriverSamples.settings(timeout, Access.OPEN, new ChangingTokens()));
    connection =
        DriverContract.ready(
            driver, Endpoint.of(URI.create("http://127.0.0.1:" + member.getPort())));
    coordinator = connection.coordinator();
  }

  private static void await(CompletableFuture<?> call) throws Exception {
    call.get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private static Throwable failure(CompletableFuture<?> call) {
    return catchThrowableOfType(ExecutionException.class, () -> await(call));
  }

  private void renewFor(long ttlSeconds) {
    renewals =
        response ->
            response.onNext(
                LeaseKeepAliveResponse.newBuilder()
                    .setID(renewed.get(renewed.size() - 1))
                    .setTTL(ttlSeconds)
                    .build());
  }

  @Test
  void sendsEachRenewalOnce() throws Exception {
    connect(Await.LIMIT);
    renewFor(60);

    for (long lease = 1; lease <= 3; lease++) {
      await(coordinator.keepAlive(lease));
    }

    assertThat(renewed).containsExactly(1L, 2L, 3L);
  }

  @Test
  void renewsOverANewStreamWithANewTokenAndLosesNoRenewalInFlight() throws Exception {
    connect(Await.LIMIT);
    BlockingQueue<StreamObserver<LeaseKeepAliveResponse>> streams = new LinkedBlockingQueue<>();
    renewals = streams::add;
    CompletableFuture<Void> first = coordinator.keepAlive(1);
    StreamObserver<LeaseKeepAliveResponse> before = streams.take();

    token = "second";
    CompletableFuture<Void> second = coordinator.keepAlive(2);
    StreamObserver<LeaseKeepAliveResponse> after = streams.take();

    assertThat(after).isNotSameAs(before);
    before.onNext(LeaseKeepAliveResponse.newBuilder().setID(1).setTTL(60).build());
    before.onCompleted();
    after.onNext(LeaseKeepAliveResponse.newBuilder().setID(2).setTTL(60).build());
    assertThat(CompletableFuture.allOf(first, second)).succeedsWithin(Await.LIMIT);
  }

  @Test
  void timesOutARenewalWithoutAResponse() throws Exception {
    connect(SHORT);

    assertThat(GrpcFailures.outcome(failure(coordinator.keepAlive(1)))).isEqualTo(Outcome.TIMEOUT);
  }

  @Test
  void reportsUnavailableIfTheMemberEndsTheStreamOfARenewal() throws Exception {
    connect(Await.LIMIT);
    renewals = StreamObserver::onCompleted;

    assertThat(GrpcFailures.outcome(failure(coordinator.keepAlive(1))))
        .isEqualTo(Outcome.UNAVAILABLE);
  }

  @Test
  void reportsNotFoundForARenewalOfAnExpiredLease() throws Exception {
    connect(Await.LIMIT);
    renewFor(0);

    assertThat(GrpcFailures.status(failure(coordinator.keepAlive(1))).getCode())
        .isEqualTo(Status.Code.NOT_FOUND);
  }

  @Test
  void timesOutACampaignWithTheMessageOfEveryTimeout() throws Exception {
    connect(SHORT);

    Throwable failure = failure(coordinator.campaign("election", 1));

    assertThat(GrpcFailures.outcome(failure)).isEqualTo(Outcome.TIMEOUT);
    assertThat(GrpcFailures.message(failure))
        .isEqualTo(GrpcFailures.message(Status.DEADLINE_EXCEEDED));
  }

  @ParameterizedTest
  @CsvSource({"UNAVAILABLE, UNAVAILABLE", "PERMISSION_DENIED, REJECTED", "INTERNAL, FAILED"})
  void reportsTheStatusOfAFailedCampaignOrWatch(Status.Code code, Outcome outcome)
      throws Exception {
    connect(Await.LIMIT);
    Status status = code.toStatus().withDescription("from the member");
    otherCalls = response -> response.onError(status.asException());

    for (Throwable failure :
        List.of(
            failure(coordinator.campaign("election", 1)),
            failure(coordinator.deletions("prefix", key -> {}, later -> {})))) {
      assertThat(GrpcFailures.outcome(failure)).isEqualTo(outcome);
      assertThat(GrpcFailures.message(failure)).isEqualTo(GrpcFailures.message(status));
    }
  }

  /** Responds to the first request of a connection. */
  private static final class EmptyStore extends KVGrpc.KVImplBase {
    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
      response.onNext(RangeResponse.getDefaultInstance());
      response.onCompleted();
    }
  }

  private final class ChangingTokens implements Tokens {
    @Override
    public String current() {
      return token;
    }

    @Override
    public void refused(String old) {
      throw new AssertionError("the member refuses no token");
    }

    @Override
    public void whenReplaced(String old, Runnable then) {
      refused(old);
    }
  }

  private final class Leases extends LeaseGrpc.LeaseImplBase {
    @Override
    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
        StreamObserver<LeaseKeepAliveResponse> response) {
      return new Requests<>(
          request -> {
            renewed.add(request.getID());
            renewals.accept(response);
          });
    }
  }

  private final class Elections extends ElectionGrpc.ElectionImplBase {
    @Override
    public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> response) {
      otherCalls.accept(response);
    }
  }

  private final class Watches extends WatchGrpc.WatchImplBase {
    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> response) {
      return new Requests<>(request -> otherCalls.accept(response));
    }
  }

  private record Requests<Q>(Consumer<Q> handler) implements StreamObserver<Q> {
    @Override
    public void onNext(Q request) {
      handler.accept(request);
    }

    @Override
    public void onError(Throwable failure) {
      // the tests check the client's side
    }

    @Override
    public void onCompleted() {
      // the stream ends with the server
    }
  }
}
