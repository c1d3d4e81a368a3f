package org.etcdbench.diagnose.capture;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.RangeResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.cluster.Answer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.Patience;
import org.etcdbench.core.time.Time;

/**
 * Lists keys page by page at one revision. If that revision is compacted, continues at the latest,
 * so that even a large listing finishes. Single use.
 */
final class KeyListing {
  /**
   * A member loads the values of a page, and of the key after it, even to return only the keys. No
   * request reveals their sizes first, so a page must be safe if all have the largest size: it then
   * loads 38 MiB by default, and 250 MiB at the highest {@code --max-request-bytes} that etcd
   * recommends.
   */
  static final int PAGE_KEYS = 24;

  /**
   * Each page counts all remaining keys of its span. Longer spans are split, or the time would grow
   * with the square of the number of keys.
   */
  private static final int MAX_SPAN_KEYS = 1_000;

  /** Reads the first keys of a span at a revision, which is 0 for the latest. */
  interface Pages {
    RangeResponse first(KeySpan span, long revision, int maxKeys)
        throws ClusterException, InterruptedException;
  }

  /** A span whose keys all begin with the same {@code sharedBytes} bytes. */
  private record Part(KeySpan span, int sharedBytes) {}

  private final Pages pages;
  private final Time time;
  private final Consumer<byte[]> reader;

  /** The keys that are left, lowest first. */
  private final Deque<Part> unread = new ArrayDeque<>();

  private long revision;
  private int revisions;

  /** Creates a listing that passes each key to the reader, in order. */
  KeyListing(Pages pages, Time time, Consumer<byte[]> reader) {
    this.pages = pages;
    this.time = time;
    this.reader = reader;
  }

  void read(KeySpan span) throws ClusterException, InterruptedException {
    unread.push(new Part(span, 0));
    while (!unread.isEmpty()) {
      KeySpan next = unread.element().span();
      Optional<RangeResponse> page = Patience.ask(time, () -> page(next));
      if (page.isPresent()) {
        take(page.get(), unread.pop());
      } else {
        revision = 0;
      }
    }
  }

  /** Returns empty if the revision has been compacted. */
  private Optional<RangeResponse> page(KeySpan range)
      throws ClusterException, InterruptedException {
    try {
      return Optional.of(pages.first(range, revision, PAGE_KEYS));
    } catch (ClusterException e) {
      if (revision != 0 && Answer.ofCompacted(String.valueOf(e.getMessage()))) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Passes a page to the reader, and queues the rest of its part. */
  private void take(RangeResponse page, Part part) {
    if (revision == 0) {
      revision = page.getHeader().getRevision();
      revisions++;
    }
    page.getKvsList().forEach(pair -> reader.accept(pair.getKey().toByteArray()));
    if (!page.getMore()) {
      return;
    }
    ByteString last = page.getKvs(page.getKvsCount() - 1).getKey();
    KeySpan rest = part.span().after(last);
    int shared = part.sharedBytes();
    if (page.getCount() <= MAX_SPAN_KEYS || last.size() <= shared) {
      unread.push(new Part(rest, shared));
      return;
    }
    // separates the keys that share one more byte with the last key from those that do not
    Optional<KeySpan> beyond = rest.beyond(last.substring(0, shared + 1));
    beyond.ifPresent(span -> unread.push(new Part(span, shared)));
    unread.push(new Part(beyond.map(rest::before).orElse(rest), shared + 1));
  }

  /** Returns the number of revisions read from: one, unless a compaction intervened. */
  int revisions() {
    return revisions;
  }
}
