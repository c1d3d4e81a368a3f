package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;

/**
 * A load of 100 writes/s on three members that take 2 ms, with stalls, outages and steps. Times are
 * in seconds.
 */
final class SimulatedDisturbance {

  private static final double NS_PER_S = 1e9;
  private static final int PER_SEC = 100;
  private static final List<String> MEMBERS = List.of("m1", "m2", "m3");

  private final int seconds;
  private final List<StepRecord> steps = new ArrayList<>();
  private final NavigableMap<Long, Long> stallsNs = new TreeMap<>();
  private final NavigableMap<Long, Long> pausesNs = new TreeMap<>();
  private Span down = new Span(0, 0);
  private final List<Span> slow = new ArrayList<>();
  private Duration lead = Duration.ZERO;

  SimulatedDisturbance(int seconds) {
    this.seconds = seconds;
  }

  private static long ns(double seconds) {
    return Math.round(seconds * NS_PER_S);
  }

  SimulatedDisturbance step(double at) {
    steps.add(new StepRecord("event", "what", null, ns(at), ns(at + 0.05), null, null, null));
    return this;
  }

  /** No member responds. */
  SimulatedDisturbance stall(double at, double length) {
    stallsNs.merge(ns(at), ns(at + length), Math::max);
    return this;
  }

  /** Adds a stall that also pauses the generator. */
  SimulatedDisturbance pause(double at, double length) {
    pausesNs.put(ns(at), ns(at + length));
    return stall(at, length);
  }

  /** The first member fails all requests, after 30 ms. */
  SimulatedDisturbance down(double from, double to) {
    down = new Span(ns(from), ns(to));
    return this;
  }

  /** Requests take 10 ms. */
  SimulatedDisturbance slow(double from, double to) {
    slow.add(new Span(ns(from), ns(to)));
    return this;
  }

  SimulatedDisturbance seenUpTo(Duration late) {
    lead = late;
    return this;
  }

  /** The impact of each step. */
  List<RequestImpact> impacts() {
    RequestLog log = new RequestLog();
    NavigableMap<Long, Long> comingNs = new TreeMap<>(stallsNs);
    long servedNs = 0;
    for (int i = 0; i < seconds * PER_SEC; i++) {
      long dueNs = ns((double) i / PER_SEC);
      while (!comingNs.isEmpty() && comingNs.firstKey() <= dueNs) {
        servedNs = Math.max(servedNs, comingNs.pollFirstEntry().getValue());
      }
      boolean fails = i % 3 == 0 && within(down, dueNs);
      boolean slowed = !slow.isEmpty() && slow.stream().anyMatch(span -> within(span, dueNs));
      long responseNs = Math.max(0, servedNs - dueNs) + ns(slowed ? 0.01 : 0.002);
      log.add(
          MEMBERS.get(i % 3),
          dueNs,
          fails ? Outcome.UNAVAILABLE : Outcome.OK,
          fails ? ns(0.03) : responseNs);
    }
    return new StepImpacts(steps, List.of(), ns(seconds), lead)
        .measure(Map.of(new RequestKind(Operation.PUT, null), log), pausesNs).stream()
            .map(step -> step.impacts().get(0))
            .toList();
  }

  /** Whether the first step was checked, and meets a condition. */
  boolean shows(Predicate<StepEffect> condition) {
    return impacts().get(0).checked().filter(condition).isPresent();
  }

  List<StepEffect> effects() {
    return impacts().stream().map(impact -> impact.checked().orElseThrow()).toList();
  }

  private static boolean within(Span span, long ns) {
    return ns >= span.fromNs() && ns < span.toNs();
  }
}
