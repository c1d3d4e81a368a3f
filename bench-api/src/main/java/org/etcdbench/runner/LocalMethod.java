package org.etcdbench.runner;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.run.benchmark.PlannedRuns;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/**
 * How this machine would give local members equal CPUs, and the runs that follow from that.
 *
 * @param cpus what each member would get
 */
public record LocalMethod(MemberCpus cpus, PlannedRuns runs) {

  /**
   * Tries the CPU limits on a short-lived process, as a run does at its start, and removes them.
   *
   * @return empty if the plan does not leave the members' CPUs to the machine
   */
  public static Optional<LocalMethod> probe(Plan plan, Time time) throws InterruptedException {
    if (plan.machine().cpus() != CpuShare.Rule.EQUAL
        || plan.drivers().contains(DriverKind.LOOPBACK)) {
      return Optional.empty();
    }
    try (CpuLimits limits = CpuLimits.prepare(plan.cpuDemand(), time)) {
      PlannedRuns runs = PlannedRuns.of(plan, limits.memberCpus());
      boolean possible = !runs.oneCpu() || canPin(time);
      return Optional.of(
          new LocalMethod(limits.memberCpus(), possible ? runs : PlannedRuns.only(plan)));
    }
  }

  private static boolean canPin(Time time) throws InterruptedException {
    Optional<CpuLimits> oneCpu = CpuLimits.oneCpu(time);
    oneCpu.ifPresent(CpuLimits::close);
    return oneCpu.isPresent();
  }

  /** How much longer the runs take than by {@link Estimate#ofRuns}, which assumes a quota. */
  public Duration addedTime() {
    Plan plan = runs.plan();
    Duration extra = time(runs.oneCpuTests(), false);
    boolean inTurn =
        plan.cpuDemand().pairing() == Pairing.SIMULTANEOUS
            && cpus.method() != MemberCpus.Method.SIMULTANEOUS_QUOTA;
    return IntStream.rangeClosed(1, plan.repetitions())
        .mapToObj(repetition -> time(runs.tests(repetition), inTurn).plus(extra))
        .reduce(Duration.ZERO, Duration::plus)
        .minus(Estimate.ofRuns(plan));
  }

  private Duration time(List<Scenario> tests, boolean sizesInTurn) {
    int sizes = runs.plan().sizes().size();
    Function<Scenario, Duration> ofRun = Estimate.ofEachRun(runs.plan());
    return tests.stream()
        .map(test -> ofRun.apply(test).multipliedBy(sizesInTurn && test.saturates() ? sizes : 1))
        .reduce(Duration.ZERO, Duration::plus);
  }
}
