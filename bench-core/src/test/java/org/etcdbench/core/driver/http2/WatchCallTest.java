package org.etcdbench.core.driver.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.driver.http2.FakeServer.START;
import static org.etcdbench.core.driver.http2.FakeServer.TRAILERS;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2Settings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests watch stream callbacks against a fake server. */
class WatchCallTest implements Dialer {
  private final EmbeddedChannel clock = new EmbeddedChannel();
  private final List<String> told = new ArrayList<>();
  private FakeServer server;
  private final WatchChannel channel =
      WatchChannel.open(
          clock.eventLoop(),
          new LoopBuffers(),
          this,
          new Peer("member:2379", false, Peer.ALL_STREAMS, () -> null),
          new Recorded());

  private final class Recorded extends WatchCall {
    Recorded() {
      super(2, RequestShape.watch(2, new byte[] {'a'}, new byte[] {'b'}, 0, false), 4);
    }

    @Override
    protected void created(int watchers) {
      told.add("created " + watchers);
    }

    @Override
    protected void written(int watcher, long revision, byte[] value) {
      told.add(watcher + "@" + revision + " " + new String(value, StandardCharsets.US_ASCII));
    }

    @Override
    protected void failed(Status status) {
      told.add(status.getCode() + ": " + status.getDescription());
    }
  }

  @Override
  public void dial(EventLoop loop, ChannelHandler handler, Consumer<Throwable> failed) {
    server = new FakeServer(handler);
  }

  @AfterEach
  void close() {
    channel.close();
    server.close();
  }

  private static WatchResponse.Builder response(long watchId) {
    return WatchResponse.newBuilder()
        .setHeader(ResponseHeader.newBuilder().setClusterId(-5).setRevision(1_000_000))
        .setWatchId(watchId);
  }

  private static Event event(long revision, String value) {
    return Event.newBuilder()
        .setKv(
            KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("a1"))
                .setCreateRevision(3)
                .setModRevision(revision)
                .setVersion(70)
                .setValue(ByteString.copyFromUtf8(value))
                .setLease(9))
        .setPrevKv(KeyValue.newBuilder().setValue(ByteString.copyFromUtf8("before")))
        .build();
  }

  private static Event deletion() {
    return Event.newBuilder()
        .setType(Event.EventType.DELETE)
        .setKv(KeyValue.newBuilder().setModRevision(8))
        .build();
  }

  private static ByteBuf framed(WatchResponse... responses) {
    ByteBuf all = Unpooled.buffer();
    for (WatchResponse response : responses) {
      all.writeBytes(Responses.framed(response));
    }
    return all;
  }

  private void begin(long... watchIds) {
    server.greet().headers(1, START, false);
    for (long id : watchIds) {
      server.data(1, framed(response(id).setCreated(true).build()), false);
    }
  }

  @Test
  void asksForEachWatcherAndLeavesTheStreamOpen() {
    server.send((w, ctx, p) -> w.writeSettings(ctx, new Http2Settings(), p));

    int bytes = RequestShape.watch(2, new byte[] {'a'}, new byte[] {'b'}, 0, false).messageBytes();
    assertThat(server.frames()).containsSequence("HEADERS 1", "DATA 1 " + bytes);
    assertThat(server.lastHeaders().path()).hasToString("/etcdserverpb.Watch/Watch");
    assertThat(told).isEmpty();
  }

  @Test
  void opensARefusedStreamOnceMore() {
    server.greet().refuse(1);

    assertThat(server.frames()).contains("HEADERS 3");
    assertThat(server.message(3)).isNotEmpty().isEqualTo(server.message(1));
    assertThat(told).isEmpty();
    server.refuse(3);
    assertThat(told).singleElement().asString().endsWith("REFUSED_STREAM");
  }

  @Test
  void failsAnUnprocessedStreamAfterAGoAway() {
    server.greet().goAway(0, 0, "");

    assertThat(told).singleElement().asString().startsWith("UNAVAILABLE: GOAWAY");
  }

  @Test
  void deliversTheSameEventsForAnyFraming() {
    begin(0, 1);
    ByteBuf all =
        framed(
            response(1).addEvents(event(5, "first")).build(),
            response(0).addEvents(event(5, "first")).addEvents(event(300, "second")).build(),
            response(0).addEvents(deletion()).addEvents(event(301, "abc")).build());
    List<String> expected = List.of("1@5 firs", "0@5 firs", "0@300 seco");
    for (int cut = 0; cut <= all.readableBytes(); cut++) {
      told.clear();
      server
          .data(1, all.retainedSlice(0, cut), false)
          .data(1, all.retainedSlice(cut, all.readableBytes() - cut), false);
      assertThat(told).as("cut at %s", cut).isEqualTo(expected);
    }
  }

  @Test
  void knowsWatchersByWhateverNumbersTheServerGivesThem() {
    begin(70, 7);
    server.data(
        1,
        framed(
            response(7).addEvents(event(5, "even")).build(),
            response(70).addEvents(event(5, "odd.")).build()),
        false);

    assertThat(told).containsExactly("created 1", "created 2", "1@5 even", "0@5 odd.");
  }

  @Test
  void endsWhenTheServerEndsAWatch() {
    begin(0, 1);
    server.data(1, framed(response(1).setCanceled(true).setCompactRevision(77).build()), false);

    assertThat(told)
        .last()
        .isEqualTo(
            "FAILED_PRECONDITION: the member canceled a watch: the history is compacted up to"
                + " revision 77");
  }

  @Test
  void endsWithTheStream() {
    begin(0, 1);
    server.headers(1, TRAILERS, true);

    assertThat(told).last().isEqualTo("UNAVAILABLE: the member closed the watch stream");
  }

  @Test
  void endsWithTheConnectionWheneverThatIsLost() {
    server.disconnect();

    assertThat(told)
        .containsExactly(
            "UNAVAILABLE: the server closed the connection without sending any HTTP/2 data");
  }

  @Test
  void endsOnAMalformedMessage() {
    begin(0, 1);
    server.data(1, Responses.framed(new byte[] {11 << 3 | 2, 100}), false);

    assertThat(told).last().isEqualTo("INTERNAL: received a malformed watch response");
  }
}
