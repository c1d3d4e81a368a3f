package org.etcdbench.cli.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.etcdbench.core.result.HostInfo;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.result.member.DefragReport;
import org.etcdbench.core.result.member.DefragStep;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.result.member.MemberHash;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.core.util.GoDuration;
import org.etcdbench.report.write.Field;
import org.etcdbench.report.write.Listing;
import org.jspecify.annotations.Nullable;

/** Defines the etcdctl-compatible columns and the JSON fields of each operator command. */
public final class OperatorTables {
  private static final String MEMBERS = "members";

  private OperatorTables() {}

  /** The columns of {@code etcdctl endpoint status}, plus the database size in use. */
  public static Listing<MemberStatus> status(List<MemberStatus> statuses) {
    return Listing.of(
        MEMBERS,
        List.of(
            Field.of("ENDPOINT", "endpoint", MemberStatus::endpoint),
            statusField("ID", "id", MemberStatus::id),
            statusField("VERSION", "version", MemberStatus::version),
            size("DB SIZE", "dbSizeBytes", ifResponded(MemberStatus::dbSizeBytes)),
            size("DB SIZE IN USE", "dbSizeInUseBytes", ifResponded(MemberStatus::dbSizeInUseBytes)),
            statusField("IS LEADER", "leader", MemberStatus::leader),
            statusField("IS LEARNER", "learner", MemberStatus::learner),
            statusField("RAFT TERM", "raftTerm", MemberStatus::raftTerm),
            statusField("RAFT INDEX", "raftIndex", MemberStatus::raftIndex),
            statusField("RAFT APPLIED INDEX", "raftAppliedIndex", MemberStatus::raftAppliedIndex),
            texts("ERRORS", "errors", MemberStatus::errors, ", ")),
        statuses);
  }

  private static Field<MemberStatus> statusField(
      String header, String name, Function<MemberStatus, Object> value) {
    return Field.of(header, name, ifResponded(value));
  }

  private static <V> Function<MemberStatus, @Nullable V> ifResponded(
      Function<MemberStatus, V> value) {
    return status -> status.answered() ? value.apply(status) : null;
  }

  /** The columns of {@code etcdctl endpoint health}. */
  public static Listing<MemberHealth> health(List<MemberHealth> members) {
    return Listing.of(
            MEMBERS,
            List.of(
                Field.of("ENDPOINT", "endpoint", MemberHealth::endpoint),
                Field.<MemberHealth>of("HEALTH", "healthy", MemberHealth::healthy),
                duration("TOOK", "tookNs", MemberHealth::tookNs),
                Field.<MemberHealth>of("ERROR", "error", MemberHealth::error)),
            members)
        .withLines(OperatorTables::healthLine);
  }

  private static String healthLine(MemberHealth health) {
    return health.healthy()
        ? health.endpoint()
            + " is healthy: successfully committed proposal: took = "
            + GoDuration.format(health.tookNs())
        : health.endpoint() + " is unhealthy: failed to commit proposal: " + health.error();
  }

  /** The columns of {@code etcdctl member list}. */
  public static Listing<MemberEntry> members(List<MemberEntry> members) {
    return Listing.of(
        MEMBERS,
        List.of(
            Field.<MemberEntry>of("ID", "id", MemberEntry::id),
            Field.<MemberEntry>of("STATUS", "status", m -> m.started() ? "started" : "unstarted"),
            Field.<MemberEntry>of("NAME", "name", MemberEntry::name),
            texts("PEER ADDRS", "peerUrls", MemberEntry::peerUrls, ","),
            texts("CLIENT ADDRS", "clientUrls", MemberEntry::clientUrls, ","),
            Field.<MemberEntry>of("IS LEARNER", "learner", MemberEntry::learner)),
        members);
  }

  /**
   * The member list of a cluster that was just started.
   *
   * @param endpoints the members' client URLs
   * @param access the TLS and authentication options needed to connect; empty if none
   */
  public static Listing<MemberEntry> up(
      String name, List<String> endpoints, Map<String, String> access, List<MemberEntry> members) {
    Map<String, @Nullable Object> facts = new LinkedHashMap<>();
    facts.put("name", name);
    facts.put("endpoints", endpoints);
    facts.put("access", access);
    return members(members).withFacts(facts, "");
  }

  /** The columns of {@code etcdctl endpoint hashkv}, plus revisions and whether hashes match. */
  public static Listing<MemberHash> hashes(DataHashes hashes) {
    Map<String, @Nullable Object> facts = new LinkedHashMap<>();
    facts.put("revision", hashes.revision());
    facts.put("verdict", label(hashes.verdict()));
    return Listing.of(
            MEMBERS,
            List.of(
                Field.<MemberHash>of("ENDPOINT", "endpoint", MemberHash::endpoint),
                Field.<MemberHash>of("HASH", "hash", MemberHash::hash),
                Field.<MemberHash>of("REVISION", "revision", m -> revision(hashes, m)),
                Field.<MemberHash>of(
                    "COMPACT REVISION", "compactRevision", MemberHash::compactRevision),
                Field.<MemberHash>of("ERROR", "error", MemberHash::error)),
            hashes.members())
        .withFacts(facts, inWords(hashes));
  }

