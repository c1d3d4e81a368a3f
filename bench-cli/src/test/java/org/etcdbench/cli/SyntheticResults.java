package org.etcdbench.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OpenSamples;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.testing.RecordBuilder;

/** Results with made-up figures for every row of a built-in profile, as from a busy laptop. */
final class SyntheticResults {
  private static final int SECONDS = 20;
  private static final long NS_PER_S = 1_000_000_000L;
  private static final Finding OVERLOADED = new Finding(Finding.Code.OVERLOADED, "fell behind");
  private static final Cause BUSY =
      ResultParts.cause(
          Cause.Kind.CPU,
          List.of(),
          "all CPUs were busy",
          "",
          Map.of(Indicator.OTHERS_BUSY_PCT, 40.0));

  private final ResultSamples samples = new ResultSamples();
  private final Plan plan;
  private boolean slowWatchers;
  private long medianNsPerMember = 4_000_000;

  SyntheticResults(String profile, String... overrides) throws ProfileException {
    plan =
        Profiles.parse(
            profile,
            BuiltInProfiles.text(profile).orElseThrow(),
            Stream.of(overrides).map(ProfileOverride::parse).toList(),
            MemberNames.ours());
  }

  /** Watchers receive half of their events in time. */
  SyntheticResults withSlowWatchers() {
    slowWatchers = true;
    return this;
  }

  /** Sets the median latency for each member. The p99 is a hundred times as long. */
  SyntheticResults withMedianNsPerMember(long ns) {
    medianNsPerMember = ns;
    return this;
  }

  private boolean fallsBehind(Scenario row) {
    return slowWatchers && row.operation() == Operation.WATCH;
  }

  /** The result of the profile, with one step for each of its events. */
  BenchResult result(Finding... findings) {
    int events = plan.source().script().size();
    return events == 0 ? rows(findings) : rows(findings).withDisturbance(disturbance(events));
  }

  /** A disturb result with this many events, of which the last has the most impact. */
  BenchResult disturbed(int events) {
    return rows().withDisturbance(disturbance(events));
  }

  /** One capacity search for each of the first scenarios. */
  BenchResult capacity(int searches, int trials) {
    return rows()
        .withSearches(
            plan.scenarios().stream()
                .limit(searches)
                .map(scenario -> search(scenario, trials))
                .toList());
  }

  private BenchResult rows(Finding... findings) {
    List<Finding> all =
        Stream.concat(Stream.of(ResultSamples.SHARED_HOST), Stream.of(findings)).toList();
    List<ScenarioResult> rows =
        plan.scenarios().stream()
            .flatMap(whole -> Stream.concat(Stream.of(whole), whole.parts().stream()))
            .map(
                row ->
                    new ScenarioResult(
                        row,
                        runs(row),
                        new Verdict(fallsBehind(row) ? List.of(OVERLOADED) : all),
                        BUSY,
                        null,
                        null))
            .toList();
    BenchResult empty = samples.build();
    return RecordBuilder.copyOf(empty)
        .with(BenchResult::profile, plan.source())
        .with(BenchResult::scenarios, rows)
        .build();
  }

  private List<RunResult> runs(Scenario row) {
    List<Double> rates = rates(row);
    List<RunResult> runs = new ArrayList<>();
    for (int run = 1; run <= plan.runs(); run++) {
      // closed loads vary between runs and slow down with the cluster size
      double factor = row.load() instanceof OpenLoad ? 1 : (3 + run / 100.0) / row.members();
      long medianNs = medianNsPerMember * row.members() + 10_000L * run;
      runs.add(
          samples.run(
              run,
              IntStream.range(0, rates.size())
                  .mapToObj(
                      i -> iteration(i + 1, rates.get(i) * factor, medianNs, fallsBehind(row)))
                  .toList(),
              ResultSamples.SHARED_HOST));
    }
    return runs;
  }

  private static List<Double> rates(Scenario row) {
    if (row.load() instanceof OpenLoad open) {
      return open.rate() instanceof Rate.Constant rate
          ? List.of(rate.perSec())
          : row.phases().stream().map(Phase::toPerSec).toList();
    }
    return List.of(123_456.0);
  }

