package org.etcdbench.report.summary;

import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.report.compare.Bottlenecks;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.util.Results;

/** Finds the rows of a comparison that a CPU quota or shared CPUs affected. */
final class MachineEffects {

  private final List<BenchResult> results;
  private final Comparison comparison;

  /** Whether each result is imported, which takes a pass over its rows. */
  private final List<Boolean> imported;

  /** Each row of a group asks for them. Keyed by identity, because a hash would cover all runs. */
  private final IdentityHashMap<Comparison.Group, EnumSet<Mark>> marksByGroup =
      new IdentityHashMap<>();

  MachineEffects(List<BenchResult> results, Comparison comparison) {
    this.results = List.copyOf(results);
    this.comparison = comparison;
    this.imported = results.stream().map(BenchResult::imported).toList();
  }

  boolean comparesSizes() {
    return comparison.values().size() > 1
        && comparison.key().ofScenario().filter(ScenarioKey.MEMBERS::equals).isPresent();
  }

  static boolean throttled(Comparison.Row row) {
    return row.result().throttled() || row.separateQuota();
  }

  /** The marks of a key figure, which a quota in other rows of its group does not affect. */
  Set<Mark> marks(KeyFigure.Source figure) {
    Set<Mark> marks = marks(figure.group());
    if (!throttled(figure.row())
        && Stream.ofNullable(figure.base()).noneMatch(MachineEffects::throttled)) {
      marks.remove(Mark.THROTTLED);
    }
    return marks;
  }

  Set<Mark> marks(Comparison.Group group) {
    return marksByGroup.computeIfAbsent(group, this::findMarks).clone();
  }

  private EnumSet<Mark> findMarks(Comparison.Group group) {
    EnumSet<Mark> marks = EnumSet.noneOf(Mark.class);
    if (group.rows().stream().anyMatch(MachineEffects::throttled)) {
      marks.add(Mark.THROTTLED);
    }
    if (comparesSizes()
        && group.rows().size() > 1
        && group.rows().stream().anyMatch(this::queuesForCpus)) {
      marks.add(Mark.SHARED_CPUS);
    }
    return marks;
  }

  /**
   * Whether a change in this group mostly shows that members queue for the same CPUs. A simulated
   * slow disk or distance is the subject of its experiment, so such a change is still reported.
   */
  boolean showsContention(Comparison.Group group) {
    return marks(group).contains(Mark.SHARED_CPUS)
        && group.rows().stream()
            .map(this::environment)
            .allMatch(setup -> setup.whatIf() == null && setup.peerDelay() == null);
  }

  /** Whether a light load of writes waited for slow members, so that CPUs mattered little. */
  boolean showsSlowMembers(Comparison.Row row) {
    Scenario test = row.result().scenario();
    return test.writes()
        && !test.saturates()
        && !hasIdenticalMembers(row)
        && OtherLimits.bySlowMembers(row.result());
  }

  /** The known bottlenecks of a row, the main one first. */
  List<Cause.Kind> bottlenecks(Comparison.Row row) {
    return row.result().foundCause().stream()
        .flatMap(cause -> Stream.concat(Stream.of(cause.kind()), cause.also().stream()))
        .filter(kind -> kind != Cause.Kind.UNKNOWN)
        .map(
            kind ->
                kind == Cause.Kind.SLOW_DISKS && hasIdenticalMembers(row)
                    ? Cause.Kind.WAL_FSYNC
                    : kind)
        .distinct()
        .toList();
  }

  private boolean hasIdenticalMembers(Comparison.Row row) {
    return isLocal(row) && IdenticalMembers.in(results.get(row.source()));
  }

  /** Such as {@code 0.12 CPU per member}; empty unless etcd-bench set a quota for all rows. */
  String quota(Comparison.Group group) {
    if (!group.rows().stream().allMatch(this::hadShare)) {
      return "";
    }
    String cpus =
        group.rows().stream()
            .flatMap(row -> environment(row).sharesOfMembers().stream())
            .filter(MemberCpus::throttles)
            .map(MemberCpus::label)
            .distinct()
            .collect(Collectors.joining(" or "));
    return cpus.isEmpty() ? "" : cpus + " CPU per member";
  }

  /** Whether the row's members had a CPU share that does not depend on the cluster size. */
  boolean hadShare(Comparison.Row row) {
    return environment(row)
        .sharesOfMembers()
        .filter(cpus -> !cpus.sideBySide() && cpus.appliesTo(row.result().scenario()))
        .isPresent();
  }

  /** Whether the row's members had a CPU share, and it or their own serial work was the limit. */
  boolean limitedByOwnResources(Comparison.Row row) {
    return hadShare(row)
        && MemberResources.ownWereTheLimit(
            row.result(),
            environment(row).sharesOfMembers().flatMap(MemberCpus::equalShare).orElseThrow());
  }

  /** Whether a ratio of throughputs says what to expect on separate machines. */
  boolean holdsElsewhere(KeyFigure.Source figure) {
    return figure.modeled()
        || Stream.concat(Stream.ofNullable(figure.base()), Stream.of(figure.row()))
            .allMatch(this::limitedByOwnResources);
  }

  /** Whether the row's members ran on hosts or were made unequal, which CPU time does not show. */
  boolean isPlaced(Comparison.Row row) {
    return environment(row).hosts() != null || environment(row).whatIf() != null;
  }

  /** Whether etcd-bench started the row's members on its own machine. */
  boolean isLocal(Comparison.Row row) {
    return !imported.get(row.source()) && Results.isLocal(results.get(row.source()));
  }

  /** Whether a delay between the row's members was simulated. */
  boolean isDelayed(Comparison.Row row) {
    return environment(row).peerDelay() != null;
  }

  /** Whether a quota that etcd-bench set determined the throughput of any row. */
  boolean limitedByOwnQuota() {
    return ComparedRows.of(comparison)
        .anyMatch(row -> hadShare(row) && Bottlenecks.byQuota(row.result()));
  }

  /** Whether members were meant to get equal shares, but the machine could not limit them. */
  boolean limitsUnavailable(Comparison.Row row) {
    return environment(row).sharesOfMembers().filter(MemberCpus::unavailable).isPresent();
  }

  private boolean queuesForCpus(Comparison.Row row) {
    Environment environment = environment(row);
    Scenario test = row.result().scenario();
    if (environment.hosts() != null) {
      return involvesSeveralMembers(test)
          && row.result().runs().stream()
              .map(RunResult::placement)
              .anyMatch(environment.hosts()::crowded);
    }
    double cpus = Objects.requireNonNullElse(environment.cpuLimit(), (double) environment.cpus());
    return !environment.existingCluster()
        && !imported.get(row.source())
        && !hadShare(row)
        && involvesSeveralMembers(test)
        && cpus < test.members();
  }

  /**
   * A member answers a serializable read alone, but a throughput test may keep all of them busy.
   */
  private static boolean involvesSeveralMembers(Scenario test) {
    boolean local =
        test.kinds().stream().allMatch(kind -> kind.consistency() == Consistency.SERIALIZABLE);
    boolean spread = test.target().equals(Target.ALL) || test.target().equals(Target.FOLLOWERS);
    return !local || (spread && test.saturates());
  }

  /** Whether etcd-bench turned off the syncs of the members in a row's extra runs on one CPU. */
  boolean extraRunsWithoutSyncs(Comparison.Row row) {
    return Boolean.TRUE.equals(environment(row).extraRunsWithoutSyncs());
  }

  private Environment environment(Comparison.Row row) {
    return results.get(row.source()).environment();
  }
}
