package org.etcdbench.core.run.benchmark;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.WhatIf;

/**
 * The tests of each repetition. In a profile with {@code size-runs}, and where members cannot be
 * limited or a quota leaves too little CPU for custom code, each repetition starts with extra runs
 * of the throughput tests, with all sizes on one CPU at the same time. The tests themselves keep
 * their conditions, so that they stay comparable with stored results.
 */
public record PlannedRuns(Plan plan, ExtraRuns extra) {

  /** Whether there are extra runs on one CPU, and what they leave of the measured runs. */
  public enum ExtraRuns {
    NONE,
    /** The repetitions that serve only the headline have no other runs. */
    REPLACING,
    /** Every repetition also has all of its measured runs. */
    ADDITIONAL;

    /** Throughput on dedicated cores is a result of its own, so it keeps its number of runs. */
    public static ExtraRuns beside(MemberCpus cpus) {
      return cpus.method() == MemberCpus.Method.DEDICATED ? ADDITIONAL : REPLACING;
    }
  }

  /** Each member then has about the smallest share that a quota would give it. */
  private static final int MAX_MEMBERS_ON_ONE_CPU = 25;

  /** Spans one or two of the leader's garbage collections, which cause much of the variation. */
  private static final Duration WRITE_TIME = Duration.ofMillis(2500);

  /** Reads are several times faster than writes, so less time gives as many requests. */
  private static final Duration READ_TIME = Duration.ofMillis(1500);

  /** The runs of a plan without extra runs. */
  public static PlannedRuns only(Plan plan) {
    return new PlannedRuns(plan, ExtraRuns.NONE);
  }

  /** The runs of a plan whose members get these CPUs, and can all be pinned to one. */
  public static PlannedRuns of(Plan plan, MemberCpus cpus) {
    CpuDemand demand = plan.cpuDemand();
    // CPU time does not show the effect of a simulated disk or network
    boolean possible =
        demand.saturates()
            && demand.pairing() == Pairing.SIMULTANEOUS
            && demand.total() <= MAX_MEMBERS_ON_ONE_CPU
            && plan.machine().whatIf().equals(WhatIf.NONE)
            && plan.machine().peerDelay().none()
            && plan.observe().metrics();
    return possible && needsEstimate(plan, cpus)
        ? new PlannedRuns(plan, ExtraRuns.beside(cpus))
        : only(plan);
  }

  private static boolean needsEstimate(Plan plan, MemberCpus cpus) {
    // a few short runs rarely give an answer under a quota, and dedicated cores share a disk
    boolean fewRuns = plan.sizeRuns() != null && plan.machine().cpus() == CpuShare.Rule.EQUAL;
    // a quota leaves enough CPU for the built-in drivers, but a user's client may need far more
    boolean customCode =
        plan.scenarios().stream().anyMatch(test -> test.custom() && test.saturates());
    return cpus.unavailable()
        || (fewRuns && cpus.equalShare().isPresent())
        || (customCode && cpus.throughputTestsOnly());
  }

  /** The runs of a plan in a session that has these {@link #oneCpuClusters}. */
  public static PlannedRuns of(Plan plan, Session session, Optional<ClusterProvider> oneCpu) {
    return oneCpu.isPresent()
        ? of(plan, session.clusters().memberCpus().orElseThrow())
        : only(plan);
  }

  /** The clusters for extra runs on one CPU; empty if the plan needs none, or cannot have them. */
  public static Optional<ClusterProvider> oneCpuClusters(Plan plan, Session session) {
    boolean useful =
        session.clusters().memberCpus().filter(cpus -> of(plan, cpus).oneCpu()).isPresent()
            && session.crew().isEmpty();
    try {
      return useful ? session.clusters().onOneCpu() : Optional.empty();
    } catch (InterruptedException e) {
      // the first run ends the benchmark
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Whether there are extra runs on one CPU. */
  public boolean oneCpu() {
    return extra != ExtraRuns.NONE;
  }

  /** The tests of a repetition, without the extra runs. */
  public List<Scenario> tests(int repetition) {
    return extra == ExtraRuns.REPLACING && plan.isOnlyForHeadline(repetition)
        ? List.of()
        : plan.scenariosOf(repetition);
  }

  /** The extra runs of every repetition; empty without {@link #oneCpu}. */
  public List<Scenario> oneCpuTests() {
    return plan.scenarios().stream()
        .filter(test -> oneCpu() && test.saturates())
        .map(PlannedRuns::shortened)
        .toList();
  }

  /** The number of runs in the repetitions after {@code before}, up to {@code last}. */
  public int runs(int before, int last) {
    int onOneCpu = oneCpuTests().size();
    return IntStream.rangeClosed(before + 1, last).map(run -> tests(run).size() + onOneCpu).sum();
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