  private static @Nullable Long revision(DataHashes hashes, MemberHash member) {
    return member.hash() == null ? null : hashes.revision();
  }

  private static String inWords(DataHashes hashes) {
    return switch (hashes.verdict()) {
      case EQUAL -> "equal: all voting members hold the same data at revision " + hashes.revision();
      case DIFFERENT -> "different: members hold different data at revision " + hashes.revision();
      case UNKNOWN ->
          hashes.members().stream().allMatch(member -> member.hash() != null)
              ? "unknown: members compacted up to different revisions; try again"
              : "unknown: some members have no hash";
    };
  }

  /** The active alarms, or those that were just disarmed. */
  public static Listing<ActiveAlarm> alarms(List<ActiveAlarm> alarms, boolean disarmed) {
    String state = disarmed ? "disarmed" : "active";
    return Listing.of(
            "alarms",
            List.of(
                Field.<ActiveAlarm>of("MEMBER ID", "memberId", ActiveAlarm::memberId),
                Field.<ActiveAlarm>of("ALARM", "alarm", ActiveAlarm::kind),
                Field.<ActiveAlarm>of("STATE", "state", alarm -> state)),
            alarms)
        .withFacts(Map.of(), alarms.isEmpty() ? "no active alarms" : "");
  }

  /** The outcome of defragmenting each member. */
  public static Listing<DefragStep> defrag(DefragReport report) {
    Map<String, @Nullable Object> facts = new LinkedHashMap<>();
    facts.put("complete", report.complete());
    facts.put("trouble", report.trouble().isEmpty() ? null : report.trouble());
    return Listing.of(
            MEMBERS,
            List.of(
                Field.<DefragStep>of("ENDPOINT", "endpoint", DefragStep::endpoint),
                Field.<DefragStep>of("OUTCOME", "outcome", step -> label(step.outcome())),
                Field.<DefragStep>of("IS LEADER", "leader", DefragStep::leader),
                size("DB SIZE BEFORE", "sizeBeforeBytes", DefragStep::sizeBeforeBytes),
                size("DB SIZE AFTER", "sizeAfterBytes", DefragStep::sizeAfterBytes),
                duration("TOOK", "tookNs", DefragStep::tookNs),
                duration("BLOCKED", "blockedNs", DefragStep::blockedNs),
                Field.<DefragStep>of("ERROR", "error", DefragStep::error)),
            report.steps())
        .withFacts(facts, trouble(report));
  }

  private static String trouble(DefragReport report) {
    if (report.trouble().isEmpty()) {
      return "";
    }
    return (report.allDone() ? "the members above were defragmented, but now " : "stopped: ")
        + report.trouble();
  }

  private static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private static <R> Field<R> size(String header, String name, Function<R, @Nullable Long> bytes) {
    return Field.of(header, name, bytes, Humanized::bytes);
  }

  private static <R> Field<R> duration(String header, String name, Function<R, @Nullable Long> ns) {
    return Field.of(header, name, ns, GoDuration::format);
  }

  private static <R> Field<R> texts(
      String header, String name, Function<R, List<String>> texts, String separator) {
    return new Field<>(header, name, row -> String.join(separator, texts.apply(row)), texts::apply);
  }

  /** The host properties that the preflight collected. */
  public static Listing<HostInfo> hosts(HostSetup setup) {
    Map<String, @Nullable Object> facts = new LinkedHashMap<>();
    facts.put("differences", setup.differences());
    facts.put("sharing", setup.sharing().orElse(null));
    return Listing.of(
            "hosts",
            List.of(
                Field.<HostInfo>of("HOST", "name", HostInfo::name),
                Field.<HostInfo>of("ADDRESS", "address", HostInfo::address),
                Field.<HostInfo>of("ZONE", "zone", HostInfo::zone),
                Field.<HostInfo>of("ARCH", "arch", HostInfo::arch),
                Field.<HostInfo>of("FILE SYSTEM", "fileSystem", HostInfo::fileSystem),
                Field.<HostInfo>of("CPUS", "cpus", HostInfo::cpus),
                size("MEMORY", "memoryBytes", HostInfo::memoryBytes),
                size("FREE", "freeBytes", HostInfo::freeBytes),
                Field.<HostInfo>of("SYNC MS", "syncMs", HostInfo::syncMs),
                Field.<HostInfo>of("", "generatorRoundTripMs", HostInfo::generatorRoundTripMs),
                Field.<HostInfo>of("", "roundTripMs", HostInfo::roundTripMs)),
            setup.hosts())
        .withFacts(facts, "");
  }
}
