package org.etcdbench.diagnose.log;

import java.math.BigInteger;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLevel;
import org.etcdbench.core.observe.log.LogMessage;
import org.etcdbench.diagnose.fault.MembershipChange;
import org.etcdbench.diagnose.fault.RefusedChange;
import org.etcdbench.diagnose.fault.UnstartedMember;
import org.etcdbench.diagnose.log.LogClock.Place;
import org.jspecify.annotations.Nullable;

/** Follows the changes of membership in one log, and whether the members that it adds connect. */
final class AdditionLines {
  private static final int MAX_WAITING = 20;
  private static final Duration AT_ONCE = Duration.ofMillis(100);
  private static final Pattern ADDED_IN_TEXT =
      Pattern.compile("added member (\\w{1,16}) (\\[[^\\]]*\\])");
  private static final Pattern URL = Pattern.compile("\\w{1,9}://[^\\s\",]{0,200}\\w");
  private static final Pattern ID = Pattern.compile("[0-9a-f]{1,16}");

  /** A member that was added, and has not connected yet. */
  private static final class Newcomer {
    private final LogEntry entry;
    private final Place added;
    private final String url;
    private final UnstartedMember role;
    private boolean unreachable;
    private boolean leaderless;

    Newcomer(LogEntry entry, Place added, String url, UnstartedMember role) {
      this.entry = entry;
      this.added = added;
      this.url = url;
      this.role = role;
    }
  }

  private final String member;
  private final AdditionTally tally;
  private final Map<String, Newcomer> waiting = new LinkedHashMap<>();
  private String configuration = "";
  private @Nullable Place lastAdded;
  private String lastAddedId = "";
  private boolean awaitsPromotion;

  /**
   * The IDs of the members that are starting, and so repeat the changes of the past. The ID is
   * empty until a line of the start names it.
   */
  private final Set<String> starting = new HashSet<>();

  AdditionLines(String member, AdditionTally tally) {
    this.member = member;
    this.tally = tally;
  }

  /** Takes an entry, and returns whether it is a refusal. */
  boolean take(LogEntry entry, Place place) {
    Optional<RefusedChange> refusal = refusal(entry);
    if (refusal.isPresent()) {
      tally.refused(member, refusal.get(), entry, place);
      // only this refusal is an entry of the WAL; the others show that the member serves clients
      if (!entry.foreign() && refusal.get() != RefusedChange.LEARNER_LIMIT) {
        serves(entry);
      }
    } else if (entry.foreign()) {
      ForeignLines.change(entry.message())
          .ifPresent(change -> tally.changed(member, change, place));
      if (ForeignLines.isReady(entry)) {
        tally.joined(member, place);
      }
    } else {
      tally.sawLevel(entry.level());
      follow(entry, place);
      if (!waiting.isEmpty()) {
        followNewcomers(entry, place);
      }
    }
    return refusal.isPresent();
  }

  static Optional<RefusedChange> refusal(LogEntry entry) {
    if (entry.foreign()) {
      return RefusedChange.ofClient(entry.message() + ": " + entry.error());
    }
    return (entry.level() == LogLevel.INFO || entry.level() == LogLevel.FATAL)
        ? Optional.empty()
        : RefusedChange.ofMember(FaultLines.withoutKeys(entry.message()) + ": " + entry.error());
  }

  private void follow(LogEntry entry, Place place) {
    String message = entry.message();
    if (LogMessage.DATA_LOADED.begins(message) || LogMessage.READY.begins(message)) {
      if (LogMessage.READY.begins(message)) {
        serves(entry);
      } else {
        starts(entry);
      }
      lastAdded = null;
      tally.joined(member, place);
    } else if (LogMessage.SERVER_STARTS.begins(message) || LogMessage.RAFT_STARTS.begins(message)) {
      starts(entry);
    } else if (LogMessage.MEMBER_ADDED.begins(message) && !message.endsWith("from store")) {
      added(entry, place);
    } else if (LogMessage.MEMBER_PROMOTED.begins(message)) {
      if (!awaitsPromotion) {
        // the excerpt lacks the addition of this learner
        changed(MembershipChange.ADDED, entry, place);
      }
      awaitsPromotion = false;
      changed(MembershipChange.PROMOTED, entry, place);
    } else if (LogMessage.MEMBER_REMOVED.begins(message)) {
      changed(MembershipChange.REMOVED, entry, place);
      tally.removed(member, WriterIds.in(entry), FaultLines.peer(entry));
      settled(entry);
    } else if (PeerOutages.ends(entry) || PeerOutages.begins(entry)) {
      // only a peer that was active becomes inactive
      settled(entry);
    } else if (LogMessage.CONFIGURATION.occursIn(message)) {
      configuration = message;
    }
  }

