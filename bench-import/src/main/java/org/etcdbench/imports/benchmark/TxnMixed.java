package org.etcdbench.imports.benchmark;

import java.util.function.Function;

/** Names a test of {@code txn-mixed}, so that measured and imported results match. */
public final class TxnMixed {
  private TxnMixed() {}

  /**
   * The name of the mix. Concurrent reads affect the writes, so it includes the settings of both.
   *
   * @param flags the value of a flag as it was typed, or its default
   */
  public static String name(Function<Flag, String> flags) {
    String consistency = flags.apply(Flag.CONSISTENCY);
    String rate = flags.apply(Flag.RATE);
    return "txn-mixed, rw-ratio "
        + flags.apply(Flag.RW_RATIO)
        + ", limit "
        + flags.apply(Flag.LIMIT)
        + (consistency.equals("l") ? "" : ", consistency " + consistency)
        + (rate.equals("0") ? "" : ", rate " + rate + ", clients " + flags.apply(Flag.CLIENTS));
  }
}
