package org.etcdbench.diagnose.fault;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.log.result.LogCause;

/**
 * The known faults, in the order of their rank within a severity. Each has its title and its
 * advice. {@link KnownSymptoms} has the phrases by which etcd reports them.
 */
public enum Fault {
  CORRUPTION(
      Severity.CRITICAL,
      "CORRUPT alarm or differing data",
      "The alarm can name the wrong member, so keep all data and leave the alarm active. Find the member whose data differs, and pass this output to diagnose: etcdctl endpoint hashkv --cluster -w json"),
  DISK_FULL(
      Severity.CRITICAL,
      "the disk is full",
      "Free space on the disk of the data directory, without deleting WAL files, and restart the member."),
  DISK_ERROR(
      Severity.CRITICAL,
      "the disk failed or became read-only",
      "Back up first: run etcdctl snapshot save on a healthy member. Then check the device of the affected member ({members}) with dmesg. If it is faulty, move that member to another disk."),
  DAMAGED_DATA(
      Severity.CRITICAL,
      "damaged or missing data files",
      "Back up first: copy the data directory of the damaged member ({members}), and run etcdctl snapshot save on a healthy member. If etcdctl endpoint health --cluster shows a healthy majority, remove that member and add it again with an empty data directory. Restore a snapshot only if no majority can start, because that loses all later writes."),
  CLUSTER_MISMATCH(
      Severity.CRITICAL,
      "a peer belongs to another cluster",
      "Keep all data. A wrong peer URL or a reused address has the same effect as a member that formed its own cluster from an old or empty data directory, without --initial-cluster-state=existing. To tell them apart, compare cluster_id and the peer URLs of each member: etcdctl member list --endpoints URL -w json"),
  MEMBERSHIP_REJECTED(
      Severity.CRITICAL,
      "a member was removed, or lost its data directory",
      "Keep its data, and see whether etcdctl member list still has it. If it was removed as planned, leave it stopped. If it is listed, check --data-dir and its volume, and --initial-cluster. To replace a member, follow etcd's guide on runtime reconfiguration."),
  CERTIFICATE_EXPIRED(
      Severity.CRITICAL,
      "a certificate is expired or not yet valid",
      "Renew the certificate, as with kubeadm certs renew, and check the clocks. Show its dates with openssl x509 -noout -dates -in FILE."),
  /** Has the phrases of {@link #TLS_REJECTED}, in a line about a peer. */
  PEER_TLS(
      Severity.CRITICAL,
      "members cannot connect to each other over TLS",
      "Check that all peer URLs use the same scheme, that --peer-trusted-ca-file has the CA of every peer certificate, and that each certificate lists its member's address."),
  OUT_OF_FILES(
      Severity.CRITICAL,
      "out of file descriptors",
      "Raise the limit on open files (LimitNOFILE in systemd), and look for clients that leak connections."),
  OUT_OF_MEMORY(
      Severity.CRITICAL,
      "out of memory",
      "Raise its memory limit, and look for large lists and slow watchers."),
  DATA_LOCKED(
      Severity.CRITICAL,
      "another process holds the data directory",
      "Stop the other etcd process, or give each its own --data-dir. If there is none, the database is still loading."),
  UNRESOLVED_NAME(
      Severity.CRITICAL,
      "a member cannot start because a peer URL does not resolve",
      "Correct the name in --initial-cluster or --initial-advertise-peer-urls, or its DNS record. A headless service needs publishNotReadyAddresses."),

