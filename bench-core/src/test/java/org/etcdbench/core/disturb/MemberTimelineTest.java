package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.junit.jupiter.api.Test;

class MemberTimelineTest {

  /** The server refuses a status request, as etcd does without a token since 3.5.28 and 3.6.0. */
  @Test
  void reportsADiscoveredMemberThatRefusesItsStatusAsUnobserved() throws Exception {
    Server refusing =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .build()
            .start();
    try (MemberTimeline timeline = new MemberTimeline(Access.OPEN, Tokens.NONE, Time.SYSTEM, 0)) {
      timeline.listed(
          List.of(
              new ListedMember(
                  "4", "m4", List.of("http://127.0.0.1:" + refusing.getPort()), false)));

      Await.until("a change", () -> !timeline.seen().isEmpty());

      assertThat(timeline.seen())
          .extracting(DisturbStep.SeenChange::kind, DisturbStep.SeenChange::member)
          .containsExactly(tuple(DisturbStep.SeenChange.Kind.UNOBSERVED, "m4"));
    } finally {
      refusing.shutdownNow();
    }
  }
}
