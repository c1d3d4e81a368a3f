package org.etcdbench.core.driver.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestHeadersTest {
  private static final int FIELDS = 7;

  private final RequestHeaders headers = new RequestHeaders("member:2379", false);
  private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder();

  /** Returns the length of the block. */
  private int assertDecodes(KvMethod method) throws Http2Exception {
    ByteBuf frame = Unpooled.wrappedBuffer(headers.frame(method, null));
    int length = frame.readUnsignedMedium();
    assertThat(frame.readByte()).isEqualTo((byte) 1);
    assertThat(frame.readByte()).isEqualTo((byte) 4);
    frame.skipBytes(4);
    assertThat(frame.readableBytes()).isEqualTo(length);
    Http2Headers decoded = decoder.decodeHeaders(1, frame);
    assertThat(decoded).hasSize(FIELDS);
    assertThat(decoded.method()).hasToString("POST");
    assertThat(decoded.scheme()).hasToString("http");
    assertThat(decoded.path()).hasToString(method.path());
    assertThat(decoded.authority()).hasToString("member:2379");
    assertThat(decoded.get("te")).hasToString("trailers");
    assertThat(decoded.get("content-type")).hasToString("application/grpc");
    assertThat(decoded.get("user-agent")).hasToString("etcd-bench");
    return length;
  }

  @Test
  void needsOneByteForEachFieldFromTheSecondRequestOn() throws Http2Exception {
    assertThat(assertDecodes(KvMethod.PUT)).isGreaterThan(10 * FIELDS);
    assertThat(assertDecodes(KvMethod.PUT)).isEqualTo(FIELDS);
    assertThat(assertDecodes(KvMethod.RANGE)).isBetween(FIELDS + 1, 40);
    assertThat(assertDecodes(KvMethod.RANGE)).isEqualTo(FIELDS);
    assertThat(assertDecodes(KvMethod.PUT)).isEqualTo(FIELDS);
    assertThat(headers.frame(KvMethod.PUT, null)).isSameAs(headers.frame(KvMethod.PUT, null));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 31, 60, 100, 200, 4095})
  void staysWithinTheTableThatThePeerAllows(int bytes) throws Http2Exception {
    decoder.maxHeaderTableSize(bytes);
    headers.tableLimit(bytes);
    for (int i = 0; i < 3; i++) {
      assertDecodes(KvMethod.PUT);
      assertDecodes(KvMethod.RANGE);
    }
  }

  @Test
  void followsChangesOfTheTable() throws Http2Exception {
    for (long bytes : new long[] {4096, 0, 150, 100_000, 4_294_967_295L, 60, 4096}) {
      decoder.maxHeaderTableSize(Math.min(bytes, 4096));
      headers.tableLimit(bytes);
      assertDecodes(KvMethod.RANGE);
      assertDecodes(KvMethod.PUT);
      assertDecodes(KvMethod.RANGE);
      assertDecodes(KvMethod.PUT);
    }
    assertThat(assertDecodes(KvMethod.PUT)).isEqualTo(FIELDS);
  }

  @Test
  void signalsTheSmallestIntermediateTableSize() throws Http2Exception {
    assertDecodes(KvMethod.PUT);
    decoder.maxHeaderTableSize(0);
    headers.tableLimit(0);
    decoder.maxHeaderTableSize(4096);
    headers.tableLimit(4096);
    assertDecodes(KvMethod.PUT);
    assertDecodes(KvMethod.PUT);
  }

  private int assertSends(String token, KvMethod method) throws Http2Exception {
    ByteBuf frame = Unpooled.wrappedBuffer(headers.frame(method, token));
    int length = frame.readUnsignedMedium();
    Http2Headers decoded = decoder.decodeHeaders(1, frame.skipBytes(6));
    assertThat(decoded.path()).hasToString(method.path());
    assertThat(decoded.contains("grpc-timeout")).isFalse();
    assertThat(decoded.getAll("token")).extracting(Object::toString).containsExactly(token);
    return length;
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 700, 5_000})
  void sendsTheCurrentTokenAfterManyReplacements(int length) throws Http2Exception {
    assertDecodes(KvMethod.RANGE);
    for (int i = 0; i < 20; i++) {
      String token = Integer.toString(i % 10).repeat(length);
      for (int request = 0; request < 3; request++) {
        assertSends(token, KvMethod.PUT);
        assertSends(token, KvMethod.RANGE);
      }
    }
    assertDecodes(KvMethod.PUT);
  }

  @Test
  void sendsAKnownTokenInOneByte() throws Http2Exception {
    String token = "kHGsvDmlRVUmXbUo.15";
    for (int i = 0; i < 100; i++) {
      assertSends(token + i, KvMethod.PUT);
    }
    String last = token + 99;
    assertSends(last, KvMethod.PUT);

    assertThat(assertSends(last, KvMethod.PUT)).isEqualTo(FIELDS + 1);
    assertThat(headers.frame(KvMethod.PUT, last)).isSameAs(headers.frame(KvMethod.PUT, last));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 60, 200})
  void keepsATokenOutOfATableThatIsTooSmall(int bytes) throws Http2Exception {
    decoder.maxHeaderTableSize(bytes);
    headers.tableLimit(bytes);
    for (String token : new String[] {"a".repeat(100), "b".repeat(100), "c"}) {
      assertSends(token, KvMethod.PUT);
      assertSends(token, KvMethod.PUT);
    }
  }

  @Test
  void saysThatItIsSecured() throws Http2Exception {
    RequestHeaders secured = new RequestHeaders("member:2379", true);
    ByteBuf frame = Unpooled.wrappedBuffer(secured.frame(KvMethod.PUT, null)).skipBytes(9);

    assertThat(decoder.decodeHeaders(1, frame).scheme()).hasToString("https");
  }
}
