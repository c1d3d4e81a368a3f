package org.etcdbench.report.write;

import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A column of a listing.
 *
 * @param header the table heading; empty if the field appears only in JSON
 * @param name the JSON field name
 * @param text returns the cell text; empty if unknown
 * @param value returns the JSON value; null if unknown
 */
public record Field<R>(
    String header, String name, Function<R, String> text, Function<R, @Nullable Object> value) {
  private static final Pattern BREAKS = Pattern.compile("\\s*[\\r\\n]\\s*");

  public static <R> Field<R> of(String header, String name, Function<R, @Nullable Object> value) {
    return of(header, name, value, String::valueOf);
  }

  public static <R, V> Field<R> of(
      String header, String name, Function<R, @Nullable V> value, Function<V, String> text) {
    return new Field<>(header, name, row -> shown(value.apply(row), text), value::apply);
  }

  private static <V> String shown(@Nullable V value, Function<V, String> text) {
    return value == null ? "" : oneLine(text.apply(value));
  }

  /** Removes line breaks, which member responses may contain and which would break a table. */
  static String oneLine(String text) {
    return BREAKS.matcher(text).replaceAll(" ");
  }
}
