package org.etcdbench.core.record;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.scenario.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Records one iteration. Any thread may call {@link #record}, which uses thread-local state and no
 * locks. Only one thread may call {@link #collect} and {@link #finish}.
 *
 * <p>Finished seconds are compressed, so an hour of one outcome takes a few megabytes.
 */
public final class IterationRecorder {
  /** Seconds to wait for an open load's out-of-order completions after a stall or timeout. */
  private static final int FINISHED_AFTER = 20;

  private static final long NS_PER_TENTH = 100_000_000L;

  /** The age at which a second is compressed. Later additions are merged at the end. */
  private static final long LATE_SECONDS = 15;

  private final ConcurrentLinkedQueue<Slice> finished = new ConcurrentLinkedQueue<>();
  private final List<ThreadRecorder> parts = new CopyOnWriteArrayList<>();
  private final ThreadLocal<ThreadRecorder> part = ThreadLocal.withInitial(this::newPart);

  private final TreeMap<Long, Slice> open = new TreeMap<>();
  private final Map<Outcome, Times> totals = new EnumMap<>(Outcome.class);
  private final List<IntervalRecording> intervals = new ArrayList<>();

  private final int finishedAfter;

  /** Creates a recorder that accepts requests out of order and several seconds late. */
  public IterationRecorder() {
    this(FINISHED_AFTER);
  }

  private IterationRecorder(int finishedAfter) {
    this.finishedAfter = finishedAfter;
  }

  /** Creates a recorder for threads that record nearly in order, and so hold few seconds each. */
  public static IterationRecorder inOrder() {
    return new IterationRecorder(0);
  }

  private ThreadRecorder newPart() {
    ThreadRecorder recorder = new ThreadRecorder(finished, finishedAfter);
    parts.add(recorder);
    return recorder;
  }

  /**
   * Records one request.
   *
   * @param sinceOpenedNs the request's offset within the window; not negative
   * @param responseNs done − intended
   * @param serviceNs done − sent
   * @param startDelayNs sent − intended
   */
  public void record(
      Outcome outcome, long sinceOpenedNs, long responseNs, long serviceNs, long startDelayNs) {
    record(outcome, null, sinceOpenedNs, responseNs, serviceNs, startDelayNs);
  }

  /**
   * Records one request, and adds a success to the latency of the member that served it.
   *
   * @param member null if no single member did
   */
  public void record(
      Outcome outcome,
      @Nullable String member,
      long sinceOpenedNs,
      long responseNs,
      long serviceNs,
      long startDelayNs) {
    part.get()
        .record(sinceOpenedNs / NS_PER_TENTH, outcome, member, responseNs, serviceNs, startDelayNs);
  }

  /** Counts an error message. */
  public void errorText(String text) {
    errorText("", text);
  }

  /** Counts an error message under a heading, which prefixes the reported text. */
  public void errorText(String heading, String text) {
    part.get().errorText(heading, text);
  }

  /** Merges the seconds that threads have finished, and compresses old ones. */
  public void collect() {
    for (Slice slice = finished.poll(); slice != null; slice = finished.poll()) {
      merge(slice);
    }
    while (!open.isEmpty() && open.firstKey() < open.lastKey() - LATE_SECONDS) {
      compress(open.pollFirstEntry().getValue());
    }
  }

  private void merge(Slice slice) {
    Slice known = open.putIfAbsent(slice.second, slice);
    if (known != null) {
      known.add(slice);
    }
  }

  private void compress(Slice slice) {
    slice
        .outcomes()
        .forEach(
            (outcome, times) -> {
              totals.computeIfAbsent(outcome, o -> new Times()).add(times);
              intervals.add(
                  new IntervalRecording(
                      slice.second,
                      outcome,
                      times.response.toLatency(),
                      times.service.toLatency(),
                      times.startDelay.toLatency(),
                      outcome == Outcome.OK ? slice.okByTenth() : null,
                      outcome == Outcome.OK ? slice.okByMember() : Map.of()));
            });
  }

  /** The number of one-second slices that recording threads still hold. */
  int heldByThreads() {
    return parts.stream().mapToInt(ThreadRecorder::held).sum();
  }

  /** Returns the recording. All threads must have stopped recording. */
  public IterationRecording finish() {
    parts.forEach(ThreadRecorder::flush);
    collect();
    open.values().forEach(this::compress);
    open.clear();
    Map<String, Long> texts = new TreeMap<>();
    for (ThreadRecorder recorder : parts) {
      recorder.errorTexts().forEach((text, count) -> texts.merge(text, count, Long::sum));
    }
    List<OutcomeResult> outcomes =
        totals.entrySet().stream().map(e -> outcome(e.getKey(), e.getValue())).toList();
    return new IterationRecording(outcomes, texts, sorted());
  }

  /** Sorts the intervals, merging duplicates that stalled threads added late. */
  private List<IntervalRecording> sorted() {
    TreeMap<Long, Map<Outcome, IntervalRecording>> seconds = new TreeMap<>();
    for (IntervalRecording interval : intervals) {
      seconds
          .computeIfAbsent(interval.second(), second -> new EnumMap<>(Outcome.class))
          .merge(interval.outcome(), interval, IntervalRecording::plus);
    }
    return seconds.values().stream().flatMap(outcomes -> outcomes.values().stream()).toList();
  }

  private static OutcomeResult outcome(Outcome outcome, Times times) {
    return new OutcomeResult(
        outcome,
        times.response.toLatency(),
        times.service.toLatency(),
        times.startDelay.toLatency());
  }
}
