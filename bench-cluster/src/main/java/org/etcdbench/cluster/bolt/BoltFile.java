package org.etcdbench.cluster.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.util.Units;

/**
 * Reads a database in version 2 of bbolt's format ({@code internal/common} in etcd-io/bbolt). The
 * file is mapped read-only. Every reference is checked and no page is read twice, so the time grows
 * with the file's size even if it is damaged. Not thread-safe.
 */
public final class BoltFile {
  /** The start of a file that {@link #hasSignature} needs. */
  public static final int SIGNATURE_BYTES = BoltMeta.MAX_PAGE_BYTES + BoltMeta.BYTES;

  /** A page begins with its id (8), flags (2), count (2) and number of further pages (4). */
  public static final int HEADER_BYTES = 16;

  /** Each entry has an element of this size, which locates its key and value. */
  public static final int ELEMENT_BYTES = 16;

  private static final int FLAGS_AT = 8;
  private static final int COUNT_AT = 10;
  private static final int OVERFLOW_AT = 12;
  private static final short BRANCH = 1;
  private static final short LEAF = 2;

  // a leaf element: flags, offset of its key, key size, value size (4 each)
  private static final int OFFSET_AT = 4;
  private static final int KEY_SIZE_AT = 8;
  private static final int VALUE_SIZE_AT = 12;

  /** A branch element: offset of its key, key size (4 each), child page (8). */
  private static final int CHILD_AT = 8;

  /** A bucket's root (8) and sequence (8). A small bucket has root 0, and its page follows. */
  private static final int BUCKET_BYTES = 16;

  private static final int META_PAGES = 2;

  /** Each branch has at least two children, and there are fewer than 2^31 pages. */
  private static final int MAX_DEPTH = 32;

  /** Mappings begin this far apart and are twice as long, so that none ends within a page. */
  private static final int SEGMENT_BYTES = 1 << 30;

  private final List<ByteBuffer> segments = new ArrayList<>();
  private final List<BoltMeta> validMetas;
  private final BoltMeta meta;
  private final BitSet visited = new BitSet();

  /**
   * A key and its value, as views of the file.
   *
   * @param valueAt the value's position in the file
   */
  public record Entry(ByteBuffer key, ByteBuffer value, long valueAt) {
    /** The key, for those that are ASCII names. */
    public String name() {
      return StandardCharsets.US_ASCII.decode(key.duplicate()).toString();
    }

    /** The space that the entry takes in its page. */
    public int bytes() {
      return ELEMENT_BYTES + key.limit() + value.limit();
    }
  }

  /** Receives entries. */
  public interface Visitor {
    void visit(Entry entry) throws IOException;
  }

  /** A page with its overflow pages, and its position in the file. */
  private record Node(ByteBuffer bytes, long at) {}

  public BoltFile(FileChannel channel) throws IOException {
    long fileBytes = channel.size();
    for (long at = 0; at <= fileBytes; at += SEGMENT_BYTES) {
      segments.add(
          channel.map(
              FileChannel.MapMode.READ_ONLY, at, Math.min(Integer.MAX_VALUE, fileBytes - at)));
    }
    this.validMetas = BoltMeta.valid(segments.get(0));
    this.meta = validMetas.get(0);
    if (fileBytes < sizeBytes()) {
      throw new DamagedFileException(
          "it has only "
              + Units.number(fileBytes)
              + " of its "
              + Units.number(sizeBytes())
              + " bytes");
    }
    visited.set(0, META_PAGES);
    if (meta.freeListPage() >= 0) {
      node(meta.freeListPage());
    }
  }

  /** Whether a file with this start is a bbolt database, even if one meta page is damaged. */
  public static boolean hasSignature(byte[] start) {
    return BoltMeta.positions()
        .anyMatch(at -> BoltMeta.orderAt(ByteBuffer.wrap(start), at).isPresent());
  }

  /** Whether only one meta page is valid, which may be that of the transaction before the last. */
  public boolean hasDamagedMeta() {
    return validMetas.size() < META_PAGES;
  }

  public int pageBytes() {
    return meta.pageBytes();
  }

  /** The size that etcd reports, which includes free pages. */
  public long sizeBytes() {
    return meta.pages() * meta.pageBytes();
  }

  /** The size of the pages that were read. After all buckets, the other pages are free. */
  public long visitedBytes() {
    return (long) visited.cardinality() * meta.pageBytes();
  }

  /** Whether a process has committed a transaction since the file was opened. */
  public boolean hasChanged() throws IOException {
    return !BoltMeta.valid(segments.get(0)).equals(validMetas);
  }

