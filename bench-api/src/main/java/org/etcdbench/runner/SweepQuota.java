package org.etcdbench.runner;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.QuotaBoundary;
import org.etcdbench.report.util.Groups;

/** Warns before a sweep over clients in which {@code member-cpus: equal} limits only some tests. */
public final class SweepQuota {
  private SweepQuota() {}

  /** The warning for members that got these CPUs; empty if one limit applies to the whole sweep. */
  public static Optional<String> of(Plan plan, MemberCpus cpus) {
    return firstLimited(plan)
        .filter(any -> cpus.throughputTestsOnly())
        .map(
            clients ->
                "Only tests with "
                    + clients
                    + " or more clients get the quota of "
                    + cpus.label()
                    + " CPU per member, so they cannot be compared with the others. "
                    + QuotaBoundary.REMEDY);
  }

  /** The warning before it is known how this machine limits members. */
  public static Optional<String> possible(Plan plan) {
    return firstLimited(plan)
        .filter(any -> plan.machine().cpus() == CpuShare.Rule.EQUAL)
        .map(
            clients ->
                "If members get a CPU quota, as with root on a small machine, only tests with "
                    + clients
                    + " or more clients get it, and cannot be compared with the others. "
                    + QuotaBoundary.REMEDY);
  }

  /** The fewest clients of a throughput test that continues a sweep of lighter loads. */
  private static Optional<Integer> firstLimited(Plan plan) {
    List<Scenario> closed =
        plan.scenarios().stream().filter(test -> test.clients().isPresent()).toList();
    return Groups.by(closed, SweepQuota::withoutLoad).values().stream()
        .filter(tests -> isSweep(tests) && !tests.stream().allMatch(Scenario::saturates))
        .flatMap(List::stream)
        .filter(Scenario::saturates)
        .map(test -> test.clients().orElseThrow())
        .min(Comparator.naturalOrder());
  }

  /**
   * The usual pair of loads, such as 1/1 and 100/100, is one test of latency and one of throughput.
   */
  private static boolean isSweep(List<Scenario> tests) {
    return tests.size() > 2
        || tests.stream().noneMatch(test -> test.clients().orElseThrow() == 1)
        || tests.stream().map(test -> test.load().conns()).distinct().count() == 1;
  }

  private static List<Optional<String>> withoutLoad(Scenario test) {
    return Stream.of(ScenarioKey.values())
        .filter(key -> key != ScenarioKey.CLIENTS && key != ScenarioKey.CONNS)
        .map(key -> key.of(test))
        .toList();
  }
}
