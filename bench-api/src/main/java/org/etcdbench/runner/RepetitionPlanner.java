package org.etcdbench.runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.run.benchmark.RepeatedBenchmark;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.Units;

/** Plans a run that has a goal or continues a result. */
final class RepetitionPlanner {

  private final Experiment.Run asked;
  private final RunProfile profile;
  private final Function<RunProfile, Plan> plans;
  private final Plan plan;
  private final RunSchedule.Bounds bounds;

  RepetitionPlanner(
      Experiment.Run asked,
      RunProfile profile,
      Function<RunProfile, Plan> plans,
      boolean existing) {
    this.asked = asked;
    this.profile = profile;
    this.plans = plans;
    // a goal decides the number of runs, and needs them for every test
    this.plan =
        asked.goal().isPresent() ? plans.apply(profile).withoutSizeRuns() : plans.apply(profile);
    int before = asked.resumed().map(resumed -> resumed.finishedRuns(plan)).orElse(0);
    int estimated =
        asked
            .goal()
            .map(goal -> before + fitting(goal, existing))
            .map(runs -> Math.min(RunGoal.MAX_RUNS, runs))
            .orElse(plan.repetitions());
    // an existing cluster never gets more runs than were announced
    this.bounds =
        new RunSchedule.Bounds(
            before,
            /* required= */ 0,
            plan.repetitions(),
            estimated,
            existing ? estimated : RunGoal.MAX_RUNS);
    asked.resumed().ifPresent(this::requireSomethingToAdd);
  }

  private Plan withRuns(RunProfile of, int runs) {
    return plans.apply(of.replacing(Settings.RUNS, runs)).withoutSizeRuns();
  }

  private int fitting(RunGoal goal, boolean existing) {
    Plan once = withRuns(profile, 1);
    Duration first = existing ? LoadFootprint.of(once).duration() : Estimate.of(once);
    Duration later =
        existing
            ? LoadFootprint.of(withRuns(profile, 2)).duration().minus(first)
            : first.minus(Estimate.ofGeneratorWarmup(once)).minus(Estimate.ofCodeWarmup(once));
    return RunSchedule.estimate(goal, first, later);
  }

  private void requireSomethingToAdd(Resumption resumed) {
    int before = bounds.before();
    String has = Units.count(before, "run") + perWhat();
    boolean complete = resumed.stored().status() == BenchResult.Status.COMPLETE;
    if (asked.goal().isEmpty() && complete && plan.repetitions() <= before) {
      throw resumed.refusal(
          "it is already complete, with "
              + has
              + "; to add runs, use --runs with a higher total, --precision or --max-time");
    }
    if (asked.goal().isEmpty() && plan.repetitions() < before) {
      throw resumed.refusal(
          "it already has " + has + "; --runs sets the total, so use at least " + before);
    }
    Optional<PrecisionStatus> status =
        asked
            .goal()
            .flatMap(RunGoal::targetPct)
            .map(target -> PrecisionStatus.of(resumed.stored(), target));
    if (complete && plan.repetitions() <= before && status.isPresent()) {
      if (status.get().reached()) {
        throw resumed.refusal(
            "it already has that precision, with " + has + "; there is nothing to add");
      }
      if (status.get().runsNeeded().isEmpty()) {
        throw resumed.refusal(status.get().describe());
      }
    }
  }

  /** The runs that this invocation adds; with a goal, as many as are expected to fit its time. */
  Plan added() {
    return hasShortRepetitions()
        ? plan
        : withRuns(profile, Math.max(1, bounds.estimated() - bounds.before()));
  }

  private boolean hasShortRepetitions() {
    return plan.fullRepetitions() < plan.repetitions();
  }

  private String perWhat() {
    return hasShortRepetitions() ? " of the headline" : " per test";
  }

  private Plan withEveryRepetition(RunProfile of) {
    return hasShortRepetitions() ? plans.apply(of) : withRuns(of, RunGoal.MAX_RUNS);
  }

  List<String> warnings() {
    return Stream.of(stopWarning().stream(), findingWarning().stream(), precisionWarning().stream())
        .flatMap(warnings -> warnings)
        .toList();
  }

  private Optional<String> stopWarning() {
    return asked
        .resumed()
        .filter(resumed -> !resumed.stops(bounds.before()).isEmpty())
        .map(
            resumed ->
                "This benchmark was stopped to protect other clients, so the resumed result will meet no target, and gate will refuse it. To avoid that, start a new run");
  }

  private Optional<String> findingWarning() {
    return asked.resumed().stream()
        .flatMap(resumed -> resumed.dropped(bounds.before()).stream())
        .filter(dropped -> !dropped.onOneCpu())
        .flatMap(dropped -> dropped.replaced().evidence().stream())
        .flatMap(kept -> kept.findings().stream())
        .filter(Finding::invalidates)
        .findFirst()
        .map(
            finding ->
                "The resumed result will be invalid, because it keeps this finding: "
                    + finding.message()
                    + ". For a valid result, start a new run");
  }

  private List<String> precisionWarning() {
    return asked.goal().flatMap(RunGoal::targetPct).isPresent()
            && bounds.estimated() < StoppingRule.MIN_RUNS
        ? List.of(
            "--precision needs at least "
                + StoppingRule.MIN_RUNS
                + " runs per test, but only about "
                + bounds.estimated()
                + " fit the time limit; raise --max-time")
        : List.of();
  }

  Benchmark.End run(Session session, RunnerListener listener) {
    introduction().forEach(listener::progress);
    RunSchedule schedule = new RunSchedule(asked.goal(), bounds, session.time());
    return new RepeatedBenchmark(
            withEveryRepetition(profile),
            withEveryRepetition(
                profile.replacing(Settings.GENERATOR_WARMUP, Optional.of(Duration.ZERO))),
            source(),
            schedule.timing(session),
            asked.resumed().map(Resumption::stored))
        .run(bounds.before(), schedule.reportingTo(listener));
  }

  private List<String> introduction() {
    List<String> lines = new ArrayList<>();
    asked
        .resumed()
        .ifPresent(
            resumed ->
                lines.add(
                    "Resuming "
                        + resumed.stored().id()
                        + " after "
                        + Units.count(bounds.before(), "finished run")
                        + perWhat()));
    asked
        .goal()
        .ifPresent(
            goal ->
                lines.add(
                    goal.targetPct()
                            .map(
                                target ->
                                    "Adding runs until the headline is within ±"
                                        + Units.plain(target)
                                        + "%"
                                        + ", for at most ")
                            .orElse("Adding runs for at most ")
                        + Durations.format(goal.maxTime())));
    return lines;
  }

  private ProfileSource source() {
    ProfileSource source = plan.source();
    List<String> resumes =
        asked.resumed().stream()
            .map(Resumption::stored)
            .flatMap(
                stored ->
                    Stream.concat(stored.profile().resumedIds().stream(), Stream.of(stored.id())))
            .toList();
    return new ProfileSource(
        source.name(),
        source.text(),
        source.overrides(),
        source.slo(),
        source.events(),
        asked.goal().orElse(null),
        resumes,
        source.invocation(),
        asked.resumed().map(resumed -> resumed.stops(bounds.before())).orElse(null),
        null,
        asked.resumed().map(resumed -> resumed.dropped(bounds.before())).orElse(null));
  }
}
