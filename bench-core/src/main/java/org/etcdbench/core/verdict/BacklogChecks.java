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
import org.etcdbench.core.result.internal.Backlog;

/** Checks whether the generator and the cluster kept up with the rate of an open load. */
final class BacklogChecks {
  private BacklogChecks() {}

  /**
   * Checks the iterations whose figures are pooled.
   *
   * @param allowedDelayNs how late the generator may send a request
   */
  static Optional<Finding> of(List<IterationResult> iterations, long allowedDelayNs) {
    List<Backlog> all =
        iterations.stream()
            .flatMap(one -> one.schedule().map(schedule -> backlog(one, schedule)).stream())
            .toList();
    long due = all.stream().mapToLong(one -> one.schedule().due()).sum();
    long unsent =
        all.stream()
            .filter(one -> one.generatorFellBehind(allowedDelayNs))
            .mapToLong(Backlog::inGenerator)
            .sum();
    if (unsent > Backlog.MATERIAL_SHARE * due) {
      return Optional.of(
          new Finding(
              Code.GENERATOR_LIMITED, notSent(unsent, due) + "the generator could not keep up"));
    }
    List<Backlog> large = all.stream().filter(one -> one.isLarge() && !servedInFull(one)).toList();
    boolean material =
        large.stream().mapToLong(Backlog::inCluster).sum() >= Backlog.MATERIAL_SHARE * due;
    List<Backlog> overloaded = large.stream().filter(one -> material || one.isSustained()).toList();
    String where =
        all.size() == 1
            ? ""
            : " (in " + overloaded.size() + " of " + all.size() + " iterations; worst shown)";
    return overloaded.stream()
        .max(Comparator.comparingLong(Backlog::inCluster))
        .map(worst -> new Finding(Code.OVERLOADED, message(worst) + where));
  }

  private static String notSent(long unsent, long due) {
    return String.format(
        Locale.ROOT,
        "%.1f%% of the %d scheduled requests were not sent in time: ",
        100.0 * unsent / due,
        due);
  }

  private static Backlog backlog(IterationResult iteration, ScheduleResult schedule) {
    InFlight inFlight = iteration.recordedGenerator().map(GeneratorResult::inFlight).orElse(null);
    return new Backlog(schedule, iteration.windowNs(), inFlight, iteration.ok());
  }

  /** Slow requests alone leave a large backlog at the top of a ramp, or just before a sync. */
  private static boolean servedInFull(Backlog backlog) {
    ScheduleResult schedule = backlog.schedule();
    return schedule.okExcluded() == 0 && schedule.okLate() >= backlog.inCluster();
  }

  private static String message(Backlog backlog) {
    ScheduleResult schedule = backlog.schedule();
    if (backlog.unsent() > backlog.inGenerator()) {
      return notSent(backlog.unsent(), schedule.due())
          + "max-in-flight was reached and up to "
          + schedule.mostBacklog()
          + " requests were queued";
    }
    return String.format(
        Locale.ROOT,
        "the cluster fell behind: %d of the %d scheduled requests finished after the measurement window, compared with an average of %.0f in flight",
        schedule.endedLate(),
        schedule.due(),
        backlog.meanInFlight());
  }
}
