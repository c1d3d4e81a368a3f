package org.etcdbench.report.imported;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * What the user says of all rows, where the file does not.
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
   * Reads {@code name=value} each.
   *
   * @throws IllegalArgumentException naming the one that is wrong, and what would be right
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

  /** A value as a cell may have it too; one that tells two keys, like linearizable, tells both. */
  private static void take(ScenarioKey key, String value, Map<ScenarioKey, String> keys) {
    ScenarioDraft draft = new ScenarioDraft();
    try {
      new RowCells(new Cells(new NumberSigns(',')), new Notes()).take(value, key, draft);
    } catch (IllegalArgumentException e) {
      // says it in the words of keys, where these do not know it either
      draft.put(key, ScenarioDraft.checked(key, value));
    }
    if (key == ScenarioKey.CONSISTENCY) {
      // said of all rows, it is of those that are reads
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