  BAD_CONFIGURATION(
      Severity.CRITICAL,
      "a flag, port or file is not usable",
      "Correct the flag, free the port or fix the file that the error names, and start the member again."),
  CRASH(
      Severity.CRITICAL,
      "fatal error",
      "Correct what the error names, and restart the member with its data. If it names nothing that you can correct, copy the data directory and try the latest patch release."),
  QUORUM_LOST(
      Severity.CRITICAL,
      "a majority of the members is down",
      "The cluster accepts no writes. Restart the members with their data, and check with etcdctl endpoint health --cluster. They form a quorum again by themselves."),
  QUOTA(
      Severity.CRITICAL,
      "the database reached its quota",
      "Back up with etcdctl snapshot save. Then compact the history, defragment each member, and run etcdctl alarm disarm. If the live data fills the quota, raise --quota-backend-bytes."),
  NO_LEADER(
      Severity.CRITICAL,
      "a member had no leader",
      "Either a majority of the members was down, or this member could not reach the leader. Pass the logs of all members, and check them and their network: etcd-bench cluster health --endpoints URLS"),
  KILLED(
      Severity.WARNING,
      "a member restarted without shutting down",
      "It was killed, or its host failed. Look for the OOM killer in the kernel log, and for OOMKilled or a failed liveness probe in kubectl describe pod."),
  PEERS(
      Severity.WARNING,
      "an unreachable or overloaded peer",
      "Check that every member is running, and check the network between them: etcd-bench cluster health --endpoints URLS"),
  MEMBER_DOWN(
      Severity.WARNING,
      "a member was down or unhealthy",
      "Read that member's log. Check the URL, the certificates and the network if it is running."),
  SNAPSHOT_FAILED(
      Severity.WARNING,
      "a snapshot failed to reach a follower",
      "The follower cannot catch up without it. Check its log, its disk and the network, and defragment the leader so that the snapshot is smaller."),
  FEW_FILES(
      Severity.WARNING,
      "over 80% of a member's file descriptors are used",
      "Raise the limit on open files (LimitNOFILE in systemd), and look for clients that leak connections."),
  VERSION_MISMATCH(
      Severity.WARNING,
      "members have incompatible versions",
      "Upgrade one minor version at a time, and finish on all members before the next."),
  NEAR_QUOTA(
      Severity.WARNING,
      "a database is near its quota",
      "Compact the history and defragment each member, one at a time. If the live data is that large, raise --quota-backend-bytes."),
  APPLY_LAG(
      Severity.WARNING,
      "a member is behind",
      "etcd refuses writes on a member that has more than 5,000 entries to apply. Check that member's disk, CPU and log."),
  MAINTENANCE_FAILED(
      Severity.WARNING,
      "a compaction or defragmentation failed",
      "The database grows until it succeeds. Correct the cause, and repeat it."),
  LAGGING_WATCHER(
      Severity.WARNING,
      "a lagging watcher delayed writes",
      "A member reads a watcher's whole backlog again and again, and its writes wait meanwhile. Find the client that watches that member from an old revision, and have it list the keys and watch from the current revision. Frequent compaction limits how far a watcher can fall behind."),
  /** The first of the causes of slow requests, which rank by their delay. */
  SLOW_DISK(
      Severity.WARNING,
      "slow disk",
      "Give the data directory its own SSD, and check for other writers and for IOPS limits."),
  ELECTIONS(
      Severity.WARNING,
      "leader elections",
      "Look at the former leader just before each election: a restart, a slow disk, CPU starvation or packet loss. Pass the logs of all members."),
  DEFRAGMENTATION(
      Severity.WARNING,
      "defragmentation",
      "A member serves nothing while it is defragmented. Defragment one member at a time, the leader last, and move its clients away first."),
  LARGE_LISTS(
      Severity.WARNING,
      "large lists",
      "Page large reads with a limit, or replace repeated lists with a watch."),
  LARGE_WRITES(
      Severity.WARNING,
      "large writes",
      "Members apply writes one at a time, so all later requests wait. Split large transactions and range deletions, and store large values elsewhere."),
  AUTHENTICATION(
      Severity.WARNING,
      "authentication of many clients",
      "Each login hashes a password, which takes much CPU time. Have clients reuse their connections and tokens, or use client certificates."),
  LEASE_REVOCATIONS(
      Severity.WARNING,
      "revocation of leases with many keys",
      "A lease deletes all its keys at once. Attach fewer keys to each; in Kubernetes, lower --lease-reuse-duration-seconds or store events in their own cluster."),
  COMPACTION(
      Severity.WARNING,
      "compaction",
      "Compact more often, so that each compaction has less to delete, and use the latest patch release: earlier ones block longer between batches (etcd#19406)."),
  LATE_HEARTBEATS(
      Severity.WARNING,
      "the leader stalled and sent heartbeats late",
      "The leader syncs its WAL between heartbeats, and logs only syncs over 1 s. Check its disk first, then its CPU limit and competing processes."),
  MEMBER_STALLED(
      Severity.WARNING,
      "a member itself stalled, on its disk or for lack of CPU",
      "Check the member's disk, because a slow backend commit blocks its requests. Then check its CPU limit, competing processes, steal time and swapping."),
  SLOW_NETWORK(
      Severity.WARNING,
      "slow network between members",
      "Check the latency and packet loss between the members, and whether they lack CPU time."),
  SLOW_REQUESTS(
      Severity.WARNING,
      "requests were slow",
      "The members' logs name the requests and what they waited for. Add the logs of that time."),
  FAILED_REQUESTS(
      Severity.WARNING,
      "requests or proposals failed",
      "They usually fail during elections or without a quorum. The members' logs show the errors."),
  UNEQUAL_SIZES(
      Severity.WARNING,
      "one database is much larger than another",
      "Defragment the larger members, one at a time and the leader last: etcd-bench cluster defrag --endpoints URLS"),
  FRAGMENTED(
      Severity.WARNING,
      "a database is mostly free space",
      "Defragment the members, one at a time and the leader last: etcd-bench cluster defrag --endpoints URLS"),
  UNCOMPACTED(
      Severity.WARNING,
      "a database is mostly history",
      "Unless clients need old revisions, compact regularly: set --auto-compaction-retention, or check --etcd-compaction-interval of kube-apiserver. Then defragment each member."),
  TLS_REJECTED(
      Severity.WARNING,
      "TLS connections were rejected",
      "Check that both sides use https and trust the other's CA, and that each certificate lists the address in use."),
  CLOCK_DRIFT(
      Severity.WARNING,
      "the clock of a peer differs",
      "Synchronize the clocks with NTP. Drift does not make requests slow, but it affects certificates and log times."),
  MEMBERSHIP(
      Severity.WARNING,
      "the membership is incomplete or uneven",
      "Finish the change of membership, so that an odd number of voters runs the same version."),
  UNEXPLAINED(
      Severity.WARNING,
      "requests waited for something that etcd does not log",
      "The usual causes are WAL syncs under 1 s, slow backend commits, CPU starvation, or a slow leader. Pass the logs of all members."),
  RESTARTS(
      Severity.NOTE,
      "members restarted",
      "If that was not planned, read the end of each member's previous log."),
  RESOLVED(
      Severity.NOTE,
      "the state has changed since earlier output",
      "If that was not planned, read the members' logs of that time."),
  MIXED_LOGS(
      Severity.NOTE,
      "one log has lines of several members",
      "Pass each member's log as its own file, or keep the pod or host name in front of each line."),
  /** The last, because it is what a version could do, and the others have happened. */
  DATA_BUG(
      Severity.WARNING,
      "this etcd version has a known data inconsistency bug",
      "Upgrade to the latest patch release, and compare the members' data with etcdctl endpoint hashkv --cluster.");

  private final Severity severity;
  private final String title;
  private final String advice;

  Fault(Severity severity, String title, String advice) {
    this.severity = severity;
    this.title = title;
    this.advice = advice;
  }

  /** The advice if data may be damaged, but the evidence has a harmless explanation too. */
  public static final String KEEP_AND_COMPARE =
      "Keep all data, and check that the members agree: etcd-bench cluster hashkv --endpoints URLS";

  private static final List<Fault> ALL = List.of(values());

  /** The fault that a log message or an error reports. The text must not contain users' keys. */
  public static Optional<Fault> reportedBy(String text) {
    return KnownSymptoms.in(text).map(Symptom::fault);
  }

  public static Fault of(LogCause.Kind kind) {
    return valueOf(kind.name());
  }

  public static Optional<Fault> withCode(String code) {
    return ALL.stream().filter(fault -> fault.code().equals(code)).findFirst();
  }

  /** The name used in JSON, such as {@code disk-full}. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public Severity severity() {
    return severity;
  }

  public String title() {
    return title;
  }

  /** The advice for these affected members, which it names if it concerns their data. */
  public String advice(List<String> members) {
    return advice.replace("{members}", members.isEmpty() ? "see its log" : Words.list(members));
  }
}
