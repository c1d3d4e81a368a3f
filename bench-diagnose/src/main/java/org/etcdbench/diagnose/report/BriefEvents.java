package org.etcdbench.diagnose.report;

import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCause;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.LogFault;
import org.etcdbench.diagnose.log.result.LogTimeline;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.etcdbench.diagnose.log.result.SlowRequest.Cost;
import org.etcdbench.diagnose.rules.Stalls;

/** Decides which events healthy clusters log too, so that they are only notes. */
record BriefEvents(LogAnalysis logs) {
  /** The default of {@code --warning-unary-request-duration}. */
  private static final Duration BRIEF_REQUEST = Duration.ofMillis(300);

  /** The time between two heartbeats, after a stall of that length at the default interval. */
  private static final Duration BRIEF_HEARTBEAT = BRIEF_REQUEST.plusMillis(100);

  /** The default election timeout. */
  private static final Duration BRIEF_EPISODE = Duration.ofSeconds(1);

  /** The most requests that a brief episode delays on one member. */
  private static final int FEW_REQUESTS = 10;

  /** A member holds a response in memory twice, so one of this size matters however fast it was. */
  private static final long HUGE_BYTES = 10_000_000;

  /** A shorter log is an excerpt of its event, and does not show that the rest was quiet. */
  private static final Duration MIN_LENGTH = Duration.ofSeconds(5);

  /** From this difference, a slower compaction is no passing disturbance of one member. */
  private static final Duration MUCH_SLOWER = Duration.ofMillis(500);

  /** More expensive requests or failed handshakes than this show a client that repeats them. */
  private static final int MAX_OF_CLIENT = 2;

  boolean includes(LogFault fault) {
    return fault.code().equals(Fault.TLS_REJECTED.code())
        && !fault.critical()
        && fault.lines() <= MAX_OF_CLIENT
        && showsQuiet();
  }

  boolean includes(LogCause cause) {
    long delays = cause.waitingRequests() + cause.lateHeartbeats();
    return switch (cause.kind()) {
      case ELECTIONS -> isHarmlessElection(cause);
      case COMPACTION, DEFRAGMENTATION ->
          cause.slowCompactions().stream()
                  .allMatch(one -> one.usual().minus(one.fastest()).compareTo(MUCH_SLOWER) < 0)
              && (delays == 0 || isRare(cause, delays));
      case MEMBER_STALLED -> isRare(cause, cause.events() + delays) && waitedBriefly();
      // its events are reads that waited 500 ms for the leader
      case UNEXPLAINED -> cause.events() == 0 && isRare(cause, delays);
      case LATE_HEARTBEATS ->
          showsQuiet()
              && cause.longest().compareTo(BRIEF_HEARTBEAT) < 0
              && isRare(cause, cause.events() + delays);
      case LARGE_LISTS, LARGE_WRITES ->
          showsQuiet()
              && cause.episodes() <= MAX_OF_CLIENT
              && isRare(cause, cause.events() + delays)
              && requests(true).allMatch(one -> isBrief(one) && !isHuge(one));
      default -> false;
    };
  }

  private boolean isRare(LogCause cause, long delays) {
    long few = FEW_REQUESTS * cause.episodes() * cause.members().size();
    return cause.episodes() <= Stalls.tolerated(length())
        && delays <= Math.max(few, length().toHours())
        && cause.held().compareTo(BRIEF_EPISODE.multipliedBy(cause.episodes())) < 0
        && (cause.waitingRequests() == 0 || waitedBriefly());
  }

  private boolean waitedBriefly() {
    return requests(false).allMatch(BriefEvents::isBrief);
  }

  private Stream<SlowRequest> requests(boolean expensive) {
    return logs.requests().worst().stream()
        .filter(one -> (one.cost() == Cost.EXPENSIVE) == expensive);
  }

  private static boolean isBrief(SlowRequest request) {
    Duration took = request.took();
    return took != null && took.compareTo(BRIEF_REQUEST) < 0 && request.error() == null;
  }

  private static boolean isHuge(SlowRequest request) {
    return Objects.requireNonNullElse(request.bytes(), 0L) >= HUGE_BYTES;
  }

  private boolean showsQuiet() {
    return length().compareTo(MIN_LENGTH) >= 0;
  }

  private Duration length() {
    LogTimeline timeline = logs.timeline();
    return timeline == null ? Duration.ZERO : Duration.between(timeline.first(), timeline.last());
  }

  /** One election that delayed no request, and after which no member stayed away. */
  private boolean isHarmlessElection(LogCause cause) {
    return logs.lostLeaders() == 1
        && cause.waitingRequests() + cause.lateHeartbeats() == 0
        && logs.count(LogCount.SLOW_READ_INDEXES) == 0
        && logs.causes().stream().noneMatch(other -> other.kind() == LogCause.Kind.PEERS);
  }
}
