package org.etcdbench.core.scenario;

import java.time.Duration;
import java.util.Objects;
import org.etcdbench.core.util.Require;

/** The condition that ends an iteration. */
public sealed interface IterationLength {

  /** Whether this is a number of requests to which none is added. */
  default boolean exact() {
    return false;
  }

  /**
   * Ends after a fixed number of requests.
   *
   * @param count requests, 1..{@link #MOST}
   * @param exact whether no other request is sent, so that the start and the end of the load are
   *     measured too; otherwise a few unmeasured requests of each client precede and follow them
   */
  record Requests(long count, boolean exact) implements IterationLength {
    /** The maximum request count; more would take years. */
    public static final long MOST = 1_000_000_000_000L;

    public Requests {
      Require.inRange("requests", count, 1, MOST);
    }

    @Override
    public String toString() {
      return count + (exact ? " requests in total" : " requests");
    }
  }

  /**
   * Ends after a fixed time.
   *
   * @param duration at least {@link #SHORTEST}
   */
  record Time(Duration duration) implements IterationLength {
    /** Shorter windows hold too few requests to mean anything. */
    public static final Duration SHORTEST = Duration.ofMillis(10);

    public Time {
      Objects.requireNonNull(duration, "duration is null");
      if (duration.compareTo(SHORTEST) < 0) {
        throw new IllegalArgumentException(
            "time must be >= " + SHORTEST.toMillis() + "ms, got: " + duration.toMillis() + "ms");
      }
      if (duration.compareTo(Durations.LONGEST) > 0) {
        throw new IllegalArgumentException(
            "time must be <= "
                + Durations.format(Durations.LONGEST)
                + ", got: "
                + Durations.format(duration));
      }
    }

    @Override
    public String toString() {
      return Durations.format(duration);
    }
  }

  /**
   * Ends a warm-up once throughput and response time are stable. See {@code
   * org.etcdbench.core.run.steady} for the rule.
   *
   * @param window how long they must be stable, {@link #SHORTEST_WINDOW} to {@link
   *     #LONGEST_WINDOW}, in whole seconds
   * @param limit when to stop waiting and report it; at least 5 s more than the window
   */
  record Steady(Duration window, Duration limit) implements IterationLength {
    /** Shorter windows cannot distinguish drift from noise. */
    public static final Duration SHORTEST_WINDOW = Duration.ofSeconds(10);

    /** The maximum window; changes over longer periods are not warm-up effects. */
    public static final Duration LONGEST_WINDOW = Duration.ofHours(1);

    /** The interval between the two checks that must both pass. */
    private static final Duration CHECKS = Duration.ofSeconds(5);

    public Steady {
      boolean whole = window.equals(Duration.ofSeconds(window.toSeconds()));
      if (window.compareTo(SHORTEST_WINDOW) < 0 || window.compareTo(LONGEST_WINDOW) > 0 || !whole) {
        throw new IllegalArgumentException(
            "window must be "
                + Durations.format(SHORTEST_WINDOW)
                + ".."
                + Durations.format(LONGEST_WINDOW)
                + " in whole seconds, got: "
                + Durations.format(window));
      }
      Duration least = window.plus(CHECKS);
      if (limit.compareTo(least) < 0) {
        throw new IllegalArgumentException(
            "limit must be >= "
                + Durations.format(least)
                + " (the window plus "
                + Durations.format(CHECKS)
                + " for a second check), got: "
                + Durations.format(limit));
      }
    }

    @Override
    public String toString() {
      return "steady over " + Durations.format(window);
    }
  }
}
