package org.etcdbench.report.summary.internal.status;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Words;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.report.internal.Results;

/** Infers from its runs why a benchmark stopped early. */
public record EarlyStop(BenchResult result) {
  /** The limit without {@code --stop-if}. */
  public static final Duration DEFAULT_LIMIT = Duration.ofMillis(100);

  private static final String STOP_IF = "stop-if=";
  private static final Pattern LIMIT = Pattern.compile(">\\s*([\\w.]+)");

  private static final Duration MAX_LIMIT = Duration.ofMinutes(1);

  /** The margin of a suggested limit. A full benchmark sees slower requests than a short one. */
  private static final int HEADROOM = 4;

  /**
   * The reason and what to do about it.
   *
   * @param when such as {@code " after 2 runs"}
   */
  public String describe(String when) {
    List<String> hosts = lostHosts();
    if (!hosts.isEmpty()) {
      return "Stopped"
          + when
          + ", because the SSH connection to "
          + Words.list(hosts)
          + " was lost. Restore it before you continue.";
    }
    String protective = "Stopped" + when + " to protect other clients";
    if (exceededLimit()) {
      return protective + ". " + limitAdvice().orElseThrow();
    }
    return stoppedByElection()
        ? protective + ", because the leader changed. If that recurs, lower the load."
        : "Stopped by an error" + when + ".";
  }

  public List<String> lostHosts() {
    return runs().flatMap(run -> run.lostHosts().stream()).distinct().toList();
  }

  /** What to do if the probe exceeded its limit; empty if it did not. */
  public Optional<String> limitAdvice() {
    return Optional.of(
            "Reads were slower than --stop-if allows. Lower the load, or raise the limit if other clients tolerate that.")
        .filter(advice -> exceededLimit());
  }

  /** Suggests a {@code --stop-if} limit that would let the stopped load run. */
  public Optional<String> higherLimit() {
    if (!exceededLimit()) {
      return Optional.empty();
    }
    double slowestNs =
        runs()
            .flatMap(run -> run.iterations().stream())
            .flatMap(iteration -> iteration.outcomes().stream())
            .mapToDouble(outcome -> outcome.service().maxNs())
            .filter(Double::isFinite)
            .max()
            .orElse(0);
    double neededNs = HEADROOM * Math.max(slowestNs, (double) givenLimit().toNanos());
    return Optional.of(rule(roundedUp(neededNs)));
  }

  /**
   * A limit that allows reads of this duration; empty if the result's own is as high, is off, or is
   * set by its profile.
   */
  public Optional<Duration> limitAllowing(double readNs) {
    boolean inProfile =
        result.profile().text().lines().anyMatch(line -> line.startsWith("stop-if:"));
    return Optional.of(roundedUp(readNs))
        .filter(limit -> !inProfile && isGuarded() && limit.compareTo(givenLimit()) > 0);
  }

  /** The value of {@code --stop-if} for a limit. */
  public static String rule(Duration limit) {
    return "p99>" + Durations.format(limit);
  }

  private static Duration roundedUp(double neededNs) {
    return LongStream.of(500, 1_000, 2_000, 5_000, 10_000, 30_000)
        .mapToObj(Duration::ofMillis)
        .filter(round -> round.toNanos() >= neededNs)
        .findFirst()
        .orElse(MAX_LIMIT);
  }

  /** Whether the benchmark failed on SSH hosts, with no crash in a run that resuming would keep. */
  public boolean resumableOnHosts() {
    return result.status() == BenchResult.Status.FAILED
        && runs().anyMatch(run -> !run.placement().isEmpty())
        && runs()
            .noneMatch(
                run ->
                    Results.has(run.findings(), Finding.Code.MEMBER_LOST)
                        && run.lostHosts().isEmpty());
  }

  private Duration givenLimit() {
    return result.profile().overrides().stream()
        .filter(override -> override.startsWith(STOP_IF))
        .flatMap(override -> LIMIT.matcher(override).results())
        .map(limit -> Durations.parse(limit.group(1)))
        .max(Comparator.naturalOrder())
        .orElse(DEFAULT_LIMIT);
  }

  private boolean isGuarded() {
    return !result.profile().overrides().contains(STOP_IF + "never");
  }

  private boolean exceededLimit() {
    return runs().anyMatch(run -> Results.has(run.findings(), Finding.Code.PROBE_LATENCY));
  }

  private boolean stoppedByElection() {
    return result.environment().existingCluster()
        && isGuarded()
        && runs()
            .max(Comparator.comparingInt(RunResult::position))
            .filter(last -> Results.has(last.findings(), Finding.Code.LEADER_CHANGED))
            .isPresent();
  }

  /** Empty for capacity and disturb results, whose findings do not stop the benchmark. */
  private Stream<RunResult> runs() {
    return result.kind() == ResultKind.RUN ? Results.runs(result) : Stream.empty();
  }
}
