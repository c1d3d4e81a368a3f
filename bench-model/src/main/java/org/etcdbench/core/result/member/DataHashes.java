package org.etcdbench.core.result.member;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The data hashes of several members at one revision. Equal raft indexes do not show equal data;
 * only hashes do.
 *
 * @param revision a revision that all responding members had reached; null if none responded
 */
public record DataHashes(@Nullable Long revision, List<MemberHash> members) {

  public DataHashes {
    members = List.copyOf(members);
  }

  /** The outcome of comparing the hashes. */
  public enum Verdict {
    /** All members gave the same hash. */
    EQUAL,
    /** Two members with the same compact revision returned different hashes. */
    DIFFERENT,
    /** A member returned no hash, or the compact revisions differ. */
    UNKNOWN
  }

  /** Compares the hashes. A mismatch is reported even if some members did not respond. */
  public Verdict verdict() {
    Set<Optional<Long>> compactions = new HashSet<>();
    Set<MemberHash> distinct = new HashSet<>();
    for (MemberHash member : answered()) {
      compactions.add(Optional.ofNullable(member.compactRevision()));
      distinct.add(new MemberHash("", member.hash(), member.compactRevision(), ""));
    }
    if (distinct.size() > compactions.size()) {
      return Verdict.DIFFERENT;
    }
    boolean allAnswered = answered().size() == members.size();
    return allAnswered && distinct.size() == 1 ? Verdict.EQUAL : Verdict.UNKNOWN;
  }

  private List<MemberHash> answered() {
    return members.stream().filter(member -> member.hash() != null).toList();
  }
}
