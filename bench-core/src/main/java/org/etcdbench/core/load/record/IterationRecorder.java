package org.etcdbench.core.load.record;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.util.SpillFile;
import org.jspecify.annotations.Nullable;

/**
 * Records one iteration. Any thread may call {@link #record}, which uses thread-local state and no
 * locks. Other threads {@link #collect} the requests and {@link #release} finished seconds.
 *
 * <p>Its memory follows the number of requests in the last few seconds. Older seconds are
 * compressed, and take 0.5 to 5 kB each until they are released.
 */
public final class IterationRecorder {
  private static final long NS_PER_TENTH = 100_000_000L;

  /** The age at which a second is compressed. Later additions are merged at the end. */
  private static final long LATE_SECONDS = 15;

  private final List<ThreadRecorder> parts = new CopyOnWriteArrayList<>();
  private final ThreadLocal<ThreadRecorder> part = ThreadLocal.withInitial(this::newPart);

  // Guarded by this recorder.
  private final NavigableMap<Long, Slice> open = new TreeMap<>();
  private final List<IntervalRecording> compressed = new ArrayList<>();

  /** Guards {@link #released} apart from the rest, so that a slow disk cannot delay collecting. */
  private final Object disk = new Object();

  private @Nullable ReleasedSeconds released;

  /** Creates a recorder that accepts requests out of order, however late. */
  public IterationRecorder() {}

  private ThreadRecorder newPart() {
    ThreadRecorder recorder = new ThreadRecorder();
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

  /** Merges the requests that threads have handed over, and compresses old seconds. */
  public synchronized void collect() {
    for (ThreadRecorder recorder : parts) {
      recorder.drainTo(second -> open.computeIfAbsent(second, Slice::forAny));
    }
    if (!open.isEmpty()) {
      compressBefore(open.lastKey() - LATE_SECONDS);
    }
  }

  private void compressBefore(long second) {
    while (!open.isEmpty() && open.firstKey() < second) {
      compressed.addAll(open.pollFirstEntry().getValue().compress());
    }
  }

  /** Removes the earlier seconds from the heap's lists, and returns them in order. */
  private synchronized List<IntervalRecording> takeBefore(long second) {
    collect();
    compressBefore(second);
    List<IntervalRecording> taken =
        compressed.stream().filter(interval -> interval.second() < second).toList();
    compressed.removeIf(interval -> interval.second() < second);
    return Intervals.merge(List.of(taken));
  }

  /**
   * Moves the seconds before {@code second} to a file, from which {@link #finish} reads them back.
   * Requests can still be added to them.
   *
   * @param file the same in every call
   * @return the requests of those seconds that no earlier call returned, with all error messages so
   *     far
   */
  public IterationRecording release(long second, SpillFile file) {
    synchronized (disk) {
      IterationRecording taken = IterationRecording.of(takeBefore(second), errorTexts());
      if (released == null) {
        released = new ReleasedSeconds(file);
      }
      released.add(taken);
      return taken;
    }
  }

  /** Returns the recording. All threads must have stopped recording. */
  public IterationRecording finish() {
    parts.forEach(ThreadRecorder::flush);
    synchronized (disk) {
      IterationRecording last = IterationRecording.of(takeBefore(Long.MAX_VALUE), errorTexts());
      return released == null ? last : released.finish(last);
    }
  }

  private Map<String, Long> errorTexts() {
    Map<String, Long> texts = new TreeMap<>();
    for (ThreadRecorder recorder : parts) {
      recorder.errorTexts().forEach((text, count) -> texts.merge(text, count, Long::sum));
    }
    return texts;
  }
}
