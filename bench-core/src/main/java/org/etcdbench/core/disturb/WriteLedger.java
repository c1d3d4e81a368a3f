package org.etcdbench.core.disturb;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.scenario.Outcome;

/**
 * Tracks the outcomes of numbered writes, each to its own key, and compares them with the keys
 * found afterwards. Thread-safe.
 */
final class WriteLedger {
  private static final int MAX_EXAMPLES = 10;

  private final BitSet acknowledged = new BitSet();
  private final BitSet refused = new BitSet();
  private long unknown;
  private final Map<String, Long> lost = new LinkedHashMap<>();
  private final BitSet ghosts = new BitSet();
  private final List<String> examples = new ArrayList<>();
  private final List<String> asked = new ArrayList<>();

  synchronized void ended(int number, Outcome outcome) {
    if (outcome == Outcome.OK) {
      acknowledged.set(number);
    } else if (outcome.mayBeApplied()) {
      unknown++;
    } else {
      refused.set(number);
    }
  }

  /**
   * Records which writes a member has.
   *
   * @param present the numbers of the writes found with the correct value
   */
  synchronized void found(String member, BitSet present) {
    asked.add(member);
    BitSet missing = (BitSet) acknowledged.clone();
    missing.andNot(present);
    if (!missing.isEmpty()) {
      lost.put(member, (long) missing.cardinality());
      example("write ", missing, " is missing on " + member);
    }
    BitSet there = (BitSet) refused.clone();
    there.and(present);
    ghosts.or(there);
  }

  private void example(String before, BitSet numbers, String behind) {
    numbers.stream()
        .limit(Math.max(0, MAX_EXAMPLES - examples.size()))
        .forEach(number -> examples.add(before + number + behind));
  }

  synchronized WriteAudit audit() {
    return new WriteAudit(
        acknowledged.cardinality(),
        unknown,
        refused.cardinality(),
        lost,
        ghosts.cardinality(),
        examples,
        asked,
        null);
  }
}
