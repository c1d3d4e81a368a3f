package org.etcdbench.report.compare;

import java.util.Objects;

/**
 * Describes the effect of a change in cluster size on one test.
 *
 * @param from the baseline size
 * @param to the compared size
 * @param subject the test, such as {@code writes to the leader at 100 clients}; empty if the
 *     sentence is about the cluster itself
 * @param statement the effect, without a final period
 */
public record SizeSentence(String from, String to, String subject, String statement) {

  public SizeSentence {
    Objects.requireNonNull(from, "from is null");
    Objects.requireNonNull(to, "to is null");
    Objects.requireNonNull(subject, "subject is null");
    Objects.requireNonNull(statement, "statement is null");
  }

  /** The change in size: {@code From 3 to 7 members}. */
  public String step() {
    return "From " + from + " to " + to + " members";
  }

  /** Subject and statement, for a list below {@link #step}. */
  public String item() {
    return (subject.isEmpty() ? "" : subject + ": ") + statement + ".";
  }
}
