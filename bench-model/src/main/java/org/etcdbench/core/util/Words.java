package org.etcdbench.core.util;

import java.util.Collection;
import java.util.List;

/** Joins words for messages. */
public final class Words {
  private Words() {}

  /** At least one item in a sentence, such as {@code m4, m5 and m6}. */
  public static String list(Collection<String> items) {
    List<String> all = List.copyOf(items);
    int last = all.size() - 1;
    return last == 0
        ? all.get(0)
        : String.join(", ", all.subList(0, last)) + " and " + all.get(last);
  }
}
