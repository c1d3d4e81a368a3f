package org.etcdbench.diagnose.capture;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Lists the keys of a model of a member, which counts the work that etcd would do. */
class KeyListingTest {
  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();
  private static final int KEYS = 100_000;

  private static final class Member implements KeyListing.Pages {
    private final List<ByteString> keys;
    private final ToLongFunction<ByteString> valueBytes;
    private long requests;
    private long counted;
    private long mostLoadedBytes;

    Member(IntFunction<ByteString> key, ToLongFunction<ByteString> valueBytes) {
      this.keys = IntStream.range(0, KEYS).mapToObj(key).distinct().sorted(ORDER).toList();
      this.valueBytes = valueBytes;
    }

    private int indexOf(ByteString key) {
      int at = Collections.binarySearch(keys, key, ORDER);
      return at < 0 ? -at - 1 : at;
    }

    @Override
    public RangeResponse first(KeySpan span, long revision, int maxKeys) {
      int to = span.to().equals(KeySpan.ALL.to()) ? keys.size() : indexOf(span.to());
      List<ByteString> matching = keys.subList(indexOf(span.from()), to);
      requests++;
      counted += matching.size();
      mostLoadedBytes =
          Math.max(
              mostLoadedBytes, matching.stream().limit(maxKeys + 1L).mapToLong(valueBytes).sum());
      return RangeResponse.newBuilder()
          .setHeader(ResponseHeader.newBuilder().setRevision(1))
          .setCount(matching.size())
          .setMore(matching.size() > maxKeys)
          .addAllKvs(
              matching.stream()
                  .limit(maxKeys)
                  .map(key -> KeyValue.newBuilder().setKey(key).build())
                  .toList())
          .build();
    }

    List<ByteString> list(KeySpan span) throws Exception {
      List<ByteString> read = new ArrayList<>();
      new KeyListing(this, Time.SYSTEM, key -> read.add(ByteString.copyFrom(key))).read(span);
      return read;
    }
  }

  private static ByteString numbered(int number) {
    return ByteString.copyFromUtf8("/app/" + (1_000_000 + number));
  }

  private static Named<IntFunction<ByteString>> shape(String name, IntFunction<ByteString> key) {
    return Named.of(name, key);
  }

  static Stream<Named<IntFunction<ByteString>>> shapes() {
    Random random = new Random(1);
    return Stream.of(
        shape("numbered", KeyListingTest::numbered),
        shape("prefixes of each other", i -> ByteString.copyFromUtf8(Integer.toBinaryString(i))),
        shape(
            "pods",
            i ->
                ByteString.copyFromUtf8(
                    "/registry/pods/team-"
                        + i % 40
                        + "/web-"
                        + Long.toHexString(random.nextLong()))),
        shape(
            "random bytes after the highest ones",
            i -> {
              byte[] key = new byte[8];
              random.nextBytes(key);
              key[0] = (byte) 0xff;
              key[1] = (byte) 0xff;
              return ByteString.copyFrom(key);
            }));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  @QuickSystemTest
  void readsEachKeyOnceWithLittleWorkPerKey(IntFunction<ByteString> shape) throws Exception {
    Member member = new Member(shape, key -> 100);

    assertThat(member.list(KeySpan.ALL).equals(member.keys)).isTrue();
    assertThat(member.requests).isLessThan(KEYS / 10);
    // without splitting, a member would count each key 2,000 times
    assertThat(member.counted).isLessThan(300L * KEYS);
  }

  @Test
  void loadsFarLessThanTheLimitForReadsIfLargeValuesLieAmongSmallOnes() throws Exception {
    ByteString from = numbered(51_234);
    ByteString to = numbered(52_034);
    Member member =
        new Member(
            KeyListingTest::numbered,
            key -> ORDER.compare(key, from) >= 0 && ORDER.compare(key, to) < 0 ? 1536 << 10 : 10);

    member.list(KeySpan.ALL);

    assertThat(member.mostLoadedBytes).isBetween(1L << 20, 40L << 20);
  }

  @Test
  void staysWithinThePermittedSpan() throws Exception {
    Member member = new Member(KeyListingTest::numbered, key -> 100);

    List<ByteString> read = member.list(new KeySpan(numbered(123), numbered(45_678)));

    assertThat(read.equals(member.keys.subList(123, 45_678))).isTrue();
  }
}
