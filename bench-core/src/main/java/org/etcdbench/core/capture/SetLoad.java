package org.etcdbench.core.capture;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import org.etcdbench.core.scenario.Operation;

/**
 * What a load does with the keys of one set.
 *
 * @param perSec how often each operation comes; without those that never do
 */
record SetLoad(KeySet set, Map<Operation, Double> perSec) {
  /** As many keys are created as deleted, but for chance, if they differ by no more than this. */
  private static final double CHANCE = 0.1;

  /** The same where there are few, in a whole capture. */
  private static final int FEW = 3;

  SetLoad {
    Map<Operation, Double> some = new EnumMap<>(Operation.class);
    some.putAll(perSec);
    some.values().removeIf(rate -> rate <= 0);
    perSec = Collections.unmodifiableMap(some);
  }

  /**
   * Changes as they were seen. A load makes as many keys as it deletes, or there would soon be none
   * left; and if puts make them, the same puts cannot change others.
   *
   * @param seconds how long they took
   * @param reads of these keys, each second
   */
  static SetLoad of(KeySet set, Writers by, double seconds, double reads) {
    double txns = set.updated() * by.txnShare() / seconds;
    double puts = set.written() / seconds - txns;
    double deletes = set.deleted() / seconds;
    double more = puts - deletes;
    boolean balanced = deletes > 0 && more <= CHANCE * puts + FEW / seconds;
    double further = balanced ? 0 : more;
    Map<Operation, Double> perSec = new EnumMap<>(Operation.class);
    perSec.put(Operation.RANGE, reads);
    if (deletes == 0) {
      perSec.put(Operation.TXN, by.createByTxn() ? txns + puts : txns);
      perSec.put(Operation.PUT, by.createByTxn() ? 0 : puts);
    } else if (balanced && !by.createByTxn()) {
      perSec.put(Operation.TXN, txns);
      perSec.put(Operation.PUT, deletes);
      perSec.put(Operation.DELETE, deletes);
    } else {
      perSec.put(Operation.TXN, by.createByTxn() ? txns + further : txns);
      perSec.put(Operation.PUT, by.createByTxn() ? 0 : further);
      perSec.put(Operation.CREATE, deletes);
      perSec.put(Operation.REMOVE, deletes);
    }
    return new SetLoad(set, perSec);
  }

  /** How often an operation comes, each second. */
  double of(Operation operation) {
    return perSec.getOrDefault(operation, 0.0);
  }

  /** Whether it changes data. */
  boolean writes() {
    return perSec.keySet().stream().anyMatch(Operation::writes);
  }

  /** Whether there is any. */
  boolean any() {
    return !perSec.isEmpty();
  }
}
