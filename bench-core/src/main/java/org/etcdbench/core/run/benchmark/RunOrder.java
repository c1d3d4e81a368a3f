package org.etcdbench.core.run.benchmark;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * The order of a benchmark's runs. Repetitions follow each other, and within each of them tests,
 * sizes and drivers go forwards and backwards in turn (A B B A), so that a slow drift of the
 * machine affects all of them equally. Where CPU quotas keep clusters apart, all sizes of a
 * throughput test run at the same time instead.
 *
 * <p>With fresh members for each test, the order is row by row. If the tests of a repetition share
 * clusters, it is cluster by cluster, and the reversal also means that no test always inherits the
 * data of the others.
 */
final class RunOrder {

  /**
   * One run.
   *
   * @param run number of the repetition, from 1
   * @param unlimited whether its members are exempt from the provider's CPU share
   * @param oneCpu whether it is an extra run with all sizes on one CPU
   */
  record Entry(Scenario scenario, int run, boolean unlimited, boolean oneCpu) {

    /** Equal for runs that can use the same cluster. */
    ClusterKey cluster() {
      return new ClusterKey(run, scenario.members(), unlimited, oneCpu, scenario.stored());
    }

    boolean sharesClusterWith(Entry other) {
      return cluster().equals(other.cluster());
    }
  }

  /** Identifies a cluster that the tests of a repetition can share. */
  record ClusterKey(
      int run, int members, boolean unlimited, boolean oneCpu, Optional<Database> database) {}

  /** Runs that take place at the same time, each on its own cluster. */
  record Turn(List<Entry> entries) {

    /** The number of the repetition, from 1. */
    public int run() {
      return entries.get(0).run();
    }

    public boolean oneCpu() {
      return entries.get(0).oneCpu();
    }

    public Set<ClusterKey> clusters() {
      return entries.stream().map(Entry::cluster).collect(Collectors.toSet());
    }

    /** The run of this turn that can use the other run's cluster. */
    public Optional<Entry> onClusterOf(Entry other) {
      return entries.stream().filter(other::sharesClusterWith).findFirst();
    }
  }

  private final List<Scenario> scenarios;
  private final Optional<MemberCpus> cpus;
  private final boolean oneCpu;

  private RunOrder(List<Scenario> scenarios, Optional<MemberCpus> cpus, boolean oneCpu) {
    this.scenarios = scenarios;
    this.cpus = cpus.filter(given -> given.equalShare().isPresent());
    this.oneCpu = oneCpu;
  }

  /** The turns of one repetition, which is counted from 1. */
  static List<Turn> of(PlannedRuns repetitions, int run, Optional<MemberCpus> cpus) {
    boolean fresh = repetitions.plan().freshMembers() == FreshMembers.TEST;
    // the extra runs go first, because the generator is compiled meanwhile on another CPU
    return Stream.of(
            new RunOrder(repetitions.oneCpuTests(), cpus, true),
            new RunOrder(repetitions.tests(run), cpus, false))
        .flatMap(order -> (fresh ? order.byRow(run) : order.byCluster(run)).stream())
        .toList();
  }

  private List<Turn> byCluster(int run) {
    // limited members go first: they lose no CPU to a generator that is still being compiled
    Stream<Turn> turns = grouped(turns(run), Turn::clusters).flatMap(List::stream);
    return inDirection(
        turns.sorted(Comparator.comparing(turn -> turn.entries().get(0).unlimited())).toList(),
        run);
  }

  private List<Turn> byRow(int run) {
    return inDirection(
        grouped(turns(run), turn -> row(turn.entries().get(0).scenario()))
            .flatMap(List::stream)
            .toList(),
        run);
  }

  private List<Turn> turns(int run) {
    return grouped(scenarios, test -> simultaneous(test) ? List.of(row(test), test.driver()) : test)
        .map(
            tests ->
                new Turn(inDirection(tests, run).stream().map(test -> entry(test, run)).toList()))
        .toList();
  }

  private boolean simultaneous(Scenario test) {
    return oneCpu
        || cpus.filter(
                share ->
                    share.method() == MemberCpus.Method.SIMULTANEOUS_QUOTA && share.appliesTo(test))
            .isPresent();
  }

  private Entry entry(Scenario test, int run) {
    return new Entry(
        test, run, !oneCpu && cpus.filter(share -> !share.appliesTo(test)).isPresent(), oneCpu);
  }

  /** Groups in the order of their first elements. */
  private static <T> Stream<List<T>> grouped(List<T> all, Function<T, Object> key) {
    return all.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream();
  }

  private static <T> List<T> inDirection(List<T> forwards, int run) {
    return run % 2 == 0 ? Lists.reverse(forwards) : forwards;
  }

  /** Returns the keys that identify a row: all except cluster size and driver. */
  private static List<String> row(Scenario scenario) {
    List<String> row = new ArrayList<>();
    for (ScenarioKey key : ScenarioKey.values()) {
      if (key != ScenarioKey.MEMBERS && key != ScenarioKey.DRIVER) {
        row.add(PerMemberServers.atAnySize(key, scenario).orElse(""));
      }
    }
    return row;
  }
}
