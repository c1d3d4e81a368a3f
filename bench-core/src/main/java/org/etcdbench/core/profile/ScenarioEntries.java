package org.etcdbench.core.profile;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.setting.Settings;

/** Merges each {@code scenarios} entry with the top level and expands it into scenarios. */
final class ScenarioEntries {
  /** More scenarios would run for weeks, and indicate a mistake in a list. */
  static final int MAX = 10_000;

  private final List<Entry> entries = new ArrayList<>();
  private final MemberNames names;
  private final Problems problems;

  private record Entry(Layer layer, SourceLocation place) {}

  private ScenarioEntries(MemberNames names, Problems problems) {
    this.names = names;
    this.problems = problems;
  }

  static ScenarioEntries read(
      Section top, MemberNames names, Duration shortestLease, Problems problems) {
    ScenarioEntries rows = new ScenarioEntries(names, problems);
    Layer base = Layer.read(top);
    for (Node item : items(top, problems)) {
      if (item instanceof MapNode map) {
        rows.entry(Section.of(map, Keys.SCENARIO, problems), base);
      } else {
        problems.add(item.place(), "a scenario must be a map, got: " + item.kind());
      }
    }
    rows.checkUse(base.load());
    rows.checkLeases(shortestLease);
    return rows;
  }

  /**
   * Rejects a top-level arrival that no scenario would use. A capacity search applies {@code
   * max-in-flight} to closed loads too, so that is only a warning in other runs.
   */
  private void checkUse(LoadLayer base) {
    boolean open = entries.stream().anyMatch(entry -> entry.layer().load().open());
    if (entries.isEmpty() || open || base.open()) {
      return;
    }
    for (Axis.Located<Arrival> unused : base.arrival().values()) {
      problems.add(
          unused.place(),
          ConflictChecker.requiresOpenLoad(Settings.ARRIVAL) + ", and this profile has none");
    }
  }

  private static List<Node> items(Section top, Problems problems) {
    Optional<Node> node = top.node(Settings.SCENARIOS);
    if (node.isEmpty()) {
      problems.add(top.place(), "scenarios is missing; add a list with at least one scenario");
      return List.of();
    }
    if (node.get() instanceof ListNode list && !list.items().isEmpty()) {
      return list.items();
    }
    String got = node.get() instanceof ListNode ? "an empty list" : node.get().kind();
    problems.add(node.get().place(), "scenarios must be a non-empty list of maps, got: " + got);
    return List.of();
  }

  private void entry(Section section, Layer base) {
    Layer own = Layer.read(section);
    Layer layer = own.over(base);
    ConflictChecker.find(layer, own, section.place(), names, problems);
    if (Expansion.size(layer) > MAX) {
      problems.add(
          section.place(), "the lists expand to more than " + MAX + " scenarios; shorten them");
    }
    entries.add(new Entry(layer, section.place()));
  }

  /**
   * Returns the distinct scenarios in file order. The profile must be valid.
   *
   * @param overridden whether overrides may have turned different tests into the same one
   */
  List<Scenario> scenarios(long seed, boolean overridden) {
    Map<String, Scenario> byId = new LinkedHashMap<>();
    Set<String> parts = new HashSet<>();
    Set<List<Optional<String>>> rounded = new HashSet<>();
    for (Entry entry : entries) {
      for (Scenario scenario : expand(entry, seed)) {
        Scenario earlier = byId.putIfAbsent(scenario.id(), scenario);
        if (earlier != null && !earlier.equals(scenario)) {
          Optional<Scenario> merged = longer(earlier, scenario).filter(test -> overridden);
          merged.ifPresentOrElse(
              test -> byId.put(test.id(), test),
              () -> problems.add(entry.place(), duplicateIdMessage(scenario)));
        } else if (earlier == null) {
          if (PerMemberServers.determine(ScenarioKey.CONNS, scenario)
              && !rounded.add(withoutConns(scenario))) {
            problems.add(
                entry.place(),
                PerMemberServers.SETTING
                    + " adapts conns to each cluster size, so tests cannot differ only in conns; set one value");
          }
          scenario.parts().stream()
              .filter(part -> !parts.add(part.id()))
              .findFirst()
              .ifPresent(
                  part ->
                      problems.add(
                          entry.place(),
                          part.id()
                              + " would identify two different result rows; use a unique mix-name for each mix, and different keys or a different rate for each call"));
        }
      }
    }
    return List.copyOf(byId.values());
  }

  private static List<Optional<String>> withoutConns(Scenario test) {
    return Stream.of(ScenarioKey.values())
        .filter(key -> key != ScenarioKey.CONNS)
        .map(key -> key.of(test))
        .toList();
  }

  /** Returns the scenario with the longer measurement, if that is their only difference. */
  private static Optional<Scenario> longer(Scenario one, Scenario other) {
    if (one.measurement().length() instanceof IterationLength.Time oneTime
        && other.measurement().length() instanceof IterationLength.Time otherTime
        && one.measurement().count() == other.measurement().count()
        && one.with(one.load(), one.warmup(), other.measurement()).equals(other)) {
      return Optional.of(oneTime.duration().compareTo(otherTime.duration()) < 0 ? other : one);
    }
    return Optional.empty();
  }

  /** Expands an entry, reporting problems that appear only in complete scenarios. */
  private List<Scenario> expand(Entry entry, long seed) {
    try {
      List<Scenario> scenarios = Expansion.of(entry.layer(), seed, names.learners());
      scenarios.stream()
          .flatMap(
              scenario ->
                  Stream.of(
                      WatchLayer.settingsError(scenario),
                      StmLayer.settingsError(scenario),
                      CompactionLayer.settingsError(scenario)))
          .flatMap(Optional::stream)
          .findFirst()
          .ifPresent(settingsError -> problems.add(entry.place(), settingsError));
      return scenarios;
    } catch (IllegalArgumentException e) {
      problems.add(entry.place(), String.valueOf(e.getMessage()));
      return List.of();
    }
  }

  /** Rejects TTLs that etcd would silently raise to its minimum. */
  private void checkLeases(Duration shortest) {
    for (Entry entry : entries) {
      for (Operation operation : entry.layer().get(Settings.OPERATION).plain()) {
        if (operation.hasLeases()) {
          entry
              .layer()
              .get(Settings.TTL)
              .orDefault(Settings.TTL.defaultFor(operation))
              .values()
              .stream()
              .filter(ttl -> ttl.value().compareTo(shortest) < 0)
              .findFirst()
              .ifPresent(
                  ttl ->
                      problems.add(
                          ttl.place().equals(SourceLocation.DEFAULT) ? entry.place() : ttl.place(),
                          tooShort(ttl.value(), shortest)));
        }
      }
    }
  }

  private static String tooShort(Duration ttl, Duration shortest) {
    return "ttl must be >= "
        + Durations.format(shortest)
        + " because etcd's minimum lease TTL is 1.5 times the election timeout, got: "
        + Durations.format(ttl);
  }

  private static String duplicateIdMessage(Scenario scenario) {
    return scenario.id()
        + " occurs twice and differs only in key-order, warmup, measurement, timeout, max-in-flight, prev-kv or"
        + " the shape of its phases,"
        + " which are not part of the scenario ID; move the two scenarios into separate profiles";
  }
}
