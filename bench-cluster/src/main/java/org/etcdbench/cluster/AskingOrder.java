package org.etcdbench.cluster;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.util.Require;

/**
 * The order in which to try members. The last member to respond comes first, so that an
 * unresponsive member delays only one request. Thread-safe.
 */
final class AskingOrder {
  private final int members;
  private volatile int first;

  /**
   * Starts with the member at index 0.
   *
   * @param members the number of members, at least 1
   */
  AskingOrder(int members) {
    Require.atLeast("members", members, 1);
    this.members = members;
  }

  /** Returns the member indices in the order to try. */
  List<Integer> indices() {
    int begin = first;
    List<Integer> indices = new ArrayList<>(List.of(begin));
    for (int i = 0; i < members; i++) {
      if (i != begin) {
        indices.add(i);
      }
    }
    return List.copyOf(indices);
  }

  /** Records that the member at this zero-based index responded. */
  void answered(int index) {
    if (index < 0 || index >= members) {
      throw new IllegalArgumentException("index must be >= 0 and < " + members + ", got: " + index);
    }
    first = index;
  }
}
