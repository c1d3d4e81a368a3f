package org.etcdbench.diagnose.capture;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import org.etcdbench.core.scenario.Operation;

/**
 * The load on one key set.
 *
 * @param perSec the rate of each operation, omitting zero rates
 */
record SetLoad(KeySet set, Map<Operation, Double> perSec) {
  /** Creates and deletes count as balanced if they differ by at most this fraction. */
  private static final double RELATIVE_SLACK = 0.1;

  /** Additional tolerance in writes per capture, for small counts. */
  private static final int ABSOLUTE_SLACK = 3;

  SetLoad {
    Map<Operation, Double> some = new EnumMap<>(Operation.class);
    some.putAll(perSec);
    some.values().removeIf(rate -> rate <= 0);
    perSec = Collections.unmodifiableMap(some);
  }

  /**
   * Derives operation rates from observed changes. A load must create as many keys as it deletes,
   * or it would run out. Puts that create those keys cannot also update others.
   *
   * @param seconds the length of the capture
   * @param reads reads per second on this set
   */
  static SetLoad of(KeySet set, WriteMix by, double seconds, double reads) {
    double txns = set.updated() * by.txnShare() / seconds;
    double puts = set.written() / seconds - txns;
    double deletes = set.deleted() / seconds;
    double more = puts - deletes;
    boolean balanced = deletes > 0 && more <= RELATIVE_SLACK * puts + ABSOLUTE_SLACK / seconds;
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

  /** The operation's rate per second. */
  double of(Operation operation) {
    return perSec.getOrDefault(operation, 0.0);
  }

  boolean writes() {
    return perSec.keySet().stream().anyMatch(Operation::writes);
  }

  boolean any() {
    return !perSec.isEmpty();
  }
}