  private void starts(LogEntry entry) {
    if (starting.size() == LogAnalyzer.MAX_MEMBERS) {
      starting.clear();
    }
    starting.remove("");
    starting.add(WriterIds.in(entry));
  }

  private void serves(LogEntry entry) {
    String writer = WriterIds.in(entry);
    starting.removeIf(id -> WriterIds.mayBeSame(id, writer));
  }

  private boolean isReplayed(LogEntry entry) {
    String writer = WriterIds.in(entry);
    return starting.stream().anyMatch(id -> WriterIds.mayBeSame(id, writer));
  }

  private void changed(MembershipChange change, LogEntry entry, Place place) {
    if (isReplayed(entry)) {
      tally.replayed(member, change, place);
    } else {
      tally.changed(member, change, place);
    }
  }

  private void settled(LogEntry entry) {
    String id = FaultLines.peer(entry);
    waiting.remove(id);
    tally.settled(id);
  }

  private void added(LogEntry entry, Place place) {
    Matcher text = ADDED_IN_TEXT.matcher(entry.message());
    boolean inText = text.lookingAt();
    String id = inText ? text.group(1) : entry.text("added-peer-id");
    boolean ofItself = !id.isEmpty() && id.equals(WriterIds.in(entry));
    // in a log of several members, each logs the same addition
    boolean ofAnother = id.isEmpty() || !id.equals(lastAddedId);
    lastAddedId = id;
    // an excerpt may lack the first lines of a start, which adds all members at once
    if (ofItself || (ofAnother && lastAdded != null && lastAdded.isWithin(AT_ONCE, place))) {
      waiting.values().removeIf(one -> one.added.isWithin(AT_ONCE, place));
      lastAdded = place;
      return;
    }
    lastAdded = place;
    awaitsPromotion = true;
    changed(MembershipChange.ADDED, entry, place);
    if (!isReplayed(entry) && ID.matcher(id).matches() && waiting.size() < MAX_WAITING) {
      Matcher url = URL.matcher(inText ? text.group(2) : entry.text("added-peer-peer-urls"));
      waiting.putIfAbsent(
          id, new Newcomer(entry, place, url.find() ? url.group() : "", role(id, entry)));
    }
  }

  /** Only later patch releases of 3.5 state the role in the line itself. */
  private UnstartedMember role(String id, LogEntry entry) {
    String stated = entry.text("added-peer-is-learner");
    int at = configuration.indexOf(new BigInteger(id, 16).toString());
    if (stated.isEmpty() && at < 0) {
      return UnstartedMember.ROLE_UNKNOWN;
    }
    boolean learner = stated.equals("true") || configuration.lastIndexOf("learners=", at) >= 0;
    return learner ? UnstartedMember.LEARNER : UnstartedMember.VOTER;
  }

  private void followNewcomers(LogEntry entry, Place place) {
    String message = entry.message();
    if (LogMessage.PROBE_FAILED.begins(message)) {
      Newcomer probed = waiting.get(FaultLines.peer(entry));
      if (probed != null) {
        // after a gap, an excerpt may lack the line with which it connected
        probed.unreachable |= !place.isBeyond(PeerOutages.GAP, probed.added);
      }
    } else if (LogMessage.LEADER_FOUND.occursIn(message)) {
      waiting.values().forEach(one -> one.leaderless = false);
    } else if (LogMessage.QUORUM_INACTIVE.occursIn(message)
        || LogMessage.LEADER_LOST.occursIn(message)) {
      waiting
          .values()
          .forEach(one -> one.leaderless |= !place.isBeyond(PeerOutages.LASTING, one.added));
    }
  }

  /** Whether this log has added the member, which has not connected since. */
  boolean awaits(String id) {
    return waiting.containsKey(id);
  }

  /** Reports the members that never connected, after the last entry. */
  void end() {
    waiting.forEach(
        (id, one) -> {
          boolean costsQuorum = one.leaderless && one.role != UnstartedMember.LEARNER;
          if (costsQuorum || one.unreachable) {
            tally.unstarted(
                new AdditionTally.Unstarted(
                    member,
                    id,
                    one.url,
                    costsQuorum ? UnstartedMember.QUORUM_LOST : one.role,
                    one.entry,
                    one.added));
          }
        });
  }
}
