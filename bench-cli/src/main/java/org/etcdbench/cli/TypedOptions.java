package org.etcdbench.cli;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.etcdbench.core.profile.Problem;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Settings;
import picocli.CommandLine.ParseResult;

/**
 * Names the option that the user typed in an error about a profile key. Options such as {@code
 * --slo} reach the profile as overrides, which a problem names with {@code -p}.
 */
record TypedOptions(ParseResult command) {
  /** The options that set a key, unless one has the key's own name. */
  private static final Map<String, List<String>> BY_KEY =
      Map.of(
          Settings.MEMBERS.key(), List.of("--members", "--cluster", "--endpoints"),
          Settings.SCRIPT.key(), List.of("--event"),
          NestedSettings.MEASUREMENT_TIME.key(), List.of("--time"),
          NestedSettings.OBSERVE_METRICS.key(), List.of("--no-metrics"),
          NestedSettings.OBSERVE_METRICS_URLS.key(), List.of("--metrics-urls"));

  String describe(Problem problem) {
    ProfileOverride override = problem.place().override().orElse(null);
    if (override == null || wasTyped("-p", override)) {
      return problem.toString();
    }
    if (wasTyped("--against", override)) {
      return "--against " + override.source() + ": " + problem.what();
    }
    String key = override.key();
    // the option replaces a key that only introduces the description
    String what = problem.what().replaceFirst("^" + Pattern.quote(key + ": "), "");
    return BY_KEY.getOrDefault(key, List.of("--" + key)).stream()
        .filter(command::hasMatchedOption)
        .findFirst()
        .map(option -> option + ": " + what)
        .orElse(problem.toString());
  }

  private boolean wasTyped(String option, ProfileOverride override) {
    return command.hasMatchedOption(option)
        && command.matchedOption(option).stringValues().contains(override.source());
  }
}
