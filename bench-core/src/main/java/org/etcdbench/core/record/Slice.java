package org.etcdbench.core.record;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.scenario.Outcome;
import org.jspecify.annotations.Nullable;

/** The requests recorded in one second of the window. Not thread-safe. */
final class Slice {
  final long second;
  private final long[] okByTenth = new long[IntervalRecording.TENTHS];
  private final Map<Outcome, Times> outcomes = new EnumMap<>(Outcome.class);
  private final MemberSums okByMember = new MemberSums();

  Slice(long second) {
    this.second = second;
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
      times = new Times();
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
    return outcomes.computeIfAbsent(outcome, o -> new Times());
  }

  Map<Outcome, Times> outcomes() {
    return outcomes;
  }

  Map<String, MemberLatency> okByMember() {
    return okByMember.toLatencies();
  }

  List<Long> okByTenth() {
    return Arrays.stream(okByTenth).boxed().toList();
  }
}
