package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.util.Groups;

/**
 * Builds short, unique scenario labels, such as {@code range linearizable all 100/100}. Operation,
 * consistency, target and load always appear; other keys appear only if they vary.
 */
public final class RowLabels {
  private static final List<ScenarioKey> ALWAYS =
      List.of(ScenarioKey.OPERATION, ScenarioKey.CONSISTENCY, ScenarioKey.TARGET);
  private static final List<ScenarioKey> LOAD =
      List.of(ScenarioKey.CONNS, ScenarioKey.CLIENTS, ScenarioKey.RATE, ScenarioKey.ARRIVAL);
  private static final List<ScenarioKey> CONNS_AND_CLIENTS =
      List.of(ScenarioKey.CONNS, ScenarioKey.CLIENTS);
  private static final List<ScenarioKey> CONNS_AND_RATE =
      List.of(ScenarioKey.CONNS, ScenarioKey.RATE);
  private static final List<ScenarioKey> IF_VARYING =
      List.of(
          ScenarioKey.MEMBERS,
          ScenarioKey.KEY_SIZE,
          ScenarioKey.VALUE_SIZE,
          ScenarioKey.KEY_SPACE,
          ScenarioKey.DRIVER,
          ScenarioKey.LIMIT,
          ScenarioKey.KEY_SET,
          ScenarioKey.MIX,
          ScenarioKey.TTL,
          ScenarioKey.WATCHERS,
          ScenarioKey.WATCHER,
          ScenarioKey.DB_SIZE,
          ScenarioKey.DB_HISTORY,
          ScenarioKey.DB_FREE,
          ScenarioKey.DB_VALUE_SIZE,
          ScenarioKey.VARIANT);

  private final Set<ScenarioKey> named;

  /** Whether a label stands for its test at all cluster sizes. */
  private final boolean anySize;

  private RowLabels(Set<ScenarioKey> named, boolean anySize) {
    this.named = named;
    this.anySize = anySize;
  }

  /** Creates labels for rows, omitting the keys in {@code leftOut}. */
  public static RowLabels of(List<ScenarioResult> rows, Set<ScenarioKey> leftOut) {
    return varying(rows.stream().map(Named::new).toList(), leftOut);
  }

  /** Creates labels for scenarios, omitting the keys in {@code leftOut}. */
  public static RowLabels ofScenarios(List<Scenario> scenarios, Set<ScenarioKey> leftOut) {
    return varying(scenarios.stream().map(Named::new).toList(), leftOut);
  }

  private static RowLabels varying(List<Named> exact, Set<ScenarioKey> leftOut) {
    boolean anySize = leftOut.contains(ScenarioKey.MEMBERS);
    List<Named> rows = anySize ? exact.stream().map(Named::atAnySize).toList() : exact;
    Set<ScenarioKey> named = EnumSet.noneOf(ScenarioKey.class);
    named.addAll(ALWAYS);
    named.addAll(LOAD);
    IF_VARYING.stream().filter(key -> Groups.differ(rows, row -> row.key(key))).forEach(named::add);
    named.removeAll(leftOut);
    return new RowLabels(named, anySize);
  }

  /** Creates labels with every key, which are stable across results and so suit a history. */
  public static RowLabels ofAllKeys() {
    return new RowLabels(EnumSet.allOf(ScenarioKey.class), false);
  }

  /** The row's name: words of letters, digits and {@code /@=._-}, separated by one blank. */
  public String of(ScenarioResult row) {
    return of(new Named(row));
  }

  /** The label of a scenario whose keys are all known. */
  public String of(Scenario scenario) {
    return of(new Named(scenario));
  }

  /** A scenario with a lookup of its known keys. */
  private record Named(Scenario scenario, Function<ScenarioKey, Optional<String>> keys) {
    Named(ScenarioResult row) {
      this(row.scenario(), row::key);
    }

    Named(Scenario scenario) {
      this(scenario, key -> key.of(scenario));
    }

    Optional<String> key(ScenarioKey key) {
      return keys.apply(key);
    }

    /** Omits the connections if they follow the cluster size, because no number is right. */
    Named atAnySize() {
      return new Named(
          scenario,
          key ->
              key == ScenarioKey.CONNS && PerMemberServers.determine(key, scenario)
                  ? Optional.empty()
                  : key(key)
                      .map(
                          known ->
                              PerMemberServers.determine(key, scenario)
                                  ? PerMemberServers.VALUE
                                  : known));
    }
  }

  private String of(Named exact) {
    Named row = anySize ? exact.atAnySize() : exact;
    Scenario scenario = row.scenario();
    List<String> words = new ArrayList<>();
    for (ScenarioKey key : ALWAYS) {
      if (named.contains(key)) {
        row.key(key)
            .ifPresent(value -> words.add(key == ScenarioKey.OPERATION ? scenario.name() : value));
      }
    }
    addLoad(words, row);
    boolean custom = scenario.custom();
    for (ScenarioKey key : IF_VARYING) {
      if (key == ScenarioKey.VARIANT && named.contains(key) && !scenario.parameters().isEmpty()) {
        scenario.parameters().forEach((name, value) -> words.add(name + "=" + value));
      } else if (!custom || (key != ScenarioKey.KEY_SET && key != ScenarioKey.DRIVER)) {
        addWithName(words, key, row);
      }
    }
    return String.join(" ", words);
  }

  private void addLoad(List<String> words, Named row) {
    Load load = row.scenario().load();
    boolean poisson =
        load instanceof OpenLoad open
            && open.arrival() == Arrival.POISSON
            && row.key(ScenarioKey.ARRIVAL).isPresent();
    if (load instanceof OpenLoad open && names(CONNS_AND_RATE, row)) {
      words.add(open.conns() + "@" + open.rate().label());
      if (poisson && named.contains(ScenarioKey.ARRIVAL)) {
        words.add(open.arrival().label());
      }
    } else if (load instanceof ClosedLoad && names(CONNS_AND_CLIENTS, row)) {
      words.add(load.label());
    } else {
      LOAD.stream()
          // even arrivals are the default, so they are not named
          .filter(key -> poisson || key != ScenarioKey.ARRIVAL)
          .forEach(key -> addWithName(words, key, row));
    }
  }

  private boolean names(List<ScenarioKey> keys, Named row) {
    return named.containsAll(keys) && keys.stream().allMatch(key -> row.key(key).isPresent());
  }

  private void addWithName(List<String> words, ScenarioKey key, Named row) {
    if (named.contains(key)) {
      row.key(key).ifPresent(value -> words.add(key.label() + "=" + value));
    }
  }
}
