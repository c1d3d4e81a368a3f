package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.TrialExclusion;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.run.checks.GeneratorInfluence;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/** A trial that has ended, with the run that measured it. */
record TrialRun(Trial trial, List<Criterion> criteria, Scenario scenario, MeasuredRun measured) {
  /** A meaningful p99 needs at least ten requests above it. */
  private static final int MIN_FOR_P99 = 1000;

  RunResult run() {
    return measured.run();
  }

  boolean has(Finding.Code code) {
    return run().findings().stream().anyMatch(finding -> finding.code() == code);
  }

  /** Whether it overloaded the cluster or had too many late requests, however narrowly. */
  boolean missed() {
    return trial.overloaded() || indexes().anyMatch(i -> share(i) > criteria.get(i).allowedShare());
  }

  /** Whether the requests would have met all targets without the generator's own delays. */
  boolean passesWithoutGenerator() {
    return indexes()
        .allMatch(i -> share(i) * requests(i).shareLateAnyway() <= criteria.get(i).allowedShare());
  }

  /** Why the latencies are the generator's rather than the cluster's; empty if they are not. */
  Optional<String> generatorSaturation() {
    return GeneratorInfluence.saturation(TargetRequests.row(scenario, run()));
  }

  /**
   * The trial as it is shown and stored. All its figures describe the target that decided it.
   *
   * @param referencePerSec see {@link BetweenTrials#referencePerSec}
   */
  CapacityTrial shown(
      TrialReason reason,
      TrialVerdict verdict,
      Optional<Duration> recovery,
      Optional<TrialExclusion> excluded,
      Optional<Double> referencePerSec) {
    int deciding = deciding();
    Lateness late = trial.lateness().get(deciding);
    TargetRequests requests = requests(deciding);
    Latency ok = requests.ok();
    return new CapacityTrial(
        trial.perSec(),
        run().run(),
        reason,
        verdict,
        trial.overloaded(),
        run().measured().stream().mapToLong(IterationResult::windowNs).sum() / Units.NS_PER_S,
        Units.PERCENT * late.share(),
        late.episodes(),
        ok.count() == 0 ? null : ok.percentileNs(50) / Units.NS_PER_MS,
        ok.count() < MIN_FOR_P99 ? null : ok.percentileNs(99) / Units.NS_PER_MS,
        recovery.map(took -> took.toMillis() / Units.MS_PER_S).orElse(null),
        excluded.orElse(null),
        stealPct().orElse(null),
        referencePerSec.orElse(null),
        requests.operation().orElse(null),
        requests.generatorRaisedP99());
  }

  /** The index of the target with the most late requests, or else of that closest to its limit. */
  private int deciding() {
    int worst = trial.worst(criteria);
    return share(worst) > 0
        ? worst
        : indexes()
            .boxed()
            .max(Comparator.comparingDouble(i -> requests(i).shareOfLimit()))
            .orElseThrow();
  }

  private Optional<Double> stealPct() {
    return run()
        .observations()
        .filter(observed -> !observed.here().isEmpty())
        .map(Observations::machine)
        .map(MachineUse::stolenPct);
  }

  private IntStream indexes() {
    return IntStream.range(0, criteria.size());
  }

  private double share(int index) {
    return trial.lateness().get(index).share();
  }

  private TargetRequests requests(int index) {
    return TargetRequests.of(criteria.get(index).slo(), scenario, measured);
  }
}
