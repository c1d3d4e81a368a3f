package org.etcdbench.report.compare;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;

/**
 * The parts of a row's variant, by name: the parameters of custom code, or the profile settings
 * that have no column, such as {@code stm_isolation}.
 */
final class Parameters {
  private static final List<Setting<?>> SETTINGS =
      Settings.ALL.stream().filter(Setting::isInVariant).toList();

  private Parameters() {}

  /** Returns a row's parameters. A variant that is only a text, as in an import, has none. */
  static Map<String, String> of(ScenarioResult row) {
    Scenario test = row.scenario();
    if (test.custom()) {
      return test.parameters();
    }
    Map<String, String> values = new LinkedHashMap<>();
    if (row.importedRow().isEmpty()
        && Settings.variant(test).equals(Optional.ofNullable(test.variant()))) {
      for (Setting<?> setting : SETTINGS) {
        setting.valueIn(test).ifPresent(value -> values.put(setting.label(), value));
      }
    }
    return values;
  }

  /** Returns the labels of the settings that distinguish rows of the same operation. */
  static List<String> varyingSettings(List<ScenarioResult> rows) {
    List<Scenario> tests = rows.stream().map(ScenarioResult::scenario).toList();
    return SETTINGS.stream()
        .filter(setting -> Settings.distinguishes(setting, tests))
        .map(Setting::label)
        .toList();
  }
}
