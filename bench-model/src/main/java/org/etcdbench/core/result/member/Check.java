package org.etcdbench.core.result.member;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of a preflight check.
 *
 * @param subject a member name, a directory, {@code cluster} or {@code generator}
 * @param found a description of the observed values
 * @param limit the threshold that was applied
 * @param source the origin of the threshold
 * @param p99Ms the p99 of a member's disk, by which members are ranked; null for other checks
 */
public record Check(
    Topic topic,
    String subject,
    Verdict verdict,
    String found,
    String limit,
    String source,
    @Nullable Double p99Ms) {

  public Check {
    Objects.requireNonNull(topic, "topic is null");
    Objects.requireNonNull(subject, "subject is null");
    Objects.requireNonNull(verdict, "verdict is null");
    Objects.requireNonNull(found, "found is null");
    Objects.requireNonNull(limit, "limit is null");
    Objects.requireNonNull(source, "source is null");
  }

  /** Creates a check that is not about a member's disk. */
  public Check(
      Topic topic, String subject, Verdict verdict, String found, String limit, String source) {
    this(topic, subject, verdict, found, limit, source, null);
  }

  /** The outcome of a check. */
  public enum Verdict {
    /** No problem was found. */
    PASS,
    /** A benchmark can run, but the problem will affect its results. */
    WARN,
    /** A benchmark should not run. */
    FAIL,
    /** The check could not determine an outcome. */
    UNKNOWN
  }

  /** The property that a check examines. */
  public enum Topic {
    /** Whether a member answers and serves a linearizable read. */
    HEALTH("health"),
    /** Whether all members are present and each has exactly one endpoint. */
    MEMBERS("members"),
    /** Whether the user may write under the benchmark's key prefix. */
    PERMISSION("permission"),
    /** Whether all members agree on a stable leader. */
    LEADER("leader"),
    /** Whether an alarm is raised. */
    ALARMS("alarms"),
    /** How much of its quota the database takes. */
    QUOTA("quota"),
    /** Whether all members run one version. */
    VERSIONS("versions"),
    /** How far a member is behind in applying what is committed. */
    RAFT_LAG("raft-lag"),
    /** How far a member's clock is from the generator's. */
    CLOCK("clock"),
    /** The round trip time from the generator to a member. */
    ROUND_TRIP("round-trip"),
    /** How long members' WAL took to sync since they started. */
    WAL_FSYNC("wal-fsync"),
    /** How long members' database took to commit since they started. */
    BACKEND_COMMIT("backend-commit"),
    /** A member's open file limit, which bounds its connections. */
    MEMBER_FILES("member-files"),
    /** Whether other runs have keys in the cluster, or left some. */
    LEFTOVERS("leftovers"),
    /** How long a new member would take to get all data. */
    JOIN("join"),
    /** Whether members share a machine with each other or the generator. */
    SHARED_HOST("shared-host"),
    /** How long a directory takes to sync small writes. */
    FSYNC("fsync"),
    /** CPU usage of other processes on the generator's machine. */
    GENERATOR_CPU("generator-cpu"),
    /** The generator's open file limit, which bounds its connections. */
    OPEN_FILES("open-files"),
    /** Whether some members are slow, and what that costs now or after a failure. */
    QUORUM("quorum"),
    /** Whether a database is much larger than the others, or mostly free space. */
    DB_SIZE("db-size"),
    /** Whether the etcd version has a known data inconsistency bug. */
    KNOWN_BUGS("known-bugs"),
    /** Whether each member's metrics can be read, and come from that member. */
    METRICS("metrics");

    private final String label;

    Topic(String label) {
      this.label = label;
    }

    /** Returns the name shown in tables. */
    public String label() {
      return label;
    }
  }
}
