package org.etcdbench.core.plan;

import java.util.Arrays;
import java.util.stream.Collectors;

/** How often managed members are replaced with fresh ones. */
public enum FreshMembers {
  /** Every run gets a new cluster, so tests cannot affect each other. */
  TEST("test"),
  /**
   * All tests of a repetition that have the same number of members run on one cluster, one after
   * the other: starting members takes longer than a short test does.
   */
  REPETITION("repetition");

  private final String label;

  FreshMembers(String label) {
    this.label = label;
  }

  /** Returns the name used in profiles. */
  public String label() {
    return label;
  }

  /**
   * Parses a {@link #label}.
   *
   * @throws IllegalArgumentException if the label is unknown
   */
  public static FreshMembers parse(String text) {
    return Arrays.stream(values())
        .filter(value -> value.label.equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "fresh-members must be "
                        + Arrays.stream(values())
                            .map(FreshMembers::label)
                            .collect(Collectors.joining(" or "))
                        + ", got: '"
                        + text
                        + "'"));
  }
}
