package org.etcdbench.core.profile;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;

/** Profile settings for one call of a mix. Only operation and share or rate are required. */
record CallLayer(
    SourceLocation place, Map<Setting<?>, Axis<?>> axes, Axis<ExistingKeys> existingKeys) {

  static CallLayer read(Section map) {
    Map<Setting<?>, Axis<?>> axes = new HashMap<>();
    for (Setting<?> setting : NestedSettings.MIX.entries()) {
      if (!setting.equals(NestedSettings.CALL_EXISTING_KEYS)) {
        axes.put(setting, map.read(setting));
      }
    }
    return new CallLayer(map.place(), axes, ExistingKeysReader.read(map));
  }

  /** Creates a call from the short form, such as {@code range: 70}. */
  static CallLayer of(Operation operation, Located<Double> share) {
    return new CallLayer(
        share.place(),
        Map.of(
            NestedSettings.CALL_OPERATION,
            Axis.of(operation),
            NestedSettings.CALL_SHARE,
            Axis.of(share.value())),
        Axis.absent());
  }

  @SuppressWarnings("unchecked") // each axis is stored under a setting of its own type
  <T> Axis<T> get(Setting<T> setting) {
    return (Axis<T>) axes.getOrDefault(setting, Axis.absent());
  }

  /** Returns whether the call has any setting for generated keys. */
  boolean describesKeys() {
    return Stream.of(
            NestedSettings.CALL_KEY_SIZE,
            NestedSettings.CALL_VALUE_SIZE,
            NestedSettings.CALL_KEY_SPACE,
            NestedSettings.CALL_KEY_ORDER)
        .anyMatch(setting -> get(setting).given());
  }

  /** Returns whether any setting is invalid. */
  boolean broken() {
    return existingKeys.broken() || axes.values().stream().anyMatch(Axis::broken);
  }
}
