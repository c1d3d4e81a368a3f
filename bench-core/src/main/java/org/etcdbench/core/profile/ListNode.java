package org.etcdbench.core.profile;

import java.util.List;

record ListNode(SourceLocation place, List<Node> items) implements Node {
  ListNode {
    items = List.copyOf(items);
  }

  @Override
  public String kind() {
    return "a list";
  }
}
