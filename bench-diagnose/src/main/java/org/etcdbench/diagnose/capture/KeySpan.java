package org.etcdbench.diagnose.capture;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Permission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.RangeEnd;

/**
 * A contiguous range of keys in byte order.
 *
 * @param from inclusive
 * @param to exclusive; as in etcd, a zero byte means no upper bound
 */
record KeySpan(ByteString from, ByteString to) {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();

  static final KeySpan ALL = new KeySpan(ZERO, ZERO);

  /** Returns the range that a permission covers. */
  static KeySpan of(Permission permission) {
    ByteString from = permission.getKey();
    ByteString to = permission.getRangeEnd();
    return new KeySpan(from, to.isEmpty() ? from.concat(ZERO) : to);
  }

  /** Returns the part of this range after the key. */
  KeySpan after(ByteString key) {
    return new KeySpan(key.concat(ZERO), to);
  }

  /** Returns the part of this range above all keys with the prefix; empty if there is none. */
  Optional<KeySpan> beyond(ByteString prefix) {
    ByteString border = ByteString.copyFrom(RangeEnd.ofPrefix(prefix.toByteArray()));
    return !border.equals(ZERO) && (unbounded() || ORDER.compare(border, to) < 0)
        ? Optional.of(new KeySpan(border, to))
        : Optional.empty();
  }

  /** Returns the part of this range before one of its later parts. */
  KeySpan before(KeySpan later) {
    return new KeySpan(from, later.from);
  }

  private boolean unbounded() {
    return to.equals(ZERO);
  }

  private boolean reaches(KeySpan next) {
    return unbounded() || ORDER.compare(to, next.from) >= 0;
  }

  private KeySpan with(KeySpan next) {
    boolean longer = unbounded() || (!next.unbounded() && ORDER.compare(to, next.to) >= 0);
    return longer ? this : new KeySpan(from, next.to);
  }

  /** Merges the spans into sorted, disjoint ranges. */
  static List<KeySpan> union(Collection<KeySpan> spans) {
    List<KeySpan> union = new ArrayList<>();
    for (KeySpan span :
        spans.stream().sorted(Comparator.comparing(KeySpan::from, ORDER)).toList()) {
      int last = union.size() - 1;
      if (last >= 0 && union.get(last).reaches(span)) {
        union.set(last, union.get(last).with(span));
      } else {
        union.add(span);
      }
    }
    return List.copyOf(union);
  }
}
