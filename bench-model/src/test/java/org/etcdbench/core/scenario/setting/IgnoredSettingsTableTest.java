package org.etcdbench.core.scenario.setting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.util.Words;
import org.junit.jupiter.api.Test;

/**
 * Renders the manual's table of ignored settings from {@link Settings}. Run with {@code
 * -Dgolden.write} to update the page.
 */
class IgnoredSettingsTableTest {
  private static final Path PAGE = Path.of("../docs/reference/profiles.md");
  private static final String HEAD = "| This kind of run | Ignores |\n|---|---|\n";
  private static final Pattern TABLE = Pattern.compile(Pattern.quote(HEAD) + "(\\|.*\n)+");

  @Test
  void tableListsWhatEachKindOfRunIgnores() throws IOException {
    String table =
        Stream.of(RunKind.values())
            .map(kind -> "| " + name(kind) + " | " + ignoredBy(kind) + " |\n")
            .collect(Collectors.joining("", HEAD, ""));
    if (System.getProperty("golden.write") != null) {
      Files.writeString(
          PAGE,
          TABLE.matcher(Files.readString(PAGE)).replaceFirst(Matcher.quoteReplacement(table)));
    }

    assertThat(TABLE.matcher(Files.readString(PAGE)).results().map(MatchResult::group))
        .as("%s is out of date; run this test with -Dgolden.write", PAGE)
        .containsExactly(table);
  }

  private static String ignoredBy(RunKind kind) {
    return Words.list(
        Settings.ALL.stream()
            .filter(setting -> !setting.isAppliedBy(kind))
            .sorted(Comparator.comparing(setting -> setting.partIgnoredBy(kind).isPresent()))
            .map(
                setting ->
                    setting
                        .partIgnoredBy(kind)
                        .orElse(setting.key())
                        .replace(setting.key(), "`" + setting.key() + "`"))
            .toList());
  }

  private static String name(RunKind kind) {
    return switch (kind) {
      case CAPACITY -> "`capacity`";
      case EVENTS -> "`disturb`, and `run` with `events`";
      case OBSERVATION -> "`disturb --observe`";
      case COMPARISON -> "A comparison of builds or settings";
      case TIME_LIMIT -> "With `--max-time` or `max-time`, and without `--precision`";
      case PRECISION -> "With `--precision`";
      case NO_SIZE_COMPARISON -> "Without a throughput test at several cluster sizes";
      case MANAGED_MEMBERS -> "On managed members";
      case HOSTS -> "On hosts";
      case EXISTING_CLUSTER -> "On an existing cluster";
      case CUSTOM_CODE -> "Custom code";
    };
  }
}
