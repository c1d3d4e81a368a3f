package org.etcdbench.core.load;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.load.schedule.Cursor;
import org.etcdbench.core.load.schedule.Schedule;
import org.etcdbench.core.observe.GeneratorProbe;
import org.etcdbench.core.result.derived.Timeouts;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.SpillFile;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Requests;
import org.etcdbench.core.workload.Workload;
import org.jspecify.annotations.Nullable;

/**
 * Drives an open load. The schedule alone determines when each request is due, and latency is
 * measured from that time. Requests go to connections round-robin. A request that waits for a free
 * slot keeps its intended time, and every request is accounted for.
 *
 * <p>The thread that calls {@link #run} is the pacer: it dispatches due requests, periodically
 * checks stop conditions, and sleeps in between.
 */
final class OpenLoop implements WindowedLoop {
  private static final long STOP_CHECK_NS = Duration.ofMillis(20).toNanos();
  private static final Duration COLLECT = Duration.ofMillis(200);

  /** Limits the batch between stop checks, because a driver may send on the pacer's thread. */
  private static final int MAX_BATCH = 1000;

  /** Bounds the memory used by unsent requests. */
  private static final long MAX_BACKLOG = 4_000_000;

  /** The minimum time allowed to drain the backlog after the last window. */
  private static final long MIN_DRAIN_NS = Duration.ofSeconds(1).toNanos();

  private final Time time;
  private final Workload workload;
  private final RequestNumbers numbers;
  private final Limits limits;
  private final LoadWatch watch;
  private final OpenWindows windows;
  private final List<OpenRecording> recordings;
  private final Cursor due;
  private final List<Lane> lanes = new ArrayList<>();
  private final long lengthNs;

  private int nextLane;

  private long nextStopCheckNs;

  /** Requests that were due, and were dropped before they reached a lane. */
  private long skipped;

  /** Reading of the clock when the load begins. */
  private volatile long startedNs = Long.MAX_VALUE;

  private volatile Instant began = Instant.EPOCH;
  private volatile long stopNs = Long.MAX_VALUE;
  private RequestListener listener = RequestListener.NONE;
  private Saving saving = Saving.DIRECT;
  private volatile boolean abandoned;
  private volatile boolean dropping;

  /**
   * Creates an unstarted load.
   *
   * @param spans the windows to measure: ordered, disjoint and starting at 0
   * @param maxInFlight at least one per connection
   * @param watch observes the load and may stop it, which drops unsent requests
   */
  OpenLoop(
      Time time,
      Workload workload,
      RequestNumbers numbers,
      List<Connection> connections,
      Schedule schedule,
      List<OpenWindow.Span> spans,
      int maxInFlight,
      Limits limits,
      LoadWatch watch) {
    this.watch = watch;
    this.time = time;
    this.workload = workload;
    this.numbers = numbers;
    this.limits = limits;
    this.windows = new OpenWindows(spans, GeneratorProbe.start(time, connections));
    this.recordings =
        Stream.generate(() -> new OpenRecording(List.copyOf(spans)))
            .limit(workload.kinds())
            .toList();
    this.due = schedule.cursor();
    this.lengthNs = spans.get(spans.size() - 1).toNs();
    int conns = connections.size();
    for (int i = 0; i < conns; i++) {
      int slots = maxInFlight / conns + (i < maxInFlight % conns ? 1 : 0);
      lanes.add(new Lane(this, connections.get(i), slots, spans.size(), workload.kinds()));
    }
  }

