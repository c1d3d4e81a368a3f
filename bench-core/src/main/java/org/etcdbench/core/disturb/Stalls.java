package org.etcdbench.core.disturb;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.StallsDisks;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;

/** Stalls members' disks, and records how long each stall was held. Not thread-safe. */
final class Stalls {
  private final Time time;
  private final long originNs;
  private final DisturbListener listener;
  private final List<CompletedStall> completed = new ArrayList<>();

  /** When the current stall began; empty until it holds a sync. */
  private OptionalLong beganNs = OptionalLong.empty();

  /**
   * Creates an instance for one run.
   *
   * @param originNs when the load started
   */
  Stalls(Time time, long originNs, DisturbListener listener) {
    this.time = time;
    this.originNs = originNs;
    this.listener = listener;
  }

  /**
   * Stalls a member's disk, and returns the step's description. An interrupt ends a stall that has
   * begun, and leaves the thread's interrupt flag set.
   */
  String hold(StallsDisks disks, String member, boolean leader, Duration length)
      throws ClusterException, InterruptedException {
    String disk = "the disk of " + member + (leader ? ", the leader," : "");
    String planned = Units.trimmed(length.toNanos() / Units.NS_PER_S, 3) + " s";
    beganNs = OptionalLong.empty();
    try {
      disks.stall(member, length, () -> began(disk + " began to stall, for " + planned));
    } catch (InterruptedException e) {
      long heldNs = time.nanoTime() - beganNs.orElseThrow(() -> e);
      Thread.currentThread().interrupt();
      return disk + " stalled for " + Units.fixed(heldNs / Units.NS_PER_S, 1) + " s (interrupted)";
    }
    completed.add(new CompletedStall(length, leader));
    return disk + " stalled for " + planned;
  }

  private void began(String what) {
    beganNs = OptionalLong.of(time.nanoTime());
    listener.stallStarted((beganNs.getAsLong() - originNs) / Units.NS_PER_S, what);
  }

  List<CompletedStall> completed() {
    return List.copyOf(completed);
  }
}
