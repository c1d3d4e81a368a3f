package org.etcdbench.core.run.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult.Kind;
import org.etcdbench.core.run.steady.SteadyGate;
import org.etcdbench.core.run.steady.SteadyState;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;

/**
 * Generates a run's iterations. An adaptive warm-up adds one iteration per steadiness check, so
 * their number is not known in advance.
 */
final class IterationSequence {

  /** An iteration to run. */
  record Step(Kind kind, int index, IterationLength length) {}

  private final Scenario scenario;
  private final Optional<SteadyState> steady;
  private final List<LoopResult> warmups = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();
  private Duration warmed = Duration.ZERO;
  private boolean settled;
  private Kind kind = Kind.WARMUP;
  private int done;

  IterationSequence(Scenario scenario) {
    this.scenario = scenario;
    this.steady = rule(scenario);
  }

  /** Returns the steady-state rule; empty if the warm-up has a fixed length. */
  static Optional<SteadyState> rule(Scenario scenario) {
    return scenario.warmup().length() instanceof IterationLength.Steady gate
        ? Optional.of(
            new SteadyState(new SteadyGate(gate.window(), SteadyGate.DEFAULT.tolerance())))
        : Optional.empty();
  }

  /** Leaves out a warm-up that the lead-in of a timed measurement already covers. */
  void skipWarmupOfAtMost(Duration leadIn) {
    if (scenario.measurement().length() instanceof IterationLength.Time
        && scenario.warmup().length() instanceof IterationLength.Time time
        && time.duration().multipliedBy(scenario.warmup().count()).compareTo(leadIn) <= 0) {
      kind = Kind.MEASUREMENT;
    }
  }

  /** Returns the next iteration; empty after the last. */
  Optional<Step> next() {
    if (kind == Kind.WARMUP && !hasMoreWarmups()) {
      kind = Kind.MEASUREMENT;
      done = 0;
    }
    if (kind == Kind.MEASUREMENT && done == scenario.measurement().count()) {
      return Optional.empty();
    }
    IterationLength length =
        kind == Kind.MEASUREMENT ? scenario.measurement().length() : warmupLength();
    return Optional.of(new Step(kind, done + 1, length));
  }

  private IterationLength warmupLength() {
    return steady.isPresent()
        ? new IterationLength.Time(SteadyGate.CHECK_INTERVAL)
        : scenario.warmup().length();
  }

  private boolean hasMoreWarmups() {
    return steady.isPresent() ? !settled : done < scenario.warmup().count();
  }

  /** Records a finished iteration. */
  void done(Step step, LoopResult result) {
    done = step.index();
    if (step.kind() == Kind.WARMUP && steady.isPresent()) {
      warmups.add(result);
      warmed = warmed.plusNanos(result.clockNs());
      checkSteady(steady.get());
    }
  }

  private void checkSteady(SteadyState rule) {
    var asked = rule.settled(PerSecondSeries.of(warmups));
    Duration limit = ((IterationLength.Steady) scenario.warmup().length()).limit();
    settled = asked.passed();
    if (!settled && warmed.compareTo(limit) >= 0) {
      settled = true;
      findings.add(
          new Finding(
              Finding.Code.NOT_STEADY,
              "not steady after " + Durations.format(limit) + " of warm-up: " + asked.evidence()));
    }
  }

  /** Discards the warm-up history, which does not apply to a new leader. */
  void leaderChanged() {
    warmups.clear();
  }

  List<Finding> findings() {
    return List.copyOf(findings);
  }
}
