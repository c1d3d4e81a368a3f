package org.etcdbench.core.fault.internal;

/** A successful change of membership. */
public enum MembershipChange {
  ADDED,
  PROMOTED,
  REMOVED
}
