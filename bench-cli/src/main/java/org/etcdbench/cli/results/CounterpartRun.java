package org.etcdbench.cli.results;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.report.compare.ClosestTests;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.ReliableResult;
import org.etcdbench.report.summary.TestChange;

/** The command that measures an imported change again, with a built-in profile. */
final class CounterpartRun {
  /** Stands for a number of clients that the imported result does not state. */
  static final String UNKNOWN_CLIENTS = "N";

  /** Any number will do to check a command in which the user has yet to fill one in. */
  private static final String SOME_CLIENTS = "100";

  private static final String SLOW_MEMBERS = "slow-members";

  private final String profile;
  private final ScenarioResult row;
  private final int from;
  private final int to;
  private final List<Scenario> builtIn;

  private CounterpartRun(String profile, TestChange change) {
    this.profile = profile;
    this.row = change.row();
    this.from = Math.min(change.base().scenario().members(), row.scenario().members());
    this.to = Math.max(change.base().scenario().members(), row.scenario().members());
    this.builtIn =
        tests(List.of()).stream()
            .filter(test -> test.operation() == row.scenario().operation())
            .toList();
  }

  /**
   * The arguments of {@code run}; empty if the profile cannot measure the test.
   *
   * @param undecided whether an earlier measurement had too few runs
   */
  static Optional<String> withEqualMembers(TestChange change, boolean undecided) {
    // quick gives light loads two runs, which cannot decide anything
    boolean heavy = change.row().clients().isPresent() && change.row().scenario().saturates();
    // a percentile does not follow from throughput, and the pauses of a quota would dominate it
    boolean percentile =
        !Set.of(Metrics.QPS, Metrics.LATENCY_MEAN).contains(change.change().metric());
    String options =
        (percentile ? " -p member-cpus=shared" : "")
            + (undecided || percentile || !heavy ? " --runs " + ReliableResult.MIN_RUNS : "");
    return new CounterpartRun("quick", change).arguments().map(text -> text + options);
  }

  /** Like {@link #withEqualMembers}, with slow disks on the added members. */
  static Optional<String> withSlowMembers(TestChange change) {
    return new CounterpartRun(SLOW_MEMBERS, change).arguments();
  }

  /** Whether the command has a placeholder for the number of clients. */
  static boolean lacksClients(ScenarioResult row) {
    return row.clients().isEmpty() && row.key(ScenarioKey.RATE).isEmpty();
  }

  private Optional<String> arguments() {
    if (builtIn.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> clients = row.key(ScenarioKey.CLIENTS);
    if (!hasCounterpart(
        overrides(clients.or(() -> row.key(ScenarioKey.CONNS)).orElse(SOME_CLIENTS)))) {
      return Optional.empty();
    }
    return Optional.of(
        Stream.concat(Stream.of(profile), overrides(clients.orElse(UNKNOWN_CLIENTS)).stream())
            .collect(Collectors.joining(" -p ")));
  }

  private boolean hasCounterpart(List<String> overrides) {
    return ClosestTests.planned(tests(overrides)).to(row).only().isPresent();
  }

  /** The settings that the profile needs for a counterpart of the imported test. */
  private List<String> overrides(String clients) {
    List<String> settings = new ArrayList<>();
    boolean otherSizes =
        !builtIn.stream()
            .map(Scenario::members)
            .collect(Collectors.toSet())
            .equals(Set.of(from, to));
    if (otherSizes) {
      settings.add("members=" + from + "," + to);
    }
    boolean otherLoad =
        row.clients().isEmpty() || matching(ScenarioKey.CONNS, ScenarioKey.CLIENTS).isEmpty();
    List<Scenario> withLoad =
        otherLoad ? builtIn : matching(ScenarioKey.CONNS, ScenarioKey.CLIENTS);
    if (withLoad.stream()
            .filter(test -> agrees(test, ScenarioKey.TARGET))
            .map(Scenario::target)
            .distinct()
            .count()
        != 1) {
      // etcd's benchmark spreads its connections over all endpoints unless told otherwise
      settings.add("target=" + row.key(ScenarioKey.TARGET).orElse("all"));
    }
    if (row.key(ScenarioKey.RATE).isPresent()) {
      Stream.of(ScenarioKey.RATE, ScenarioKey.CONNS)
          .forEach(key -> row.key(key).ifPresent(value -> settings.add(key.label() + "=" + value)));
    } else if (otherLoad) {
      settings.add("load=" + row.key(ScenarioKey.CONNS).orElse(clients) + "/" + clients);
    }
    List<ScenarioKey> sizes =
        new ArrayList<>(List.of(ScenarioKey.KEY_SIZE, ScenarioKey.VALUE_SIZE));
    if (!row.scenario().writes()) {
      sizes.add(ScenarioKey.KEY_SPACE);
    }
    sizes.stream()
        .filter(key -> matching(key).isEmpty())
        .forEach(
            key -> settings.add(key.label().replace('_', '-') + "=" + row.key(key).orElseThrow()));
    if (otherSizes && profile.equals(SLOW_MEMBERS)) {
      // the profile's delays, moved to the added members
      settings.add("sync-delay=2ms,m" + (from + 1) + (to > from + 1 ? "-m" + to : "") + "=28ms");
    }
    return settings;
  }

  /** The profile's tests that have the imported test's known values of these keys. */
  private List<Scenario> matching(ScenarioKey... keys) {
    return builtIn.stream()
        .filter(test -> Stream.of(keys).allMatch(key -> agrees(test, key)))
        .toList();
  }

  private boolean agrees(Scenario test, ScenarioKey key) {
    return row.key(key).isEmpty() || row.key(key).equals(key.of(test));
  }

  /** Empty if the profile refuses the settings, such as more members than it can start. */
  private List<Scenario> tests(List<String> overrides) {
    try {
      String text = BuiltInProfiles.text(profile).orElseThrow();
      return Profiles.parse(
              profile,
              text,
              overrides.stream().map(ProfileOverride::parse).toList(),
              MemberNames.ours())
          .scenarios();
    } catch (ProfileException e) {
      return List.of();
    }
  }
}
