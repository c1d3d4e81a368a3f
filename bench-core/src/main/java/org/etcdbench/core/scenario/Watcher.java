package org.etcdbench.core.scenario;

import java.util.List;
import java.util.Locale;

/** Which of all watchers of a write is meant, in the order in which they receive its event. */
public enum Watcher {
  /** The one that has it before all others. */
  FIRST,
  /** The one with which half of them have it. */
  MEDIAN,
  /** The one with which all have it. */
  LAST;

  /** The name used in tables and files. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Its place among so many, from 1. */
  public int rank(int watchers) {
    return switch (this) {
      case FIRST -> 1;
      case MEDIAN -> (watchers + 1) / 2;
      case LAST -> watchers;
    };
  }

  /** Those that can be told apart among so many. */
  public static List<Watcher> among(int watchers) {
    return switch (watchers) {
      case 0 -> List.of();
      case 1 -> List.of(LAST);
      case 2 -> List.of(FIRST, LAST);
      default -> List.of(FIRST, MEDIAN, LAST);
    };
  }
}
