package org.etcdbench.runner;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.StatedValue;

/** Suggests the list of values that compares two configurations whose tests differ. */
final class ListAdvice {
  private static final String ANY = "members=3,5";

  private ListAdvice() {}

  /** Returns the argument of {@code -p}, such as {@code compact-interval=none,1s}. */
  static String of(RunProfile base, Plan basePlan, RunProfile other) {
    return other.overrides().stream()
        .filter(override -> !base.overrides().contains(override))
        .flatMap(
            override ->
                Settings.of(override.key())
                    .filter(Setting::acceptsList)
                    .map(setting -> list(setting, base, basePlan, override))
                    .stream())
        .findFirst()
        .orElse(ANY);
  }

  private static String list(
      Setting<?> setting, RunProfile base, Plan basePlan, ProfileOverride changed) {
    List<String> before =
        base.statedValues().stream()
            .filter(value -> value.setting().equals(setting))
            .map(StatedValue::text)
            .toList();
    Stream<String> first =
        before.isEmpty() ? Stream.of(defaultValue(setting, basePlan)) : before.stream();
    return Stream.concat(first, changed.values().stream())
        .distinct()
        .collect(Collectors.joining(",", setting.key() + "=", ""));
  }

  /** Only a variant's values are shown as a profile spells them; a column can have another unit. */
  private static String defaultValue(Setting<?> setting, Plan plan) {
    return plan.scenarios().stream()
        .filter(test -> setting.isInVariant())
        .flatMap(test -> setting.valueIn(test).stream())
        .findFirst()
        .orElse("VALUE");
  }
}
