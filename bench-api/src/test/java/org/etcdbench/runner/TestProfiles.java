package org.etcdbench.runner;

import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.BuiltInProfiles;

/** Profiles and plans for tests. */
final class TestProfiles {

  private TestProfiles() {}

  static RunProfile of(String text, String... overrides) {
    return new RunProfile(
        "mine.yaml", text, Stream.of(overrides).map(ProfileOverride::parse).toList(), Set.of());
  }

  static RunProfile builtIn(String name, String... overrides) {
    return of(BuiltInProfiles.text(name).orElseThrow(), overrides).with(Settings.MEMBERS, 3);
  }

  static Plan plan(String text, String... overrides) {
    return of(text, overrides).plan(MemberNames.ours());
  }

  static Plan gentle(String name, String... overrides) {
    return GentleLoad.plan(builtIn(name, overrides), 3, MemberNames.ours());
  }
}
