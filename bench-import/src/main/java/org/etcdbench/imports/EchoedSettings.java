package org.etcdbench.imports;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.access.Secrets;

/** Reads a line of settings that a script prints above an output, such as {@code disk=local}. */
final class EchoedSettings {
  /** A setting, or any other word. */
  private static final Pattern WORD =
      Pattern.compile(
          "(?<name>\\p{L}[\\p{L}\\p{N}_.-]*+) ?= ?(?<value>\"[^\"$]*+\"|'[^'$]*+'|[^\\s,;\"'$\\]]++)\\]?|[^\\s,;\\[]++|\\[[^\\]=]*+\\]");

  /** The words that may precede the settings. With any other, the line is a command or a log. */
  private static final Pattern INTRODUCTION =
      Pattern.compile(
          "(?i)[$+]+|\\[.*\\]|(?:export|run(?:ning)?|test(?:ing)?|case|config|settings|param(?:eter)?s|with):?");

  /** Names that count runs, report the outcome of the previous one, or hold credentials. */
  private static final Pattern NO_SETTING =
      Pattern.compile(
          "(?i)[ijk]|(?:run|rep|repeat|repetition|round|iter|iteration|attempt|trial|try|loop)(?:[_-]?(?:id|no|num))?"
              + "|(?:.*[_-])?(?:ts|time|timestamp|date|start(?:ed)?|end(?:ed)?|elapsed|took|rc|exit|code|status|pid|seed)"
              + "|.*(?:pass|secret|token|user).*");

  private static final Pattern LOG = Pattern.compile("(?<![\\w-])(?:level|msg)=");

  private EchoedSettings() {}

  /** The values by name, in their order; empty if the line has anything but settings. */
  static Map<String, String> in(String line) {
    if (line.indexOf('=') < 0 || LOG.matcher(line).find()) {
      return Map.of();
    }
    Map<String, String> settings = new LinkedHashMap<>();
    for (Matcher word = WORD.matcher(line); word.find(); ) {
      String name = word.group("name");
      if (name != null) {
        String value = Meanings.typable(word.group("value").replaceAll("[\"']", ""));
        if (!NO_SETTING.matcher(name).matches()
            && !Secrets.isSecret(name)
            && !OutputTitles.isTimestamp(value)) {
          settings.put(name, value);
        }
      } else if (!INTRODUCTION.matcher(word.group()).matches()
          && !OutputTitles.isTimestamp(word.group())) {
        return Map.of();
      }
    }
    return settings;
  }
}
