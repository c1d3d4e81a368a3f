package org.etcdbench.core.load;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.load.Window.Stage;
import org.jspecify.annotations.Nullable;

/**
 * Counts the successes of one closed-load client, and holds back those at the edges of the window
 * for {@link EdgeRequests}. Used by one thread at a time, and read after the client has stopped.
 */
final class ClientTally {
  private final Window window;
  private final String member;
  private final List<OutsideRequests> outside;
  private final Window.Progress progress = new Window.Progress();
  private Stage stage = Stage.LEAD_IN;
  private long startNs;
  private long measured;
  private long completedWhileOpen;
  private double served;
  private @Nullable Success slowestOfLeadIn;
  private @Nullable Success last;
  private long slowestNs;
  private long slowestStartNs;

  /** A successful request that has not been recorded. */
  record Success(int kind, String member, long startNs, long responseNs, long serviceNs) {}

  /** Creates a tally; {@code outside} has one entry for each request type. */
  ClientTally(Window window, String member, List<OutsideRequests> outside) {
    this.member = member;
    this.outside = outside;
    this.window = window;
  }

  /** Whether the client may send another request, which it then must. */
  boolean admits(long atNs) {
    startNs = atNs;
    stage = window.admit(progress, atNs);
    return stage != Stage.ENDED;
  }

  /** The member that the client is connected to. */
  String member() {
    return member;
  }

  /** The start of the latest request. */
  long startNs() {
    return startNs;
  }

  /** Counts the success of the latest request, and returns whether to record it now. */
  boolean succeeded(int kind, long doneNs, long responseNs, long serviceNs) {
    boolean open = window.isOpen();
    boolean afterRampUp = window.complete(doneNs);
    completedWhileOpen += open ? 1 : 0;
    if (stage != Stage.OPEN) {
      outside.get(kind).succeeded(afterRampUp);
    }
    if (stage == Stage.OPEN) {
      measured++;
      if (responseNs > slowestNs) {
        slowestNs = responseNs;
        slowestStartNs = startNs;
      }
      if (open) {
        served++;
        return true;
      }
      served += window.shareOf(startNs, doneNs);
      last = new Success(kind, member, startNs, responseNs, serviceNs);
    } else if (stage == Stage.LEAD_IN && afterRampUp) {
      served += window.shareOf(startNs, doneNs);
      if (slowestOfLeadIn == null || responseNs > slowestOfLeadIn.responseNs()) {
        slowestOfLeadIn = new Success(kind, member, startNs, responseNs, serviceNs);
      }
    }
    return false;
  }

  /**
   * Counts the failure of the latest request, and returns whether to record it. All failures after
   * the ramp-up count, even outside the window, because a client that hangs may start no request
   * within it.
   */
  boolean failed(int kind, long doneNs) {
    boolean afterRampUp = window.complete(doneNs);
    if (stage != Stage.OPEN) {
      outside.get(kind).failed(afterRampUp);
    }
    return afterRampUp;
  }

  /** The successes that started in the window. */
  long measured() {
    return measured;
  }

  /** The successes that ended in the window. */
  long completedWhileOpen() {
    return completedWhileOpen;
  }

  /** All successes, each weighted by the share of its duration that lies in the window. */
  double served() {
    return served;
  }

  /** The slowest success that started before the window opened, and ended after the ramp-up. */
  Optional<Success> slowestOfLeadIn() {
    return Optional.ofNullable(slowestOfLeadIn);
  }

  /** The measured success that was in flight when the window closed. */
  Optional<Success> last() {
    return Optional.ofNullable(last);
  }

  /** The longest response time of a measured success. */
  long slowestNs() {
    return slowestNs;
  }

  /** Whether the slowest measured success started and ended at about the same times as this one. */
  boolean slowestCoincidesWith(Success request) {
    long toleranceNs = request.responseNs() / 4;
    long startsApartNs = slowestStartNs - request.startNs();
    long endsApartNs = startsApartNs + slowestNs - request.responseNs();
    return Math.abs(startsApartNs) <= toleranceNs && Math.abs(endsApartNs) <= toleranceNs;
  }
}
