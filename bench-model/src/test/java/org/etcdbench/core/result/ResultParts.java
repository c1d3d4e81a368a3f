package org.etcdbench.core.result;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.testing.RecordBuilder;
import org.jspecify.annotations.Nullable;

/** Creates the records of a result without their optional components. */
public final class ResultParts {
  private ResultParts() {}

  public static ProfileSource profile(String name, String text, List<String> overrides) {
    return new ProfileSource(name, text, overrides, null, null, null, null, null, null, null, null);
  }

  public static ScenarioResult row(Scenario scenario, List<RunResult> runs, Verdict verdict) {
    return new ScenarioResult(scenario, runs, verdict, null, null, null);
  }

  /** Starts from the first run of a result, without members or findings. */
  public static RecordBuilder<RunResult> run(List<IterationResult> iterations) {
    return RecordBuilder.copyOf(
        new RunResult(
            1,
            1,
            Instant.EPOCH,
            "",
            List.of(),
            ClusterSnapshot.NONE,
            ClusterSnapshot.NONE,
            iterations,
            null,
            List.of(),
            null,
            null,
            null,
            null));
  }

  /** Starts from the first measured iteration of a run. */
  public static RecordBuilder<IterationResult> iteration(
      long windowNs, List<OutcomeResult> outcomes) {
    return RecordBuilder.copyOf(
        new IterationResult(
            IterationResult.Kind.MEASUREMENT,
            1,
            Instant.EPOCH,
            windowNs,
            outcomes,
            Map.of(),
            0,
            null,
            null,
            null));
  }

  /** Starts from a healthy follower with a database of one byte. */
  public static RecordBuilder<MemberStatus> member(String name, String endpoint, String id) {
    return RecordBuilder.copyOf(
        new MemberStatus(
            name, endpoint, id, "3.5.16", false, false, 2, 9, 9, 1, 1, List.of(), null, null));
  }

  /** Starts from a run in which only the members' metrics were observed. */
  public static RecordBuilder<Observations> observations(List<MemberMetrics> members) {
    return RecordBuilder.copyOf(
        new Observations(members, List.of(), null, null, null, null, null, null, null, null));
  }

  /** Starts from an event that succeeded and had no effect. */
  public static RecordBuilder<DisturbStep> step(
      String event, String what, double atSeconds, double tookSeconds) {
    return RecordBuilder.copyOf(
        new DisturbStep(
            event,
            what,
            null,
            atSeconds,
            tookSeconds,
            List.of(),
            List.of(),
            null,
            null,
            null,
            null,
            null));
  }

  public static GeneratorResult generator(
      long elapsedNs,
      long cpuNs,
      double busiestThreadPct,
      long requests,
      @Nullable InFlight inFlight,
      @Nullable ScheduleResult schedule) {
    return new GeneratorResult(
        elapsedNs, cpuNs, busiestThreadPct, requests, inFlight, schedule, null, null, null, null);
  }

  public static ScheduleResult schedule(
      long due, long sent, long endedLate, long okLate, long waited, long mostBacklog) {
    return new ScheduleResult(due, sent, endedLate, okLate, waited, mostBacklog, null, null, null);
  }

  public static Cause cause(
      Cause.Kind kind,
      List<Cause.Kind> also,
      String text,
      String timeSplit,
      Map<Indicator, Double> indicators) {
    return new Cause(kind, also, text, timeSplit, indicators, null, null);
  }
}
