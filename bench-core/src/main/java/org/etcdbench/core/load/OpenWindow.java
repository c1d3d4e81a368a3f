package org.etcdbench.core.load;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.observe.GeneratorProbe;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.ScheduleResult;
import org.jspecify.annotations.Nullable;

/**
 * A measurement window of an open load. It counts the requests due within it, whenever they
 * complete. Times are nanoseconds since the start of the load. Confined to the pacer, except for
 * {@link #sample}.
 */
final class OpenWindow {
  private static final int MAX_SAMPLED = 1024;

  /** The target number of in-flight samples, subject to the bounds below. Each wakes the pacer. */
  private static final int SAMPLES = 1000;

  private static final long MIN_INTERVAL_NS = Duration.ofMillis(5).toNanos();
  private static final long MAX_INTERVAL_NS = Duration.ofMillis(20).toNanos();

  private final int index;
  private final Span span;
  private final InFlightSampler sampler;
  private final RequestSample sample;
  private GeneratorProbe.@Nullable Stretch cost;
  private long due;
  private long mostBacklog;
  private int sampleOffset;

  OpenWindow(int index, Span span, RequestSample sample) {
    this.index = index;
    this.span = span;
    this.sample = sample;
    long betweenNs = Math.min(MAX_INTERVAL_NS, (span.toNs() - span.fromNs()) / SAMPLES);
    this.sampler =
        new InFlightSampler(span.fromNs(), Duration.ofNanos(Math.max(MIN_INTERVAL_NS, betweenNs)));
  }

  /** A window's time range, with an exclusive end. */
  record Span(long fromNs, long toNs) {
    /** The whole seconds before this time, or the window's length if it has ended by then. */
    long lengthBeforeNs(long atNs) {
      return atNs >= toNs
          ? toNs - fromNs
          : TimeUnit.SECONDS.toNanos(TimeUnit.NANOSECONDS.toSeconds(atNs - fromNs));
    }
  }

  Span span() {
    return span;
  }

  /** Counts a request that is due in this window. */
  void due() {
    due++;
  }

  /** The requests that decide whether the load was served. */
  RequestSample sample() {
    return sample;
  }

  /** The time of the next in-flight sample; {@code Long.MAX_VALUE} if past the window's end. */
  long nextSampleNs() {
    return sampler.nextNs() < span.toNs() ? sampler.nextNs() : Long.MAX_VALUE;
  }

  /** Samples the backlog and the requests in flight on a rotating subset of the lanes. */
  void sampleIfDue(long nowNs, List<Lane> lanes) {
    if (!sampler.isDue(nowNs) || nowNs >= span.toNs()) {
      return;
    }
    int part = Math.min(lanes.size(), MAX_SAMPLED);
    long inFlight = 0;
    long backlog = 0;
    for (int i = 0; i < part; i++) {
      Lane lane = lanes.get((sampleOffset + i) % lanes.size());
      inFlight += lane.inFlight();
      backlog += lane.backlog();
    }
    sampleOffset = (sampleOffset + part) % lanes.size();
    double scale = (double) lanes.size() / part;
    mostBacklog = Math.max(mostBacklog, Math.round(backlog * scale));
    sampler.sample(nowNs, inFlight * scale);
  }

  long dueCount() {
    return due;
  }

  /** Closes the window and records the generator's CPU cost. */
  void close(GeneratorProbe.Stretch stretch) {
    cost = stretch;
  }

  boolean closed() {
    return cost != null;
  }

  /**
   * Builds the result once none of the window's requests is in flight.
   *
   * @param loadBegan the wall-clock start of the load
   * @param kinds the recording for each request kind
   * @param mixed whether each kind gets its own row
   * @param unanswered the number of requests without an outcome
   * @param cutShort whether a stop for another reason than overload abandoned requests
   * @param stop why the load ended early, or null
   */
  LoopResult result(
      Instant loadBegan,
      long stopNs,
      List<IterationRecording> kinds,
      boolean mixed,
      List<Lane> lanes,
      int unanswered,
      boolean cutShort,
      @Nullable StopReason stop) {
    IterationRecording all = IterationRecording.merge(kinds);
    ScheduleResult schedule = schedule(lanes, kinds.size());
    long lengthNs = Math.max(0, Math.min(span.toNs(), stopNs) - span.fromNs());
    boolean gaveUp = all.requests() < due && !cutShort;
    Shortfall shortfall =
        Shortfall.of(sample.entries(), lengthNs, all.ok().count(), schedule.okLate(), gaveUp);
    GeneratorResult generator = generator(all, shortfall.addTo(schedule));
    return new LoopResult(
        loadBegan.plusNanos(span.fromNs()),
        lengthNs,
        all,
        generator,
        unanswered,
        stop,
        mixed ? parts(kinds, lanes, generator, shortfall) : List.of());
  }

  private List<LoopResult.Part> parts(
      List<IterationRecording> kinds,
      List<Lane> lanes,
      GeneratorResult generator,
      Shortfall shortfall) {
    List<LoopResult.Part> parts = new ArrayList<>();
    for (int kind = 0; kind < kinds.size(); kind++) {
      IterationRecording recording = kinds.get(kind);
      ScheduleResult tally = shortfall.addTo(tally(lanes, kind, recording.requests()));
      parts.add(new LoopResult.Part(recording, generator.part(recording.requests(), tally), null));
    }
    return parts;
  }

  private GeneratorResult generator(IterationRecording recording, ScheduleResult schedule) {
    GeneratorProbe.Stretch spent =
        cost == null ? new GeneratorProbe.Stretch(0, 0, 0, 0, null) : cost;
    return new GeneratorResult(
        spent.elapsedNs(),
        spent.cpuNs(),
        spent.busiestThreadPct(),
        recording.requests(),
        sampler.result().orElse(null),
        schedule,
        null,
        spent.compilationNs(),
        spent.driverCpuNs(),
        null);
  }

  private ScheduleResult schedule(List<Lane> lanes, int kinds) {
    long inTime = 0;
    long waited = 0;
    long endedLate = 0;
    long okLate = 0;
    for (int kind = 0; kind < kinds; kind++) {
      ScheduleResult one = tally(lanes, kind, Long.MAX_VALUE);
      inTime += one.sent();
      waited += one.waited();
      endedLate += one.endedLate();
      okLate += one.okLate();
    }
    return new ScheduleResult(
        due, inTime, endedLate, okLate, waited, mostBacklog, null, null, null);
  }

  /** Sums the counters for one request kind. Unsent requests are omitted, as they have no kind. */
  private ScheduleResult tally(List<Lane> lanes, int kind, long ended) {
    long inTime = 0;
    long waited = 0;
    long endedLate = 0;
    long okLate = 0;
    for (Lane lane : lanes) {
      LaneTally tally = lane.tally();
      inTime += tally.sentInTime(index, kind);
      waited += tally.waited(index, kind);
      endedLate += tally.endedLate(index, kind);
      okLate += tally.okLate(index, kind);
    }
    return new ScheduleResult(
        Math.max(ended, inTime), inTime, endedLate, okLate, waited, 0, null, null, null);
  }
}
