package org.etcdbench.report.write;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The output formats of the operator commands. */
public enum OperatorFormat {
  /** An etcdctl-style table. */
  TABLE,
  /** JSON with stable field names. */
  JSON,
  /** Plain lines, as in etcdctl's simple format. */
  SIMPLE;

  /** The name used on the command line. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the format with this name.
   *
   * @throws IllegalArgumentException if the name is unknown
   */
  public static OperatorFormat parse(String label) {
    return Arrays.stream(values())
        .filter(format -> format.label().equals(label))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "must be one of "
                        + Arrays.stream(values())
                            .map(OperatorFormat::label)
                            .collect(Collectors.joining(", "))
                        + ", got: '"
                        + label
                        + "'"));
  }
}