  /** The top-level buckets, by name. Call once. */
  public Map<String, Entry> buckets() throws IOException {
    Map<String, Entry> buckets = new HashMap<>();
    walk(node(meta.rootPage()), 0, entry -> buckets.put(entry.name(), entry));
    return buckets;
  }

  /** Visits a bucket's entries from the last key to the first. Call once for each bucket. */
  public void forEachDescending(Entry bucket, Visitor visitor) throws IOException {
    walk(root(bucket), 0, visitor);
  }

  /** The position of the two bytes that count the entries of a bucket with a single page. */
  public long countAt(Entry bucket) throws IOException {
    Node root = root(bucket);
    if (root.bytes.getShort(FLAGS_AT) != LEAF) {
      throw new IOException("the bucket " + bucket.name() + " is larger than expected");
    }
    return root.at + COUNT_AT;
  }

  private Node root(Entry bucket) throws DamagedFileException {
    ByteBuffer value = bucket.value().duplicate().order(meta.order());
    if (value.limit() == BUCKET_BYTES) {
      return node(value.getLong(0));
    }
    require(
        value.limit() >= BUCKET_BYTES + HEADER_BYTES && value.getLong(0) == 0,
        bucket.valueAt(),
        "has an invalid bucket");
    return new Node(
        value.position(BUCKET_BYTES).slice().order(meta.order()), bucket.valueAt() + BUCKET_BYTES);
  }

  private Node node(long page) throws DamagedFileException {
    if (page < META_PAGES || page >= meta.pages()) {
      throw new DamagedFileException("it refers to a page that does not exist");
    }
    long at = page * meta.pageBytes();
    ByteBuffer segment = segments.get((int) (at / SEGMENT_BYTES)).order(meta.order());
    int offset = (int) (at % SEGMENT_BYTES);
    long pages = 1 + Integer.toUnsignedLong(segment.getInt(offset + OVERFLOW_AT));
    long bytes = pages * meta.pageBytes();
    require(
        segment.getLong(offset) == page && page + pages <= meta.pages() && bytes < SEGMENT_BYTES,
        at,
        "has an invalid header");
    for (int i = (int) page; i < page + pages; i++) {
      require(!visited.get(i), at, "is used twice");
      visited.set(i);
    }
    return new Node(segment.slice(offset, (int) bytes).order(meta.order()), at);
  }

  private void walk(Node node, int depth, Visitor visitor) throws IOException {
    ByteBuffer page = node.bytes;
    short flags = page.getShort(FLAGS_AT);
    int count = Short.toUnsignedInt(page.getShort(COUNT_AT));
    if (flags == LEAF && count == 0 && depth == 0) {
      return;
    }
    // the first key follows the last element, which confirms the count
    require(
        (flags == LEAF || flags == BRANCH)
            && count > 0
            && depth < MAX_DEPTH
            && elementAt(count) <= page.limit()
            && page.getInt(HEADER_BYTES + (flags == LEAF ? OFFSET_AT : 0)) == count * ELEMENT_BYTES,
        node.at,
        "has an invalid header");
    if (flags == LEAF) {
      visitLeaf(node, count, visitor);
      return;
    }
    for (int i = count - 1; i >= 0; i--) {
      walk(node(page.getLong(elementAt(i) + CHILD_AT)), depth + 1, visitor);
    }
  }

  private void visitLeaf(Node node, int count, Visitor visitor) throws IOException {
    ByteBuffer page = node.bytes;
    long nextAt = page.limit();
    for (int i = count - 1; i >= 0; i--) {
      long keyAt = elementAt(i) + Integer.toUnsignedLong(page.getInt(elementAt(i) + OFFSET_AT));
      long valueAt = keyAt + Integer.toUnsignedLong(page.getInt(elementAt(i) + KEY_SIZE_AT));
      long endAt = valueAt + Integer.toUnsignedLong(page.getInt(elementAt(i) + VALUE_SIZE_AT));
      // entries follow each other without a gap
      require(
          i == count - 1 ? endAt <= nextAt : endAt == nextAt,
          node.at,
          "has an entry of an invalid size");
      visitor.visit(
          new Entry(
              page.slice((int) keyAt, (int) (valueAt - keyAt)),
              page.slice((int) valueAt, (int) (endAt - valueAt)),
              node.at + valueAt));
      nextAt = keyAt;
    }
  }

  private static int elementAt(int index) {
    return HEADER_BYTES + index * ELEMENT_BYTES;
  }

  private void require(boolean condition, long at, String problem) throws DamagedFileException {
    if (!condition) {
      throw new DamagedFileException("page " + at / meta.pageBytes() + " " + problem);
    }
  }
}
