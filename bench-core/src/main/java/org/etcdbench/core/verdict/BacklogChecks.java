package org.etcdbench.core.verdict;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.InFlight;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ScheduleResult;

/** Checks whether the generator and the cluster kept up with the rate of an open load. */
final class BacklogChecks {
  /** A cluster that falls behind steadily ends with twice its mean number of requests in flight. */
  private static final double GROWTH_FACTOR = 1.5;

  private static final double STANDARD_ERRORS = 3;

  /** A backlog of this share of a window's requests is normal. */
  private static final double NORMAL_SHARE = 0.01;

  /** A backlog of 100 ms of requests is normal, because that is etcd's slow-request threshold. */
  private static final double NORMAL_NS = 100e6;

  private BacklogChecks() {}

  /**
   * Checks the iterations whose figures are pooled.
   *
   * @param allowedDelayNs how late the generator may send a request
   */
  static Optional<Finding> of(List<IterationResult> iterations, long allowedDelayNs) {
    List<Backlog> all =
        iterations.stream()
            .flatMap(one -> one.schedule().map(schedule -> new Backlog(one, schedule)).stream())
            .toList();
    long due = all.stream().mapToLong(one -> one.schedule().due()).sum();
    long unsent =
        all.stream()
            .filter(one -> one.generatorFellBehind(allowedDelayNs))
            .mapToLong(Backlog::inGenerator)
            .sum();
    if (unsent > GeneratorChecks.MATERIAL_SHARE * due) {
      return Optional.of(
          new Finding(
              Code.GENERATOR_LIMITED, notSent(unsent, due) + "the generator could not keep up"));
    }
    List<Backlog> large = all.stream().filter(Backlog::isLarge).toList();
    boolean material =
        large.stream().mapToLong(Backlog::inCluster).sum() >= GeneratorChecks.MATERIAL_SHARE * due;
    List<Backlog> overloaded = large.stream().filter(one -> material || one.isSustained()).toList();
    String where =
        all.size() == 1
            ? ""
            : " (in " + overloaded.size() + " of " + all.size() + " iterations; worst shown)";
    return overloaded.stream()
        .max(Comparator.comparingLong(Backlog::inCluster))
        .map(worst -> new Finding(Code.OVERLOADED, worst.message() + where));
  }

  private static String notSent(long unsent, long due) {
    return String.format(
        Locale.ROOT,
        "%.1f%% of the %d scheduled requests were not sent in time: ",
        100.0 * unsent / due,
        due);
  }

  /** The requests that were due in a window and had not completed at its end. */
  private record Backlog(IterationResult iteration, ScheduleResult schedule) {
    private long unsent() {
      return schedule.due() - schedule.sent();
    }

    /** Requests that were not sent although slots were free. */
    long inGenerator() {
      return schedule.waited() > 0 ? 0 : unsent();
    }

    /** Requests that were in flight or waited for a slot. */
    long inCluster() {
      return Math.max(schedule.endedLate(), unsent()) - inGenerator();
    }

    boolean generatorFellBehind(long allowedDelayNs) {
      return inGenerator() > withChance(dueIn((double) allowedDelayNs));
    }

    boolean isLarge() {
      double samplingError = STANDARD_ERRORS * inFlight().map(InFlight::standardError).orElse(0.0);
      double usual = meanInFlight() + samplingError;
      double normal = Math.max(NORMAL_SHARE * schedule.due(), dueIn(NORMAL_NS));
      // a growing backlog raises the mean too, so a material one gets no allowance above the mean
      boolean material =
          inCluster() > Math.max(2 * normal, GeneratorChecks.MATERIAL_SHARE * schedule.due());
      return inCluster()
              > Math.max(GROWTH_FACTOR * usual, withChance(usual) + (material ? 0 : normal))
          || unsent() - inGenerator() > withChance(normal);
    }

    /**
     * Whether a tenth of the requests met at least half of the final backlog. A brief stall at the
     * end of a window leaves a backlog too, but delays few requests.
     */
    boolean isSustained() {
      return dueIn(iteration.ok().percentileNs(90)) > inCluster() / 2.0;
    }

    String message() {
      if (unsent() > inGenerator()) {
        return notSent(unsent(), schedule.due())
            + "max-in-flight was reached and up to "
            + schedule.mostBacklog()
            + " requests were queued";
      }
      return String.format(
          Locale.ROOT,
          "the cluster fell behind: %d of the %d scheduled requests finished after the measurement window, compared with an average of %.0f in flight",
          schedule.endedLate(),
          schedule.due(),
          meanInFlight());
    }

    private Optional<InFlight> inFlight() {
      return iteration.recordedGenerator().flatMap(GeneratorResult::sampledInFlight);
    }

    private double meanInFlight() {
      return inFlight().map(InFlight::mean).orElse(0.0);
    }

    private double dueIn(double ns) {
      return schedule.due() * ns / Math.max(1, iteration.windowNs());
    }

    /** An upper limit for a Poisson count with this mean. */
    private static double withChance(double mean) {
      return mean + STANDARD_ERRORS * Math.sqrt(mean) + 1;
    }
  }
}
