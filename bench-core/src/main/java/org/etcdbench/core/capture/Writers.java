package org.etcdbench.core.capture;

/**
 * How clients write keys.
 *
 * @param txnShare the share of updates that are transactions, 0..1; the others are puts
 * @param createByTxn whether they create keys in transactions too, as Kubernetes does
 */
record Writers(double txnShare, boolean createByTxn) {
  static final Writers PUT = new Writers(0, false);

  static final Writers TXN = new Writers(1, true);
}
