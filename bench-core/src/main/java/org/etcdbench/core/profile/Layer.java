package org.etcdbench.core.profile;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;

/**
 * Scenario settings from one YAML map: the top level or a {@code scenarios} entry. All are
 * optional, and an entry's settings override those of the top level.
 *
 * @param axes the values of each setting that needs no special rule to be merged
 */
record Layer(
    Map<Setting<?>, Axis<?>> axes,
    LoadLayer load,
    MixLayer mix,
    LengthLayer warmup,
    LengthLayer measurement,
    Axis<ExistingKeys> existingKeys) {

  static Layer read(Section section) {
    Map<Setting<?>, Axis<?>> axes = new HashMap<>();
    for (Setting<?> setting : Settings.ALL) {
      if (setting.scope() == Setting.Scope.SCENARIO
          && setting.entries().isEmpty()
          && section.has(setting)
          && !LoadLayer.SETTINGS.contains(setting)) {
        axes.put(setting, section.read(setting));
      }
    }
    MixLayer mix = MixLayer.read(section);
    return new Layer(
        axes,
        LoadLayer.read(section, mix.rated()),
        mix,
        LengthLayer.readWarmup(section.inner(NestedSettings.WARMUP)),
        LengthLayer.readMeasurement(section.inner(NestedSettings.MEASUREMENT)),
        ExistingKeysReader.read(section));
  }

  @SuppressWarnings("unchecked") // each axis is stored under a setting of its own type
  <T> Axis<T> get(Setting<T> setting) {
    return (Axis<T>) axes.getOrDefault(setting, Axis.absent());
  }

  /** Returns a setting's first value; empty if it is absent or invalid. */
  <T> Optional<T> first(Setting<T> setting) {
    return get(setting).first();
  }

  /** Returns a setting's first value, or its default. */
  <T> T value(Setting<T> setting) {
    return get(setting).only(setting.defaultValue());
  }

  <T> T value(Setting<T> setting, Operation operation) {
    return get(setting).only(setting.defaultFor(operation));
  }

  /** Returns all values of a setting, or its default. */
  <T> Axis<T> values(Setting<T> setting) {
    return get(setting).orDefault(setting.defaultValue());
  }

  Iterations warmups() {
    return warmup.orDefault(
        NestedSettings.WARMUP_ITERATIONS.defaultValue(), NestedSettings.WARMUP_TIME);
  }

  Iterations measurements(Operation operation) {
    return measurement.orDefault(
        NestedSettings.MEASUREMENT_ITERATIONS.defaultFor(operation),
        NestedSettings.MEASUREMENT_TIME);
  }

  <T> Layer with(Setting<T> setting, Axis<T> axis) {
    Map<Setting<?>, Axis<?>> changed = new HashMap<>(axes);
    changed.put(setting, axis);
    return new Layer(changed, load, mix, warmup, measurement, existingKeys);
  }

  /** Merges two layers. An entry's operation replaces a top-level mix, and vice versa. */
  Layer over(Layer below) {
    Map<Setting<?>, Axis<?>> merged = new HashMap<>(below.axes);
    merged.putAll(axes);
    if (mix.calls().given()) {
      merged.remove(Settings.OPERATION);
    }
    return new Layer(
        merged,
        load.over(below.load),
        get(Settings.OPERATION).given() || mix.calls().given() ? mix : below.mix,
        warmup.over(below.warmup),
        measurement.over(below.measurement),
        existingKeys.over(below.existingKeys));
  }
}
