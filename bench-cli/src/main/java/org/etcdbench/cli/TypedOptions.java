package org.etcdbench.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Names the option that the user typed in an error about a profile key. Options such as {@code
 * --slo} reach the profile as overrides, whose errors begin with {@code -p}.
 */
record TypedOptions(ParseResult command) {
  private static final Pattern OVERRIDE = Pattern.compile("-p ([\\w.-]+)=.*?: ");

  /** The options that set a key, unless one has the key's own name. */
  private static final Map<String, List<String>> BY_KEY =
      Map.of(
          "members", List.of("--members", "--cluster", "--endpoints"),
          "events", List.of("--event"),
          "measurement.time", List.of("--time"),
          "observe.metrics", List.of("--no-metrics"),
          "observe.metrics-urls", List.of("--metrics-urls"));

  String nameIn(String message) {
    return message.lines().map(this::nameInLine).collect(Collectors.joining("\n"));
  }

  private String nameInLine(String line) {
    if (line.startsWith("-p must ")
        && values("--against").anyMatch(value -> line.endsWith("'" + value + "'"))) {
      return "--against" + line.substring("-p".length());
    }
    Matcher override = OVERRIDE.matcher(line);
    if (!override.lookingAt() || startsWithValueOf("-p", line)) {
      return line;
    }
    if (startsWithValueOf("--against", line)) {
      return "--against" + line.substring("-p".length());
    }
    String key = override.group(1);
    return BY_KEY.getOrDefault(key, List.of("--" + key)).stream()
        .filter(command::hasMatchedOption)
        .findFirst()
        .map(option -> option + ": " + problem(line, override, option))
        .orElse(line);
  }

  /** The text after the location, without a repetition of the key. */
  private String problem(String line, Matcher override, String option) {
    String key = override.group(1);
    // a value may itself contain a colon
    String location = "-p " + key + "=" + values(option).collect(Collectors.joining(",")) + ": ";
    String problem = line.substring(line.startsWith(location) ? location.length() : override.end());
    return problem.replaceFirst("^" + Pattern.quote(key + ": "), "");
  }

  private boolean startsWithValueOf(String option, String line) {
    return values(option).anyMatch(value -> line.startsWith("-p " + value + ": "));
  }

  private Stream<String> values(String option) {
    return Optional.ofNullable(command.matchedOption(option)).stream()
        .map(OptionSpec::stringValues)
        .flatMap(List::stream);
  }
}
