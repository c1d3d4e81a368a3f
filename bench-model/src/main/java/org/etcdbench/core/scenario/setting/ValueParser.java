package org.etcdbench.core.scenario.setting;

/** Parses a scalar profile value. */
@FunctionalInterface
public interface ValueParser<T> {
  /**
   * Parses one value.
   *
   * @param name the key, for error messages
   * @throws IllegalArgumentException with a message for the user, if the text is invalid
   */
  T parse(String name, String text);
}
