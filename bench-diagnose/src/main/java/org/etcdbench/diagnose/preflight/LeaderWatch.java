package org.etcdbench.diagnose.preflight;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.cluster.Leadership;
import org.etcdbench.cluster.Patience;
import org.etcdbench.cluster.metrics.LifetimeReader.Lifetime;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;

/** Checks that the members agree on a stable leader over a period of time. */
final class LeaderWatch {
  private static final Duration POLL = Duration.ofMillis(250);

  /** The leader change threshold of the alert in etcd's monitoring mixin. */
  private static final int ALERT_CHANGES = 4;

  private static final Duration ALERT_WINDOW = Duration.ofMinutes(15);

  private final ControlPlane control;
  private final Duration span;
  private final Time time;

  LeaderWatch(ControlPlane control, Duration span, Time time) {
    this.control = control;
    this.span = span;
    this.time = time;
  }

  /** Runs the check, taking earlier leader changes from the metrics, keyed by member name. */
  Check check(Map<String, Lifetime> lifetimes) throws InterruptedException {
    try {
      Leadership first = Patience.ask(time, control::leadership);
      long startedNs = time.nanoTime();
      while (time.nanoTime() - startedNs < span.toNanos()) {
        time.sleep(POLL);
        Leadership next = Patience.ask(time, control::leadership);
        if (!next.equals(first)) {
          return check(Verdict.FAIL, "changed from " + first + " to " + next, lifetimes);
        }
      }
      return check(
          oftenChanged(lifetimes) ? Verdict.WARN : Verdict.PASS, first.toString(), lifetimes);
    } catch (ClusterException e) {
      return check(Verdict.FAIL, String.valueOf(e.getMessage()), lifetimes);
    }
  }

  private Check check(Verdict verdict, String found, Map<String, Lifetime> lifetimes) {
    return check(verdict, found + before(lifetimes), Durations.format(span));
  }

  static Check check(Verdict verdict, String found, String span) {
    return new Check(
        Topic.LEADER,
        ClusterChecks.CLUSTER,
        verdict,
        found,
        "same leader for " + span + "; < 4 changes in 15 min",
        "etcd-bench; etcd mixin alert for leader changes");
  }

  private static String before(Map<String, Lifetime> lifetimes) {
    String seen =
        new TreeMap<>(lifetimes)
            .entrySet().stream()
                .filter(of -> of.getValue().value(EtcdMetric.LEADER_CHANGES.id()).isPresent())
                .map(of -> of.getKey() + " " + seen(of.getValue()))
                .collect(Collectors.joining(", "));
    return seen.isEmpty() ? "" : "; leader changes since startup: " + seen;
  }

  private static String seen(Lifetime lifetime) {
    return Math.round(lifetime.value(EtcdMetric.LEADER_CHANGES.id()).orElseThrow())
        + lifetime.age().map(age -> " in " + Units.age(age)).orElse("");
  }

  private static boolean oftenChanged(Map<String, Lifetime> lifetimes) {
    return lifetimes.values().stream().anyMatch(LeaderWatch::often);
  }

  /** Whether the average rate of leader changes since startup reaches the alert threshold. */
  private static boolean often(Lifetime lifetime) {
    double changes = lifetime.value(EtcdMetric.LEADER_CHANGES.id()).orElse(0);
    double spans =
        lifetime.age().map(age -> (double) age.toMillis() / ALERT_WINDOW.toMillis()).orElse(1.0);
    return changes >= ALERT_CHANGES && changes / Math.max(1, spans) >= ALERT_CHANGES;
  }
}
