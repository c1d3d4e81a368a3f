package org.etcdbench.cluster;

import java.util.Locale;

/** An action on an existing cluster that requires an {@code --allow-…} option. */
public enum Allowance {
  /** Start even if a member is unreachable and its state is unknown. */
  UNREACHABLE,
  /** Start even if members run different etcd versions. */
  MIXED_VERSIONS,
  /** Let a load nearly fill a database, and start even if the planned writes would not fit. */
  GROWTH,
  /** Compact the history of all keys when a database is full or nearly full. */
  COMPACT,
  /** Defragment members one at a time when a database is full or nearly full. */
  DEFRAG,
  /** Disarm a NOSPACE alarm that was raised during the run. */
  DISARM,
  /** Start even if the concurrent reads of existing keys could exhaust a member's memory. */
  LARGE_RANGE;

  /** Returns the command-line option, such as {@code --allow-mixed-versions}. */
  public String option() {
    return "--allow-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
