package org.etcdbench.core.profile;

import java.util.List;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Setting.Scope;
import org.etcdbench.core.scenario.setting.Settings;

/** The keys that are allowed in each part of a profile. */
final class Keys {
  /** Keys allowed in a {@code scenarios} entry, and at the top level as defaults. */
  static final List<String> SCENARIO =
      names(Settings.ALL.stream().filter(setting -> setting.scope() == Scope.SCENARIO).toList());

  static final List<String> TOP = names(Settings.ALL);

  /** Keys that {@code -p} can override. */
  static final List<String> OVERRIDE =
      Settings.overridable().stream()
          .map(setting -> MemberSettings.holds(setting) ? setting.key() + ".NAME" : setting.key())
          .toList();

  private Keys() {}

  static List<String> names(List<? extends Setting<?>> settings) {
    return settings.stream().map(Setting::name).toList();
  }
}
