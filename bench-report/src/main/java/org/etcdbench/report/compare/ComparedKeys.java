package org.etcdbench.report.compare;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.util.ImportedVariant;

/** The scenario keys in which compared rows may differ. */
final class ComparedKeys {
  private final Set<ScenarioKey> compared;
  private final Set<ScenarioKey> others;

  /** The compared part of the variant. Its other parts must be equal. */
  private final Optional<String> parameter;

  private final List<String> varyingSettings;

  /** Whether only the names in imported variants are compared. Their workloads must be equal. */
  private final boolean byName;

  private ComparedKeys(EnumSet<ScenarioKey> compared) {
    this(compared, Optional.empty(), List.of(), false);
  }

  private ComparedKeys(
      EnumSet<ScenarioKey> compared,
      Optional<String> parameter,
      List<String> varyingSettings,
      boolean byName) {
    this.byName = byName;
    this.parameter = parameter;
    this.varyingSettings = varyingSettings;
    this.compared = Collections.unmodifiableSet(compared);
    this.others = Collections.unmodifiableSet(EnumSet.complementOf(compared));
  }

  /** Returns the compared key together with the keys that necessarily vary with it. */
  static ComparedKeys of(ComparedKey key, List<ScenarioResult> rows) {
    if (key instanceof ComparedKey.OfParameter) {
      return new ComparedKeys(
          EnumSet.of(ScenarioKey.VARIANT),
          Optional.of(key.label()),
          Parameters.varyingSettings(rows),
          false);
    }
    return key.ofScenario()
        .map(of -> ofScenarios(of, rows))
        .orElseGet(() -> new ComparedKeys(EnumSet.noneOf(ScenarioKey.class)));
  }

  private static ComparedKeys ofScenarios(ScenarioKey key, List<ScenarioResult> rows) {
    ComparedKeys alone = new ComparedKeys(EnumSet.of(key));
    return switch (key) {
      // these keys depend on the operation, so a put could otherwise never match a read
      case OPERATION ->
          new ComparedKeys(
              EnumSet.of(
                  ScenarioKey.OPERATION,
                  ScenarioKey.CONSISTENCY,
                  ScenarioKey.LIMIT,
                  ScenarioKey.TTL));
      // loads given as conns/clients pairs differ in both keys
      case CONNS, CLIENTS ->
          alone.joinsAny(rows)
              ? alone
              : new ComparedKeys(EnumSet.of(ScenarioKey.CONNS, ScenarioKey.CLIENTS));
      // the gentle load opens one connection to each member
      case MEMBERS ->
          rows.stream().allMatch(ComparedKeys::connectsOncePerMember)
              ? new ComparedKeys(EnumSet.of(ScenarioKey.MEMBERS, ScenarioKey.CONNS))
              : alone;
      case VARIANT ->
          new ComparedKeys(
              EnumSet.of(key), Optional.empty(), List.of(), ImportedVariant.varyInBothParts(rows));
      case TARGET,
          CONSISTENCY,
          KEY_SIZE,
          VALUE_SIZE,
          KEY_SPACE,
          RATE,
          ARRIVAL,
          DRIVER,
          LIMIT,
          KEY_SET,
          MIX,
          TTL,
          WATCHERS,
          WATCHER,
          DB_SIZE,
          DB_HISTORY,
          DB_FREE,
          DB_VALUE_SIZE ->
          alone;
    };
  }

  /** Whether the row has a value for the key. Environment and result keys apply to every row. */
  static boolean applies(ComparedKey key, ScenarioResult row) {
    return key instanceof ComparedKey.OfParameter
        ? Parameters.of(row).containsKey(key.label())
        : key.ofScenario().map(of -> row.key(of).isPresent()).orElse(true);
  }

  /** Whether the row's variant is only a workload, while the names of other rows are compared. */
  boolean lacksName(ScenarioResult row) {
    return byName && value(row).isEmpty();
  }

  /**
   * The parts of the row's variant besides the compared one, as {@code mode=fast} or {@code
   * rw-ratio 8}; none for other keys.
   */
  List<String> otherParameters(ScenarioResult row) {
    if (byName) {
      return ImportedVariant.of(row).workload();
    }
    if (parameter.isEmpty()) {
      return List.of();
    }
    return Parameters.of(row).entrySet().stream()
        .filter(one -> !parameter.get().equals(one.getKey()))
        .filter(one -> row.scenario().custom() || varyingSettings.contains(one.getKey()))
        .map(one -> one.getKey() + "=" + one.getValue())
        .toList();
  }

  /** Completes the label of the row's group. */
  String withOtherParameters(String label, ScenarioResult row) {
    return Stream.concat(Stream.of(label), otherParameters(row).stream())
        .collect(Collectors.joining(" "));
  }

  static boolean connectsOncePerMember(ScenarioResult row) {
    return row.importedRow().isEmpty()
        && row.scenario().load() instanceof OpenLoad load
        && load.conns() == row.scenario().members();
  }

  /** Whether any two rows differ only in the compared keys. */
  private boolean joinsAny(List<ScenarioResult> rows) {
    return rows.stream().map(this::otherValues).distinct().count() < rows.size();
  }

  Set<ScenarioKey> compared() {
    return compared;
  }

  /** The keys that must be equal within a group. */
  Set<ScenarioKey> others() {
    return others;
  }

  /**
   * The row's values of {@link #others}, each empty if absent or unknown, and its other parameters.
   */
  List<Optional<String>> otherValues(ScenarioResult row) {
    boolean sizes = compared.contains(ScenarioKey.MEMBERS);
    return Stream.concat(
            others.stream().map(key -> sizes ? AnySize.key(row, key) : row.key(key)),
            otherParameters(row).stream().sorted().map(Optional::of))
        .toList();
  }

  /** The row's value of the compared keys; a conns/clients pair if both are compared. */
  String value(ScenarioResult row) {
    if (parameter.isPresent()) {
      return Parameters.of(row).getOrDefault(parameter.get(), "");
    }
    if (byName && row.importedRow().isPresent()) {
      return String.join(", ", ImportedVariant.of(row).name());
    }
    if (compared.contains(ScenarioKey.MEMBERS)) {
      return row.key(ScenarioKey.MEMBERS).orElse("");
    }
    boolean pair = compared.contains(ScenarioKey.CONNS) && compared.contains(ScenarioKey.CLIENTS);
    return pair && knowsLoad(row)
        ? row.scenario().load().label()
        : compared.stream().flatMap(key -> row.key(key).stream()).collect(Collectors.joining(" "));
  }

  private static boolean knowsLoad(ScenarioResult row) {
    return row.key(ScenarioKey.CONNS).isPresent() && row.key(ScenarioKey.CLIENTS).isPresent();
  }
}
