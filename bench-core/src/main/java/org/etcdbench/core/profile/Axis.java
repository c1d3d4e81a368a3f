package org.etcdbench.core.profile;

import java.util.List;
import java.util.Optional;

/**
 * The values of one profile key, with their source locations.
 *
 * @param given whether the key is present, even if its values are invalid
 * @param broken whether an invalid value was dropped
 * @param values the valid values
 */
record Axis<T>(boolean given, boolean broken, List<Located<T>> values) {

  /** A value and its source location. */
  record Located<T>(T value, SourceLocation place) {}

  Axis {
    values = List.copyOf(values);
  }

  static <T> Axis<T> absent() {
    return new Axis<>(false, false, List.of());
  }

  static <T> Axis<T> of(T value) {
    return new Axis<>(true, false, List.of(new Located<>(value, SourceLocation.DEFAULT)));
  }

  /** A key that is present, and whose problems have been reported. */
  static <T> Axis<T> invalid() {
    return new Axis<>(true, true, List.of());
  }

  /** Returns this axis if the key is present, otherwise {@code below}. */
  Axis<T> over(Axis<T> below) {
    return given ? this : below;
  }

  /** Returns this axis if the key is present, otherwise an axis of the default value. */
  Axis<T> orDefault(T value) {
    return over(of(value));
  }

  /** Returns the key's single value, or the default if it is absent or invalid. */
  T only(T otherwise) {
    return values.isEmpty() ? otherwise : values.get(0).value();
  }

  /** Returns the first value; empty if the key is absent or invalid. */
  Optional<T> first() {
    return plain().stream().findFirst();
  }

  List<T> plain() {
    return values.stream().map(Located::value).toList();
  }
}
