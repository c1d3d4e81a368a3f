package org.etcdbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.etcdbench.core.scenario.ExistingKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RangeSurveyTest {
  private static final ByteString UNBOUNDED = ByteString.copyFrom(new byte[1]);
  private static final ExistingKeys ALL = new ExistingKeys("", null, true);

  private final NavigableMap<ByteString, KeyValue> store =
      new TreeMap<>(ByteString.unsignedLexicographicalComparator());
  private final RangeSurvey survey = new RangeSurvey(this::first);
  private int reads;
  private int valuesRead;

  private RangeResponse first(ByteString from, ByteString to) {
    reads++;
    NavigableMap<ByteString, KeyValue> range =
        to.equals(UNBOUNDED)
            ? store.tailMap(from, true)
            : store.subMap(from, true, to.isEmpty() ? from : to, to.isEmpty());
    RangeResponse.Builder response = RangeResponse.newBuilder().setCount(range.size());
    if (!range.isEmpty()) {
      valuesRead++;
      response.addKvs(range.firstEntry().getValue());
    }
    return response.build();
  }

  private RangeSurvey.Size size(ExistingKeys keys, long limit) throws Exception {
    return survey.size(keys.from(), keys.rangeEnd(), limit);
  }

  private void put(ByteString key, int valueBytes) {
    ByteString value = ByteString.copyFrom(new byte[valueBytes]);
    store.put(key, KeyValue.newBuilder().setKey(key).setValue(value).build());
  }

  private void put(String key, int valueBytes) {
    put(ByteString.copyFromUtf8(key), valueBytes);
  }

  private long bytesOfFirst(long keys) {
    return store.values().stream().limit(keys).mapToLong(KeyValue::getSerializedSize).sum();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void isExactForFewBinaryKeysAtAnyLimit(int seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    byte[] symbols = {0, 1, 'a', (byte) 0xFE, (byte) 0xFF};
    for (int i = 0; i < 40; i++) {
      byte[] key = new byte[random.nextInt(1, 5)];
      for (int at = 0; at < key.length; at++) {
        key[at] = symbols[random.nextInt(symbols.length)];
      }
      put(ByteString.copyFrom(key), random.nextInt(1000));
    }

    for (long limit : new long[] {0, 1, 7, Long.MAX_VALUE}) {
      assertThat(size(ALL, limit))
          .isEqualTo(new RangeSurvey.Size(store.size(), bytesOfFirst(limit), false));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void findsAFewLargeValuesBehindManySmallOnesWithFewReads(int seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    Map.of("configmaps", 3000, "events", 6000, "pods", 2000, "secrets", 50)
        .forEach(
            (resource, count) -> {
              for (int i = 0; i < count; i++) {
                put(
                    "/registry/" + resource + "/ns" + i % 17 + "/" + random.nextLong(1L << 40),
                    resource.equals("secrets") ? 200_000 : 300);
              }
            });

    RangeSurvey.Size size = size(new ExistingKeys("/registry/", null, true), Long.MAX_VALUE);

    assertThat(size.keys()).isEqualTo(store.size());
    assertThat(size.estimated()).isTrue();
    assertThat(size.bytes()).isCloseTo(bytesOfFirst(store.size()), withinPercentage(10));
    assertThat(valuesRead).isLessThanOrEqualTo(64);
  }

  @Test
  void stopsReadingKeysThatShareAVeryLongPrefix() throws Exception {
    put("x".repeat(2000) + "a", 10);
    put("x".repeat(2000) + "b", 10);

    assertThat(size(ALL, Long.MAX_VALUE)).isEqualTo(new RangeSurvey.Size(2, bytesOfFirst(2), true));
    assertThat(reads).isLessThanOrEqualTo(400);
  }

  @Test
  void readsOneKeyAlone() throws Exception {
    put("foo", 100);
    put("foo2", 5000);

    assertThat(size(new ExistingKeys("foo", null, false), Long.MAX_VALUE))
        .isEqualTo(new RangeSurvey.Size(1, bytesOfFirst(1), false));
    assertThat(size(new ExistingKeys("bar", null, false), Long.MAX_VALUE))
        .isEqualTo(new RangeSurvey.Size(0, 0, false));
  }

  @Test
  void countsTheKeysOnBothSidesOfAPrefix() throws Exception {
    put("/etcd-bench/run/1", 1);
    assertThat(survey.countOutside("/etcd-bench/")).isZero();

    put("/etcd-bench", 1);
    put("/etcd-bench0", 1);
    put("\0", 1);
    assertThat(survey.countOutside("/etcd-bench/")).isEqualTo(3);
  }
}
