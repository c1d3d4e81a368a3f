package org.etcdbench.core.profile;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.setting.ScenarioBounds;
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
    MixLayer mix = MixLayer.read(section);
    LoadLayer load = LoadLayer.read(section, mix.rated());
    Map<Setting<?>, Axis<?>> axes = new HashMap<>();
    for (Setting<?> setting : Settings.ALL) {
      if (setting.form() == Setting.Form.SCENARIO_VALUE
          && section.has(setting.key())
          && !LoadLayer.SETTINGS.contains(setting)
          && !MixLayer.SETTINGS.contains(setting)) {
        axes.put(setting, section.read(setting));
      }
    }
    return new Layer(
        axes,
        load,
        mix,
        LengthLayer.readWarmup(section.inner("warmup", Keys.WARMUP), ScenarioBounds.WARMUPS),
        LengthLayer.read(section.inner("measurement", Keys.LENGTH), ScenarioBounds.MEASUREMENTS),
        ExistingKeysReader.read(section));
  }

  @SuppressWarnings("unchecked") // each axis is stored under a setting of its own type
  <T> Axis<T> get(Setting<T> setting) {
    return (Axis<T>) axes.getOrDefault(setting, Axis.absent());
  }

  /** Returns a setting's first value; empty if it is absent or invalid. */
  <T> Optional<T> first(Setting<T> setting) {
    return get(setting).plain().stream().findFirst();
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
        get(Settings.OPERATION).given() ? mix : mix.over(below.mix),
        warmup.over(below.warmup),
        measurement.over(below.measurement),
        existingKeys.over(below.existingKeys));
  }
}
