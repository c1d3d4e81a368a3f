package org.etcdbench.core.diagnosis.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.core.result.log.LogCause;

/**
 * Orders problems from all sources: by severity, and then as {@link Fault} declares them. Causes of
 * slow requests have no fixed order, and rank by the delay that they caused.
 */
public final class Ranking {
  /**
   * Some unexplained delays and stalls are aftereffects of a known cause, so they count for less.
   */
  private static final int UNEXPLAINED_DISCOUNT = 4;

  private Ranking() {}

  /** Sorts problems, and merges those of one fault. Equal ranks keep their order. */
  public static List<Problem> of(List<Problem> problems) {
    Map<Fault, Problem> byFault = new LinkedHashMap<>();
    problems.stream()
        .sorted(Comparator.comparing(Problem::severity).thenComparing(Problem::rank))
        .forEach(one -> byFault.merge(one.fault(), one, Ranking::merged));
    return List.copyOf(byFault.values());
  }

  /** Sorts causes by total delay, except that a full quota comes first as it blocks all writes. */
  public static List<LogCause> byDelay(Collection<LogCause> causes) {
    return causes.stream()
        .sorted(
            Comparator.comparing((LogCause cause) -> cause.kind() == LogCause.Kind.QUOTA)
                .thenComparing(Ranking::weight)
                .reversed())
        .toList();
  }

  private static Duration weight(LogCause cause) {
    boolean vague =
        cause.kind() == LogCause.Kind.UNEXPLAINED || cause.kind() == LogCause.Kind.MEMBER_STALLED;
    return cause.held().dividedBy(vague ? UNEXPLAINED_DISCOUNT : 1);
  }

  /**
   * Gives causes that are sorted {@link #byDelay} the ranks that keep this order. They rank with a
   * slow disk, unless they explain less than remains unexplained or delayed nothing.
   */
  public static List<Problem> keepingOrder(List<Problem> causes) {
    List<Problem> ranked = new ArrayList<>();
    Fault rank = Fault.SLOW_DISK;
    for (Problem cause : causes) {
      if (cause.fault() == Fault.UNEXPLAINED) {
        rank = Fault.UNEXPLAINED;
      }
      boolean minor = cause.fault() == Fault.PEERS;
      ranked.add(
          cause.severity() == Severity.CRITICAL
              ? cause
              : cause.rankedAs(minor ? Fault.UNEXPLAINED : rank));
    }
    return ranked;
  }

  /** A member that has only a note is not named as affected by a worse problem. */
  private static Problem merged(Problem worse, Problem lesser) {
    boolean affected = lesser.severity() != Severity.NOTE || worse.severity() == Severity.NOTE;
    return new Problem(
        worse.fault(),
        worse.severity(),
        worse.rank(),
        worse.title(),
        affected ? union(worse.members(), lesser.members()) : worse.members(),
        union(worse.evidence(), lesser.evidence()),
        worse.advice());
  }

  private static <T> List<T> union(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
