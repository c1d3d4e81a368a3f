package org.etcdbench.core.workers;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.record.IterationRecording;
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
   */
  static List<LoopResult> of(List<List<LoopResult>> workers, Optional<StopReason> first) {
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
                    i == count - 1 ? stopped : null))
        .toList();
  }

  private static LoopResult window(List<LoopResult> all, @Nullable StopReason stopped) {
    return new LoopResult(
        all.get(0).startedAt(),
        windowNs(all),
        IterationRecording.merge(all.stream().map(LoopResult::recording).toList()),
        generator(all.stream().map(LoopResult::generator).toList()),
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
            .mapToDouble(one -> (double) one.recording().requests() / one.windowNs())
            .sum();
    return perNs == 0
        ? all.get(0).windowNs()
        : Math.round(sum(opened, one -> one.recording().requests()) / perNs);
  }

  private static LoopResult.Part part(List<LoopResult.Part> all) {
    List<GeneratorResult> generators =
        all.stream().flatMap(part -> Stream.ofNullable(part.generator())).toList();
    return new LoopResult.Part(
        IterationRecording.merge(all.stream().map(LoopResult.Part::recording).toList()),
        generators.isEmpty() ? null : generator(generators));
  }

  private static GeneratorResult generator(List<GeneratorResult> all) {
    List<InFlight> inFlight = all.stream().flatMap(one -> one.sampledInFlight().stream()).toList();
    List<ScheduleResult> schedules =
        all.stream().flatMap(one -> one.openSchedule().stream()).toList();
    return new GeneratorResult(
        all.get(0).elapsedNs(),
        sum(all, GeneratorResult::cpuNs),
        all.stream().mapToDouble(GeneratorResult::busiestThreadPct).max().orElseThrow(),
        sum(all, GeneratorResult::requests),
        inFlight.size() < all.size() ? null : inFlight(inFlight),
        schedules.isEmpty() ? null : schedule(schedules));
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
    return new ScheduleResult(
        sum(all, ScheduleResult::due),
        sum(all, ScheduleResult::sent),
        sum(all, ScheduleResult::endedLate),
        sum(all, ScheduleResult::okLate),
        sum(all, ScheduleResult::waited),
        sum(all, ScheduleResult::mostBacklog));
  }

  private static <T> long sum(List<T> all, ToLongFunction<T> count) {
    return all.stream().mapToLong(count).sum();
  }
}
