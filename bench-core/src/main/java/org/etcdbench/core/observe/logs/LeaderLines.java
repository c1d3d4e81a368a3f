package org.etcdbench.core.observe.logs;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Follows one member's view of the leader, in the sentences of the raft library's node.go. */
final class LeaderLines {
  private static final Pattern LEADER =
      Pattern.compile(
          "raft\\.node: \\w+ (elected|changed|lost) leader [\\w ]{1,80}? at term (\\d{1,18})\\b");

  /** A member that has just started reports the current leader as elected. */
  private static final long START_NS = Duration.ofMinutes(1).toNanos();

  /** A transfer is abandoned after one election timeout. */
  private static final long TRANSFER_NS = Duration.ofSeconds(5).toNanos();

  /** The default election timeout, which passes before any member reports the loss. */
  private static final long TIMEOUT_NS = Duration.ofSeconds(1).toNanos();

  /** The member knew no leader in this time; it has one again in this term. */
  record Election(long term, Terms.Reason reason, long fromNs, long toNs) {}

  private @Nullable Long startedNs;
  private @Nullable Long transferNs;
  private @Nullable Long lostNs;

  /** Takes any message; returns the election that it ends. */
  Optional<Election> take(String message, long atNs) {
    if (message.startsWith("starting etcd server")
        || message.startsWith("starting server...")
        || message.startsWith("newRaft ")) {
      startedNs = atNs;
      lostNs = null;
    } else if (message.contains("starts to transfer leadership")
        || message.contains("received MsgTimeoutNow")) {
      transferNs = atNs;
    }
    Matcher line = LEADER.matcher(message);
    if (!line.lookingAt()) {
      return Optional.empty();
    }
    if (line.group(1).equals("lost")) {
      startedNs = null;
      lostNs = Objects.requireNonNullElse(lostNs, atNs);
      return Optional.empty();
    }
    Terms.Reason reason =
        within(transferNs, atNs, TRANSFER_NS)
            ? Terms.Reason.TRANSFER
            : within(startedNs, atNs, START_NS) ? Terms.Reason.START : Terms.Reason.LOSS;
    long fromNs = Math.min(atNs, Objects.requireNonNullElse(lostNs, atNs)) - TIMEOUT_NS;
    startedNs = null;
    transferNs = null;
    lostNs = null;
    return Optional.of(new Election(Long.parseLong(line.group(2)), reason, fromNs, atNs));
  }

  private static boolean within(@Nullable Long sinceNs, long atNs, long ns) {
    return sinceNs != null && Math.abs(atNs - sinceNs) <= ns;
  }

  /** Since when the member has had no leader; empty if it has one, or the log does not say. */
  Optional<Long> leaderlessSinceNs() {
    return Optional.ofNullable(lostNs);
  }
}
