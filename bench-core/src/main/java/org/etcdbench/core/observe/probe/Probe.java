package org.etcdbench.core.observe.probe;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.result.derived.Timeouts;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;

/**
 * Times one probe request. Failures are timed like successes, because cluster monitoring reports
 * them separately.
 */
final class Probe implements Completion {
  private final String member;
  private final Time time;
  private final long sentNs;
  private volatile OptionalLong doneNs = OptionalLong.empty();
  private volatile boolean refused;

  /** Starts the timer. */
  Probe(String member, Time time) {
    this.member = member;
    this.time = time;
    this.sentNs = time.nanoTime();
  }

  String member() {
    return member;
  }

  long sentNs() {
    return sentNs;
  }

  /** The latency, or the time elapsed so far if the probe is pending. */
  long tookNs(long nowNs) {
    return doneNs.orElse(nowNs) - sentNs;
  }

  /** Leaves out refusals, whose time says nothing about reads. Empty if no probe remains. */
  static Optional<Latency> latency(List<Probe> probes, long nowNs) {
    long[] tookNs =
        probes.stream()
            .filter(probe -> !probe.refused)
            .mapToLong(probe -> probe.tookNs(nowNs))
            .toArray();
    return tookNs.length == 0 ? Optional.empty() : Optional.of(Latency.ofValues(tookNs));
  }

  /** Like {@link #latency}, for each member. */
  static Map<String, MemberLatency> latencyByMember(List<Probe> probes, long nowNs) {
    return MemberLatency.merge(
        probes.stream()
            .filter(probe -> !probe.refused)
            .map(probe -> Map.of(probe.member, new MemberLatency(1, probe.tookNs(nowNs))))
            .toList());
  }

  /** Whether this many members have a probe, and all probes have ended within the limit. */
  static boolean answeredWithin(List<Probe> probes, int members, long limitNs, long nowNs) {
    return probes.stream().map(Probe::member).distinct().count() == members
        && probes.stream()
            .allMatch(probe -> probe.doneNs.isPresent() && probe.tookNs(nowNs) <= limitNs);
  }

  /** Whether the member refused the read, so that its time says nothing about reads. */
  boolean refused() {
    return refused;
  }

  @Override
  public void succeeded() {
    doneNs = OptionalLong.of(time.nanoTime());
  }

  @Override
  public void failed(Outcome outcome, String message) {
    // the probe's key need not exist
    refused = outcome != Outcome.MISSING_KEY && !Timeouts.isOne(outcome, time.nanoTime() - sentNs);
    succeeded();
  }
}
