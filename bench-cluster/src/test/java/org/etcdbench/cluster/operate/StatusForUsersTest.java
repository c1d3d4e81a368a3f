package org.etcdbench.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests etcd releases that require authentication for status requests. No such binary is available
 * to the tests, so fake servers mimic them.
 */
class StatusForUsersTest {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private final List<Server> servers = new ArrayList<>();
  private final List<Long> authenticated = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() throws Exception {
    for (long id = 1; id <= 2; id++) {
      servers.add(
          NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
              .intercept(new UsersOnly())
              .addService(new Users(id))
              .addService(new Listing(id))
              .addService(new StatusService(id))
              .build()
              .start());
    }
  }

  @AfterEach
  void stop() {
    servers.forEach(Server::shutdownNow);
  }

  private URI url(int member) {
    return URI.create("http://127.0.0.1:" + servers.get(member - 1).getPort());
  }

  private static ResponseHeader header(long id) {
    return ResponseHeader.newBuilder().setClusterId(7).setMemberId(id).build();
  }

  private static <T> void answer(StreamObserver<T> observer, T answer) {
    observer.onNext(answer);
    observer.onCompleted();
  }

  private static final class UsersOnly implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      if ("Status".equals(call.getMethodDescriptor().getBareMethodName())
          && !"known".equals(headers.get(TOKEN))) {
        call.close(
            Status.INVALID_ARGUMENT.withDescription("etcdserver: user name is empty"),
            new Metadata());
        return new ServerCall.Listener<>() {};
      }
      return next.startCall(call, headers);
    }
  }

  private final class Users extends AuthGrpc.AuthImplBase {
    private final long id;

    Users(long id) {
      this.id = id;
    }

    @Override
    public void authenticate(
        AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
      authenticated.add(id);
      answer(observer, AuthenticateResponse.newBuilder().setToken("known").build());
    }
  }

  private final class Listing extends ClusterGrpc.ClusterImplBase {
    private final long id;

    Listing(long id) {
      this.id = id;
    }

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> observer) {
      MemberListResponse.Builder list = MemberListResponse.newBuilder().setHeader(header(id));
      for (int member = 1; member <= 2; member++) {
        list.addMembers(
            Member.newBuilder()
                .setID(member)
                .setName("m" + member)
                .addClientURLs(url(member).toString()));
      }
      answer(observer, list.build());
    }
  }

  private static final class StatusService extends MaintenanceGrpc.MaintenanceImplBase {
    private final long id;

    StatusService(long id) {
      this.id = id;
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
      answer(observer, StatusResponse.newBuilder().setHeader(header(id)).build());
    }

    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> observer) {
      answer(observer, AlarmResponse.newBuilder().setHeader(header(id)).build());
    }
  }

  @Test
  void sendsTheTokenToDiscoveredMembersToo() throws Exception {
    Access access = new Access(Access.OPEN.tls(), new Credentials("bench", "secret"));

    ClusterSnapshot snapshot =
        new Snapshots(List.of(new Endpoint("m1", url(1))), access, Time.SYSTEM, MemberFacts.NONE, 0)
            .take(false);

    assertThat(snapshot.members()).allMatch(MemberStatus::answered);
    assertThat(snapshot.others())
        .singleElement()
        .satisfies(
            other -> {
              assertThat(other.name()).isEqualTo("m2");
              assertThat(other.answered()).as("%s", other.errors()).isTrue();
            });
    assertThat(authenticated).containsOnly(1L);
  }
}
