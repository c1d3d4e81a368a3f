package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import java.util.Arrays;
import java.util.List;

/**
 * Reads a range from start to end, in small pages.
 *
 * <p>A member counts all keys up to the end of a request, so asking for the rest of the range each
 * time would take quadratic time. Each request therefore covers only a <i>window</i>: the keys that
 * share a number of leading bytes with the next key. That number adapts to the keys.
 */
final class RangeScan {
  /** With etcd's default limit of 1.5 MiB for a value, a page never exceeds 150 MiB. */
  private static final int MAX_PAGE_KEYS = 100;

  /** The aim for a page, judged by the largest pair of the previous one. */
  private static final int PAGE_BYTES = 1 << 20;

  /** A member counts this many keys in under 1 ms. */
  private static final int MAX_WINDOW_KEYS = 2_000;

  private static final ByteString UNBOUNDED = ByteString.copyFrom(new byte[1]);

  /** Counts the keys of a range, and reads the first {@code limit} of them. */
  interface Reader {
    RangeResponse read(KeyRange range, int limit) throws ClusterException, InterruptedException;
  }

  private final Reader reader;
  private final ByteString end;
  private ByteString next;
  private int sharedBytes;
  private int pageKeys = 1;
  private boolean atWindowStart = true;
  private boolean done;
  private long keys;

  RangeScan(Reader reader, KeyRange range) {
    this.reader = reader;
    this.next = range.from();
    this.end = range.to();
  }

  boolean hasNext() {
    return !done;
  }

  /** The number of keys in the whole range, which the first page has counted. */
  long keys() {
    return keys;
  }

  /** Reads the next page, which may be empty. */
  RangeResponse next(long maxKeys) throws ClusterException, InterruptedException {
    ByteString to = windowEnd();
    RangeResponse page = reader.read(new KeyRange(next, to), (int) Math.min(pageKeys, maxKeys));
    keys = Math.max(keys, page.getCount());
    List<KeyValue> pairs = page.getKvsList();
    pairs.stream()
        .mapToInt(KeyValue::getSerializedSize)
        .max()
        .ifPresent(bytes -> pageKeys = Math.max(1, Math.min(MAX_PAGE_KEYS, PAGE_BYTES / bytes)));
    if (page.getMore()) {
      ByteString last = pairs.get(pairs.size() - 1).getKey();
      if (page.getCount() > MAX_WINDOW_KEYS) {
        int common = commonBytes(pairs.size() > 1 ? pairs.get(0).getKey() : next, last);
        sharedBytes += Math.max(1, (common - sharedBytes) / 2);
      }
      next = KeyRange.after(last);
    } else {
      if (atWindowStart && page.getCount() < MAX_PAGE_KEYS) {
        sharedBytes = Math.max(0, sharedBytes - 1);
      }
      done = to.equals(end);
      next = to;
    }
    atWindowStart = !page.getMore();
    return page;
  }

  private ByteString windowEnd() {
    if (sharedBytes == 0) {
      return end;
    }
    ByteString to =
        KeyRange.prefixEnd(ByteString.copyFrom(Arrays.copyOf(next.toByteArray(), sharedBytes)));
    boolean isBeforeEnd =
        end.equals(UNBOUNDED)
            || ByteString.unsignedLexicographicalComparator().compare(to, end) < 0;
    return isBeforeEnd && !to.equals(UNBOUNDED) ? to : end;
  }

  private static int commonBytes(ByteString one, ByteString other) {
    int differsAt = Arrays.mismatch(one.toByteArray(), other.toByteArray());
    return differsAt < 0 ? one.size() : differsAt;
  }
}
