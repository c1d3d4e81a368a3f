package org.etcdbench.core.driver.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class HeaderBlocksTest {
  private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
  private final HeaderBlocks blocks = new HeaderBlocks();

  private ResponseHead trailers(int code, String message) throws Http2Exception {
    ByteBuf block = Unpooled.buffer();
    encoder.encodeHeaders(
        1,
        new DefaultHttp2Headers().addInt("grpc-status", code).add("grpc-message", message),
        block);
    return blocks.decode(1, block, 0, block.readableBytes());
  }

  @Test
  void decodesARepeatedBlockOnce() throws Http2Exception {
    trailers(0, "");
    ResponseHead second = trailers(0, "");
    assertThat(trailers(0, "")).isSameAs(second);
  }

  @Test
  void invalidatesCachedBlocksWhenTheTableChanges() throws Http2Exception {
    trailers(0, "");
    trailers(0, "");
    trailers(14, "no leader");
    assertThat(trailers(14, "no leader").asTrailers().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
  }

  @Test
  void followsATableThatFillsAndEvicts() throws Http2Exception {
    SplittableRandom random = new SplittableRandom(22);
    for (int i = 0; i < 5000; i++) {
      int code = random.nextInt(3);
      String message = "m" + random.nextInt(random.nextBoolean() ? 2 : 120);
      Status status = trailers(code, message).asTrailers();
      assertThat(status.getCode().value()).isEqualTo(code);
      assertThat(status.getDescription()).isEqualTo(message);
    }
  }
}
