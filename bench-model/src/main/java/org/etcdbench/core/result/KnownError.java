package org.etcdbench.core.result;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Errors of requests that have a remedy. etcd identifies its errors by their text, which is part of
 * its API (api/v3rpc/rpctypes/error.go).
 */
enum KnownError {
  TOO_LARGE("etcdserver: request is too large", KnownError.SMALLER),
  /** gRPC refuses a request 512 KiB above etcd's limit before etcd sees it. */
  MESSAGE_TOO_LARGE("grpc: received message larger than max", KnownError.SMALLER),
  TOO_MANY_OPERATIONS(
      "etcdserver: too many operations in txn request", "raise etcd's --max-txn-ops"),
  COMPACTED(
      "etcdserver: mvcc: required revision has been compacted",
      "keep more history with etcd's --auto-compaction-retention, or raise limit so that a list needs fewer pages"),
  FUTURE_REVISION(
      "etcdserver: mvcc: required revision is a future revision",
      "a member is behind the others; check it with etcd-bench's preflight command"),
  NO_SPACE(
      "etcdserver: mvcc: database space exceeded",
      "write less or raise etcd's --quota-backend-bytes; on an existing cluster, compact, defragment and disarm the alarm"),
  TOO_MANY_REQUESTS(
      "etcdserver: too many requests",
      "the members cannot apply writes as fast as they commit them; lower the rate or the number of clients"),
  LEASE_NOT_FOUND(
      "etcdserver: requested lease not found",
      "leases expired while in use; raise ttl or lower the load"),
  LEASE_TTL("etcdserver: too large lease TTL", "lower ttl"),
  PERMISSION_DENIED(
      "etcdserver: permission denied",
      "grant readwrite on the prefix /etcd-bench/ to one of the user's roles"),
  NO_USER("etcdserver: user name is empty", "the cluster requires authentication; specify --user"),
  INVALID_TOKEN(
      "etcdserver: invalid auth token",
      "tokens expired or a member restarted; raise etcd's --auth-token-ttl, or for a JWT, the ttl in --auth-token"),
  OLD_AUTH_REVISION(
      "etcdserver: revision of auth store is old", "do not change users or roles during a run"),
  NO_LEADER("etcdserver: no leader", KnownError.ELECTIONS),
  LEADER_CHANGED("etcdserver: leader changed", KnownError.ELECTIONS),
  TIMED_OUT(
      "etcdserver: request timed out",
      "lower the load, and check the members' disks and the network between them"),
  STOPPED("etcdserver: server stopped", "a member shut down; read its log"),
  UNHEALTHY("etcdserver: unhealthy cluster", "check that all members run and can reach each other"),
  CORRUPT(
      "etcdserver: corrupt cluster",
      "the members' data differs; follow the data corruption guide in etcd's documentation"),
  LEARNER(
      "etcdserver: rpc not supported for learner",
      "send only serializable reads to a learner, or choose a voting member"),
  /** etcd-bench's own text for a request that reached its timeout. */
  DEADLINE("no response within the deadline", "lower the load or raise timeout");

  private static final String SMALLER = "lower value-size, or raise etcd's --max-request-bytes";
  private static final String ELECTIONS =
      "the members held an election; look for a slow disk, a busy CPU or a lost member";

  private final String text;
  private final String remedy;

  KnownError(String text, String remedy) {
    this.text = text;
    this.remedy = remedy;
  }

  /** The known error that a failed call's description contains. */
  static Optional<KnownError> in(String description) {
    return Stream.of(values()).filter(error -> description.contains(error.text)).findFirst();
  }

  String text() {
    return text;
  }

  String remedy() {
    return remedy;
  }
}
