package org.etcdbench.core.profile;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.setting.NestedSettings;

/** Reads the {@code existing-keys} map of a scenario, or of a call in a mix. */
final class ExistingKeysReader {
  private ExistingKeysReader() {}

  static Axis<ExistingKeys> read(Section scenario) {
    if (!scenario.has(NestedSettings.EXISTING_KEYS)) {
      return Axis.absent();
    }
    Section map = scenario.inner(NestedSettings.EXISTING_KEYS);
    Optional<String> key = map.read(NestedSettings.EXISTING_KEY).first();
    Optional<String> prefix = map.read(NestedSettings.EXISTING_PREFIX).first();
    Optional<String> end = map.read(NestedSettings.EXISTING_END).first();
    if (!map.has(NestedSettings.EXISTING_KEY) && !map.has(NestedSettings.EXISTING_PREFIX)) {
      map.reportAt(map.place(), "key or existing-keys.prefix is missing");
    }
    List<Located<ExistingKeys>> keys =
        key
            .or(() -> prefix)
            .flatMap(
                from -> map.whole(() -> new ExistingKeys(from, end.orElse(null), key.isEmpty())))
            .map(valid -> new Located<>(valid, map.place()))
            .stream()
            .toList();
    return new Axis<>(true, keys.isEmpty(), keys);
  }

  /** The settings of a read that generates no keys. */
  static Data data(ExistingKeys keys, long seed) {
    int keyBytes = keys.from().getBytes(StandardCharsets.UTF_8).length;
    return new Data(keyBytes, 0, 1, KeyOrder.SEQUENTIAL, seed, null, keys, null, null);
  }

  /** The settings of a read for which a set of keys is prefilled. */
  static Data data(ExistingKeys keys, Data prefilled) {
    return new Data(
        prefilled.keySizeBytes(),
        prefilled.valueSizeBytes(),
        prefilled.keySpace(),
        prefilled.keyOrder(),
        prefilled.seed(),
        prefilled.leastValueBytes(),
        keys,
        null,
        null);
  }
}
