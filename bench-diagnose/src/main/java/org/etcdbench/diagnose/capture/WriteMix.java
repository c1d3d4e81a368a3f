package org.etcdbench.diagnose.capture;

/**
 * How clients write keys.
 *
 * @param txnShare the share of updates that are transactions, 0..1; the others are puts
 * @param createByTxn whether they create keys in transactions too, as Kubernetes does
 */
record WriteMix(double txnShare, boolean createByTxn) {
  static final WriteMix PUT = new WriteMix(0, false);

  static final WriteMix TXN = new WriteMix(1, true);
}
