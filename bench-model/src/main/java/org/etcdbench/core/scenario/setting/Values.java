package org.etcdbench.core.scenario.setting;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Quantities;
import org.etcdbench.core.scenario.Target;

/** {@link ValueParser} implementations for common value types. */
public final class Values {
  private static final Pattern WHOLE = Pattern.compile("-?\\d+(_\\d+)*");
  private static final Pattern DECIMAL = Pattern.compile("-?\\d+(_\\d+)*(\\.\\d+)?");
  private static final Pattern LOAD = Pattern.compile("\\s*([^/\\s]+)\\s*/\\s*([^/\\s]+)\\s*");

  private Values() {}

  public static boolean isWhole(String text) {
    return WHOLE.matcher(text).matches();
  }

  public static long whole(String name, String text) {
    checkArgument(isWhole(text), "%s must be a whole number, got: '%s'", name, text);
    try {
      return Long.parseLong(text.replace("_", ""));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          name + " must be within " + Long.MIN_VALUE + ".." + Long.MAX_VALUE + ", got: " + text, e);
    }
  }

  public static int count(String name, String text) {
    return narrow(name, whole(name, text));
  }

  public static double decimal(String name, String text) {
    if (!DECIMAL.matcher(text).matches()) {
      throw new IllegalArgumentException(
          name + " must be a plain number like 0.1 or 1000, got: '" + text + "'");
    }
    return Double.parseDouble(text.replace("_", ""));
  }

  /** Parses a byte count with an optional unit. */
  public static int bytes(String name, String text) {
    if (isWhole(text)) {
      return count(name, text);
    }
    OptionalLong bytes = Quantities.bytes(text);
    if (bytes.isEmpty()) {
      throw new IllegalArgumentException(
          name + " must be a number of bytes like 256, 64KiB or 1MiB, got: '" + text + "'");
    }
    return narrow(name, bytes.getAsLong());
  }

  /** Parses a byte count that can exceed 2 GiB. */
  static long size(String name, String text) {
    return Quantities.bytes(text)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    name + " must be a size like 256MiB or 2GiB, got: '" + text + "'"));
  }

  static int percent(String name, String text) {
    if (!text.matches("\\d{1,3} ?%?")) {
      throw new IllegalArgumentException(
          name + " must be a whole percentage like 25%, got: '" + text + "'");
    }
    return Integer.parseInt(text.replace("%", "").strip());
  }

  public static Duration duration(String name, String text) {
    try {
      return Durations.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  /** Normalizes one of a key's fixed choices, in which letter case does not matter. */
  public static String keyword(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  public static boolean flag(String name, String text) {
    return switch (keyword(text)) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new IllegalArgumentException(name + " must be true or false, got: '" + text + "'");
    };
  }

  public static boolean onOff(String name, String text) {
    // YAML treats on and off as synonyms of true and false.
    return switch (keyword(text)) {
      case "on", "true" -> true;
      case "off", "false" -> false;
      default ->
          throw new IllegalArgumentException(name + " must be on or off, got: '" + text + "'");
    };
  }

  /** Parses a {@code conns/clients} pair. */
  public static Load load(String name, String text) {
    Matcher matcher = LOAD.matcher(text);
    checkArgument(
        matcher.matches(), "%s must be conns/clients like 100/1000, got: '%s'", name, text);
    return new ClosedLoad(count("conns", matcher.group(1)), count("clients", matcher.group(2)));
  }

  /** Parses a case-insensitive role or a member name. */
  public static Target target(String text) {
    String role = keyword(text);
    return List.of("leader", "followers", "all").contains(role) ? Target.of(role) : Target.of(text);
  }

  /** Returns a parser that matches enum constants by label, ignoring case. */
  public static <E extends Enum<E>> ValueParser<E> oneOf(Class<E> type, Function<E, String> label) {
    return oneOf(List.of(type.getEnumConstants()), label);
  }

  /** Returns a parser that matches the allowed values by label, ignoring case. */
  public static <E> ValueParser<E> oneOf(List<E> allowed, Function<E, String> label) {
    return (name, text) ->
        allowed.stream()
            .filter(constant -> label.apply(constant).equalsIgnoreCase(text))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException(notOneOf(name, text, allowed, label)));
  }

  private static <E> String notOneOf(
      String name, String text, List<E> allowed, Function<E, String> label) {
    String all = allowed.stream().map(label).collect(Collectors.joining(", "));
    // Replace the last comma with "or".
    return name + " must be " + all.replaceFirst(", (?!.*, )", " or ") + ", got: '" + text + "'";
  }

  /** Returns a parser that accepts only text matching the pattern. */
  public static ValueParser<String> text(Pattern form, String meaning) {
    return (name, text) -> {
      checkArgument(form.matcher(text).matches(), "%s must be %s, got: '%s'", name, meaning, text);
      return text;
    };
  }

  /** Returns a parser that also validates each value, usually with a record's constructor. */
  public static <T> ValueParser<T> checked(ValueParser<T> parser, Consumer<T> check) {
    return (name, text) -> {
      T value = parser.parse(name, text);
      check.accept(value);
      return value;
    };
  }

  /** Returns a parser that also accepts {@code none}, so that a list can include the absence. */
  static <T> ValueParser<Optional<T>> orNone(ValueParser<T> parser) {
    return (name, text) -> {
      try {
        return keyword(text).equals(Setting.NONE)
            ? Optional.empty()
            : Optional.of(parser.parse(name, text));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            e.getMessage() + "; to turn it off, write " + Setting.NONE, e);
      }
    };
  }

  private static int narrow(String name, long value) {
    if (value < Integer.MIN_VALUE || value > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          name + " must be at most " + Integer.MAX_VALUE + ", got: " + value);
    }
    return (int) value;
  }
}
