package org.etcdbench.core.profile;

/**
 * A YAML scalar.
 *
 * @param text the value as written, without quotes
 * @param absent whether the value is YAML null
 */
record ScalarNode(SourceLocation place, String text, boolean absent) implements Node {
  @Override
  public String kind() {
    return absent ? "nothing" : "a single value";
  }
}
