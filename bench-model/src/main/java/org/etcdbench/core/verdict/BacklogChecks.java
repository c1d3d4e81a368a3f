package org.etcdbench.core.verdict;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.FinalBacklog;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.derived.Backlog;
import org.etcdbench.core.result.derived.Disturbances;
import org.etcdbench.core.result.derived.LegacyOverload;
import org.etcdbench.core.util.Units;

/** Reports a load that fell behind, and whether the generator or the cluster held it up. */
final class BacklogChecks {
  private BacklogChecks() {}

  /**
   * Checks the iterations whose figures are pooled.
   *
   * @param allowedDelayNs how late the generator may send a request
   */
  static Optional<Finding> of(List<IterationResult> iterations, long allowedDelayNs) {
    List<Backlog> all = iterations.stream().flatMap(one -> Backlog.of(one).stream()).toList();
    long due = all.stream().mapToLong(one -> one.schedule().due()).sum();
    long unsent =
        all.stream()
            .filter(one -> one.generatorFellBehind(allowedDelayNs))
            .mapToLong(Backlog::inGenerator)
            .sum();
    if (unsent > Backlog.MATERIAL_SHARE * due) {
      return Optional.of(generatorLimited(unsent, due));
    }
    List<Backlog> behind = Backlog.behind(iterations);
    List<Backlog> overloaded =
        Stream.concat(behind.stream().filter(one -> !one.isGenerators()), LegacyOverload.among(all))
            .toList();
    if (overloaded.isEmpty() && !behind.isEmpty()) {
      return Optional.of(
          generatorLimited(behind.stream().mapToLong(Backlog::inGenerator).sum(), due));
    }
    String where =
        all.size() == 1
            ? ""
            : " (in " + overloaded.size() + " of " + all.size() + " iterations; worst shown)";
    return overloaded.stream()
        .max(Comparator.comparingLong(Backlog::inCluster))
        .map(worst -> new Finding(Code.OVERLOADED, message(worst) + where));
  }

  /** Checks a row of watch events. */
  static Optional<Finding> ofWatchers(List<RunResult> runs) {
    return runs.stream()
        .flatMap(run -> Backlog.behind(run.measured()).stream())
        .map(Backlog::schedule)
        .max(Comparator.comparingLong(ScheduleResult::okLate))
        .map(
            worst ->
                new Finding(
                    Code.OVERLOADED,
                    String.format(
                        Locale.ROOT,
                        "the watchers fell behind: the events of %d of %d writes arrived after the measurement window",
                        worst.okLate(),
                        worst.due())));
  }

  /** Notes the windows that count as served although they ended with a backlog. */
  static Optional<Finding> ofDisturbances(List<RunResult> runs) {
    List<IterationResult> windows = runs.stream().flatMap(run -> run.measured().stream()).toList();
    List<FinalBacklog> passed =
        windows.stream()
            .filter(window -> !window.fellBehind())
            .flatMap(window -> Disturbances.finalBacklog(window).stream())
            .toList();
    return passed.stream()
        .map(FinalBacklog::lengthNs)
        .max(Long::compare)
        .map(
            longestNs ->
                new Finding(
                    Code.PASSING_BACKLOG,
                    String.format(
                        Locale.ROOT,
                        "a %s delayed requests in the last %.1f s of %s; the load was otherwise served, and the latencies include these delays",
                        passed.stream().allMatch(FinalBacklog::compaction) ? "compaction" : "stall",
                        longestNs / Units.NS_PER_S,
                        windows.size() == 1
                            ? "the measurement"
                            : passed.size() + " of " + windows.size() + " iterations")));
  }

  private static Finding generatorLimited(long unsent, long due) {
    return new Finding(
        Code.GENERATOR_LIMITED, notSent(unsent, due) + "the generator could not keep up");
  }

  private static String notSent(long unsent, long due) {
    return String.format(
        Locale.ROOT,
        "%.1f%% of the %d scheduled requests were not sent in time: ",
        100.0 * unsent / due,
        due);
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
