package org.etcdbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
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
  private final RangeSurvey survey = new RangeSurvey(this::read);

  /** A copy of the store that counts a range in logarithmic time. */
  private NavigableMap<ByteString, KeyValue> index = ImmutableSortedMap.of();

  private int reads;
  private long walkedKeys;
  private long loadedBytes;

  private RangeResponse read(KeyRange keys, int limit) {
    if (index.size() != store.size()) {
      index = ImmutableSortedMap.copyOfSorted(store);
    }
    ByteString from = keys.from();
    ByteString to = keys.to();
    NavigableMap<ByteString, KeyValue> range =
        to.equals(UNBOUNDED)
            ? index.tailMap(from, true)
            : index.subMap(from, true, to.isEmpty() ? from : to, to.isEmpty());
    int count = range.size();
    RangeResponse.Builder response = RangeResponse.newBuilder().setCount(count);
    Iterables.limit(range.values(), limit).forEach(response::addKvs);
    reads++;
    walkedKeys += count;
    loadedBytes += response.getKvsList().stream().mapToLong(KeyValue::getSerializedSize).sum();
    return response.setMore(limit > 0 && count > limit).build();
  }

  private RangeSurvey.Size size(ExistingKeys keys, long limit) throws Exception {
    return survey.size(new RangeSurvey.Read(keys, limit, false), Long.MAX_VALUE);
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
  void isExactForBinaryKeysAtAnyLimit(int seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    byte[] symbols = {0, 1, 'a', (byte) 0xFE, (byte) 0xFF};
    for (int i = 0; i < 9_000; i++) {
      byte[] key = new byte[random.nextInt(1, 10)];
      for (int at = 0; at < key.length; at++) {
        key[at] = symbols[random.nextInt(symbols.length)];
      }
      put(ByteString.copyFrom(key), random.nextInt(100));
    }

    for (long limit : new long[] {1, 7, 3_000, Long.MAX_VALUE}) {
      assertThat(size(ALL, limit))
          .isEqualTo(new RangeSurvey.Size(store.size(), bytesOfFirst(limit), true));
    }
  }

  @Test
  void findsAFewLargeValuesAmongManySmallOnesAndLoadsEachOnce() throws Exception {
    for (int i = 0; i < 5_000; i++) {
      put("/registry/secrets/ns" + i % 17 + "/" + i, i % 83 == 5 ? 900_000 : 200);
    }
    long bytes = bytesOfFirst(store.size());
    put("/registry/services/a", 100);

    assertThat(size(new ExistingKeys("/registry/secrets/", null, true), Long.MAX_VALUE))
        .isEqualTo(new RangeSurvey.Size(5_000, bytes, true));
    assertThat(loadedBytes).isEqualTo(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"decimal", "random", "namespaces", "padded"})
  void walksEachKeyAFewTimesHoweverManyThereAre(String shape) throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 100_000; i++) {
      put(
          switch (shape) {
            case "decimal" -> ByteString.copyFromUtf8("/app/" + i);
            case "random" -> ByteString.copyFrom(Longs.toByteArray(random.nextLong()));
            case "namespaces" ->
                ByteString.copyFromUtf8(
                    "/registry/pods/team-" + i % 700 + "/web-" + random.nextLong(1L << 40));
            default -> ByteString.copyFromUtf8("x".repeat(240) + (1_000_000 + i));
          },
          1);
    }

    assertThat(size(ALL, Long.MAX_VALUE).bytes()).isEqualTo(bytesOfFirst(store.size()));
    // pages that all extend to the end of the range would walk each key 500 times
    assertThat(walkedKeys).isLessThan(50L * store.size());
    assertThat(reads).isLessThan(store.size() / 25);
  }

  @Test
  void measuresTheLargestPageOfAPagedRead() throws Exception {
    for (int i = 10; i < 40; i++) {
      put("k" + i, i < 30 ? 10 : 1_000);
    }

    assertThat(survey.size(new RangeSurvey.Read(ALL, 10, true), Long.MAX_VALUE).bytes())
        .isEqualTo(bytesOfFirst(30) - bytesOfFirst(20));
  }

  @Test
  void stopsAsSoonAsAResponseIsTooLarge() throws Exception {
    for (int i = 0; i < 30; i++) {
      put("k" + i, 1_000_000);
    }

    RangeSurvey.Size size = survey.size(new RangeSurvey.Read(ALL, 30, false), 2_500_000);

    assertThat(size).isEqualTo(new RangeSurvey.Size(30, bytesOfFirst(3), false));
    assertThat(loadedBytes).isEqualTo(size.bytes());
  }

  @Test
  void readsOneKeyAlone() throws Exception {
    put("foo", 100);
    put("foo2", 5000);

    assertThat(size(new ExistingKeys("foo", null, false), Long.MAX_VALUE))
        .isEqualTo(new RangeSurvey.Size(1, bytesOfFirst(1), true));
    assertThat(size(new ExistingKeys("bar", null, false), Long.MAX_VALUE))
        .isEqualTo(new RangeSurvey.Size(0, 0, true));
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
