package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLevel;
import org.etcdbench.core.observe.log.LogMessage;
import org.etcdbench.diagnose.log.LogClock.Place;
import org.etcdbench.diagnose.log.WarningTally.Message;
import org.jspecify.annotations.Nullable;

/** Decides which of one member's warnings and errors have a harmless explanation. */
final class MemberWarnings {
  /** etcd logs some warnings twice for one event. */
  private static final int REPEATED = 3;

  /** The loss of a peer causes four lines, one for each stream. Retries cause more. */
  private static final int RETRYING = 10;

  /** Several peers may stop at once. */
  private static final Duration BURST = Duration.ofSeconds(1);

  /** A request that was sent before an election times out within this time after it. */
  private static final Duration AFTERMATH = Duration.ofSeconds(10);

  /** Marks a line without a level as a warning. */
  private static final Pattern TROUBLE =
      Pattern.compile("\\b(?:error|failed|cannot|lost|rejected|timed out|panic)\\b");

  /** Lines with one temporary message, and no long pause between them. */
  private record Episode(Place first, Place last, int lines) {
    boolean exceeds(Duration time) {
      return last.isBeyond(time, first);
    }
  }

  private final WarningTally tally;
  private final Map<Routine, Map<Message, Episode>> episodes = new EnumMap<>(Routine.class);
  private final Map<Message, Integer> unexplained = new HashMap<>();

  /** Where each message about a failure was first logged without a harmless explanation. */
  private final Map<Message, Place> firstFailures = new HashMap<>();

  private @Nullable Place ready;

  MemberWarnings(WarningTally tally) {
    this.tally = tally;
  }

  /**
   * Takes an entry that no other rule has recognized, or that reports a new leader.
   *
   * @param stopping whether the member was told to stop
   */
  void take(LogEntry entry, Place place, boolean stopping) {
    if (stopping || PeerOutages.ends(entry)) {
      end(Routine.PEER_AWAY, Optional.of(place));
    }
    if (showsReady(entry)) {
      end(Routine.NOT_READY, Optional.of(place));
      ready = place;
    } else if (entry.level() == LogLevel.FATAL) {
      tally.count(entry, false).ifPresent(message -> report(message, new Episode(place, place, 1)));
    } else if (isWarning(entry)) {
      judge(entry, place, stopping);
    }
  }

  private static boolean showsReady(LogEntry entry) {
    String message = entry.message();
    return LogMessage.READY.begins(message)
        || (message.startsWith("raft.node: ") && LogMessage.LEADER_FOUND.occursIn(message))
        || LogMessage.MEMBER_PROMOTED.begins(message)
        || ForeignLines.isReady(entry);
  }

  private static boolean isWarning(LogEntry entry) {
    LogLevel level = entry.level();
    return level == LogLevel.UNKNOWN
        ? TROUBLE.matcher(entry.message()).find()
        : level != LogLevel.INFO;
  }

  private void judge(LogEntry entry, Place place, boolean stopping) {
    Routine kind = Routine.of(entry).orElse(null);
    boolean harmless = isHarmless(kind, entry, place, stopping);
    Message message = tally.count(entry, harmless).orElse(null);
    if (message == null || harmless) {
      return;
    }
    if (kind == null) {
      report(message, new Episode(place, place, 1));
    } else {
      extend(kind, message, place);
    }
  }

  /** Whether a line is harmless whatever follows it. */
  private boolean isHarmless(
      @Nullable Routine kind, LogEntry entry, Place place, boolean stopping) {
    if ((stopping && !entry.foreign()) || (kind != null && !kind.isTemporary())) {
      return true;
    }
    // a line without a comparable time has that of an earlier line, but may be much later
    return kind == Routine.NOT_READY
        && Objects.equals(entry.stamp(), place.stamp())
        && (stopping || (ready != null && place.isWithin(AFTERMATH, ready)));
  }

  private void extend(Routine kind, Message message, Place place) {
    Map<Message, Episode> open = episodes.computeIfAbsent(kind, first -> new HashMap<>());
    Episode before = open.put(message, new Episode(place, place, 1));
    if (before == null) {
      return;
    }
    if (place.isBeyond(PeerOutages.GAP, before.last())) {
      close(kind, message, before, false);
    } else {
      open.put(message, new Episode(before.first(), place, Math.min(RETRYING, before.lines() + 1)));
    }
  }

  /** Ends the episodes of a kind. A recovery explains only those that lasted until about then. */
  private void end(Routine kind, Optional<Place> recovery) {
    Map<Message, Episode> open = episodes.remove(kind);
    if (open != null) {
      open.forEach(
          (message, episode) ->
              close(
                  kind,
                  message,
                  episode,
                  recovery
                      .filter(at -> !at.isBeyond(PeerOutages.GAP, episode.last()))
                      .isPresent()));
    }
  }

  /** Forgets the lines about a peer that is away, because a change of membership explains them. */
  void membershipChanged() {
    episodes.remove(Routine.PEER_AWAY);
  }

  /** Judges what is still open, after the last entry. */
  void end() {
    end(Routine.PEER_AWAY, Optional.empty());
    end(Routine.NOT_READY, Optional.empty());
  }

  private void close(Routine kind, Message message, Episode episode, boolean recovered) {
    // a log may end while a peer restarts
    boolean brief =
        kind == Routine.PEER_AWAY
            && !episode.exceeds(episode.lines() < RETRYING ? PeerOutages.LASTING : BURST);
    if (recovered ? episode.exceeds(PeerOutages.RESTART) : !brief) {
      report(message, episode);
    }
  }

  private void report(Message message, Episode episode) {
    int total =
        unexplained.merge(
            message, episode.lines(), (one, other) -> Math.min(REPEATED, one + other));
    // the two lines of one event follow each other at once
    boolean failedAgain =
        message.isFailure()
            && !episode
                .last()
                .isWithin(BURST, firstFailures.computeIfAbsent(message, first -> episode.first()))
            && total > 1;
    message.markUnexplained(total >= REPEATED || failedAgain || (total > 1 && message.isForeign()));
  }
}
