package org.etcdbench.core.load;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.observe.GeneratorProbe;
import org.etcdbench.core.record.IterationRecording;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.ScheduleResult;
import org.jspecify.annotations.Nullable;

/**
 * A window of an open load: requests count that are due in it, whenever they end. All times are in
 * nanoseconds from the beginning of the load. For the pacing thread.
 */
final class OpenWindow {
  private static final int MOST_LOOKED_AT = 1024;

  /** Looks at what is under way, as far as the two bounds allow: each wakes the pacing thread. */
  private static final int SAMPLES = 1000;

  private static final long SHORTEST_BETWEEN_NS = Duration.ofMillis(5).toNanos();
  private static final long LONGEST_BETWEEN_NS = Duration.ofMillis(20).toNanos();

  private final int index;
  private final Span span;
  private final InFlightSampler sampler;
  private GeneratorProbe.@Nullable Stretch cost;
  private long due;
  private long mostBacklog;
  private int firstLookedAt;

  OpenWindow(int index, Span span) {
    this.index = index;
    this.span = span;
    long betweenNs = Math.min(LONGEST_BETWEEN_NS, (span.toNs() - span.fromNs()) / SAMPLES);
    this.sampler =
        new InFlightSampler(
            span.fromNs(), Duration.ofNanos(Math.max(SHORTEST_BETWEEN_NS, betweenNs)));
  }

  /** Where a window lies: the end is not part of it. */
  record Span(long fromNs, long toNs) {}

  Span span() {
    return span;
  }

  /** One more request is due in it. */
  void due() {
    due++;
  }

  /** When to look next at what is under way; never if its time is over. */
  long nextSampleNs() {
    return sampler.nextNs() < span.toNs() ? sampler.nextNs() : Long.MAX_VALUE;
  }

  /** Of very many lanes another part is looked at each time. */
  void sampleIfDue(long nowNs, List<Lane> lanes) {
    if (!sampler.isDue(nowNs) || nowNs >= span.toNs()) {
      return;
    }
    int part = Math.min(lanes.size(), MOST_LOOKED_AT);
    long underWay = 0;
    long backlog = 0;
    for (int i = 0; i < part; i++) {
      Lane lane = lanes.get((firstLookedAt + i) % lanes.size());
      underWay += lane.underWay();
      backlog += lane.backlog();
    }
    firstLookedAt = (firstLookedAt + part) % lanes.size();
    double scale = (double) lanes.size() / part;
    mostBacklog = Math.max(mostBacklog, Math.round(backlog * scale));
    sampler.sample(nowNs, underWay * scale);
  }

  /** How many requests were due in it. */
  long dueCount() {
    return due;
  }

  /** Its time is over; this is what it cost the generator. */
  void close(GeneratorProbe.Stretch stretch) {
    cost = stretch;
  }

  /** Whether its time has begun and ended. */
  boolean closed() {
    return cost != null;
  }

  /**
   * What became of it, when nothing of it is under way any more.
   *
   * @param loadBegan date of the beginning of the load
   * @param stopNs when the load was stopped
   * @param kinds what was recorded of each kind of request
   * @param mixed whether each kind has a row of its own
   * @param unanswered requests that have no outcome
   * @param stop why the load ended early; null if it did not
   */
  LoopResult result(
      Instant loadBegan,
      long stopNs,
      List<IterationRecording> kinds,
      boolean mixed,
      List<Lane> lanes,
      int unanswered,
      @Nullable StopReason stop) {
    IterationRecording all = IterationRecording.merge(kinds);
    ScheduleResult schedule = schedule(lanes, kinds.size());
    GeneratorResult generator = generator(all, schedule);
    return new LoopResult(
        loadBegan.plusNanos(span.fromNs()),
        Math.max(0, Math.min(span.toNs(), stopNs) - span.fromNs()),
        all,
        generator,
        unanswered,
        stop,
        mixed ? parts(kinds, lanes, generator) : List.of());
  }

  private List<LoopResult.Part> parts(
      List<IterationRecording> kinds, List<Lane> lanes, GeneratorResult generator) {
    List<LoopResult.Part> parts = new ArrayList<>();
    for (int kind = 0; kind < kinds.size(); kind++) {
      IterationRecording recording = kinds.get(kind);
      ScheduleResult tally = tally(lanes, kind, recording.requests());
      parts.add(new LoopResult.Part(recording, generator.part(recording.requests(), tally)));
    }
    return parts;
  }

  private GeneratorResult generator(IterationRecording recording, ScheduleResult schedule) {
    GeneratorProbe.Stretch spent = cost == null ? new GeneratorProbe.Stretch(0, 0, 0) : cost;
    return new GeneratorResult(
        spent.elapsedNs(),
        spent.cpuNs(),
        spent.busiestThreadPct(),
        recording.requests(),
        sampler.result().orElse(null),
        schedule);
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
    return new ScheduleResult(due, inTime, endedLate, okLate, waited, mostBacklog);
  }

  /** What became of one kind of request: which it is shows only when it is sent. */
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
    return new ScheduleResult(Math.max(ended, inTime), inTime, endedLate, okLate, waited, 0);
  }
}
