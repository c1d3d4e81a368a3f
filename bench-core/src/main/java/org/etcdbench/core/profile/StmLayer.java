package org.etcdbench.core.profile;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;

/** Interprets the settings of STM transactions. */
final class StmLayer {
  static final List<Setting<?>> SETTINGS =
      List.of(Settings.STM_KEYS, Settings.STM_WRITES, Settings.STM_ISOLATION, Settings.STM_LOCKER);

  private StmLayer() {}

  static Stm settings(Layer layer) {
    int reads = layer.value(Settings.STM_KEYS);
    return new Stm(
        reads,
        layer.get(Settings.STM_WRITES).only(reads),
        layer.value(Settings.STM_ISOLATION),
        layer.value(Settings.STM_LOCKER));
  }

  /** Returns an error message if the scenario's driver cannot send its transactions. */
  static Optional<String> settingsError(Scenario scenario) {
    return scenario
        .stm()
        .filter(stm -> scenario.driver() != DriverKind.LEAN)
        .map(stm -> "stm requires the lean driver, got: " + scenario.driver().label());
  }
}
