package org.etcdbench.report.summary;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.ResumedStop;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.StopLimits;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.util.Results;

/** Infers from its runs why a benchmark stopped early. */
public record EarlyStop(BenchResult result) {
  /** The limit without {@code --stop-if}. */
  public static final Duration DEFAULT_LIMIT = Duration.ofMillis(100);

  private static final String STOP_IF = "stop-if=";
  private static final Pattern LIMIT = Pattern.compile(">\\s*([\\w.]+)");

  /** Only {@code stop-if} has values in which a percentile is greater than a time. */
  private static final Pattern PROFILE_LIMIT =
      Pattern.compile("\\b(?i:p\\d{1,2}|max) ?> ?(\\d{1,5}(?:\\.\\d{1,3})?(?:ms|s|m))\\b");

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
    if (slowWithoutLoad().isPresent() && runs().allMatch(run -> run.iterations().isEmpty())) {
      return "No load was sent. " + limitAdvice().orElseThrow();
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
    return slowWithoutLoad()
        .map(finding -> RowWords.sentence(finding.message()))
        .or(() -> exceededLimit() ? Optional.of(slowReadsAdvice()) : Optional.empty());
  }

  private String slowReadsAdvice() {
    return "Reads were slower than --stop-if allows"
        + (stoppingCompaction().isPresent() ? " during a compaction. " : ". ")
        + remedyAtSameLimit()
            .orElse("Lower the load, or raise the limit if other clients tolerate that.");
  }

  /** The remedy for slow reads that keeps the limit; empty if it may be raised. */
  private Optional<String> remedyAtSameLimit() {
    if (!exceededLimit() || limitAboveStop().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        stoppingCompaction()
            .map(StoppingCompaction::advice)
            .orElse(
                "Lower the load or choose a quieter period, because "
                    + StopLimits.NO_HIGHER
                    + "."));
  }

  /** Reads that were too slow throughout the check before the load are not a passing stall. */
  private Optional<StoppingCompaction> stoppingCompaction() {
    return exceededLimit() && slowWithoutLoad().isEmpty()
        ? StoppingCompaction.in(result)
        : Optional.empty();
  }

  /** Whether the load would be stopped again, at any time and under any limit that we suggest. */
  public boolean wouldRecur() {
    return exceededLimit() && limitAboveStop().isEmpty() && stoppingCompaction().isEmpty();
  }

  /**
   * Suggests a {@code --stop-if} limit that would let the stopped load run. It is empty if the load
   * only has to avoid a compaction, or if that limit would not protect other clients.
   */
  public Optional<String> higherLimit() {
    return limitAboveStop().map(StopLimits::rule);
  }

