package org.etcdbench.core.run.scenario;

import java.util.concurrent.Phaser;

/** Keeps the iterations of simultaneous runs in step. Safe for use by several threads. */
public final class Lockstep {

  private final Phaser phaser;

  public Lockstep(int runs) {
    this.phaser = new Phaser(runs);
  }

  /** Returns a barrier that never blocks. */
  public static Lockstep alone() {
    Lockstep alone = new Lockstep(1);
    alone.end();
    return alone;
  }

  /** Waits until all runs have called this equally often, or until one of them has ended. */
  void await() throws InterruptedException {
    phaser.awaitAdvanceInterruptibly(phaser.arrive());
  }

  /** A run has ended, so the others must not wait for it. */
  public void end() {
    phaser.forceTermination();
  }
}
