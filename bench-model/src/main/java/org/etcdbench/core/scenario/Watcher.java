package org.etcdbench.core.scenario;

import java.util.List;
import java.util.Locale;

/** Identifies a watcher by the order in which the watchers receive an event. */
public enum Watcher {
  /** The first watcher to receive the event. */
  FIRST,
  /** The watcher whose receipt means that half of the watchers have the event. */
  MEDIAN,
  /** The last watcher to receive the event. */
  LAST,
  /** All watchers, so that each write counts once for each watcher that receives it. */
  EVERY;

  /** The name used in tables and files. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the 1-based rank among the given number of watchers; the highest for {@link #EVERY}.
   */
  public int rank(int watchers) {
    return switch (this) {
      case FIRST -> 1;
      case MEDIAN -> (watchers + 1) / 2;
      case LAST, EVERY -> watchers;
    };
  }

  /** Returns the ranks that are distinct for the given number of watchers. */
  public static List<Watcher> among(int watchers) {
    return switch (watchers) {
      case 0 -> List.of();
      case 1 -> List.of(LAST);
      case 2 -> List.of(FIRST, LAST);
      default -> List.of(FIRST, MEDIAN, LAST);
    };
  }
}
