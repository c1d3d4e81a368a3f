package org.etcdbench.core.result;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import org.etcdbench.core.util.Words;
import org.jspecify.annotations.Nullable;

/**
 * The bottleneck of a scenario, with the supporting evidence.
 *
 * @param kind the primary bottleneck
 * @param also other bottlenecks, in the order checked
 * @param text one sentence stating the cause and evidence
 * @param timeSplit one sentence breaking down the mean response time; empty if metrics are
 *     insufficient
 * @param indicators the underlying figures, as medians over runs
 * @param slowDisks the members or hosts of {@link Kind#SLOW_DISKS}; null if that is not a cause
 * @param watchedMembers the members of {@link Kind#LAGGING_WATCHER}; null if that is not a cause
 */
public record Cause(
    Kind kind,
    List<Kind> also,
    String text,
    String timeSplit,
    Map<Indicator, Double> indicators,
    @Nullable List<String> slowDisks,
    @Nullable List<String> watchedMembers) {
  /** Above this share of throttled periods, disk and network timings are unreliable. */
  public static final double HELD_BACK_LIMIT_PCT = 5;

  public Cause {
    Objects.requireNonNull(kind, "kind is null");
    Objects.requireNonNull(text, "text is null");
    Objects.requireNonNull(timeSplit, "timeSplit is null");
    also = List.copyOf(also);
    slowDisks = slowDisks == null || slowDisks.isEmpty() ? null : List.copyOf(slowDisks);
    watchedMembers = watchedMembers == null ? null : List.copyOf(watchedMembers);
    EnumMap<Indicator, Double> ordered = new EnumMap<>(Indicator.class);
    ordered.putAll(indicators);
    indicators = Collections.unmodifiableMap(ordered);
  }

  /** Returns the table label for a bottleneck, such as {@code disk of h5}. */
  public String label(Kind of) {
    if (of == Kind.LAGGING_WATCHER && watchedMembers != null) {
      return of.label() + " on " + Words.list(watchedMembers);
    }
    return of == Kind.SLOW_DISKS && slowDisks != null
        ? (slowDisks.size() == 1 ? "disk of " : "disks of ") + Words.list(slowDisks)
        : of.label();
  }

  /** Returns the value of an indicator, if known. */
  public OptionalDouble indicator(Indicator indicator) {
    Double value = indicators.get(indicator);
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
  }

  /** Returns whether CPU throttling distorted the leader's disk and network timings. */
  public boolean leaderHeldBack() {
    return indicator(Indicator.LEADER_THROTTLED_PCT).orElse(0) > HELD_BACK_LIMIT_PCT;
  }

  /** The kinds of bottleneck. */
  public enum Kind {
    /** The load generator limited the result. */
    GENERATOR("generator"),
    /** The database reached or nearly reached its quota. */
    NO_SPACE("no space"),
    /** An alarm other than NOSPACE was raised. */
    ALARM("alarm"),
    /** A member was lost, paused or restarted. */
    MEMBER("member lost"),
    /** Leadership changed. */
    LEADER_CHANGE("leader change"),
    /** The leader refused requests since members were too far behind in applying them. */
    TOO_MANY_REQUESTS("too many requests"),
    /** Requests failed for other reasons. */
    ERRORS("errors"),
    /** Range requests returned megabytes each. */
    LARGE_RANGES("large ranges"),
    /** The leader reached its CPU limit. */
    LEADER_CPU("leader CPU"),
    /** A member spent nearly all its time applying entries. */
    APPLY("apply"),
    /** Syncs of the write-ahead log, on the leader or its quorum. */
    WAL_FSYNC("WAL fsync"),
    /** The CPUs were saturated. */
    CPU("CPU"),
    /** The network between members. */
    NETWORK("network"),
    /** A member's disk: commits of its database. */
    BACKEND_COMMIT("backend commit"),
    /** No observed resource was saturated. */
    NONE("none found"),
    /** Member metrics were unavailable or too few, and no other cause was found. */
    UNKNOWN("unknown"),
    /** The outgoing link of the leader's host, over which it sends each entry to every follower. */
    LEADER_LINK("leader's network link"),
    /** The link between a member's host and its clients. */
    CLIENT_LINK("network link to clients"),
    /** The disks of some members, which are much slower than those of the others. */
    SLOW_DISKS("slow disks"),
    /** Some members are much further from the leader than the others. */
    DISTANT_MEMBERS("distant members"),
    /** A member read the backlog of a watcher again and again, while its writes waited. */
    LAGGING_WATCHER("lagging watcher");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    /** Returns the name shown in tables. */
    public String label() {
      return label;
    }
  }
}
