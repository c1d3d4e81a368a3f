package org.etcdbench.core.result.internal;

import org.etcdbench.core.result.InFlight;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.ScheduleResult;
import org.jspecify.annotations.Nullable;

/**
 * The requests that were due in an open load's window and had not completed at its end.
 *
 * @param inFlight null if not sampled
 * @param ok the response times of the window's successes
 */
public record Backlog(
    ScheduleResult schedule, long windowNs, @Nullable InFlight inFlight, Latency ok) {
  /** A backlog of this share of the requests changes a throughput materially. */
  public static final double MATERIAL_SHARE = 0.1;

  /** A cluster that falls behind steadily ends with twice its mean number of requests in flight. */
  private static final double GROWTH_FACTOR = 1.5;

  private static final double STANDARD_ERRORS = 3;

  /** A backlog of this share of a window's requests is normal. */
  private static final double NORMAL_SHARE = 0.01;

  /** A backlog of 100 ms of requests is normal, because that is etcd's slow-request threshold. */
  private static final double NORMAL_NS = 100e6;

  public long unsent() {
    return schedule.due() - schedule.sent();
  }

  /** Requests that were not sent although slots were free. */
  public long inGenerator() {
    return schedule.waited() > 0 ? 0 : unsent();
  }

  /** Requests that were in flight or waited for a slot. */
  public long inCluster() {
    return Math.max(schedule.endedLate(), unsent()) - inGenerator();
  }

  public boolean generatorFellBehind(long allowedDelayNs) {
    return inGenerator() > withChance(dueIn((double) allowedDelayNs));
  }

  /** Whether this backlog alone shows that the generator or the cluster did not keep up. */
  public boolean showsOverload() {
    double material = MATERIAL_SHARE * schedule.due();
    return inGenerator() > material || (isLarge() && (inCluster() >= material || isSustained()));
  }

  /** Whether the backlog in the cluster exceeds the usual number of requests in flight. */
  public boolean isLarge() {
    double usual =
        inFlight == null ? 0 : inFlight.mean() + STANDARD_ERRORS * inFlight.standardError();
    double normal = Math.max(NORMAL_SHARE * schedule.due(), dueIn(NORMAL_NS));
    // a growing backlog raises the mean too, so a material one gets no allowance above the mean
    boolean material = inCluster() > Math.max(2 * normal, MATERIAL_SHARE * schedule.due());
    return inCluster()
            > Math.max(GROWTH_FACTOR * usual, withChance(usual) + (material ? 0 : normal))
        || unsent() - inGenerator() > withChance(normal);
  }

  /**
   * Whether a tenth of the requests met at least half of the final backlog. A brief stall at the
   * end of a window leaves a backlog too, but delays few requests.
   */
  public boolean isSustained() {
    return dueIn(ok.percentileNs(90)) > inCluster() / 2.0;
  }

  public double meanInFlight() {
    return inFlight == null ? 0 : inFlight.mean();
  }

  private double dueIn(double ns) {
    return schedule.due() * ns / Math.max(1, windowNs);
  }

  /** An upper limit for a Poisson count with this mean. */
  private static double withChance(double mean) {
    return mean + STANDARD_ERRORS * Math.sqrt(mean) + 1;
  }
}
