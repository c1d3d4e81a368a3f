package org.etcdbench.core.driver.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.driver.http2.FakeServer.START;

import io.grpc.Status;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which calls are sent a second time after GOAWAY or REFUSED_STREAM. */
class ResendTest {
  private static final String REFUSED =
      "UNAVAILABLE: RST_STREAM closed stream. HTTP/2 error code: REFUSED_STREAM";
  private static final String GONE =
      "UNAVAILABLE: GOAWAY shut down transport. HTTP/2 error code: NO_ERROR, debug data: retired";

  @AutoClose private final Channels channels = new Channels();
  private final FakeServer first = channels.server();

  /** Completes a call on stream 1, so that the next call gets stream 3. */
  @BeforeEach
  void useTheConnection() {
    first.greet();
    submit();
    first.answer(1).frames();
  }

  private RecordedCall submit() {
    return channels.submit(RecordedCall.put(10));
  }

  /** Retires a connection, and returns the server of the next one, which has not yet greeted. */
  private FakeServer retire(FakeServer server, int lastStreamId) {
    server.goAway(lastStreamId, 0, "retired").frames();
    return channels.server();
  }

  private static void assertNoNewStream(FakeServer server) {
    assertThat(server.frames()).noneMatch(frame -> frame.startsWith("HEADERS"));
  }

  @Test
  void resendsTheSameRequestOnTheNextConnectionAfterAGoAway() {
    RecordedCall call = submit();

    FakeServer second = retire(first, 1).greet().answer(1);

    assertThat(second.message(1)).isNotEmpty().isEqualTo(first.message(3));
    assertThat(call.ends()).containsExactly("ok");

    assertThat(first.open()).isFalse();
  }

  @Test
  void resendsARefusedCallOnTheSameConnection() {
    RecordedCall call = submit();

    first.refuse(3).answer(5).frames();

    assertThat(first.message(5)).isNotEmpty().isEqualTo(first.message(3));
    assertThat(call.ends()).containsExactly("ok");
    assertThat(channels.dialled()).isEqualTo(1);
  }

  @Test
  void resendsAllOfARequestThatWasPartlyWritten() {
    RecordedCall call = channels.submit(RecordedCall.put(100_000));
    submit();
    FakeServer second = retire(first, 1).greet();

    second.windowUpdate(0, 100_000).windowUpdate(1, 100_000).frames();
    second.answer(1);

    assertThat(first.message(3).length).isLessThan(call.shape().messageBytes());
    assertThat(second.message(1)).hasSize(call.shape().messageBytes()).startsWith(first.message(3));
    assertThat(call.ends()).containsExactly("ok");
  }

  @Test
  void failsACallThatIsRefusedTwice() {
    RecordedCall call = submit();
    first.refuse(3).frames();

    first.refuse(5);

    assertThat(call.ends()).containsExactly(REFUSED);
    assertNoNewStream(first);
  }

  @Test
  void failsARefusedCallThatAGoAwayThenLeavesUnprocessed() {
    RecordedCall call = submit();

    FakeServer second = retire(first.refuse(3), 1);

    assertThat(call.ends()).containsExactly(GONE);
    second.send((w, ctx, p) -> w.writeSettings(ctx, new Http2Settings(), p));
    assertNoNewStream(second);
  }

  @Test
  void givesAReusedCallANewResend() {
    RecordedCall call = submit();
    first.refuse(3).answer(5);

    channels.submit(call.reused());
    first.refuse(7).answer(9);

    assertThat(call.ends()).containsExactly("ok", "ok");
  }

  @Test
  void failsACallWhoseResponseHadBegun() {
    RecordedCall refused = submit();
    RecordedCall continued = submit();
    RecordedCall left = submit();
    first.headers(3, START, false).headers(7, START, false);
    first.headers(5, new DefaultHttp2Headers().status("100"), false);

    retire(first.refuse(3).refuse(5), 1);

    assertThat(refused.ends()).containsExactly(REFUSED);
    assertThat(continued.ends()).containsExactly(REFUSED);
    assertThat(left.ends()).containsExactly(GONE);
  }

