package org.etcdbench.core.scenario.setting;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A number that may scale with the Kubernetes node count, such as {@code 5 + 0.1/node}.
 *
 * @param fixed the constant term
 * @param each the increase per node
 */
public record PerNode(double fixed, double each) {
  private static final Pattern FORM = Pattern.compile("(?:([^+]+)\\+)?([^+]+?)\\s*/\\s*(?i:node)");

  /** Parses the number, rejecting terms that are not positive. */
  static PerNode parse(String name, String text) {
    Matcher matcher = FORM.matcher(text.strip());
    if (!matcher.matches()) {
      return new PerNode(positive(name, text), 0);
    }
    double fixed = matcher.group(1) == null ? 0 : positive(name, matcher.group(1));
    return new PerNode(fixed, positive(name, matcher.group(2)));
  }

  private static double positive(String name, String text) {
    double value = Values.decimal(name, text.strip());
    if (value <= 0) {
      throw new IllegalArgumentException(name + " must be > 0, got: " + text.strip());
    }
    return value;
  }

  public double of(int nodes) {
    return fixed + each * nodes;
  }
}
