package org.etcdbench.core.workers;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.result.CompletionRate;
import org.etcdbench.core.result.FinalBacklog;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.InFlight;
import org.etcdbench.core.result.ScheduleResult;
import org.jspecify.annotations.Nullable;

/** Merges workers' results by summing their histograms and counts for each second. */
final class ResultMerger {
  private ResultMerger() {}

  /**
   * Merges each window that the first worker measured.
   *
   * @param first if present, overrides the workers' stop reasons
   * @param exact whether the workers shared an exact number of requests
   */
  static List<LoopResult> of(
      List<List<LoopResult>> workers, Optional<StopReason> first, boolean exact) {
    // Rank DECIDED last: a worker that was stopped by another does not know the cause.
    StopReason stopped =
        first
            .or(
                () ->
                    workers.stream()
                        .flatMap(List::stream)
                        .flatMap(window -> window.stopped().stream())
                        .min(
                            Comparator.comparing(
                                reason -> reason.kind() == StopReason.Kind.DECIDED)))
            .orElse(null);
    int count = workers.get(0).size();
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                window(
                    workers.stream().flatMap(windows -> windows.stream().skip(i).limit(1)).toList(),
                    i == count - 1 ? stopped : null,
                    exact))
        .toList();
  }

  private static LoopResult window(
      List<LoopResult> all, @Nullable StopReason stopped, boolean exact) {
    // a total lasts until its last request ends, although other workers are idle by then
    long windowNs =
        exact ? all.stream().mapToLong(LoopResult::windowNs).max().orElseThrow() : windowNs(all);
    return new LoopResult(
        all.get(0).startedAt(),
        windowNs,
        IterationRecording.merge(all.stream().map(LoopResult::recording).toList()),
        generator(
            all.stream().map(one -> exact ? idleUntil(windowNs, one) : one.generator()).toList()),
        (int) sum(all, LoopResult::unanswered),
        stopped,
        IntStream.range(0, all.get(0).parts().size())
            .mapToObj(i -> part(all.stream().map(one -> one.parts().get(i)).toList()))
            .toList());
  }

  /** Closed-load windows differ slightly. Returns the length that preserves the summed rate. */
  private static long windowNs(List<LoopResult> all) {
    List<LoopResult> opened = all.stream().filter(one -> one.windowNs() > 0).toList();
    double perNs =
        opened.stream()
            .mapToDouble(one -> (double) one.recording().ok().count() / one.windowNs())
            .sum();
    return perNs == 0
        ? all.get(0).windowNs()
        : Math.round(sum(opened, one -> one.recording().ok().count()) / perNs);
  }

  private static LoopResult.Part part(List<LoopResult.Part> all) {
    List<GeneratorResult> generators =
        all.stream().flatMap(part -> Stream.ofNullable(part.generator())).toList();
    return new LoopResult.Part(
        IterationRecording.merge(all.stream().map(LoopResult.Part::recording).toList()),
        generators.isEmpty() ? null : generator(generators),
        // only a load with one sender has parts with a window of their own
        all.get(0).windowNs());
  }

  private static GeneratorResult generator(List<GeneratorResult> all) {
    List<InFlight> inFlight = all.stream().flatMap(one -> one.sampledInFlight().stream()).toList();
    List<ScheduleResult> schedules =
        all.stream().flatMap(one -> one.openSchedule().stream()).toList();
    List<CompletionRate> rates =
        all.stream().flatMap(one -> Stream.ofNullable(one.completions())).toList();
    return new GeneratorResult(
        all.get(0).elapsedNs(),
        sum(all, GeneratorResult::cpuNs),
        all.stream().mapToDouble(GeneratorResult::busiestThreadPct).max().orElseThrow(),
        sum(all, GeneratorResult::requests),
        inFlight.size() < all.size() ? null : inFlight(inFlight),
        schedules.isEmpty() ? null : schedule(schedules),
        rates.isEmpty() ? null : completions(rates),
        all.stream()
            .map(GeneratorResult::compilationNs)
            .filter(Objects::nonNull)
            .max(Long::compare)
            .orElse(null),
        sumOfKnown(all.stream().map(GeneratorResult::driverCpuNs)),
        sumOfKnown(all.stream().map(GeneratorResult::okOutside)));
  }

  private static @Nullable Long sumOfKnown(Stream<@Nullable Long> counts) {
    return counts.filter(Objects::nonNull).reduce(Long::sum).orElse(null);
  }

  /** Averages a worker's rates over a longer window, for the rest of which it sent nothing. */
  private static GeneratorResult idleUntil(long windowNs, LoopResult worker) {
    GeneratorResult own = worker.generator();
    CompletionRate rate = own.completions();
    double share = worker.windowNs() / (double) Math.max(1, windowNs);
    return own.withChecks(
        own.sampledInFlight()
            .map(
                seen ->
                    new InFlight(
                        seen.samples(),
                        seen.mean() * share,
                        seen.standardError() * share,
                        seen.meanLateNs()))
            .orElse(null),
        rate == null ? null : new CompletionRate(rate.okPerSec() * share, rate.clockNs()));
  }

  private static CompletionRate completions(List<CompletionRate> all) {
    return new CompletionRate(
        all.stream().mapToDouble(CompletionRate::okPerSec).sum(),
        all.stream().mapToLong(CompletionRate::clockNs).min().orElseThrow());
  }

  /** Standard errors add linearly, because all workers see the same stalls. */
  private static InFlight inFlight(List<InFlight> all) {
    return new InFlight(
        all.stream().mapToLong(InFlight::samples).min().orElseThrow(),
        all.stream().mapToDouble(InFlight::mean).sum(),
        all.stream().mapToDouble(InFlight::standardError).sum(),
        all.stream().mapToDouble(InFlight::meanLateNs).max().orElseThrow());
  }

  private static ScheduleResult schedule(List<ScheduleResult> all) {
    List<ScheduleResult> behind =
        all.stream().filter(one -> Boolean.TRUE.equals(one.fellBehind())).toList();
    return new ScheduleResult(
        sum(all, ScheduleResult::due),
        sum(all, ScheduleResult::sent),
        sum(all, ScheduleResult::endedLate),
        sum(all, ScheduleResult::okLate),
        sum(all, ScheduleResult::waited),
        sum(all, ScheduleResult::mostBacklog),
        sum(all, ScheduleResult::okExcluded),
        !behind.isEmpty(),
        finalBacklog(behind).orElse(null));
  }

  /** Empty unless every worker that fell behind did so only near the end. */
  private static Optional<FinalBacklog> finalBacklog(List<ScheduleResult> behind) {
    return behind.stream().anyMatch(one -> one.finalBacklog() == null)
        ? Optional.empty()
        : behind.stream()
            .flatMap(one -> Stream.ofNullable(one.finalBacklog()))
            .reduce(
                (a, b) ->
                    new FinalBacklog(
                        Math.max(a.lengthNs(), b.lengthNs()),
                        a.recoveredBefore() && b.recoveredBefore(),
                        a.compaction() && b.compaction()));
  }

  private static <T> long sum(List<T> all, ToLongFunction<T> count) {
    return all.stream().mapToLong(count).sum();
  }
}
