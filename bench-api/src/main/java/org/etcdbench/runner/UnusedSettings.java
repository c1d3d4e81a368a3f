package org.etcdbench.runner;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.SteadyLoads;
import org.etcdbench.core.scenario.setting.RunKind;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.StatedValue;
import org.etcdbench.core.scenario.setting.StatedValue.Origin;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;

/** Warns of each setting that the user gave and a run does not apply, or may misread. */
final class UnusedSettings {
  private final Plan plan;
  private final Set<RunKind> kinds;

  /** The tests, and the calls of their mixes. */
  private final List<Scenario> rows;

  /** Omits a text that the user did not write or choose, such as a built-in profile. */
  private final List<StatedValue> given;

  /**
   * Prepares the warnings of one job.
   *
   * @param translated whether the profile's text was generated from the flags of etcd's benchmark
   */
  UnusedSettings(RunProfile profile, boolean translated, Experiment experiment, Job job) {
    this.plan = job.plan();
    this.kinds = kinds(experiment, job);
    boolean steady = kinds.contains(RunKind.EVENTS) || kinds.contains(RunKind.OBSERVATION);
    this.rows =
        plan.scenarios().stream()
            .map(test -> steady ? SteadyLoads.firstPhase(test) : test)
            .flatMap(test -> Stream.concat(Stream.of(test), test.kinds().stream()))
            .distinct()
            .toList();
    boolean ownFile = experiment.resumed().isEmpty() && !translated && !profile.isBuiltIn();
    this.given =
        profile.statedValues().stream()
            .filter(
                value ->
                    value.origin() == Origin.OVERRIDE
                        ? !profile.impliedKeys().contains(value.name())
                        : ownFile)
            .toList();
  }

  private static Set<RunKind> kinds(Experiment experiment, Job job) {
    Plan plan = job.plan();
    Set<RunKind> kinds = EnumSet.noneOf(RunKind.class);
    kinds.addAll(experiment.kinds(plan));
    Stream<Scenario> saturating = plan.scenarios().stream().filter(Scenario::saturates);
    if (saturating.map(Scenario::members).distinct().count() < 2) {
      kinds.add(RunKind.NO_SIZE_COMPARISON);
    }
    kinds.addAll(
        switch (job.site().kind()) {
          case EXISTING -> Set.of(RunKind.EXISTING_CLUSTER);
          case SSH -> Set.of(RunKind.MANAGED_MEMBERS, RunKind.HOSTS);
          case LOCAL, DOCKER, NONE -> Set.of(RunKind.MANAGED_MEMBERS);
        });
    if (plan.scenarios().stream().anyMatch(Scenario::custom)) {
      kinds.add(RunKind.CUSTOM_CODE);
    }
    return kinds;
  }

  /** Returns the warnings. A setting that is not applied occurs in only one of them. */
  List<String> warnings() {
    SetMultimap<RunKind, String> ignored = LinkedHashMultimap.create();
    SetMultimap<String, StatedValue> unused = LinkedHashMultimap.create();
    for (StatedValue value : given) {
      Optional<RunKind> kind = kinds.stream().filter(one -> ignores(one, value)).findFirst();
      if (kind.isPresent()) {
        ignored.put(kind.get(), value.setting().partIgnoredBy(kind.get()).orElse(value.name()));
      } else if (isUnused(value)) {
        unused.put(value.name(), value);
      }
    }
    List<String> warnings = new ArrayList<>();
    ignored.asMap().forEach((kind, names) -> warnings.add(ignoredBy(kind, Words.list(names))));
    unused.asMap().forEach((name, values) -> warnings.add(unusedByTests(name, values)));
    warnings.addAll(DecimalSizes.warnings(given));
    warnings.addAll(
        OverriddenDelays.warnings(plan, given.stream().map(StatedValue::name).toList()));
    return warnings;
  }

  private boolean ignores(RunKind kind, StatedValue value) {
    Setting<?> setting = value.setting();
    if (setting.isAppliedBy(kind)) {
      return false;
    }
    if (setting.equals(Settings.RUNS)) {
      // see DisturbPlan.runs
      return kind != RunKind.EVENTS || value.origin() != Origin.OVERRIDE;
    }
    if (setting.equals(Settings.MEMBER_CPUS)) {
      // this value asks for nothing, and refusals advise it
      return Settings.MEMBER_CPUS.parse(value.text()) != CpuShare.Rule.SHARED;
    }
    // the planner has a more precise warning
    return !setting.equals(Settings.PAIRING) || plan.machine().pairing() != Pairing.SIDE_BY_SIDE;
  }

  private boolean isUnused(StatedValue value) {
    // the file's values may be meant for an operation that the user has left out
    boolean excused =
        value.origin() != Origin.OVERRIDE
            && (value.setting().equals(Settings.OPERATION) || choosesOperations());
    return !excused && !value.setting().isUsedByAny(rows, value.name(), value.text());
  }

  private boolean choosesOperations() {
    boolean byTargets =
        kinds.contains(RunKind.CAPACITY)
            && plan.source().objectives().stream().anyMatch(target -> target.only().isPresent());
    return byTargets || isOverridden(Settings.OPERATION);
  }

  private boolean isOverridden(Setting<?> setting) {
    return given.stream()
        .anyMatch(value -> value.setting().equals(setting) && value.origin() == Origin.OVERRIDE);
  }

  private String ignoredBy(RunKind kind, String names) {
    return switch (kind) {
      case CAPACITY ->
          "A capacity search ignores "
              + names
              + ", because it chooses its own trials"
              + connectionsOfSearch();
      case EVENTS ->
          "A run with events ignores "
              + names
              + ", because it sends one steady load until the events are over";
      case OBSERVATION ->
          "An observation ignores " + names + ", because it sends one steady load for a fixed time";
      case COMPARISON -> "A comparison of builds or settings ignores " + names;
      case TIME_LIMIT ->
          "A run with a time limit ignores " + names + ", because it makes as many runs as fit";
      case PRECISION -> "A run with a target precision ignores " + names;
      case NO_SIZE_COMPARISON ->
          "This run ignores "
              + names
              + ", because it does not compare the throughput of cluster sizes";
      case MANAGED_MEMBERS ->
          "A run on managed members ignores " + names + ", which only an existing cluster needs";
      case HOSTS -> "A run on hosts ignores " + names + ", because each member has a whole host";
      case EXISTING_CLUSTER ->
          "A run on an existing cluster ignores "
              + names
              + ", because it does not start the members";
      case CUSTOM_CODE -> "Tests of custom code ignore " + names;
    };
  }

  /** An override of the load also removes the profile's connections, which a search does use. */
  private String connectionsOfSearch() {
    if (isOverridden(Settings.CONNS)
        || !(isOverridden(Settings.RATE) || isOverridden(Settings.CLIENTS))) {
      return "";
    }
    int conns = rows.stream().mapToInt(test -> test.load().conns()).max().orElseThrow();
    return "; it uses " + Units.count(conns, "connection") + " unless you set conns";
  }

  private static String unusedByTests(String name, Collection<StatedValue> values) {
    String texts =
        values.stream().map(StatedValue::text).distinct().collect(Collectors.joining(","));
    return "No test uses "
        + (texts.isEmpty() ? name : name + "=" + texts)
        + values.iterator().next().setting().explanation().map(clause -> "; " + clause).orElse("");
  }
}
