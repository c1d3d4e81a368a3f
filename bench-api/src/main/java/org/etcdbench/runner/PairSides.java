package org.etcdbench.runner;

import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.PairSide;
import org.etcdbench.core.result.ResultSummary;

/** Tells the sides of pairs apart, also in results that record no partner. */
final class PairSides {
  static final int REFERENCE = 0;
  static final int FIRST_BUILD = 1;

  private PairSides() {}

  /** The result's place among those that were measured together; empty if it has none. */
  static Optional<Integer> index(BenchResult result) {
    return index(result.profile().pairSide(), result.variant());
  }

  static Optional<Integer> index(ResultSummary result) {
    return index(result.profile().pairSide(), result.variant());
  }

  /** Sides that are named by their version need no place, because their fingerprints differ. */
  private static Optional<Integer> index(Optional<PairSide> recorded, Optional<String> variant) {
    return recorded
        .map(PairSide::index)
        .or(() -> variant.filter(name -> name.matches("[a-z]")).map(name -> name.charAt(0) - 'a'));
  }
}