  /** Of all requests, 2% take a hundred times the median. */
  private static IterationResult iteration(
      int index, double perSec, long medianNs, boolean behind) {
    long count = Math.max(1, Math.round(perSec * SECONDS));
    long slow = count / 50;
    long late = behind ? count / 2 : 0;
    Histogram histogram = Latency.newHistogram();
    histogram.recordValueWithCount(medianNs, count - slow);
    if (slow > 0) {
      histogram.recordValueWithCount(100 * medianNs, slow);
    }
    Latency latency =
        Latency.of(
            histogram,
            medianNs * (count + 99 * slow),
            medianNs,
            slow > 0 ? 100 * medianNs : medianNs);
    long windowNs = SECONDS * NS_PER_S;
    return ResultParts.iteration(
            windowNs, List.of(new OutcomeResult(Outcome.OK, latency, latency, null)))
        .with(IterationResult::index, index)
        .with(
            IterationResult::generator,
            OpenSamples.generator(
                windowNs,
                count,
                new ScheduleResult(count, count, late, late, 0, 1, late, behind, null)))
        .build();
  }

  private DisturbResult disturbance(int events) {
    return new DisturbResult(
        IntStream.rangeClosed(1, events).mapToObj(this::step).toList(),
        new WriteAudit(12_345, 12, 0, Map.of(), 0, List.of(), List.of("m1", "m2", "m3"), null),
        null,
        null);
  }

  private DisturbStep step(int number) {
    List<String> script = plan.source().script();
    String event = script.get((number - 1) % script.size());
    String member = "m" + number;
    boolean joins = event.startsWith("add-member");
    double at = (double) SECONDS * number;
    List<RequestImpact> impacts =
        plan.scenarios().stream()
            .map(
                row ->
                    new RequestImpact(
                        row.operation(),
                        900.0 + number,
                        Map.of(),
                        390,
                        12_930,
                        Map.of(member, 11_650L),
                        20_000,
                        7004,
                        1.9,
                        14.2,
                        604.0,
                        15.1,
                        number % 2 == 0 ? null : Double.valueOf(12),
                        effect(number),
                        null,
                        null,
                        null,
                        null))
            .toList();
    List<SeenChange> seen =
        Stream.of(SeenChange.Kind.values())
            .map(
                kind ->
                    new SeenChange(
                        at + kind.name().length(), member + " changed: " + kind, kind, member))
            .sorted(Comparator.comparingDouble(SeenChange::atSeconds))
            .toList();
    String what =
        member + (joins ? " joined as a learner, at attempt 2" : ", the leader, was restarted");
    return ResultParts.step(event, what, at, 0.1)
        .with(DisturbStep::impacts, impacts)
        .with(DisturbStep::seen, seen)
        .with(DisturbStep::joined, joins ? member : null)
        .build();
  }

  private static StepEffect effect(int number) {
    boolean caused = number % 3 != 0;
    return new StepEffect(
        caused ? StepEffect.Conclusion.EFFECT : StepEffect.Conclusion.TOO_NOISY,
        5,
        60,
        0,
        Stream.of(StepEffect.Figure.values())
            .map(figure -> new StepEffect.Check(figure, 900.0 + number, 140, 420, caused))
            .toList());
  }

  private static CapacityResult search(Scenario scenario, int trials) {
    double holds = 60_000.0 / scenario.members();
    List<CapacityTrial> tried =
        IntStream.range(0, trials)
            .mapToObj(
                i ->
                    i % 2 == 0
                        ? new CapacityTrial(
                            holds - 100 * i,
                            1,
                            TrialReason.BETWEEN,
                            TrialVerdict.HOLDS,
                            false,
                            60,
                            0.1,
                            2,
                            6.0,
                            15.8,
                            null,
                            null,
                            null,
                            null,
                            null,
                            null)
                        : new CapacityTrial(
                            holds + 100 * i,
                            1,
                            TrialReason.BETWEEN,
                            TrialVerdict.FAILS,
                            true,
                            6,
                            71,
                            1,
                            1970.0,
                            6100.0,
                            4.0,
                            null,
                            null,
                            null,
                            null,
                            null))
            .toList();
    return new CapacityResult(
        scenario,
        1,
        List.of(Slo.parse("p99<20ms"), Slo.parse("errors<0.1%")),
        null,
        holds,
        holds + 100,
        true,
        CapacityResult.End.COMPLETE,
        "",
        tried,
        null);
  }
}
