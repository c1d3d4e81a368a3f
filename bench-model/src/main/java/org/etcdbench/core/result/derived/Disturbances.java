package org.etcdbench.core.result.derived;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.etcdbench.core.result.FinalBacklog;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.scenario.Scenario;

/**
 * Decides whether a {@link FinalBacklog} was a passing disturbance. That it drained proves nothing,
 * because the load had ended by then, so the evidence comes from outside its window.
 */
public final class Disturbances {
  /** With fewer runs, no majority can show what is usual at one point of a run. */
  private static final int MIN_RUNS = 3;

  /** An onset is known only to a group of requests, and a compaction delays them only gradually. */
  private static final Duration ONSET_ERROR = Duration.ofMillis(1500);

  private Disturbances() {}

  /**
   * Returns the runs of one test, in which every disturbed window counts as served. A window that
   * fell behind for any other reason leaves all of them as they are.
   */
  public static List<RunResult> excused(Scenario test, List<RunResult> runs) {
    List<IterationResult> windows = runs.stream().flatMap(run -> run.measured().stream()).toList();
    // each phase has its own rate, and a backlog at the same point of most runs is no accident
    boolean byIndex = !test.phases().isEmpty() || runs.size() >= MIN_RUNS;
    Predicate<IterationResult> disturbed =
        window ->
            wasDisturbed(
                test,
                window,
                windows.stream().filter(one -> !byIndex || one.index() == window.index()).toList());
    List<IterationResult> behind = windows.stream().filter(IterationResult::fellBehind).toList();
    return behind.isEmpty() || !behind.stream().allMatch(disturbed)
        ? runs
        : runs.stream().map(run -> changed(run, Disturbances::served)).toList();
  }

  /**
   * Compactions excuse any number of backlogs if the cluster was seen to recover from one under the
   * load. Otherwise, a compaction from outside explains one backlog, and each other needs a window
   * that was served. The load's own compactions are part of what must be sustained, so they count
   * like a stall, for which most windows must have been served.
   *
   * @param alike the windows with the same load, including this one
   */
  private static boolean wasDisturbed(
      Scenario test, IterationResult window, List<IterationResult> alike) {
    long backlogs =
        alike.stream().filter(one -> one.fellBehind() || finalBacklog(one).isPresent()).count();
    long served = alike.size() - backlogs;
    Predicate<FinalBacklog> byCompaction =
        backlog ->
            backlog.compaction()
                && (backlog.recoveredBefore()
                    || (test.compaction() == null && served >= backlogs - 1));
    return finalBacklog(window).filter(byCompaction.or(any -> served > backlogs)).isPresent();
  }

  /** The backlog that formed near the end of a window, whether or not it was excused. */
  public static Optional<FinalBacklog> finalBacklog(IterationResult window) {
    return window.schedule().map(ScheduleResult::finalBacklog);
  }

  /** Returns a copy that records which of its final backlogs began with one of these. */
  public static RunResult withCompactions(RunResult run, List<CompactionStart> compactions) {
    return changed(
        run,
        window ->
            finalBacklog(window)
                .filter(
                    backlog -> compactions.stream().anyMatch(one -> began(window, backlog, one)))
                .map(
                    backlog ->
                        new FinalBacklog(backlog.lengthNs(), backlog.recoveredBefore(), true))
                .map(backlog -> with(window, window.fellBehind(), backlog))
                .orElse(window));
  }

  private static boolean began(
      IterationResult window, FinalBacklog backlog, CompactionStart compaction) {
    Instant end = window.startedAt().plusNanos(window.windowNs());
    Instant onset = end.minusNanos(backlog.lengthNs());
    return compaction.earliest().isBefore(Comparators.min(end, onset.plus(ONSET_ERROR)))
        && compaction.latest().isAfter(onset.minus(ONSET_ERROR));
  }

  private static IterationResult served(IterationResult window) {
    return window.fellBehind() ? with(window, false, finalBacklog(window).orElseThrow()) : window;
  }

  /** Applies a change to the measured windows of a run. */
  private static RunResult changed(RunResult run, UnaryOperator<IterationResult> change) {
    return run.with(
        run.iterations().stream()
            .map(one -> one.kind() == IterationResult.Kind.MEASUREMENT ? change.apply(one) : one)
            .toList(),
        run.observed(),
        run.findings());
  }

  private static IterationResult with(
      IterationResult window, boolean fellBehind, FinalBacklog backlog) {
    ScheduleResult counts = window.schedule().orElseThrow();
    ScheduleResult schedule =
        counts.withShortfall(fellBehind ? counts.okExcluded() : 0, fellBehind, backlog);
    return window.with(window.recordedGenerator().orElseThrow().with(schedule));
  }
}
