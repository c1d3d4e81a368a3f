package org.etcdbench.core.run.internal.order;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.WhatIf;

/**
 * The tests of each repetition. Where members cannot be limited, or a quota would be too imprecise
 * for a few short runs or for custom code, each repetition starts with extra runs of the throughput
 * tests, with all sizes on one CPU at the same time. The tests themselves keep their conditions, so
 * that they stay comparable with stored results.
 *
 * @param oneCpu whether there are such extra runs
 */
public record PlannedRuns(Plan plan, boolean oneCpu) {
  /** Each member then has about the smallest share that a quota would give it. */
  private static final int MAX_MEMBERS_ON_ONE_CPU = 25;

  /** Spans one or two of the leader's garbage collections, which cause much of the variation. */
  private static final Duration WRITE_TIME = Duration.ofMillis(2500);

  /** Reads are several times faster than writes, so less time gives as many requests. */
  private static final Duration READ_TIME = Duration.ofMillis(1500);

  /** The clusters for extra runs on one CPU; empty if the plan needs none, or cannot have them. */
  public static Optional<ClusterProvider> oneCpuClusters(Plan plan, Session session) {
    CpuDemand demand = plan.cpuDemand();
    // a quota leaves enough CPU for the built-in drivers, but a user's client may need far more
    boolean imprecise =
        plan.sizeRuns() != null
            || plan.scenarios().stream().anyMatch(test -> test.custom() && test.saturates());
    // CPU time does not show the effect of a simulated disk or network
    boolean useful =
        session
                .clusters()
                .memberCpus()
                .filter(cpus -> cpus.unavailable() || (cpus.throughputTestsOnly() && imprecise))
                .isPresent()
            && demand.saturates()
            && demand.pairing() == Pairing.SIMULTANEOUS
            && demand.total() <= MAX_MEMBERS_ON_ONE_CPU
            && plan.machine().whatIf().equals(WhatIf.NONE)
            && plan.machine().peerDelay().none()
            && plan.observe().metrics()
            && session.crew().isEmpty();
    try {
      return useful ? session.clusters().onOneCpu() : Optional.empty();
    } catch (InterruptedException e) {
      // the first run ends the benchmark
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** The tests of a repetition, without the extra runs. */
  public List<Scenario> tests(int repetition) {
    return oneCpu && plan.isOnlyForHeadline(repetition) ? List.of() : plan.scenariosOf(repetition);
  }

  /** The extra runs of every repetition; empty without {@link #oneCpu}. */
  public List<Scenario> oneCpuTests() {
    return plan.scenarios().stream()
        .filter(test -> oneCpu && test.saturates())
        .map(PlannedRuns::shortened)
        .toList();
  }

  /** The number of runs in the repetitions after {@code before}, up to {@code last}. */
  public int runs(int before, int last) {
    int extra = oneCpuTests().size();
    return IntStream.rangeClosed(before + 1, last).map(run -> tests(run).size() + extra).sum();
  }

  /** All sizes start equally cold, so the time of a warm-up is better spent measuring. */
  private static Scenario shortened(Scenario test) {
    IterationLength length =
        new IterationLength.Time(
            Comparators.min(
                time(test.warmup()).plus(time(test.measurement())),
                test.mayWrite() ? WRITE_TIME : READ_TIME));
    return test.with(test.load(), new Iterations(0, length), new Iterations(1, length));
  }

  private static Duration time(Iterations iterations) {
    return iterations.length() instanceof IterationLength.Time each
        ? each.duration().multipliedBy(iterations.count())
        : Duration.ZERO;
  }
}
