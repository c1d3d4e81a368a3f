package org.etcdbench.core.result.derived;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.InFlight;
import org.etcdbench.core.result.ScheduleResult;

/**
 * Judges stored windows that lack {@link ScheduleResult#fellBehind} by their counts alone, so that
 * they keep their verdicts when a result is resumed. It applies to no new measurement.
 */
public final class LegacyOverload {
  /** A cluster that falls behind steadily ends with twice its mean number of requests in flight. */
  private static final double GROWTH_FACTOR = 1.5;

  /** A backlog of this share of a window's requests is normal. */
  private static final double NORMAL_SHARE = 0.01;

  /** A backlog of 100 ms of requests is normal, because that is etcd's slow-request threshold. */
  private static final double NORMAL_NS = 100e6;

  private LegacyOverload() {}

  /** The overloaded windows without a decision, among those whose figures are pooled. */
  public static Stream<Backlog> among(List<Backlog> all) {
    long due = all.stream().mapToLong(one -> one.schedule().due()).sum();
    List<Backlog> large =
        all.stream()
            .filter(
                one -> one.schedule().fellBehind() == null && isLarge(one) && !servedInFull(one))
            .toList();
    boolean material =
        large.stream().mapToLong(Backlog::inCluster).sum() >= Backlog.MATERIAL_SHARE * due;
    return large.stream().filter(one -> material || isSustained(one));
  }

  /** Whether the backlog in the cluster exceeds the usual number of requests in flight. */
  private static boolean isLarge(Backlog backlog) {
    InFlight inFlight = backlog.inFlight();
    long due = backlog.schedule().due();
    double usual =
        inFlight == null ? 0 : inFlight.mean() + Backlog.STANDARD_ERRORS * inFlight.standardError();
    double normal = Math.max(NORMAL_SHARE * due, backlog.dueIn(NORMAL_NS));
    // a growing backlog raises the mean too, so a material one gets no allowance above the mean
    boolean material = backlog.inCluster() > Math.max(2 * normal, Backlog.MATERIAL_SHARE * due);
    return backlog.inCluster()
            > Math.max(GROWTH_FACTOR * usual, Backlog.withChance(usual) + (material ? 0 : normal))
        || backlog.unsent() - backlog.inGenerator() > Backlog.withChance(normal);
  }

  /** Whether a tenth of the requests met at least half of the final backlog. */
  private static boolean isSustained(Backlog backlog) {
    return backlog.dueIn(backlog.ok().percentileNs(90)) > backlog.inCluster() / 2.0;
  }

  /** Slow requests alone leave a large backlog at the top of a ramp, or just before a sync. */
  private static boolean servedInFull(Backlog backlog) {
    ScheduleResult schedule = backlog.schedule();
    return schedule.okExcluded() == 0 && schedule.okLate() >= backlog.inCluster();
  }
}
