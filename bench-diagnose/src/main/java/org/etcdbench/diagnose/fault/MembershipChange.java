package org.etcdbench.diagnose.fault;

/** A successful change of membership. */
public enum MembershipChange {
  ADDED,
  PROMOTED,
  REMOVED
}
