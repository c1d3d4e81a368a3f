package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Range;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Setting.Scope;
import org.etcdbench.core.scenario.setting.Settings;

/** The descriptions that the schema and the manual's page of profile keys share. */
final class SettingDocs {
  private static final String LIST = " Accepts a list.";

  private SettingDocs() {}

  /** The seed comes last, because it is declared first only for its place in fingerprints. */
  static List<Setting<?>> in(Scope scope) {
    return Settings.ALL.stream()
        .filter(setting -> setting.scope() == scope)
        .sorted(Comparator.comparing(Settings.SEED::equals))
        .toList();
  }

  /** The declared description, completed from the setting's type. */
  static String description(Setting<?> setting) {
    String text = setting.description();
    if (text.contains("{range}")) {
      Range<Long> range = setting.type().range();
      text = text.replace("{range}", range.lowerEndpoint() + ".." + range.upperEndpoint());
    }
    String keywords = "`" + String.join("`, `", setting.type().keywords()) + "`";
    text = text.replace("{keywords}", keywords.replaceFirst(", (?!.*, )", " or "));
    return setting.acceptsList() && !text.contains(LIST)
        ? text.replaceFirst(" Example: |$", LIST + "$0")
        : text;
  }

  /**
   * Compares a generated file with its text, after rewriting it if {@code -Dgolden.write} is set.
   */
  static void assertCurrent(Path file, String text) throws IOException {
    if (System.getProperty("golden.write") != null) {
      Files.writeString(file, text);
    }
    assertThat(Files.readString(file))
        .as("%s is out of date; run this test with -Dgolden.write", file)
        .isEqualToNormalizingNewlines(text);
  }
}
