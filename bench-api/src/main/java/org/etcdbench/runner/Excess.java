package org.etcdbench.runner;

import java.util.List;
import org.etcdbench.core.util.Words;

/**
 * One way in which a load exceeds the gentle load.
 *
 * @param text its amount with a unit, such as {@code 500 connections}
 */
record Excess(Kind kind, String text) {

  enum Kind {
    CLIENTS(true),
    RATE(true),
    CONNECTIONS(true),
    DATA_RATE(true),
    /** Reads of ranges in a store so large that each of them may delay writes. */
    LONG_READS(true),
    WATCHERS(false),
    LEASES(false),
    PREFILL(false);

    private final boolean partOfStatedLoad;

    Kind(boolean partOfStatedLoad) {
      this.partOfStatedLoad = partOfStatedLoad;
    }
  }

  /** The parts that a stated rate or number of clients does not consent to. */
  static List<Excess> beyondStatedLoad(List<Excess> all) {
    return all.stream().filter(one -> !one.kind.partOfStatedLoad).toList();
  }

  static String list(List<Excess> all) {
    return Words.list(all.stream().map(Excess::text).toList());
  }
}
