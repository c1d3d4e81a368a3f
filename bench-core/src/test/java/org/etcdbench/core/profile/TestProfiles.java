package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.Scenario;

/** Helpers that parse profile text in tests. */
final class TestProfiles {
  private TestProfiles() {}

  static Plan plan(String text, String... overrides) throws ProfileException {
    return Profiles.parse("dir/p.yaml", text, overrides(overrides), MemberNames.ours());
  }

  static List<String> ids(String text, String... overrides) throws ProfileException {
    return plan(text, overrides).scenarios().stream().map(Scenario::id).toList();
  }

  /** Returns the lines of the error message; empty if the profile is valid. */
  static List<String> problems(String text, String... overrides) {
    ProfileException e = catchThrowableOfType(ProfileException.class, () -> plan(text, overrides));
    return e == null ? List.of() : String.valueOf(e.getMessage()).lines().toList();
  }

  static List<ProfileOverride> overrides(String... arguments) {
    return Stream.of(arguments).map(ProfileOverride::parse).toList();
  }

  static Plan read(Path file, List<ProfileOverride> overrides) throws ProfileException {
    return Profiles.parse(file.toString(), Profiles.text(file), overrides, MemberNames.ours());
  }
}
