package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.LogMessage;
import org.etcdbench.diagnose.log.result.LogCause;
import org.jspecify.annotations.Nullable;

/** Tracks one member's view of the leader from the log messages in raft's node.go. */
final class LeaderLines {
  private static final Pattern LEADER =
      Pattern.compile(
          "raft\\.node: \\w+ (elected|changed|lost) leader (?:from )?(\\w{1,16})(?: to \\w{1,16})? at term (\\d{1,18})\\b");

  /** A member that has just started reports the current leader as elected. */
  private static final long START_NS = Duration.ofMinutes(1).toNanos();

  /** A transfer is abandoned after one election timeout. */
  private static final long TRANSFER_NS = Duration.ofSeconds(5).toNanos();

  /** A leader that has handed over stops within this time. */
  private static final long HANDOVER_NS = Duration.ofSeconds(2).toNanos();

  /** The default election timeout, which passes before any member reports the loss. */
  private static final long TIMEOUT_NS = Duration.ofSeconds(1).toNanos();

  /** Elections take a few timeouts at most, and a member that stops loses its leader too. */
  private static final long OUTAGE_NS = Duration.ofSeconds(10).toNanos();

  /** A split vote rarely repeats this often. */
  private static final int OUTAGE_CAMPAIGNS = 3;

  /** Twice the longest election timeout that etcd allows. A longer gap means missing lines. */
  private static final long CAMPAIGN_GAP_NS = Duration.ofSeconds(100).toNanos();

  /** Receives leadership events. */
  interface Receiver {
    /** Called when the member's log first shows a leader for this term. */
    void newTerm(long term, RaftTerms.Reason reason);

    /** Reports that a term that was taken for a loss began with a transfer. */
    void transferred(long term);

    /** Reports a period without a leader, classified as an election or an outage. */
    void leaderless(LogCause.Kind kind, long fromNs, long toNs);

    /** Reports an ongoing period without a leader that exceeds a normal election. */
    void stillLeaderless(long fromNs, long toNs);
  }

  private final Receiver receiver;
  private @Nullable Long startedNs;
  private @Nullable Long transferNs;
  private @Nullable Long lostNs;
  private @Nullable Long term;
  private String formerLeader = "";
  private @Nullable Long electedNs;
  private long campaignNs;
  private int campaigns;

  LeaderLines(Receiver receiver, @Nullable Long startedNs) {
    this.startedNs = startedNs;
    this.receiver = receiver;
  }

  void take(String message, long atNs) {
    if (LogMessage.DATA_LOADED.begins(message) || LogMessage.RAFT_STARTS.begins(message)) {
      // the member may have been down since its last campaign
      if (campaigns > 0) {
        end(campaignNs);
      }
      startedNs = atNs;
      lostNs = null;
    } else if (LogMessage.TRANSFER.occursIn(message)) {
      transferNs = atNs;
    } else if (LogMessage.CAMPAIGN.occursIn(message)) {
      campaign(atNs);
    }
    if (message.startsWith("raft.node: ")) {
      takeLeader(LEADER.matcher(message), atNs);
    }
  }

  private void takeLeader(Matcher line, long atNs) {
    if (!line.lookingAt()) {
      return;
    }
    if (!line.group(1).equals("elected")) {
      formerLeader = line.group(2);
    }
    if (line.group(1).equals("lost")) {
      startedNs = null;
      lostNs = Objects.requireNonNullElse(lostNs, atNs);
    } else {
      elected(Long.parseLong(line.group(3)), atNs);
    }
  }

  /**
   * Takes the moment at which a peer closed its connections. Only the old and the new leader log a
   * transfer; the others see a leader that stops just after its successor is elected.
   */
  void peerStopped(String peer, long atNs) {
    if (term != null
        && peer.equals(formerLeader)
        && within(electedNs, atNs, HANDOVER_NS)
        && lostNs == null) {
      receiver.transferred(term);
    }
  }

  /** An excerpt may begin after the leader was lost, so a campaign also shows the loss. */
  private void campaign(long atNs) {
    if (stoppedCampaigning(atNs)) {
      end(atNs);
    }
    long sinceNs = Objects.requireNonNullElse(lostNs, atNs);
    lostNs = sinceNs;
    campaignNs = atNs;
    campaigns++;
    if (atNs - sinceNs >= OUTAGE_NS) {
      receiver.stillLeaderless(sinceNs, atNs);
    }
  }

  private boolean stoppedCampaigning(long atNs) {
    return campaigns > 0 && !within(campaignNs, atNs, CAMPAIGN_GAP_NS);
  }

  private void elected(long newTerm, long atNs) {
    RaftTerms.Reason reason =
        within(transferNs, atNs, TRANSFER_NS)
            ? RaftTerms.Reason.TRANSFER
            : within(startedNs, atNs, START_NS) ? RaftTerms.Reason.START : RaftTerms.Reason.LOSS;
    // a term has one leader, so the cluster kept it and only this member lost contact
    boolean sameLeader = term != null && term == newTerm;
    if (!sameLeader) {
      receiver.newTerm(newTerm, reason);
    }
    if (reason == RaftTerms.Reason.LOSS && (!sameLeader || lostNs != null)) {
      long sinceNs = Math.min(atNs, Objects.requireNonNullElse(lostNs, atNs));
      boolean outage = sameLeader || atNs - sinceNs >= OUTAGE_NS;
      receiver.leaderless(
          outage ? LogCause.Kind.NO_LEADER : LogCause.Kind.ELECTIONS, sinceNs - TIMEOUT_NS, atNs);
    }
    term = newTerm;
    electedNs = atNs;
    startedNs = null;
    transferNs = null;
    lostNs = null;
    campaigns = 0;
  }

  private static boolean within(@Nullable Long sinceNs, long atNs, long ns) {
    return sinceNs != null && Math.abs(atNs - sinceNs) <= ns;
  }

  /** Whether the member was last seen with a leader, or starting. */
  boolean hasLeaderOrStarts() {
    return lostNs == null && (term != null || startedNs != null);
  }

  /** Whether this member has a leader that was elected after the other member lost its own. */
  boolean foundLeaderAfter(LeaderLines other) {
    return lostNs == null && electedNs != null && other.lostNs != null && electedNs >= other.lostNs;
  }

  /** Closes any leaderless period when the member's log or process ends. */
  void end(long atNs) {
    long toNs = stoppedCampaigning(atNs) ? campaignNs : atNs;
    if (lostNs != null && (toNs - lostNs >= OUTAGE_NS || campaigns >= OUTAGE_CAMPAIGNS)) {
      receiver.leaderless(LogCause.Kind.NO_LEADER, Math.min(toNs, lostNs) - TIMEOUT_NS, toNs);
    }
    lostNs = null;
    campaigns = 0;
  }
}
