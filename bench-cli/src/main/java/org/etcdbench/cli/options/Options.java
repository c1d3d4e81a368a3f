package org.etcdbench.cli.options;

import java.util.function.Supplier;
import org.etcdbench.cli.console.UsageException;

/** Reads what options say. */
public final class Options {
  /** What parts the values of an option; blanks around it do not count. */
  public static final String COMMA = "\\s*,\\s*";

  private Options() {}

  /**
   * What an option asks for.
   *
   * @throws UsageException saying what is wrong with it, by its name
   */
  public static <T> T read(String option, Supplier<T> of) {
    try {
      return of.get();
    } catch (IllegalArgumentException e) {
      throw new UsageException(option + ": " + e.getMessage());
    }
  }
}
