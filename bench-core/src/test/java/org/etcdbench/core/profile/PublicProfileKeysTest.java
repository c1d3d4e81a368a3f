package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.testing.contract.ApiList;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks that every profile fragment in {@code config/api} is still accepted. A renamed key must
 * keep working under its old name.
 */
class PublicProfileKeysTest {
  private static final String TOP = "top level";
  private static final String SCENARIO = "scenarios";
  private static final String OVERRIDE = "-p";
  private static final String SHIPPED = "profiles that ship";

  private static final String PUT = "scenarios: [{ operation: put }]";

  private final ApiList list;

  PublicProfileKeysTest() throws IOException {
    this.list = ApiList.named("profiles");
  }

  @TestFactory
  Stream<DynamicTest> acceptsEachLineThatIsListed() {
    return list.headings().stream()
        .flatMap(
            heading ->
                list.listed(heading).stream()
                    .map(
                        line ->
                            DynamicTest.dynamicTest(
                                heading + ": " + line, () -> requireAccepted(heading, line))));
  }

  private static void requireAccepted(String heading, String line) throws Exception {
    switch (heading) {
      case TOP -> parse(line.startsWith("scenarios:") ? line : "{ " + line + ", " + PUT + " }");
      case SCENARIO -> parse("scenarios: [" + line + "]");
      case OVERRIDE ->
          parse(
              PUT,
              Stream.of(line.split(" -p "))
                  .map(ProfileOverride::parse)
                  .toArray(ProfileOverride[]::new));
      case SHIPPED -> assertThat(Path.of("..", "profiles", line + ".yaml")).exists();
      default -> throw new AssertionError("there is no such part of a profile: " + heading);
    }
  }

  private static void parse(String text, ProfileOverride... overrides) throws ProfileException {
    Profiles.parse("released.yaml", text, List.of(overrides), MemberNames.ours());
  }

  @Test
  void everyKeyIsListed() {
    requireListed(TOP, Keys.TOP);
    requireListed(SCENARIO, Keys.SCENARIO);
    for (Setting<?> setting : Settings.ALL) {
      // The maps that -p cannot change are listed in scenarios.
      requireListed(setting.overridable() ? TOP : SCENARIO, Keys.names(setting.entries()));
    }
    requireListed(OVERRIDE, Keys.OVERRIDE);
  }

  private void requireListed(String heading, List<String> keys) {
    Set<String> lines = list.listed(heading);
    assertThat(keys)
        .allSatisfy(
            key ->
                assertThat(lines)
                    .as(
                        "profiles may have the key %s: add a line that has it below '%s' in"
                            + " config/api/added/profiles.txt",
                        key, heading)
                    .anyMatch(line -> has(line, key)));
  }

  private static boolean has(String line, String key) {
    String name = key.replace(".", "\\.").replace("NAME", "[\\w-]+");
    return Pattern.compile("(?<![\\w.-])" + name + "(:|=)").matcher(line).find();
  }
}
