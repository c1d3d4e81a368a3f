package org.etcdbench.diagnose.log;

import static org.etcdbench.core.observe.log.Versions.ALL;
import static org.etcdbench.core.observe.log.Versions.FROM_3_4;
import static org.etcdbench.core.observe.log.Versions.FROM_3_5;
import static org.etcdbench.core.observe.log.Versions.FROM_3_6;
import static org.etcdbench.core.observe.log.Versions.ONLY_3_3;
import static org.etcdbench.core.observe.log.Versions.UNTIL_3_4;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLevel;
import org.etcdbench.core.observe.log.Phrases;

/** The kinds of warning and error that healthy clusters log too. The first that matches applies. */
enum Routine {
  /** Remarks on the settings, which each start repeats, and on an upgrade in progress. */
  REMARK(
      FROM_3_5.print("is deprecated"),
      ALL.print(
          "simple token is not cryptographically signed",
          "unrecognized environment variable",
          "check file permission",
          "is no longer supported",
          "found invalid file",
          "ignored file ",
          "auto TLS since certs given"),
      FROM_3_4.print(
          "Running http and grpc server on single port",
          "'data-dir' was empty",
          "found unexpected non-snap file",
          "ignoring key and cert files",
          "ignoring client cert auth",
          "quota exceeds the maximum value",
          "exceeded recommended request limit",
          "leader found higher-versioned member",
          "skipped removing already removed",
          "skipped attributes update of removed member"),
      FROM_3_5.print("automatically generate certificates"),
      FROM_3_6.print(
          "it isn't recommended to use default name",
          "failed to register grpc metrics",
          "Failed to detect storage schema version",
          "Failed to detect schema version",
          "cannot detect storage schema version"),
      ONLY_3_3.print("forgot to set Type=notify"),
      UNTIL_3_4.print(
          "no data-dir provided",
          "skipped unexpected non snapshot file",
          "The scheme of ",
          "exceeds maximum recommended",
          "has a higher version",
          "is not up-to-date",
          "skipped updating attributes of removed member")),

  /** Members compare their hashes only if they are up, and have compacted the same revision. */
  HASH_SKIPPED(
      UNTIL_3_4.print("cannot check hash of peer", "cannot check the hash of peer"),
      FROM_3_4.print("found different compact revision values"),
      FROM_3_5.print("skipped revision in compaction hash check"),
      FROM_3_6.print("Skipped peer's hash")),

  /** A client disconnected, or received an error that is part of the normal use of the API. */
  CLIENT(
      ALL.print(
          "from gRPC stream",
          "to gRPC stream",
          "lease not found",
          "lease already exists",
          "membership: ID not found",
          "name already exists",
          "required revision has been compacted",
          "etcdserver: leader changed"),
      FROM_3_4.print("rpc not supported for learner"),
      Phrases.external("client connection is closing")),

  /** Normal while a peer restarts, joins or leaves, and in small numbers at any time. */
  PEER_AWAY(
      ALL.print(
          "TCP streaming connection with",
          "became inactive",
          "failed to find local node",
          "failed to reach the peer",
          "invalid auth token",
          "message from removed member"),
      FROM_3_4.print(
          "failed to find remote peer in cluster",
          "failed to get version",
          "failed to get cluster response",
          "failed hash kv request",
          "cannot fetch hash from",
          "because it was removed"),
      UNTIL_3_4.compose(" on stream M", " on pipeline ("),
      UNTIL_3_4.print(
          "failed to find member ",
          "cannot get the version of member",
          "could not get cluster response",
          "hash-kv error",
          "since it was removed"),
      Phrases.external(
          "use of closed network connection", "http: Server closed", "mux: server closed")),

  /** Normal until a member has started, has found a leader or has been promoted. */
  NOT_READY(
      ALL.print(
          "/health error",
          "ignored out-of-date read index response",
          "etcdserver: request timed out",
          "etcdserver: no leader",
          "etcdserver: server stopped",
          "etcdserver: unhealthy cluster",
          "in sync with leader"),
      FROM_3_4.print(
          "failed to publish local member",
          "serving /health false",
          "Health check error",
          "raft proposal dropped",
          "isn't a leader",
          "Failed to check current member's leadership"),
      UNTIL_3_4.print("publish error"),
      Phrases.external(
          "context deadline exceeded",
          "context canceled",
          "connect: connection refused",
          "runtime core not ready",
          "Failed to test ",
          "Waiting to retrieve etcd cluster member list",
          "Failed to get apiserver address from etcd"));

  private static final List<Routine> KINDS = List.of(values());

  @SuppressWarnings("ImmutableEnumChecker") // it never changes its arrays
  private final Phrases phrases;

  Routine(Phrases... phrases) {
    this.phrases = Phrases.of(phrases);
  }

  /** The kind of a warning or an error; empty if healthy clusters are not known to log it. */
  static Optional<Routine> of(LogEntry entry) {
    String text = FaultLines.withoutKeys(entry.message()) + ": " + entry.error();
    if (FaultLines.closesTls(entry)
        || isPortCheck(text)
        || (entry.foreign() && text.contains("context canceled"))) {
      return Optional.of(CLIENT);
    }
    return entry.level() == LogLevel.FATAL
        ? Optional.empty()
        : KINDS.stream().filter(kind -> kind.phrases.occurIn(text)).findFirst();
  }

  /** A load balancer checks a TLS port by connecting and disconnecting. */
  private static boolean isPortCheck(String text) {
    return text.startsWith("rejected conn")
        && (text.contains("EOF") || text.contains("connection reset by peer"));
  }

  /** Whether such lines are harmless only if they end soon. */
  boolean isTemporary() {
    return this == PEER_AWAY || this == NOT_READY;
  }

  Phrases phrases() {
    return phrases;
  }
}
