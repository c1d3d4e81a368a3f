package org.etcdbench.imports;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * User-supplied defaults for values that an imported file does not specify.
 *
 * @param keys values of scenario keys, as {@link ScenarioKey#of} gives them
 * @param etcdVersion version of the members; empty if it is not given
 */
public record GivenKeys(Map<ScenarioKey, String> keys, String etcdVersion) {
  private static final String ETCD_VERSION = "etcd_version";

  public GivenKeys {
    Objects.requireNonNull(etcdVersion, "etcdVersion is null");
    EnumMap<ScenarioKey, String> copy = new EnumMap<>(ScenarioKey.class);
    copy.putAll(keys);
    keys = copy;
  }

  /**
   * Parses {@code name=value} settings.
   *
   * @throws IllegalArgumentException if a setting is invalid
   */
  public static GivenKeys parse(List<String> settings) {
    Map<ScenarioKey, String> keys = new EnumMap<>(ScenarioKey.class);
    String etcdVersion = "";
    for (String setting : settings) {
      int at = setting.indexOf('=');
      String name = at < 0 ? setting : setting.substring(0, at).strip();
      String value = at < 0 ? "" : setting.substring(at + 1).strip();
      if (value.isEmpty()) {
        throw new IllegalArgumentException(
            "must be name=value, as in members=3, got: '"
                + setting
                + "'"
                + (setting.matches("\\d+")
                    ? "; commas separate parameters, so write 1024 instead of 1,024"
                    : ""));
      }
      if (name.replace('-', '_').equals(ETCD_VERSION)) {
        etcdVersion = value;
      } else {
        take(key(name), value, keys);
      }
    }
    return new GivenKeys(keys, etcdVersion);
  }

  Optional<Operation> operation() {
    return Optional.ofNullable(keys.get(ScenarioKey.OPERATION)).flatMap(Synonyms::operationOf);
  }

  /** Parses a value like a table cell. One value may set several keys. */
  private static void take(ScenarioKey key, String value, Map<ScenarioKey, String> keys) {
    ScenarioDraft draft = new ScenarioDraft();
    try {
      new RowCells(new Cells(new NumberSeparators(',')), new Notes()).take(value, key, draft);
    } catch (IllegalArgumentException e) {
      // fall back to the key's own syntax, whose error message names the key
      draft.put(key, ScenarioDraft.checked(key, value));
    }
    if (key == ScenarioKey.CONSISTENCY) {
      // a default consistency applies only to reads and does not imply the operation
      draft.forget(ScenarioKey.OPERATION);
    }
    for (ScenarioKey told : ScenarioKey.values()) {
      Optional<String> known = draft.get(told);
      if (known.isPresent() && keys.put(told, known.get()) != null && told == key) {
        throw new IllegalArgumentException(key.label() + " is specified twice");
      }
    }
  }

  private static ScenarioKey key(String name) {
    return ScenarioKey.labelled(name)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown parameter '"
                        + name
                        + "'; valid parameters: "
                        + ScenarioKey.labels()
                        + ", "
                        + ETCD_VERSION));
  }
}
