package org.etcdbench.core.result;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The command line that produced a result, without passwords and output options.
 *
 * @param command such as {@code run}
 * @param arguments operands first, then options
 * @param inputFiles the files that it read, as they were typed
 */
public record Invocation(String command, List<Argument> arguments, List<String> inputFiles) {

  public Invocation {
    Objects.requireNonNull(command, "command is null");
    arguments = List.copyOf(arguments);
    inputFiles = List.copyOf(inputFiles);
  }

  /** Whether this is the {@code benchmark} command, which has neither a profile nor {@code -p}. */
  public boolean imitatesEtcdBenchmark() {
    return command.equals("benchmark");
  }

  /**
   * An option or an operand.
   *
   * @param option such as {@code --runs}; null for an operand
   * @param value null for an option that takes none
   */
  public record Argument(@Nullable String option, @Nullable String value) {

    public Argument {
      if (option == null && value == null) {
        throw new IllegalArgumentException("an argument must have an option or a value");
      }
    }
  }
}
