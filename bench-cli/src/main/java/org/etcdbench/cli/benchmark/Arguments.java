package org.etcdbench.cli.benchmark;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.util.Units;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;

/** The operands and flags of a subcommand. Remembers which flags were read. Not thread-safe. */
final class Arguments {
  /** The spellings of Go's {@code strconv.ParseBool}. */
  private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "TRUE", "True");

  private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");

  private final Subcommand subcommand;
  private final List<String> operands;
  private final Map<Flag, String> given;
  private final Set<Flag> read = EnumSet.noneOf(Flag.class);

  /**
   * Checks that the subcommand has these flags.
   *
   * @throws UsageException if it does not
   */
  Arguments(Subcommand subcommand, List<String> operands, Map<Flag, String> given) {
    this.subcommand = subcommand;
    this.operands = List.copyOf(operands);
    this.given = Map.copyOf(given);
    for (Flag flag : given.keySet()) {
      if (!flag.appliesTo(subcommand)) {
        throw new UsageException(
            flag.option()
                + " is a flag of "
                + String.join(", ", flag.subcommands().stream().map(Subcommand::label).toList())
                + " only; remove it");
      }
    }
  }

  static boolean isTrue(String value) {
    return TRUE.contains(value);
  }

  Subcommand subcommand() {
    return subcommand;
  }

  List<String> operands() {
    return operands;
  }

  boolean has(Flag flag) {
    return given.containsKey(flag);
  }

  /** The flags that were given but not read. */
  List<Flag> unread() {
    return given.keySet().stream().filter(flag -> !read.contains(flag)).sorted().toList();
  }

  String text(Flag flag) {
    read.add(flag);
    return given.getOrDefault(flag, flag.defaultOf(subcommand));
  }

  public boolean isSet(Flag flag) {
    String value = text(flag);
    if (!TRUE.contains(value) && !FALSE.contains(value)) {
      throw new UsageException(flag.option() + " must be true or false, got: '" + value + "'");
    }
    return isTrue(value);
  }

  /** Reads an integer as Go does, which also accepts {@code 10_000} and {@code 0x100}. */
  long number(Flag flag, long least, long most) {
    String value = text(flag);
    try {
      long number = Long.decode(value.replace("_", ""));
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      // reported below, with the range
    }
    throw new UsageException(
        flag.option()
            + " must be a whole number from "
            + least
            + " to "
            + Units.number(most)
            + ", got: '"
            + value
            + "'");
  }
}
