package org.etcdbench.core.scenario.setting;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Quantities;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.util.Require;

/** {@link ValueParser} implementations for common value types. */
public final class Values {
  private static final Pattern WHOLE = Pattern.compile("-?\\d+(_\\d+)*");
  private static final Pattern DECIMAL = Pattern.compile("-?\\d+(_\\d+)*(\\.\\d+)?");
  private static final Pattern LOAD = Pattern.compile("\\s*([^/\\s]+)\\s*/\\s*([^/\\s]+)\\s*");

  private Values() {}

  static boolean isWhole(String text) {
    return WHOLE.matcher(text).matches();
  }

  static long whole(String name, String text) {
    checkArgument(isWhole(text), "%s must be a whole number, got: '%s'", name, text);
    try {
      return Long.parseLong(text.replace("_", ""));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          name + " must be within " + Long.MIN_VALUE + ".." + Long.MAX_VALUE + ", got: " + text, e);
    }
  }

  static int count(String name, String text) {
    return narrow(name, whole(name, text));
  }

  static double decimal(String name, String text) {
    checkArgument(
        DECIMAL.matcher(text).matches(),
        "%s must be a plain number like 0.1 or 1000, got: '%s'",
        name,
        text);
    return Double.parseDouble(text.replace("_", ""));
  }

  /** Parses a byte count with an optional unit. */
  static int bytes(String name, String text) {
    if (isWhole(text)) {
      return count(name, text);
    }
    OptionalLong bytes = Quantities.bytes(text);
    checkArgument(
        bytes.isPresent(),
        "%s must be a number of bytes like 256, 64KiB or 1MiB, got: '%s'",
        name,
        text);
    return narrow(name, bytes.getAsLong());
  }

  /** Parses a byte count that can exceed 2 GiB. */
  static long size(String name, String text) {
    OptionalLong bytes = Quantities.bytes(text);
    checkArgument(
        bytes.isPresent(), "%s must be a size like 256MiB or 2GiB, got: '%s'", name, text);
    return bytes.getAsLong();
  }

  static int percent(String name, String text) {
    if (!text.matches("\\d{1,3} ?%?")) {
      throw new IllegalArgumentException(
          name + " must be a whole percentage like 25%, got: '" + text + "'");
    }
    return Integer.parseInt(text.replace("%", "").strip());
  }

  static Duration duration(String name, String text) {
    return named(Durations::parse).parse(name, text);
  }

  /** Normalizes one of a key's fixed choices, in which letter case does not matter. */
  static String keyword(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  static boolean flag(String name, String text) {
    return switch (keyword(text)) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new IllegalArgumentException(name + " must be true or false, got: '" + text + "'");
    };
  }

  static boolean onOff(String name, String text) {
    // YAML treats on and off as synonyms of true and false.
    return switch (keyword(text)) {
      case "on", "true" -> true;
      case "off", "false" -> false;
      default ->
          throw new IllegalArgumentException(name + " must be on or off, got: '" + text + "'");
    };
  }

  static int serverCount(String name, String text) {
    checkArgument(
        isWhole(text),
        "%s must be a whole number or %s, got: '%s'",
        name,
        PerMemberServers.VALUE,
        text);
    int count = count(name, text);
    Require.inRange(name, count, 1, ApiServers.MAX_COUNT);
    return count;
  }

  /** Parses a {@code conns/clients} pair. */
  static Load load(String name, String text) {
    Matcher matcher = LOAD.matcher(text);
    checkArgument(
        matcher.matches(), "%s must be conns/clients like 100/1000, got: '%s'", name, text);
    return new ClosedLoad(count("conns", matcher.group(1)), count("clients", matcher.group(2)));
  }

  /** Parses a case-insensitive role or a member name. */
  static Target target(String text) {
    String role = keyword(text);
    return List.of("leader", "followers", "all").contains(role) ? Target.of(role) : Target.of(text);
  }

  /** Parses a percentage of a mix, with or without its sign. */
  static double share(String name, String text) {
    double value = decimal(name, text.replaceFirst("\\s*%$", ""));
    checkArgument(
        value > 0 && value <= 100, "%s must be > 0 and <= 100 percent, got: %s", name, text);
    return value;
  }

  static double factor(String name, String text) {
    double value = decimal(name, text);
    checkArgument(value >= 0, "%s must be >= 0, got: %s", name, text);
    return value;
  }

  /** Finds one of a key's fixed choices, ignoring case. */
  static int indexIn(List<String> labels, String name, String text) {
    int index = labels.indexOf(keyword(text));
    if (index < 0) {
      // Replace the last comma with "or".
      String all = String.join(", ", labels).replaceFirst(", (?!.*, )", " or ");
      throw new IllegalArgumentException(name + " must be " + all + ", got: '" + text + "'");
    }
    return index;
  }

  /** Returns a parser that puts the key before the errors of a function that does not know it. */
  public static <T> ValueParser<T> named(Function<String, T> parser) {
    return (name, text) -> {
      try {
        return parser.apply(text);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
      }
    };
  }

  /** Returns a parser that accepts only text matching the pattern. */
  public static ValueParser<String> text(Pattern form, String meaning) {
    return (name, text) -> {
      checkArgument(form.matcher(text).matches(), "%s must be %s, got: '%s'", name, meaning, text);
      return text;
    };
  }

  private static int narrow(String name, long value) {
    checkArgument(
        value == (int) value, "%s must be at most %s, got: %s", name, Integer.MAX_VALUE, value);
    return (int) value;
  }
}
