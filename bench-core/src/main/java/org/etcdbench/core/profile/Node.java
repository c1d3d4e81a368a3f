package org.etcdbench.core.profile;

/** A YAML value with its source location. */
sealed interface Node permits MapNode, ListNode, ScalarNode {

  SourceLocation place();

  /** Describes the node type for error messages, such as {@code a map}. */
  String kind();
}
