package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogMessage;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.HealthyCluster;
import org.etcdbench.diagnose.fault.Symptom;
import org.etcdbench.diagnose.log.result.LogFault;
import org.jspecify.annotations.Nullable;

/**
 * Follows the periods in which one member could not reach a peer. Every restart of a peer causes
 * one, so it is a fault only if it lasts or repeats.
 */
final class PeerOutages {
  /** Enough for a reboot. It applies if the peer's host refused connections, and so was up. */
  static final Duration RESTART = Duration.ofMinutes(5);

  static final Duration LASTING = Duration.ofSeconds(30);

  /** The prober repeats its warning every 5 s, so a longer gap means missing lines. */
  static final Duration GAP = Duration.ofMinutes(2);

  /** The prober reports its last result for up to 30 s after the peer is back. */
  private static final Duration STALE = Duration.ofSeconds(35);

  private static final int FLAPPING_OUTAGES = 5;
  private static final Duration FLAPPING = Duration.ofMinutes(10);
  private static final int MAX_PEERS = 100;

  /** Faults that are the reason why a peer is unreachable. */
  private static final Set<Fault> REASONS =
      Set.of(
          Fault.CLUSTER_MISMATCH,
          Fault.CERTIFICATE_EXPIRED,
          Fault.PEER_TLS,
          Fault.VERSION_MISMATCH,
          Fault.OUT_OF_FILES);

  private static final Symptom OF_CHANGE =
      Symptom.of(Fault.RESOLVED).titled("a member was unreachable until it joined or was removed");

  private static final class Peer {
    private final Deque<Instant> returns = new ArrayDeque<>();
    private @Nullable Outage outage;
    private @Nullable Instant activeSince;
    private boolean explained;
    private boolean removed;
  }

  private static final class Outage {
    private final Instant since;
    private Instant last;
    private LogEntry example;
    private long warnings;
    private boolean refused;

    /** Whether the peer had been added, and had not connected yet. */
    private boolean joining;

    Outage(LogEntry first, Instant at) {
      example = first;
      since = at;
      last = at;
    }
  }

  private final String member;
  private final FaultTally faults;
  private final Predicate<String> isJoining;
  private final Runnable onChange;
  private final Map<String, Peer> peers = new HashMap<>();
  private long warnings;

  /**
   * Prepares to follow one member's peers.
   *
   * @param isJoining whether the log has added an ID that has not connected yet
   * @param onChange runs when a finished change of membership explains an outage
   */
  PeerOutages(String member, FaultTally faults, Predicate<String> isJoining, Runnable onChange) {
    this.isJoining = isJoining;
    this.onChange = onChange;
    this.member = member;
    this.faults = faults;
  }

  private Peer peer(LogEntry entry) {
    String id = FaultLines.peer(entry);
    return peers.computeIfAbsent(
        peers.size() < MAX_PEERS || peers.containsKey(id) ? id : "", first -> new Peer());
  }

  Set<String> ids() {
    return peers.keySet();
  }

  void fault(Fault fault, LogEntry entry) {
    if (REASONS.contains(fault)) {
      peer(entry).explained = true;
    }
  }

  /** Takes a failed health check. */
  void probeFailed(LogEntry entry, Instant at) {
    Peer peer = peer(entry);
    if (peer.outage == null && within(peer.activeSince, at, STALE)) {
      return;
    }
    Outage outage = open(peer, entry, at);
    outage.warnings++;
    outage.example = entry;
  }

  /** Takes a message that was dropped, which is expected only while the peer is unreachable. */
  void dropped(LogEntry entry) {
    Outage outage = peer(entry).outage;
    if (outage == null) {
      warnings++;
    } else {
      outage.warnings++;
    }
  }

  /** Whether the entry says that a peer can no longer be reached. */
  static boolean begins(LogEntry entry) {
    return entry.message().startsWith("peer ")
        && LogMessage.PEER_INACTIVE.occursIn(entry.message());
  }

  /** Whether the entry says that a peer is back, or is no longer a member. */
  static boolean ends(LogEntry entry) {
    String message = entry.message();
    return (message.startsWith("peer ") && LogMessage.PEER_ACTIVE.occursIn(message))
        || LogMessage.PEER_REMOVED.begins(message);
  }

  /** Takes any other entry. */
  void take(LogEntry entry, Instant at) {
    if (begins(entry)) {
      open(peer(entry), entry, at);
    } else if (LogMessage.MEMBER_REMOVED.begins(entry.message())) {
      peer(entry).removed = true;
    } else if (ends(entry)) {
      Peer peer = peer(entry);
      Outage outage = peer.outage;
      if (outage != null && (outage.joining || peer.removed) && isLasting(outage, true)) {
        closeAfterChange(peer, outage);
      } else if (outage != null) {
        peer.returns.add(at);
        peer.returns.removeIf(earlier -> !within(earlier, at, FLAPPING));
        close(peer, true);
      }
      peer.activeSince = at;
      peer.explained = false;
    }
  }

  private Outage open(Peer peer, LogEntry entry, Instant at) {
    if (peer.outage != null && !within(peer.outage.last, at, GAP)) {
      close(peer, false);
    }
    Outage outage = peer.outage == null ? new Outage(entry, at) : peer.outage;
    outage.last = at;
    outage.refused |= (entry.message() + entry.text("error")).contains("connection refused");
    outage.joining |= isJoining.test(FaultLines.peer(entry));
    peer.outage = outage;
    return outage;
  }

  private static boolean within(@Nullable Instant earlier, Instant at, Duration time) {
    return earlier != null && Duration.between(earlier, at).abs().compareTo(time) <= 0;
  }

  private void close(Peer peer, boolean over) {
    Outage outage = peer.outage;
    peer.outage = null;
    if (outage == null || peer.explained) {
      return;
    }
    boolean flapping = peer.returns.size() >= FLAPPING_OUTAGES;
    if (flapping) {
      peer.returns.removeFirst();
    }
    if (flapping || isLasting(outage, over)) {
      report(Symptom.of(Fault.PEERS), outage);
    } else if (over) {
      return;
    }
    warnings += outage.warnings;
  }

  private static boolean isLasting(Outage outage, boolean over) {
    return !within(outage.since, outage.last, over && outage.refused ? RESTART : LASTING);
  }

  private void closeAfterChange(Peer peer, Outage outage) {
    peer.outage = null;
    report(OF_CHANGE, outage);
    onChange.run();
  }

  private void report(Symptom symptom, Outage outage) {
    boolean timed = outage.example.stamp() != null;
    faults.add(
        symptom,
        outage.example,
        new LogFault.Member(
            member,
            Math.max(1, outage.warnings),
            timed ? outage.since : null,
            timed ? outage.last : null));
  }

  /** Ends the outages when the member stops, as its peers do when a cluster is shut down. */
  void stopped() {
    peers.values().forEach(peer -> close(peer, true));
    peers.clear();
  }

  /** Returns the number of warnings that no restart or other fault explains. Call it last. */
  long end(HealthyCluster healthy) {
    peers.forEach(
        (id, peer) -> {
          Outage outage = peer.outage;
          if (outage != null && showsChange(healthy, id, peer, outage)) {
            closeAfterChange(peer, outage);
          } else {
            close(peer, false);
          }
        });
    return warnings;
  }

  private static boolean showsChange(HealthyCluster healthy, String id, Peer peer, Outage outage) {
    boolean joining = outage.joining || (peer.activeSince == null && healthy.wasAdded().test(id));
    return healthy.followsLogs()
        && !id.isEmpty()
        && (healthy.hasLeft().test(id) || (joining && healthy.isUp().test(id)));
  }
}
