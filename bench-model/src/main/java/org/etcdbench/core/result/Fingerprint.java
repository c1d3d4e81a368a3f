package org.etcdbench.core.result;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.setting.Settings;

/**
 * The properties that must match for two results or rows to be comparable.
 *
 * @param items property values by name, in a fixed order
 */
public record Fingerprint(Map<String, String> items) {

  /** Hash prefix length, long enough to make collisions negligible. */
  private static final int HASH_CHARS = 16;

  private static final String ABSENT = "none";
  private static final String DRIVER_DETAIL = "driver_detail";

  public Fingerprint {
    items = Collections.unmodifiableMap(new LinkedHashMap<>(items));
  }

  /** A property whose value differs between two fingerprints. */
  public record Mismatch(String name, String value, String other) {
    public Mismatch {
      Objects.requireNonNull(name, "name is null");
      Objects.requireNonNull(value, "value is null");
      Objects.requireNonNull(other, "other is null");
    }

    /** Returns a description such as {@code cpus: 2 against 4}. */
    public String text() {
      return name + ": " + value + " against " + other;
    }
  }

  /** Returns a result's fingerprint: its environment and a hash of its workload. */
  public static Fingerprint of(BenchResult result) {
    Map<String, String> items = environment(result.environment());
    items.put("workload", workload(result));
    return new Fingerprint(items);
  }

  /**
   * Returns a row's fingerprint: its environment, client library, and the scenario settings that
   * are not a {@link org.etcdbench.core.scenario.ScenarioKey}. These settings are unknown for
   * imported rows.
   */
  public static Fingerprint of(BenchResult result, ScenarioResult row) {
    Map<String, String> items = environment(result.environment());
    items.put(DRIVER_DETAIL, driverDetail(result.environment(), row.scenario().driver()));
    items.putAll(otherSettings(row));
    return new Fingerprint(items);
  }

  /** Returns a copy without the named items. */
  public Fingerprint without(Collection<String> names) {
    Map<String, String> fewer = new LinkedHashMap<>(items);
    fewer.keySet().removeAll(names);
    return new Fingerprint(fewer);
  }

  /** Returns the differing items in order, ignoring {@link #libraryPatches}. */
  public List<Mismatch> mismatches(Fingerprint other) {
    Set<String> names = new LinkedHashSet<>(items.keySet());
    names.addAll(other.items.keySet());
    return names.stream()
        .map(
            name ->
                new Mismatch(
                    name, items.getOrDefault(name, ABSENT), other.items.getOrDefault(name, ABSENT)))
        .filter(mismatch -> !mismatch.value().equals(mismatch.other()))
        .filter(
            mismatch -> !mismatch.name().equals(DRIVER_DETAIL) || libraryPatches(other).isEmpty())
        .toList();
  }

  /** The client libraries of two rows that differ in their patch version only. */
  public List<Mismatch> libraryPatches(Fingerprint other) {
    return ClientLibraries.patchChanges(
        items.getOrDefault(DRIVER_DETAIL, ABSENT), other.items.getOrDefault(DRIVER_DETAIL, ABSENT));
  }

  private static Map<String, String> environment(Environment environment) {
    Map<String, String> items = new LinkedHashMap<>();
    Arrays.stream(EnvironmentKey.values())
        .filter(EnvironmentKey::mustMatch)
        .forEach(key -> items.put(key.label(), key.of(environment)));
    return items;
  }

  /** Extracts one driver's detail from a text that may list several drivers. */
  private static String driverDetail(Environment environment, DriverKind driver) {
    String all = environment.comparedDriver();
    if (all.isBlank()) {
      return EnvironmentKey.UNKNOWN;
    }
    if (!environment.driver().contains(",")) {
      return all;
    }
    String before = driver.label() + ": ";
    return Arrays.stream(all.split("; ", -1))
        .filter(detail -> detail.startsWith(before))
        .map(detail -> detail.substring(before.length()))
        .findFirst()
        .orElse(all);
  }

  private static Map<String, String> otherSettings(ScenarioResult row) {
    Map<String, String> items = Settings.fingerprint(row.scenario());
    if (row.importedRow().isPresent()) {
      items.replaceAll((name, legal) -> EnvironmentKey.UNKNOWN);
    }
    return items;
  }

  /** Hashes the scenarios, ignoring their order and the number of runs. */
  private static String workload(BenchResult result) {
    List<String> rows = new ArrayList<>();
    for (ScenarioResult row : result.scenarios()) {
      String driver = driverDetail(result.environment(), row.scenario().driver());
      rows.add(name(row) + "\n" + ClientLibraries.canonical(driver) + "\n" + otherSettings(row));
    }
    Collections.sort(rows);
    return hash(String.join("\n", rows));
  }

  /**
   * Identifies a row for hashing. Imported rows use only their known keys, because their ID
   * contains placeholders. Newer keys are included only if set, so stored hashes remain valid.
   */
  private static String name(ScenarioResult row) {
    return row.importedRow().isPresent()
        ? Stream.of(ScenarioKey.values())
            .map(key -> Map.entry(key, row.key(key)))
            .filter(key -> !key.getKey().later() || key.getValue().isPresent())
            .map(Map.Entry::getValue)
            .toList()
            .toString()
        : row.scenario().id();
  }

  private static String hash(String text) {
    return Hashing.sha256()
        .hashString(text, StandardCharsets.UTF_8)
        .toString()
        .substring(0, HASH_CHARS);
  }
}
