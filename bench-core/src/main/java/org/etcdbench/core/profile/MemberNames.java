package org.etcdbench.core.profile;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The member names that a scenario can use as its target.
 *
 * @param existing the names in an existing cluster; empty for managed members, which are named m1,
 *     m2, …
 * @param learners how many members of an existing cluster are learners
 */
public record MemberNames(List<String> existing, int learners) {
  public MemberNames {
    existing = List.copyOf(existing);
  }

  /** Returns the names for managed members. */
  public static MemberNames ours() {
    return new MemberNames(List.of(), 0);
  }

  /** The names in a cluster of this size. */
  List<String> in(int members) {
    return existing.isEmpty()
        ? IntStream.rangeClosed(1, members).mapToObj(i -> "m" + i).toList()
        : existing;
  }
}