  @Test
  void failsACallThatTheGoAwayAcceptedIfTheConnectionEnds() {
    RecordedCall accepted = submit();
    FakeServer second = retire(first, 3).greet();

    first.disconnect();

    assertThat(accepted.ends()).containsExactly(GONE);
    assertNoNewStream(second);
  }

  @Test
  void resendsWhatOnlyTheSecondGoAwayOfAGracefulShutdownLeaves() {
    RecordedCall accepted = submit();
    RecordedCall left = submit();
    FakeServer second = retire(first, Integer.MAX_VALUE).greet();
    assertNoNewStream(second);

    first.goAway(3, 0, "").answer(3);
    second.answer(1);

    assertThat(List.of(accepted, left)).allMatch(call -> call.ends().equals(List.of("ok")));
  }

  @Test
  void keepsTheResendOfACallThatWasOnlyQueued() {
    first.greet(new Http2Settings().maxConcurrentStreams(0));
    RecordedCall queued = submit();

    retire(first, 1).greet().refuse(1).answer(3);

    assertThat(queued.ends()).containsExactly("ok");
  }

  @Test
  void resendsInTheOriginalOrderBeforeQueuedCalls() {
    first.greet(new Http2Settings().maxConcurrentStreams(2));
    List<RecordedCall> calls = List.of(submit(), submit(), submit());
    FakeServer second = retire(first, 1).greet();

    for (int i = 0; i < calls.size(); i++) {
      second.answer(2 * i + 1);
      assertThat(calls.get(i).ends()).containsExactly("ok");
    }
  }

  @Test
  void resendsIfTheServerRetiresAConnectionBeforeItsFirstResponse() {
    FakeServer second = retire(first, 1).greet();
    RecordedCall accepted = submit();
    RecordedCall left = submit();

    retire(second, 1).greet().answer(1);
    second.answer(1);

    assertThat(List.of(accepted, left)).allMatch(call -> call.ends().equals(List.of("ok")));
  }

  @Test
  void keepsTheFirstDeadlineOfAResentAndOfAQueuedCall() {
    RecordedCall resent = submit();
    RecordedCall queued = submit();
    channels.pass(Channels.TIMEOUT.dividedBy(2));
    FakeServer second = retire(first, 1).greet(new Http2Settings().maxConcurrentStreams(1));

    channels.pass(Channels.TIMEOUT.dividedBy(2).minusMillis(1));
    assertThat(List.of(resent, queued)).allMatch(call -> call.ends().isEmpty());
    channels.pass(Duration.ofMillis(20));

    assertThat(List.of(resent, queued))
        .allMatch(
            call ->
                call.ends().equals(List.of("DEADLINE_EXCEEDED: no response within the deadline")));
    assertThat(second.frames()).contains("RST_STREAM 1 CANCEL");
  }

  @Test
  void neverResendsACallThatWasCanceledWhileItWaited() {
    RecordedCall call = submit();
    FakeServer second = retire(first, 1);

    channels.channel().cancel(call, Status.CANCELLED.withDescription("enough"));
    second.send((w, ctx, p) -> w.writeSettings(ctx, new Http2Settings(), p));

    assertThat(call.ends()).containsExactly("CANCELLED: enough");
    assertNoNewStream(second);
  }

  @Test
  void failsAnUnprocessedCallAtOnceIfTheServerIsDown() {
    RecordedCall call = submit();
    channels.refuse(new IOException("Connection refused"));

    retire(first, 1);

    assertThat(call.ends()).containsExactly(GONE);
  }

  @Test
  void failsAnUnprocessedCallIfTheNextConnectionIsLost() {
    RecordedCall call = submit();

    retire(first, 1).disconnect();

    assertThat(call.ends()).singleElement().asString().startsWith("UNAVAILABLE: the server closed");
  }
}
