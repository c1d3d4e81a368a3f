package org.etcdbench.diagnose.rules;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.verdict.cause.WatcherDelays;
import org.etcdbench.core.verdict.cause.WatcherDelays.Threshold;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;

/** Judges the slow watchers in one member's dumps of {@code /metrics}. */
record WatcherRules(String member, Conclusions found) {
  /** Fewer commits between two dumps mean too few writes to show that a watcher is harmless. */
  private static final int MIN_COMMITS = 5;

  /** Takes the dumps in the order of time. */
  void check(List<MetricsDump> ordered) {
    long watchers =
        (long)
            ordered.stream()
                .mapToDouble(dump -> dump.sum(EtcdMetric.SLOW_WATCHERS).orElse(0))
                .max()
                .orElse(0);
    if (watchers < 1) {
      return;
    }
    MetricsDump last = ordered.get(ordered.size() - 1);
    Optional<MetricsDump> recent =
        last.since(ordered.get(0))
            .filter(counts -> counts.observations(EtcdMetric.BACKEND_COMMIT) >= MIN_COMMITS);
    MetricsDump counts = recent.orElse(last);
    String state = member + " had " + Units.count(watchers, "slow watcher");
    String period = recent.isPresent() ? "between the dumps" : "since its start";
    Optional<Problem> problem =
        find(counts, WatcherDelays::frequent, state, period)
            .or(
                () ->
                    find(counts, WatcherDelays::occurred, state, period)
                        .map(
                            rare ->
                                rare.as(Severity.NOTE)
                                    .titled("a lagging watcher may have delayed writes")));
    if (problem.isPresent()) {
      found.add(problem.get());
    } else if (Stream.of(
                EtcdMetric.EVENTS.id(),
                EtcdMetric.SLOW_APPLIES.id(),
                EtcdMetric.BACKEND_COMMIT + "_bucket")
            .allMatch(name -> last.sum(name).isPresent())
        && (recent.isPresent() || WatcherDelays.of(last, Threshold.LONG).blocked() == 0)) {
      found.fact(state + ", with no sign that writes waited for a watcher " + period + ".");
    } else {
      found.missing(
          "whether the slow watchers of " + member + " delay writes",
          "Pass two whole dumps of it, taken while clients write.");
    }
  }

  private Optional<Problem> find(
      MetricsDump counts, Predicate<WatcherDelays> test, String state, String period) {
    for (Threshold threshold : Threshold.values()) {
      WatcherDelays delays = WatcherDelays.of(counts, threshold);
      if (test.test(delays)) {
        return Optional.of(
            Problem.of(
                Fault.LAGGING_WATCHER,
                Source.METRICS.on(
                    member,
                    Signal.BLOCKED_APPLIES,
                    delays.blocked(),
                    "%s and sent %s watch events %s. Its requests were blocked %s times for over %s ms, which its backend commits do not explain."
                        .formatted(
                            state,
                            Units.number((long) delays.events()),
                            period,
                            Units.number((long) delays.blocked()),
                            threshold.ms()))));
      }
    }
    return Optional.empty();
  }
}