  /**
   * Runs until the last window has ended and no request is in flight. An interrupt, a lost cluster
   * or a growing backlog stops the load early. Requests that cannot be sent soon after the end
   * count as unsent. A second interrupt ends the wait for responses.
   */
  @Override
  public List<LoopResult> run() {
    Collector collector =
        Collector.start(time, COLLECT, () -> recordings.forEach(kind -> kind.recorder().collect()));
    StopReason reason;
    boolean waited;
    began = time.now();
    startedNs = time.nanoTime();
    watch.began(startedNs);
    try {
      reason = pace();
      long endNs = Math.min(sinceStartNs(), lengthNs);
      long drainNs = drainNs(reason);
      long sendUntilNs = time.nanoTime() + drainNs;
      dropping = drainNs == 0;
      dispatchRemaining(endNs, sendUntilNs);
      stopNs = endNs;
      windows.end(endNs);
      waited = awaitResponses(reason, sendUntilNs);
      if (reason == null && dropped() > 0) {
        reason =
            new StopReason(
                StopReason.Kind.OVERLOADED,
                dropped()
                    + " requests had not been sent "
                    + Durations.format(Duration.ofMillis(drainNs / 1_000_000))
                    + " after the end of the iteration, and were dropped");
      }
      if (lanes.stream().anyMatch(lane -> lane.inFlight() > 0)) {
        limits.failed(workload.writes(), Outcome.TIMEOUT);
      }
      abandoned = true;
    } finally {
      collector.close();
    }
    return saved(waited ? reason : StopReason.interrupted(), waited);
  }

  private List<LoopResult> saved(@Nullable StopReason reason, boolean waited) {
    boolean interrupted = reason != null && reason.kind() == StopReason.Kind.INTERRUPTED;
    return saving.run(interrupted, () -> results(reason, waited));
  }

  /**
   * How long the backlog may still be sent. After a stop that is only long enough for requests that
   * were just handed over, because a guard may have stopped the load to protect the cluster.
   */
  private long drainNs(@Nullable StopReason reason) {
    if (reason != null) {
      return watch == LoadWatch.NONE ? STOP_CHECK_NS : 0;
    }
    return Math.min(limits.requestTimeout().toNanos(), Math.max(MIN_DRAIN_NS, lengthNs / 10));
  }

  /** Every request that was due by the end is counted, whether it is sent or not. */
  private void dispatchRemaining(long endNs, long sendUntilNs) {
    while (!dropping && dispatch(endNs)) {
      dropping = time.nanoTime() - sendUntilNs > 0 || backlog() > MAX_BACKLOG;
    }
    for (; isDue(endNs); due.advance()) {
      windows.of(due.peekNs()).due();
      watch.due(due.peekNs());
      skipped++;
    }
  }

  private long dropped() {
    return dropping ? backlog() + skipped : 0;
  }

  private long sinceStartNs() {
    return time.nanoTime() - startedNs;
  }

  /** Follows the schedule; returns the reason for an early stop, or null. */
  private @Nullable StopReason pace() {

    try {
      for (long nowNs = 0; nowNs < lengthNs; nowNs = sinceStartNs()) {
        Optional<StopReason> stop = paceOnce(nowNs);
        if (stop.isPresent()) {
          return stop.get();
        }
      }
      return null;
    } catch (InterruptedException e) {
      return StopReason.interrupted();
    }
  }

  /**
   * One pacing step. The JIT compiles this method within a second, whereas the enclosing loop could
   * stay interpreted for minutes at a low rate.
   */
  private Optional<StopReason> paceOnce(long nowNs) throws InterruptedException {
    OpenWindow window = windows.now(nowNs);
    boolean more = dispatch(nowNs);
    window.sampleIfDue(nowNs, lanes);

    if (nowNs >= nextStopCheckNs) {
      Optional<StopReason> stop = limits.agreed().apply(reasonToStop(nowNs));
      if (stop.isPresent()) {
        return stop;
      }
      nextStopCheckNs = nowNs + STOP_CHECK_NS;
    }
    if (!more) {
      time.sleepUntil(
          startedNs + Math.min(Math.min(nextStopCheckNs, window.nextSampleNs()), nextDueNs()));
    }
    return Optional.empty();
  }

