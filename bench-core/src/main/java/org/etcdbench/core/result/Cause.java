package org.etcdbench.core.result;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import org.etcdbench.core.result.member.SlowMembers;
import org.jspecify.annotations.Nullable;

/**
 * Why a scenario's figures are what they are: which resource was at its limit, and the evidence.
 *
 * @param kind what held the load back first, of all that did
 * @param also what else was at its limit, in the order in which it was looked for
 * @param text the cause with its evidence, as one sentence
 * @param timeSplit where the mean response time went, as far as metrics tell, as one sentence;
 *     empty where they tell nothing
 * @param indicators what it was concluded from: medians over runs
 * @param slowDisks the members or hosts of {@link Kind#SLOW_DISKS}; null if that is not among the
 *     causes
 */
public record Cause(
    Kind kind,
    List<Kind> also,
    String text,
    String timeSplit,
    Map<Indicator, Double> indicators,
    @Nullable List<String> slowDisks) {
  /** A cause that names no disks. */
  public Cause(
      Kind kind,
      List<Kind> also,
      String text,
      String timeSplit,
      Map<Indicator, Double> indicators) {
    this(kind, also, text, timeSplit, indicators, null);
  }

  /** In more of its periods, and a member's own times are no longer those of disk and network. */
  public static final double HELD_BACK_LIMIT_PCT = 5;

  public Cause {
    Objects.requireNonNull(kind, "kind is null");
    Objects.requireNonNull(text, "text is null");
    Objects.requireNonNull(timeSplit, "timeSplit is null");
    also = List.copyOf(also);
    slowDisks = slowDisks == null || slowDisks.isEmpty() ? null : List.copyOf(slowDisks);
    EnumMap<Indicator, Double> ordered = new EnumMap<>(Indicator.class);
    ordered.putAll(indicators);
    indicators = Collections.unmodifiableMap(ordered);
  }

  /** The name of one of its kinds in tables, such as {@code disk of h5}. */
  public String label(Kind of) {
    return of == Kind.SLOW_DISKS && slowDisks != null
        ? (slowDisks.size() == 1 ? "disk of " : "disks of ") + SlowMembers.list(slowDisks)
        : of.label();
  }

  /** A figure that it was concluded from; empty if that is unknown. */
  public OptionalDouble indicator(Indicator indicator) {
    Double value = indicators.get(indicator);
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
  }

  /**
   * Whether its share of the CPUs made the leader stand still, so that its own times are not those
   * of disk and network.
   */
  public boolean leaderHeldBack() {
    return indicator(Indicator.LEADER_THROTTLED_PCT).orElse(0) > HELD_BACK_LIMIT_PCT;
  }

  /** What can hold a load back. */
  public enum Kind {
    /** The generator itself: the figures are partly its own. */
    GENERATOR("generator"),
    /** The database reached its quota, so that members refused writes, or was about to. */
    NO_SPACE("no space"),
    /** An alarm other than that of a full database was raised. */
    ALARM("alarm"),
    /** A member was lost, stood still or was started again. */
    MEMBER("member lost"),
    /** Leadership changed. */
    LEADER_CHANGE("leader change"),
    /** The leader refused requests since members were too far behind in applying them. */
    TOO_MANY_REQUESTS("too many requests"),
    /** Requests failed for other reasons. */
    ERRORS("errors"),
    /** Ranges whose answers are megabytes each. */
    LARGE_RANGES("large ranges"),
    /** The leader used up the share of the CPUs that it may have. */
    LEADER_CPU("leader CPU"),
    /** A member was applying nearly all of the time. */
    APPLY("apply"),
    /** The leader's disk: syncs of its write-ahead log. */
    WAL_FSYNC("WAL fsync"),
    /** CPUs. */
    CPU("CPU"),
    /** The network between members. */
    NETWORK("network"),
    /** A member's disk: commits of its database. */
    BACKEND_COMMIT("backend commit"),
    /** Nothing that was watched was at its limit. */
    NONE("none found"),
    /** Members' metrics were not there to be read, and nothing else explains the figures. */
    UNKNOWN("unknown"),
    /** The outgoing link of the leader's host, over which it sends each entry to every follower. */
    LEADER_LINK("leader's network link"),
    /** The link between a member's host and its clients. */
    CLIENT_LINK("network link to clients"),
    /** The disks of some members, which are much slower than those of the others. */
    SLOW_DISKS("slow disks"),
    /** Some members are much further from the leader than the others. */
    DISTANT_MEMBERS("distant members");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    /** Its name in tables. */
    public String label() {
      return label;
    }
  }
}
