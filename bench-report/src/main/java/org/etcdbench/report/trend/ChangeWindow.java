package org.etcdbench.report.trend;

import java.time.Instant;
import java.util.Optional;

/**
 * The two results between which a change began.
 *
 * @param before the last result that is clearly at the earlier level
 * @param after the first result that is clearly at the new level
 */
record ChangeWindow(End before, End after) {

  /** One of the two results. */
  record End(String resultId, Instant startedAt, Optional<String> gitSha) {}

  /** The part that two windows around the same result have in common. */
  ChangeWindow within(ChangeWindow other) {
    return new ChangeWindow(
        other.before.startedAt().isAfter(before.startedAt()) ? other.before : before,
        other.after.startedAt().isBefore(after.startedAt()) ? other.after : after);
  }

  /** The range in Git's notation, {@code good..bad}; empty unless two commits are known. */
  Optional<String> commits() {
    return before
        .gitSha()
        .flatMap(good -> after.gitSha().map(bad -> good + ".." + bad))
        .filter(range -> !oneCommit());
  }

  /** Whether both results are known to be of the same commit. */
  boolean oneCommit() {
    return before
        .gitSha()
        .flatMap(good -> after.gitSha().filter(bad -> sameCommit(good, bad)))
        .isPresent();
  }

  /** Git lengthens its abbreviations as a repository grows. */
  static boolean sameCommit(String one, String other) {
    return one.startsWith(other) || other.startsWith(one);
  }
}
