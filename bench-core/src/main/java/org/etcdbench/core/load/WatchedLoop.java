package org.etcdbench.core.load;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.load.watch.Events;
import org.etcdbench.core.load.watch.Watchers;
import org.etcdbench.core.scenario.Watcher;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.SpillFile;

/**
 * Adds watchers to a load. An event belongs to the window in which its write was due, and is timed
 * from that moment. The load ends when the last event has arrived.
 */
final class WatchedLoop implements ReleasingLoop {
  private static final Duration COLLECT = Duration.ofMillis(200);

  private final Time time;
  private final WindowedLoop load;
  private final Watchers watchers;
  private final Limits limits;
  private final LoadWatch watch;
  private final List<EventRow> rows;
  private Optional<Duration> rewatchAt;
  private Saving saving = Saving.DIRECT;
  private volatile boolean ended;

  /**
   * Wraps an unstarted load.
   *
   * @param load must send over {@link MarkingConnection}s
   * @param rewatchAt when watchers reconnect, relative to the start; empty for never
   * @param untilLastEvent selects the rows whose window stays open until their last event
   */
  WatchedLoop(
      Time time,
      WindowedLoop load,
      Watchers watchers,
      Limits limits,
      LoadWatch watch,
      Optional<Duration> rewatchAt,
      Predicate<Watcher> untilLastEvent) {
    this.time = time;
    this.load = load;
    this.watchers = watchers;
    this.limits = limits;
    this.watch = watch;
    this.rewatchAt = rewatchAt;
    this.rows =
        watchers.rowWatchers().stream()
            .map(one -> new EventRow(load, untilLastEvent.test(one)))
            .toList();
  }

  /** Sets how the results are built. Must be called before the load runs. */
  void setSaving(Saving chosen) {
    saving = chosen;
  }

  @Override
  public List<LoopResult> run() {
    long startedNs = time.nanoTime();
    watchers.tell(this::arrived);
    Collector collector = Collector.start(time, COLLECT, () -> poll(startedNs));
    List<LoopResult> windows;
    Optional<StopReason> stopped;
    try {
      windows = load.run();
      stopped = awaitEvents(windows.get(windows.size() - 1), startedNs);
    } finally {
      ended = true;
      collector.close();
      watchers.tell(Events.NONE);
    }
    List<List<LoopResult.Part>> events =
        saving.run(
            stopped.filter(reason -> reason.kind() == StopReason.Kind.INTERRUPTED).isPresent(),
            () -> rows.stream().map(row -> row.finish(windows)).toList());
    return IntStream.range(0, windows.size())
        .mapToObj(
            i ->
                windows
                    .get(i)
                    .with(
                        events.stream().map(row -> row.get(i)).toList(),
                        i == windows.size() - 1 ? stopped.orElse(null) : null))
        .toList();
  }

  @Override
  public List<ReleasedWindow> release(SpillFile file) {
    List<ReleasedWindow> writes = load.release(file);
    if (writes.isEmpty()) {
      return writes;
    }
    List<Long> lengthsNs = writes.stream().map(ReleasedWindow::lengthNs).toList();
    List<List<IterationRecording>> events =
        rows.stream().map(row -> row.release(lengthsNs, file)).toList();
    return ended
        ? List.of()
        : IntStream.range(0, writes.size())
            .mapToObj(i -> writes.get(i).with(events.stream().map(row -> row.get(i)).toList()))
            .toList();
  }

  private void poll(long startedNs) {
    rows.forEach(EventRow::collect);
    if (rewatchAt.filter(at -> time.nanoTime() - startedNs >= at.toNanos()).isPresent()) {
      rewatchAt = Optional.empty();
      watchers.rewatch();
    }
  }

  private void arrived(int row, long intendedNs, long sentNs, long receivedNs) {
    if (load.counts(intendedNs)) {
      rows.get(row).arrived(intendedNs, sentNs, receivedNs);
      if (row == rows.size() - 1) {
        watch.watched(load.sinceBeganNs(intendedNs), receivedNs - intendedNs);
      }
    }
  }

  /** Returns why the load or the wait ended early. */
  private Optional<StopReason> awaitEvents(LoopResult last, long startedNs) {
    if (last.interrupted()) {
      return last.stopped();
    }
    Supplier<Optional<StopReason>> stop = () -> limits.reasonToStop(time.nanoTime() - startedNs);
    try {
      boolean waited = watchers.awaitEvents(limits.requestTimeout(), () -> stop.get().isPresent());
      return waited ? last.stopped() : last.stopped().or(stop);
    } catch (InterruptedException e) {
      return Optional.of(StopReason.interrupted());
    }
  }
}
