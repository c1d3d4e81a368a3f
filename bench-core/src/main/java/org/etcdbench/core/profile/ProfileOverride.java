package org.etcdbench.core.profile;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.setting.Setting;

/**
 * A command-line override of a profile setting: {@code -p name=value,value}.
 *
 * @param key the setting, with a dot for nested keys, as in {@code warmup.time}
 * @param values at least one value
 * @param source the original argument, without {@code -p}
 */
public record ProfileOverride(String key, List<String> values, String source) {
  public ProfileOverride {
    Objects.requireNonNull(key, "key is null");
    Objects.requireNonNull(source, "source is null");
    values = List.copyOf(values);
    if (values.isEmpty()) {
      throw new IllegalArgumentException("-p " + source + ": at least one value is required");
    }
  }

  /** Returns the override that sets one value. */
  public static <T> ProfileOverride of(Setting<T> setting, T value) {
    return of(setting.key(), List.of(setting.type().format().apply(value)));
  }

  /** Returns the override with values as a user has spelled them, which may be invalid. */
  public static ProfileOverride of(String key, List<String> values) {
    return new ProfileOverride(key, values, key + "=" + String.join(",", values));
  }

  /**
   * Parses {@code name=value,value}, ignoring spaces around names and values. In a value of {@code
   * etcd.flags} or {@code etcd.env}, a backslash escapes a comma.
   *
   * @throws IllegalArgumentException if the argument is malformed
   */
  public static ProfileOverride parse(String argument) {
    Optional<String> malformed = malformed(argument);
    if (malformed.isPresent()) {
      throw new IllegalArgumentException("-p " + malformed.get());
    }
    int equals = argument.indexOf('=');
    String key = key(argument.substring(0, equals).strip());
    String text = argument.substring(equals + 1);
    Stream<String> parts =
        MemberSettings.of(key).isPresent()
            ? Stream.of(text.split("(?<!\\\\),", -1)).map(part -> part.replace("\\,", ","))
            : Stream.of(text.split(",", -1));
    ProfileOverride override =
        new ProfileOverride(key, parts.map(String::strip).toList(), argument);
    if (override.values().contains("")) {
      throw new ProfileException(SourceLocation.of(override, 0), "a value is empty");
    }
    return override;
  }

  /** An argument's syntax error, in words that follow the name of its option; empty if none. */
  public static Optional<String> malformed(String argument) {
    int equals = argument.indexOf('=');
    return equals < 0 || argument.substring(0, equals).isBlank()
        ? Optional.of(
            "must be name=value or name=value,value like conns=1,100, got: '" + argument + "'")
        : Optional.empty();
  }

  /** Accepts underscores, because tables and result files use names like value_size. */
  private static String key(String given) {
    return given.startsWith(MemberSettings.ENV.prefix()) ? given : given.replace('_', '-');
  }
}
