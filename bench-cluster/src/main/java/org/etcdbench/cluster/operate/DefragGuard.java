package org.etcdbench.cluster.operate;

import java.util.Optional;

/** Checks the members that a defragmentation has no endpoint for, before each of its steps. */
@FunctionalInterface
public interface DefragGuard {
  /** Returns why blocking a member could cost the quorum; empty if it cannot. */
  Optional<String> objection() throws InterruptedException;
}
