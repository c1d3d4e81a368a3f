package org.etcdbench.report.compare;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.util.StatedKeys;

/**
 * The keys of a row, for matching it with the rows of other results. An imported row leaves some
 * keys unknown, which is not the same as having no value for them.
 *
 * @param values the value of each key that is known and applies to the test
 */
record KnownKeys(Map<ScenarioKey, String> values, Set<ScenarioKey> unknown, boolean imported) {
  KnownKeys {
    values = Maps.immutableEnumMap(values);
    unknown = Sets.immutableEnumSet(unknown);
  }

  /** How the values of a key in two rows relate. */
  enum Relation {
    EQUAL,
    /** Only one of the rows has a known value. */
    UNKNOWN,
    /** The values differ, but the rows still describe the same test. */
    TOLERATED,
    DIFFERENT
  }

  static KnownKeys of(ScenarioResult row) {
    Map<ScenarioKey, String> values = new EnumMap<>(ScenarioKey.class);
    for (ScenarioKey key : ScenarioKey.values()) {
      row.key(key).ifPresent(value -> values.put(key, value));
    }
    Set<ScenarioKey> unknown = EnumSet.noneOf(ScenarioKey.class);
    ImportedRow imported = row.imported();
    if (imported != null) {
      unknown.addAll(imported.unknown());
      if (values.remove(ScenarioKey.DRIVER, DriverKind.OTHER.label())) {
        unknown.add(ScenarioKey.DRIVER);
      }
      // other tools read keys that already exist, and their results do not name them
      if (row.scenario().operation().hasConsistency() && !values.containsKey(ScenarioKey.KEY_SET)) {
        unknown.add(ScenarioKey.KEY_SET);
      }
      if (values.remove(ScenarioKey.VARIANT, StatedKeys.NO_LIMIT)) {
        unknown.remove(ScenarioKey.LIMIT);
      }
    }
    if (row.scenario().inTxn() && row.scenario().operation() == Operation.LIST) {
      // for a list of the whole store, an import has the settings of the keys that were written
      unknown.addAll(Set.of(ScenarioKey.KEY_SIZE, ScenarioKey.KEY_SPACE));
      if (!values.containsKey(ScenarioKey.VALUE_SIZE)) {
        unknown.add(ScenarioKey.VALUE_SIZE);
      }
    }
    return new KnownKeys(values, unknown, imported != null);
  }

  static KnownKeys of(Scenario test) {
    Map<ScenarioKey, String> values = new EnumMap<>(ScenarioKey.class);
    for (ScenarioKey key : ScenarioKey.values()) {
      key.of(test).ifPresent(value -> values.put(key, value));
    }
    return new KnownKeys(values, Set.of(), false);
  }

  /** Returns a copy to which the key does not apply. */
  KnownKeys without(ScenarioKey key) {
    return new KnownKeys(Maps.filterKeys(values, other -> other != key), unknown, imported);
  }

  /** Counts the keys that are not equal, a differing one above all unknown; empty if no match. */
  OptionalInt distanceTo(KnownKeys other, Set<ScenarioKey> keys) {
    int distance = 0;
    for (ScenarioKey key : keys) {
      Relation relation = relation(key, other);
      if (relation == Relation.DIFFERENT) {
        return OptionalInt.empty();
      }
      // an unknown key is no evidence for a candidate to which the key does not apply
      boolean isUnknown = unknown.contains(key) || other.unknown.contains(key);
      distance += relation == Relation.TOLERATED ? keys.size() : isUnknown ? 1 : 0;
    }
    return OptionalInt.of(distance);
  }

  /** Empty if the key is unknown or does not apply. */
  Optional<String> value(ScenarioKey key) {
    return Optional.ofNullable(values.get(key));
  }

  Relation relation(ScenarioKey key, KnownKeys other) {
    if (value(key).equals(other.value(key))) {
      return Relation.EQUAL;
    }
    if (mustEqual(key, other)) {
      return Relation.DIFFERENT;
    }
    return unknown.contains(key) || other.unknown.contains(key)
        ? Relation.UNKNOWN
        : Relation.TOLERATED;
  }

  /** Whether unequal values of the key would make the rows different tests. */
  boolean mustEqual(ScenarioKey key, KnownKeys other) {
    return !unknown.contains(key)
        && !other.unknown.contains(key)
        && !(imported != other.imported && mayDiffer(key));
  }

  /**
   * etcd's {@code benchmark} writes a single key by default, and profiles write many. Either way,
   * each put adds one revision.
   */
  private boolean mayDiffer(ScenarioKey key) {
    return key == ScenarioKey.KEY_SPACE
        && Operation.PUT.label().equals(values.get(ScenarioKey.OPERATION));
  }
}