  private long nextDueNs() {
    return due.hasNext() ? Math.min(due.peekNs(), lengthNs) : lengthNs;
  }

  /** Dispatches a bounded batch of due requests, and returns whether more are due. */
  private boolean dispatch(long nowNs) {
    for (int handed = 0; isDue(nowNs); handed++) {
      if (handed == MAX_BATCH) {
        return true;
      }
      windows.of(due.peekNs()).due();
      watch.due(due.peekNs());
      lanes.get(nextLane).add(startedNs + due.peekNs());
      nextLane = nextLane + 1 == lanes.size() ? 0 : nextLane + 1;
      due.advance();
    }
    return false;
  }

  private boolean isDue(long nowNs) {
    return due.hasNext() && due.peekNs() <= nowNs && due.peekNs() < lengthNs;
  }

  private Optional<StopReason> reasonToStop(long nowNs) {
    return limits.reasonToStop(nowNs).or(() -> watch.reasonToStop(nowNs)).or(() -> overload(nowNs));
  }

  /** Stops the load if the backlog is too large or older than the request timeout. */
  private Optional<StopReason> overload(long nowNs) {
    long backlog = 0;
    // Include the pacer's own lag.
    long oldestNs = isDue(nowNs) ? due.peekNs() : nowNs;
    for (Lane lane : lanes) {
      backlog += lane.backlog();
      oldestNs = Math.min(oldestNs, lane.oldestNsOr(startedNs + nowNs) - startedNs);
    }
    Duration late = Duration.ofNanos(nowNs - oldestNs);
    boolean inTime = watch.patient() || late.compareTo(limits.requestTimeout()) <= 0;
    if (inTime && backlog <= MAX_BACKLOG) {
      return Optional.empty();
    }
    return Optional.of(
        new StopReason(
            StopReason.Kind.OVERLOADED,
            backlog
                + " scheduled requests were still unsent, the oldest for "
                + Durations.format(Duration.ofMillis(late.toMillis()))
                + ", because max-in-flight was reached"));
  }

