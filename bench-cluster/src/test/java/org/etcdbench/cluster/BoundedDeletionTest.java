package org.etcdbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoundedDeletionTest {
  private static final ByteString PREFIX = ByteString.copyFromUtf8("/p/");

  private final Store store = new Store();

  /** An in-memory key store that, like etcd, scans the whole range of every request. */
  private static final class Store implements KeyStore {
    private static final Comparator<ByteString> ORDER =
        ByteString.unsignedLexicographicalComparator();

    private final List<ByteString> keys = new ArrayList<>();
    private final List<Integer> deletions = new ArrayList<>();
    private long mostDeletedBytes;
    private long walked;
    private int questions;

    private List<ByteString> in(KeyRange range) {
      questions++;
      List<ByteString> found = keys.subList(position(range.from()), position(range.to()));
      walked += found.size();
      return found;
    }

    private int position(ByteString key) {
      int found = Collections.binarySearch(keys, key, ORDER);
      return found < 0 ? -found - 1 : found;
    }

    @Override
    public Optional<First> first(KeyRange range) {
      List<ByteString> found = in(range);
      return found.isEmpty()
          ? Optional.empty()
          : Optional.of(new First(found.get(0), found.size()));
    }

    @Override
    public long count(KeyRange range) {
      return in(range).size();
    }

    @Override
    public void delete(KeyRange range) {
      List<ByteString> found = in(range);
      deletions.add(found.size());
      mostDeletedBytes =
          Math.max(mostDeletedBytes, found.stream().mapToLong(ByteString::size).sum());
      found.clear();
    }
  }

  private void add(String key) {
    store.keys.add(PREFIX.concat(ByteString.copyFromUtf8(key)));
  }

  private void deleteAll() throws ClusterException {
    run();
    assertThat(store.keys).isEmpty();
  }

  private void run() throws ClusterException {
    store.keys.sort(Store.ORDER);
    new BoundedDeletion(store, PREFIX).run();
  }

  @ParameterizedTest
  @CsvSource({"1,9", "999,9", "1000,9", "1001,9", "25000,5", "25000,100"})
  void deletesAtMostAThousandKeysAtOnce(int count, int digits) throws Exception {
    IntStream.range(0, count).forEach(i -> add(String.format("%0" + digits + "d", i)));

    deleteAll();

    assertThat(store.deletions).allMatch(deleted -> deleted >= 1 && deleted <= 1_000);
    assertThat(store.deletions).hasSizeLessThanOrEqualTo(1 + count / 500);
  }

  @Test
  void deletesAtMostOneMebibyteOfLongKeysAtOnce() throws Exception {
    IntStream.range(0, 1_500).forEach(i -> add(String.format("%05000d", i)));

    deleteAll();

    assertThat(store.mostDeletedBytes).isLessThanOrEqualTo(1 << 20);
  }

  @Test
  void doesNotScanAllKeysForEachBatch() throws Exception {
    int count = 100_000;
    IntStream.range(0, count).forEach(i -> add(String.format("%09d", i)));

    deleteAll();

    // listing pages of 1,000 keys would scan each key 50 times on average
    assertThat(store.walked).isLessThan(25L * count);
    assertThat(store.questions).isLessThan(10 * count / 1_000);
  }

  @Test
  void deletesKeysOfAnyFormButNoOthers() throws Exception {
    List<ByteString> others =
        List.of("/p", "/o/z", "/p0", "/q/1").stream().map(ByteString::copyFromUtf8).toList();
    store.keys.addAll(others);
    store.keys.add(PREFIX);
    // many keys that are prefixes of each other
    IntStream.range(0, 1_500).forEach(i -> add("a" + "b".repeat(i)));
    IntStream.range(0, 3_000).forEach(i -> add("" + i));
    for (int i = 0; i < 256; i++) {
      store.keys.add(PREFIX.concat(ByteString.copyFrom(new byte[] {(byte) i, (byte) 0xFF})));
      store.keys.add(PREFIX.concat(ByteString.copyFrom(new byte[] {(byte) 0xFF, (byte) i, 1})));
    }

    run();

    assertThat(store.keys).containsExactlyInAnyOrderElementsOf(others);
    assertThat(store.deletions).allMatch(deleted -> deleted >= 1 && deleted <= 1_000);
  }

  @Test
  void sendsOneRequestForAnEmptyPrefix() throws Exception {
    deleteAll();

    assertThat(store.questions).isEqualTo(1);
    assertThat(store.deletions).isEmpty();
  }
}
