package org.etcdbench.core.load.record;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.scenario.Outcome;
import org.jspecify.annotations.Nullable;

/** The requests recorded in one second of the window. Not thread-safe. */
final class Slice {
  final long second;
  private final boolean many;
  private final long[] okByTenth = new long[IntervalRecording.TENTHS];
  private final Map<Outcome, Times> outcomes = new EnumMap<>(Outcome.class);
  private final MemberSums okByMember = new MemberSums();

  private Slice(long second, boolean many) {
    this.second = second;
    this.many = many;
  }

  /** A slice that grows with its requests. */
  static Slice forAny(long second) {
    return new Slice(second, false);
  }

  /** A slice that starts with histograms, so that a load's thread never has to convert it. */
  static Slice forMany(long second) {
    return new Slice(second, true);
  }

  void record(
      int tenth,
      Outcome outcome,
      @Nullable String member,
      long responseNs,
      long serviceNs,
      long startDelayNs) {
    if (outcome == Outcome.OK) {
      okByTenth[tenth]++;
      if (member != null) {
        okByMember.record(member, responseNs);
      }
    }
    Times times = outcomes.get(outcome);
    if (times == null) {
      times = new Times(many);
      outcomes.put(outcome, times);
    }
    times.record(responseNs, serviceNs, startDelayNs);
  }

  void add(Slice other) {
    Arrays.setAll(okByTenth, tenth -> okByTenth[tenth] + other.okByTenth[tenth]);
    okByMember.add(other.okByMember);
    other.outcomes.forEach((outcome, times) -> of(outcome).add(times));
  }

  private Times of(Outcome outcome) {
    return outcomes.computeIfAbsent(outcome, o -> new Times(many));
  }

  /** Returns one compressed entry for each outcome. */
  List<IntervalRecording> compress() {
    return outcomes.entrySet().stream().map(e -> compress(e.getKey(), e.getValue())).toList();
  }

  private IntervalRecording compress(Outcome outcome, Times times) {
    boolean ok = outcome == Outcome.OK;
    return new IntervalRecording(
        second,
        outcome,
        times.response.toLatency(),
        times.service.toLatency(),
        times.startDelay.toLatency(),
        ok ? Arrays.stream(okByTenth).boxed().toList() : null,
        ok ? okByMember.toLatencies() : Map.of());
  }
}
