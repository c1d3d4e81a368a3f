package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Compares a member's slow revocations with its small writes, because etcd does not log how many
 * keys a lease had. Only the time to apply counts. A member applies one write at a time, and starts
 * that clock when the write's turn has come (etcdserver's apply.go), so a write that is queued
 * behind a large revocation is still applied quickly. A slow disk delays the applying of both.
 */
final class Revocations {
  private static final long NEARBY_NS = Duration.ofMinutes(1).toNanos();

  /** More writes than a member can apply so slowly within {@link #NEARBY_NS}. */
  private static final int MAX_HELD = 500;

  private record Write(long atNs, long applyNs) {}

  private final Consumer<OpenRequest> receiver;
  private final Deque<Write> smallWrites = new ArrayDeque<>();
  private final Deque<OpenRequest> undecided = new ArrayDeque<>();

  /** Creates a comparison that passes on each revocation once its cost is decided. */
  Revocations(Consumer<OpenRequest> receiver) {
    this.receiver = receiver;
  }

  /** Takes a request with the duration in its "apply request took too long" line. */
  void applied(OpenRequest request, long applyNs, long atNs) {
    if (request.isLargeRevocation()) {
      smallWrites.removeIf(write -> !isNearby(write.atNs(), atNs));
      smallWrites.forEach(write -> request.compareWithSmallWrite(write.applyNs()));
      undecided.add(request);
    } else if (request.isSlowSmallWrite()) {
      undecided.forEach(revocation -> revocation.compareWithSmallWrite(applyNs));
      if (smallWrites.size() == MAX_HELD) {
        smallWrites.removeFirst();
      }
      smallWrites.add(new Write(atNs, applyNs));
    }
  }

  /** Passes on the revocations that no write from this time on is compared with. */
  void advance(long nowNs) {
    while (!undecided.isEmpty()
        && (undecided.size() > MAX_HELD || !isNearby(undecided.getFirst().toNs(), nowNs))) {
      receiver.accept(undecided.removeFirst());
    }
  }

  /** Passes on the revocations that may explain a delay which ended at this time. */
  void decideUntil(long atNs) {
    while (!undecided.isEmpty() && undecided.getFirst().fromNs() <= atNs) {
      receiver.accept(undecided.removeFirst());
    }
  }

  private static boolean isNearby(long oneNs, long otherNs) {
    return Math.abs(oneNs - otherNs) < NEARBY_NS;
  }
}
