package org.etcdbench.diagnose.fault;

/** How urgent a problem is, starting with the most urgent. */
public enum Severity {
  /** A member or the cluster has stopped working, or its data is in danger. */
  CRITICAL,
  /** The cluster is slow, or will fail if nothing is done. */
  WARNING,
  /** Worth knowing, but not a problem in itself. */
  NOTE
}