  /**
   * Waits for outstanding responses; returns false if interrupted. Deadlines count from the send
   * time, so the timeout restarts whenever the backlog shrinks.
   */
  private boolean awaitResponses(@Nullable StopReason reason, long sendUntilNs) {
    boolean interrupted = reason != null && reason.kind() == StopReason.Kind.INTERRUPTED;
    long timeoutNs = limits.responseTimeout(interrupted).toNanos();

    long deadlineNs = time.nanoTime() + timeoutNs;
    long backlog = backlog();
    try {
      while (!settled() && time.nanoTime() - deadlineNs < 0) {
        time.sleep(Duration.ofMillis(1));
        if (!interrupted && backlog() < backlog) {
          backlog = backlog();
          deadlineNs = time.nanoTime() + timeoutNs;
        }
        if (time.nanoTime() - sendUntilNs > 0) {
          dropping = true;
        }
      }
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }

  private long backlog() {
    return lanes.stream().mapToLong(Lane::backlog).sum();
  }

  /** Whether every request that will be sent has ended. The backlog must be read first. */
  private boolean settled() {
    return (dropping || backlog() == 0) && lanes.stream().allMatch(Lane::idle);
  }

  private List<LoopResult> results(@Nullable StopReason reason, boolean waited) {
    List<List<IterationRecording>> kinds = recordings.stream().map(OpenRecording::finish).toList();
    List<OpenWindow> begun = windows.all().stream().filter(OpenWindow::closed).toList();
    List<LoopResult> results = new ArrayList<>();
    for (int i = 0; i < begun.size(); i++) {
      OpenWindow window = begun.get(i);
      boolean last = i == begun.size() - 1;
      int number = i;
      List<IterationRecording> ofKinds = kinds.stream().map(kind -> kind.get(number)).toList();
      results.add(
          window.result(
              began,
              stopNs,
              ofKinds,
              workload.mixed(),
              lanes,
              waited ? unanswered(window, ofKinds) : 0,
              reason != null && reason.kind() != StopReason.Kind.OVERLOADED,
              last ? reason : null));
    }
    return results;
  }

  @Override
  public List<ReleasedWindow> release(SpillFile file) {
    long untilNs = startedNs == Long.MAX_VALUE ? 0 : sinceStartNs() - FINISHED_AFTER_NS;
    List<OpenWindow.Span> begun = spans().stream().filter(span -> span.fromNs() < untilNs).toList();
    if (begun.isEmpty()) {
      return List.of();
    }
    List<Long> lengthsNs = begun.stream().map(span -> span.lengthBeforeNs(untilNs)).toList();
    List<List<IterationRecording>> kinds =
        recordings.stream().map(kind -> kind.release(lengthsNs, file)).toList();
    if (stopNs != Long.MAX_VALUE) {
      return List.of();
    }
    return IntStream.range(0, begun.size())
        .mapToObj(
            i ->
                ReleasedWindow.of(
                    began.plusNanos(begun.get(i).fromNs()),
                    lengthsNs.get(i),
                    kinds.stream().map(kind -> kind.get(i)).toList(),
                    workload.mixed()))
        .toList();
  }

  /** Counts due requests that neither completed nor were dropped. */
  private int unanswered(OpenWindow window, List<IterationRecording> kinds) {
    long ended = kinds.stream().mapToLong(IterationRecording::requests).sum();
    return (int) Math.min(Integer.MAX_VALUE, Math.max(0, window.dueCount() - ended - dropped()));
  }

  long nanoTime() {
    return time.nanoTime();
  }

  Requests newRequests() {
    return workload.newRequests();
  }

  /** Builds the next request. The window index is also the phase index. */
  Request next(Slot slot, int window) {
    Request request = slot.requests().next(numbers.next(), window);
    watch.made(request.operation(), sinceBeganNs(slot.intendedNs));
    return request;
  }

  @Override
  public void setListener(RequestListener requestListener) {
    listener = requestListener;
  }

  @Override
  public void setSaving(Saving chosen) {
    saving = chosen;
  }

  @Override
  public List<OpenWindow.Span> spans() {
    return windows.all().stream().map(OpenWindow::span).toList();
  }

  @Override
  public boolean counts(long intendedNs) {
    return startedNs != Long.MAX_VALUE && intendedNs - startedNs >= 0;
  }

  @Override
  public long sinceBeganNs(long intendedNs) {
    return intendedNs - startedNs;
  }

  @Override
  public int windowOf(long intendedNs) {
    return windows.indexOf(intendedNs - startedNs);
  }

  @Override
  public boolean isWithin(int window, long atNs) {
    long endNs = Math.min(windows.all().get(window).span().toNs(), stopNs);
    return atNs - startedNs < endNs;
  }

  boolean sendingStopped() {
    return abandoned || dropping;
  }

  void record(Slot slot, Outcome outcome, @Nullable String message) {
    Request request = slot.requests().last();
    limits.failed(request.operation().writes(), outcome);
    if (!abandoned) {
      long dueNs = slot.intendedNs - startedNs;
      recordings
          .get(slot.requests().kind())
          .record(windows.indexOf(dueNs), dueNs, outcome, slot, message);
      boolean timedOut = Timeouts.isOne(outcome, slot.doneNs - slot.sentNs);
      if (outcome == Outcome.OK || timedOut) {
        windows
            .of(dueNs)
            .sample()
            .add(
                dueNs,
                slot.doneNs - slot.intendedNs,
                timedOut,
                slot.requests().kind(),
                slot.member());
      }
      listener.recorded(slot.requests().kind(), outcome, slot.doneNs - slot.intendedNs);
      watch.ended(slot.member(), request, dueNs, outcome, slot.doneNs - slot.intendedNs);
    }
  }
}
