package org.etcdbench.core.result.derived;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.InFlight;
import org.etcdbench.core.result.IterationResult;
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

  static final double STANDARD_ERRORS = 3;

  /** The backlog of an iteration; empty for a closed load. */
  public static Optional<Backlog> of(IterationResult iteration) {
    InFlight inFlight = iteration.recordedGenerator().map(GeneratorResult::inFlight).orElse(null);
    return iteration
        .schedule()
        .map(schedule -> new Backlog(schedule, iteration.windowNs(), inFlight, iteration.ok()));
  }

  /** The backlogs of the iterations that fell behind. */
  public static List<Backlog> behind(List<IterationResult> iterations) {
    return iterations.stream()
        .filter(IterationResult::fellBehind)
        .flatMap(one -> of(one).stream())
        .toList();
  }

  /** Whether the cluster, rather than the generator, fell behind in any of these iterations. */
  public static boolean clusterFellBehind(List<IterationResult> iterations) {
    return behind(iterations).stream().anyMatch(one -> !one.isGenerators());
  }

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

  /** Whether the generator holds most of the backlog, so that it says nothing about the cluster. */
  public boolean isGenerators() {
    return inGenerator() > inCluster();
  }

  public double meanInFlight() {
    return inFlight == null ? 0 : inFlight.mean();
  }

  double dueIn(double ns) {
    return schedule.due() * ns / Math.max(1, windowNs);
  }

  /** An upper limit for a Poisson count with this mean. */
  static double withChance(double mean) {
    return mean + STANDARD_ERRORS * Math.sqrt(mean) + 1;
  }
}
