package org.etcdbench.cli.options;

import java.util.function.Supplier;
import org.etcdbench.cli.console.UsageException;

/** Helpers for parsing option values. */
public final class Options {
  /** The separator pattern for list options: a comma with optional whitespace. */
  public static final String COMMA = "\\s*,\\s*";

  private Options() {}

  /**
   * Parses an option's value.
   *
   * @throws UsageException prefixed with the option's name, if the value is invalid
   */
  public static <T> T read(String option, Supplier<T> of) {
    try {
      return of.get();
    } catch (IllegalArgumentException e) {
      throw new UsageException(option + ": " + e.getMessage());
    }
  }
}
