package org.etcdbench.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Words;

/** Waits until members have applied all entries committed before the wait began. */
public final class CaughtUp {
  /** How long members get to catch up. */
  public static final Duration LIMIT = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofMillis(100);

  private CaughtUp() {}

  /** Returns a message for each responding member that did not catch up in time. */
  public static List<String> await(ControlPlane control, Time time) throws InterruptedException {
    Lag lag = lag(control, time);
    return lag.behind().stream().map(status -> sentence(status, lag.committed())).toList();
  }

  /** Like {@link #await}, with one message for all members. */
  public static Optional<String> awaitAll(ControlPlane control, Time time)
      throws InterruptedException {
    Lag lag = lag(control, time);
    if (lag.behind().size() < 2) {
      return lag.behind().stream().map(status -> sentence(status, lag.committed())).findFirst();
    }
    long applied =
        lag.behind().stream().mapToLong(MemberStatus::raftAppliedIndex).min().orElseThrow();
    return Optional.of(
        "the applied index of members "
            + Words.list(lag.behind().stream().map(MemberStatus::name).toList())
            + " is up to "
            + (lag.committed() - applied)
            + " behind the commit index of "
            + LIMIT.toSeconds()
            + " s ago");
  }

  private record Lag(List<MemberStatus> behind, long committed) {}

  private static Lag lag(ControlPlane control, Time time) throws InterruptedException {
    long deadlineNs = time.nanoTime() + LIMIT.toNanos();
    List<MemberStatus> statuses = control.statuses();
    long committed = statuses.stream().mapToLong(MemberStatus::raftIndex).max().orElse(0);
    List<MemberStatus> behind = behind(statuses, committed);
    while (!behind.isEmpty() && time.nanoTime() - deadlineNs < 0) {
      time.sleep(POLL);
      behind = behind(control.statuses(), committed);
    }
    return new Lag(behind, committed);
  }

  private static List<MemberStatus> behind(List<MemberStatus> statuses, long committed) {
    return statuses.stream()
        .filter(status -> status.answered() && status.raftAppliedIndex() < committed)
        .toList();
  }

  private static String sentence(MemberStatus status, long committed) {
    return "member "
        + status.name()
        + " has only applied up to Raft index "
        + status.raftAppliedIndex()
        + ", which is "
        + (committed - status.raftAppliedIndex())
        + " behind the commit index of "
        + LIMIT.toSeconds()
        + " s ago";
  }
}