  /** Like {@link #higherLimit}, as a time. */
  public Optional<Duration> limitAboveStop() {
    if (!exceededLimit() || stoppingCompaction().isPresent()) {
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
    // reads that were not stored are only known to have exceeded the limit
    long readNs = Math.max(slowestReadNs().orElse(0), givenLimit().toNanos() + 1);
    return StopLimits.above((double) readNs, slowestNs);
  }

  /** The probe's slowest read in the stopped run; empty if it was stopped during its warm-up. */
  private OptionalLong slowestReadNs() {
    return CompletedRuns.stoppedRun(result)
        .flatMap(RunResult::observations)
        .map(Observations::probeReads)
        .stream()
        .mapToLong(Latency::maxNs)
        .findFirst();
  }

  /** Why the stopped run is left out of the figures; empty unless it is. */
  public Optional<String> omission() {
    return CompletedRuns.shortenedTest(result)
        .map(test -> omission(test, CompletedRuns.stoppedRun(result).orElseThrow()));
  }

  private String omission(ScenarioResult test, RunResult stopped) {
    return stop(stopped.run(), Optional.of(test), exceededLimit())
        + (CompletedRuns.compacted(stopped) ? " during a compaction" : "")
        + ". That "
        + (exceededLimit() ? "slow " : "")
        + "run is left out, so the figures may be too good."
        + remedyAtSameLimit().map(" "::concat).orElse("");
  }

  /** Names the stops after which the result was resumed; empty if there were none. */
  public Optional<String> resumedStops() {
    List<ResumedStop> stops =
        result.profile().stops().stream().filter(stop -> !isNamedAsOmission(stop)).toList();
    if (stops.isEmpty()) {
      return Optional.empty();
    }
    ResumedStop first = stops.get(0);
    Optional<ScenarioResult> test = tests().stream().filter(first::concerns).findFirst();
    String others =
        stops.size() > 1 ? " and after " + Units.count(stops.size() - 1, "further stop") : "";
    return Optional.of(
        stop(first.run(), test, first.reason().code() == Finding.Code.PROBE_LATENCY)
            + ". The benchmark was resumed after that"
            + others
            + ", so the figures may be too good. Measure again from the start.");
  }

  /** A stop that ended a repetition stays in the result, and {@link #omission} then names it. */
  private boolean isNamedAsOmission(ResumedStop stop) {
    return !stop.omitted()
        && CompletedRuns.shortenedTest(result).filter(stop::concerns).isPresent()
        && CompletedRuns.stoppedRun(result).orElseThrow().run() == stop.run();
  }

  private String stop(int run, Optional<ScenarioResult> test, boolean slowReads) {
    List<ScenarioResult> tests = tests();
    return "Run "
        + run
        + test.filter(any -> tests.size() > 1)
            .map(row -> " of " + RowWords.of(tests, Set.of()).of(row))
            .orElse("")
        + " was stopped to protect other clients, "
        + (slowReads ? "whose reads were too slow" : "because the leader changed");
  }

  private List<ScenarioResult> tests() {
    return result.scenarios().stream().filter(row -> !row.scenario().partOfAnother()).toList();
  }

  /** The finding of reads that were too slow before any load; empty if they were not. */
  private Optional<Finding> slowWithoutLoad() {
    return CompletedRuns.stoppedRun(result)
        .filter(run -> run.iterations().isEmpty() && slowestReadNs().isPresent())
        .flatMap(
            run ->
                run.findings().stream()
                    .filter(finding -> finding.code() == Finding.Code.PROBE_LATENCY)
                    .findFirst());
  }

  /** Whether the profile's own text sets the limit. */
  public boolean limitIsInProfile() {
    return result.profile().text().lines().anyMatch(line -> line.startsWith("stop-if:"));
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

  /** The highest limit that the command gave, or else the profile, or else the default. */
  public Duration givenLimit() {
    return result.profile().overrides().stream()
        .filter(override -> override.startsWith(STOP_IF))
        .flatMap(override -> LIMIT.matcher(override).results())
        .map(limit -> Durations.parse(limit.group(1)))
        .max(Comparator.naturalOrder())
        .or(this::limitOfProfile)
        .orElse(DEFAULT_LIMIT);
  }

  private Optional<Duration> limitOfProfile() {
    return result
        .profile()
        .text()
        .lines()
        .map(line -> line.split("#", 2)[0])
        .flatMap(line -> PROFILE_LIMIT.matcher(line).results())
        .map(limit -> Durations.parse(limit.group(1)))
        .max(Comparator.naturalOrder());
  }

  /** False if the command turned the limit off. */
  public boolean isGuarded() {
    return !result.profile().overrides().contains(STOP_IF + "never");
  }

  private boolean exceededLimit() {
    return runs().anyMatch(run -> Results.has(run.findings(), Finding.Code.PROBE_LATENCY));
  }

  private boolean stoppedByElection() {
    return !exceededLimit() && CompletedRuns.stoppedRun(result).isPresent();
  }

  /** Empty for capacity and disturb results, whose findings do not stop the benchmark. */
  private Stream<RunResult> runs() {
    return result.kind() == ResultKind.RUN ? Results.runs(result) : Stream.empty();
  }
}
