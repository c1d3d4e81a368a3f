package org.etcdbench.core.cluster.reading;

import io.etcd.jetcd.api.RangeResponse;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.core.cluster.Answer;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.Patience;
import org.etcdbench.core.time.Time;

/**
 * Lists keys page by page at one revision. If that revision is compacted, continues at the latest,
 * so that even a large listing finishes. Single use.
 */
final class KeyListing {
  private static final int PAGE = 1_000;

  /** Large key spaces need fewer pages, because each {@code Range} counts all remaining keys. */
  private static final int LARGE_PAGE = 10_000;

  private static final long MANY_KEYS = 1_000_000;

  private final BlockingMemberCall member;
  private final Time time;
  private final Consumer<byte[]> reader;
  private int maxKeys = PAGE;
  private long revision;
  private int revisions;

  /** Creates a listing that passes each key to the reader. */
  KeyListing(BlockingMemberCall member, Time time, Consumer<byte[]> reader) {
    this.member = member;
    this.time = time;
    this.reader = reader;
  }

  void read(KeySpan span) throws ClusterException, InterruptedException {
    Optional<KeySpan> left = Optional.of(span);
    while (left.isPresent()) {
      KeySpan range = left.get();
      Optional<RangeResponse> page = Patience.ask(time, () -> page(range));
      if (page.isPresent()) {
        left = take(page.get(), range);
      } else {
        revision = 0;
      }
    }
  }

  /** Returns empty if the revision has been compacted. */
  private Optional<RangeResponse> page(KeySpan range)
      throws ClusterException, InterruptedException {
    try {
      return Optional.of(
          member.ask("read keys", channel -> Ranges.keys(channel, range, revision, maxKeys)));
    } catch (ClusterException e) {
      if (revision != 0 && Answer.ofCompacted(String.valueOf(e.getMessage()))) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Passes a page to the reader and returns the remaining range, if any. */
  private Optional<KeySpan> take(RangeResponse page, KeySpan range) {
    if (revision == 0) {
      revision = page.getHeader().getRevision();
      revisions++;
    }
    maxKeys = page.getCount() > MANY_KEYS ? LARGE_PAGE : maxKeys;
    page.getKvsList().forEach(pair -> reader.accept(pair.getKey().toByteArray()));
    return page.getMore()
        ? Optional.of(range.after(page.getKvs(page.getKvsCount() - 1).getKey()))
        : Optional.empty();
  }

  /** Returns the number of revisions read from: one, unless a compaction intervened. */
  int revisions() {
    return revisions;
  }
}
