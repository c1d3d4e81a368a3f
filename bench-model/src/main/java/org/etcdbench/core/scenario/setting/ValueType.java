package org.etcdbench.core.scenario.setting;

import com.google.common.collect.Range;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The values of a setting: how they are read and written, and what the schema for editors accepts.
 *
 * @param range the bounds of a whole number
 * @param keywords the words that are values, in addition to the syntax
 * @param format writes a value as a profile spells it
 */
public record ValueType<T>(
    Syntax syntax,
    Range<Long> range,
    List<String> keywords,
    ValueParser<T> parser,
    Function<T, String> format) {

  /** The form that an editor checks. The parser can be stricter. */
  public enum Syntax {
    KEYWORD,
    FLAG,
    COUNT,
    NUMBER,
    DURATION,
    SIZE,
    NAME,
    TEXT,
    INTEGER_OR_TEXT,
    NUMBER_OR_TEXT,
    MAP,
    /** A form that only one setting has, which the template of the schema describes. */
    CUSTOM;

    <T> ValueType<T> parsedBy(ValueParser<T> parser) {
      return new ValueType<>(this, Range.all(), List.of(), parser, String::valueOf);
    }
  }

  /** Keeps the syntax and the range. The parser, or the reader of its map, must enforce that. */
  <R> ValueType<R> parsedBy(ValueParser<R> other) {
    return new ValueType<>(syntax, range, keywords, other, String::valueOf);
  }

  ValueType<T> formattedBy(Function<T, String> other) {
    return new ValueType<>(syntax, range, keywords, parser, other);
  }

  /** Also validates each value, usually with the constructor of the record that stores it. */
  ValueType<T> checkedBy(Consumer<T> check) {
    ValueParser<T> checking =
        (name, text) -> {
          T value = parser.parse(name, text);
          check.accept(value);
          return value;
        };
    return parsedBy(checking).formattedBy(format);
  }

  /** Also accepts a keyword, whose value is empty. */
  ValueType<Optional<T>> or(String keyword) {
    return new ValueType<>(
        syntax,
        range,
        List.of(keyword),
        (name, text) ->
            Values.keyword(text).equals(keyword)
                ? Optional.empty()
                : Optional.of(parser.parse(name, text)),
        value -> value.map(format).orElse(keyword));
  }
}
