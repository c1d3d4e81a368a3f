package org.etcdbench.core.cluster.binary;

import org.etcdbench.core.cluster.ClusterException;

/** Deliberately violates an architecture rule, to prove that the rule detects violations. */
public final class Offending {
  private Offending() {}

  static ClusterException fail() {
    return new ClusterException("no binary");
  }
}
