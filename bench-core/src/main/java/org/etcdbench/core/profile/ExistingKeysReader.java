package org.etcdbench.core.profile;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.KeyOrder;

/** Reads the {@code existing-keys} map of a scenario, or of a call in a mix. */
final class ExistingKeysReader {
  private static final String NAME = "existing-keys";

  private ExistingKeysReader() {}

  static Axis<ExistingKeys> read(Section scenario) {
    if (!scenario.has(NAME)) {
      return Axis.absent();
    }
    Section map = scenario.inner(NAME, Keys.EXISTING_KEYS);
    map.exclude("key", "prefix");
    Optional<String> key = text(map, "key");
    Optional<String> prefix = text(map, "prefix");
    Optional<String> end = text(map, "end");
    if (!map.has("key") && !map.has("prefix")) {
      map.reportAt(map.place(), "key or " + NAME + ".prefix is missing");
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

  private static Optional<String> text(Section map, String key) {
    return map.single(key, (name, text) -> text).plain().stream().findFirst();
  }
}
