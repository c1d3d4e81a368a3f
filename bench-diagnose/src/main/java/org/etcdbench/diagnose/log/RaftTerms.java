package org.etcdbench.diagnose.log;

import java.util.NavigableMap;
import java.util.TreeMap;

/** Counts raft terms that had a leader, deduplicated across the members' logs. */
final class RaftTerms {
  /** Older terms beyond this limit are evicted, and may be counted twice. */
  private static final int MAX_TERMS = 100_000;

  /** Why a member saw a new leader. If members disagree, the later constant wins. */
  enum Reason {
    /** The member had just started. */
    START,
    /** The leader was lost. */
    LOSS,
    /** The leader handed over. */
    TRANSFER
  }

  private final NavigableMap<Long, Reason> reasons = new TreeMap<>();
  private long count;
  private long losses;

  /** Returns whether the term is new. */
  boolean add(long term, Reason reason) {
    Reason before = reasons.get(term);
    Reason now = before == null || reason.compareTo(before) > 0 ? reason : before;
    reasons.put(term, now);
    count += before == null ? 1 : 0;
    losses += (now == Reason.LOSS ? 1 : 0) - (before == Reason.LOSS ? 1 : 0);
    if (reasons.size() > MAX_TERMS) {
      reasons.pollFirstEntry();
    }
    return before == null;
  }

  long count() {
    return count;
  }

  /** The terms that began because a leader was lost. */
  long losses() {
    return losses;
  }
}
