package org.etcdbench.core.result;

import java.util.Objects;

/**
 * A problem or caveat that affects how a run's figures should be read.
 *
 * @param message one sentence stating what happened, with the evidence
 */
public record Finding(Code code, String message) {

  public Finding {
    Objects.requireNonNull(code, "code is null");
    Objects.requireNonNull(message, "message is null");
  }

  /** Returns whether this finding makes the figures invalid. */
  public boolean invalidates() {
    return code.severity == Severity.INVALID;
  }

  /** The effect of a finding on the result's validity. */
  public enum Severity {
    /** The numbers must not be used. */
    INVALID,
    /** The figures are valid, within the limits stated in the message. */
    NOTE
  }

  /** The kinds of findings. */
  public enum Code {
    /** Another member became leader, or an election took place, during an iteration. */
    LEADER_CHANGED(Severity.INVALID),
    /** A member died or stopped answering during the run. */
    MEMBER_LOST(Severity.INVALID),
    /** A member restarted during the measurement. */
    MEMBER_RESTARTED(Severity.INVALID),
    /** A member was temporarily unresponsive during a measured iteration. */
    MEMBER_SILENT(Severity.INVALID),
    /** A member was temporarily unresponsive outside the measured iterations. */
    SILENT_ASIDE(Severity.NOTE),
    /** Members reported different data hashes for the same revision. */
    DATA_DIFFERS(Severity.INVALID),
    /** The members' data could not be compared. */
    DATA_NOT_COMPARED(Severity.NOTE),
    /** A member still lagged behind the commit index long after the load ended. */
    MEMBER_LAGS(Severity.INVALID),
    /** The cluster membership changed during the run. */
    MEMBERS_CHANGED(Severity.INVALID),
    /** A database reached its quota: the cluster refuses writes. */
    NO_SPACE(Severity.INVALID),
    /** The run was stopped before a database would have reached its quota. */
    QUOTA_NEAR(Severity.INVALID),
    /** The run was stopped because other clients of an existing cluster were delayed. */
    PROBE_LATENCY(Severity.INVALID),
    /** An alarm other than NOSPACE was raised. */
    ALARM(Severity.INVALID),
    /** A member's quota is unknown, so a conservative limit on database growth applied. */
    QUOTA_UNKNOWN(Severity.NOTE),
    /** The member list or alarms could not be read, so they were not monitored. */
    NOT_TOLD(Severity.NOTE),
    /** More requests failed than the profile allows. */
    ERRORS(Severity.INVALID),
    /** Some requests failed, fewer than the profile allows. */
    SOME_ERRORS(Severity.NOTE),
    /**
     * An etcd guarantee was violated: two clients held one lock, a lease expired early, or watch
     * events were lost, duplicated or reordered.
     */
    PROMISE_BROKEN(Severity.INVALID),
    /** Throughput times mean latency does not match the clients or requests in flight. */
    LITTLES_LAW(Severity.INVALID),
    /** The load generator could not keep up, so it affected the figures. */
    GENERATOR_LIMITED(Severity.INVALID),
    /** The open load's rate exceeded the cluster's capacity. */
    OVERLOADED(Severity.INVALID),
    /** Throughput or latency drifted during the measurement, or never settled in warm-up. */
    NOT_STEADY(Severity.INVALID),
    /** The generator shares CPUs with members and sent late, which adds to response time. */
    SENT_LATE(Severity.NOTE),
    /** The generator shares CPUs with members and paused, which adds to the latencies. */
    GENERATOR_PAUSED(Severity.NOTE),
    /** Members logged slow requests or applies, usually caused by large ranges. */
    SLOW_APPLY(Severity.NOTE),
    /** Members logged stalls, such as a slow disk, late heartbeats or a full buffer. */
    MEMBER_STALLED(Severity.NOTE),
    /** Requests waited because of the in-flight limit, which adds to the response time. */
    WAITED_FOR_SLOTS(Severity.NOTE),
    /** Requests did not complete, even after their deadline. */
    NO_ANSWER(Severity.INVALID),
    /** The iteration did not end within its time limit. */
    TIMED_OUT(Severity.INVALID),
    /** The user stopped the run. */
    INTERRUPTED(Severity.INVALID),
    /** The run failed with an error. */
    RUN_FAILED(Severity.INVALID),
    /** Benchmark keys or member data could not be removed after the run. */
    LEFT_BEHIND(Severity.NOTE),
    /** Maintenance that was performed on the cluster, or is left to its operator. */
    AFTERMATH(Severity.NOTE),
    /** No cluster was used, so the figures measure only the generator. */
    NO_MEMBERS(Severity.NOTE),
    /** Members share a host's CPU and disk, so figures are only valid for comparisons. */
    SHARED_HOST(Severity.NOTE),
    /** Member data is in memory, so syncs are unrealistically fast. */
    DATA_IN_MEMORY(Severity.NOTE),
    /** Learners got no load, as etcd would refuse it. */
    LEARNER_LEFT_OUT(Severity.NOTE),
    /** Requests waited because of a member's limit on concurrent streams per connection. */
    STREAM_LIMIT(Severity.NOTE),
    /** A cgroup CPU limit throttled the generator or a managed member. */
    CPU_THROTTLED(Severity.NOTE),
    /**
     * Members with equal CPU shares competed for CPUs. This happens when followers receive a write
     * together and there are fewer CPUs than members.
     */
    MEMBERS_SHARED_CPU(Severity.NOTE),
    /** A worker was lost, along with its measurements of the last iteration. */
    WORKER_LOST(Severity.INVALID),
    /** Lists the workers, their start time skew and their latencies. */
    WORKERS(Severity.NOTE),
    /** A worker's latency is far above that of the others. */
    WORKER_APART(Severity.NOTE),
    /** The time over which the deadlines of a mass expiry were spread. */
    LEASE_DEADLINES(Severity.NOTE),
    /** The deadlines of a mass expiry were spread over more than a fifth of the TTL. */
    LEASES_STAGGERED(Severity.NOTE),
    /** A member did not report its status, so its outages and leadership were not recorded. */
    MEMBER_UNOBSERVED(Severity.NOTE),
    /** Members waited for the CPU quota that etcd-bench set, and latencies include that wait. */
    THROTTLED_LATENCY(Severity.NOTE),
    /**
     * The machine was nearly saturated, so clusters that ran together may have slowed each other.
     */
    CLUSTERS_INTERFERED(Severity.NOTE),
    /** Members that the target includes received no requests, because they have no endpoint. */
    MEMBERS_LEFT_OUT(Severity.NOTE),
    /** Members serve gRPC through Go's HTTP server on a TLS port, which limits throughput. */
    SHARED_TLS_PORT(Severity.NOTE),
    /** The members' hosts are unequal, so results depend on where the members ran. */
    HOSTS_DIFFER(Severity.NOTE),
    /** The database was more than 10% from its requested size when the run started. */
    DB_SIZE_DIFFERS(Severity.NOTE),
    /** An etcd version whose compaction is known to delay requests compacted during the run. */
    COMPACTION_BUG(Severity.NOTE),
    /** An etcd version that omits batches from its compaction pause metric compacted. */
    COMPACTION_PAUSES_INCOMPLETE(Severity.NOTE),
    /** What the imitated API servers did besides the load: lists, compaction and retries. */
    API_SERVERS(Severity.NOTE),
    /** An imitated API server could not list its keys or compact the history. */
    API_SERVER_FAILED(Severity.NOTE),
    /**
     * An observation paused its load for other clients, so outages in that time were not measured.
     */
    LOAD_PAUSED(Severity.NOTE),
    /** Delays of the load generator distorted some latencies; see {@link Verdict#withheld}. */
    LATENCY_WITHHELD(Severity.NOTE),
    /** An imported check passed, by the limits of the tool that made it. */
    CHECK_PASSED(Severity.NOTE),
    /** An imported check failed. This judges the cluster, and its figures remain usable. */
    CHECK_FAILED(Severity.NOTE),
    /** The output of an imported check ends before its verdict. */
    CHECK_INCOMPLETE(Severity.NOTE),
    /** Custom code that must be asynchronous blocked, so its calls waited for each other. */
    CODE_BLOCKED(Severity.INVALID),
    /** etcd granted a longer TTL than a mass expiry requested; lateness is measured from it. */
    LEASE_TTL_RAISED(Severity.NOTE),
    /** The clients of an imported test had no request in flight for part of the time. */
    CLIENTS_IDLE(Severity.NOTE),
    /** Custom code threw an {@link AssertionError}, also if only once or during warm-up. */
    ASSERTION_FAILED(Severity.INVALID),
    /** Gives the first exception that custom code threw in a run, also during warm-up. */
    CODE_THREW(Severity.NOTE),
    /**
     * Custom code ended without waiting for a response, so it may time only the submission. It
     * meets no latency target.
     */
    CODE_DID_NOT_WAIT(Severity.NOTE),
    /** A member was serving a lagging watcher when slow probe reads stopped the load. */
    LAGGING_WATCHER(Severity.NOTE),
    /** The JVM was still compiling during the measurement, which can have worsened the figures. */
    GENERATOR_COMPILING(Severity.NOTE),
    /** Says how many existing keys each read of a mix returned, which its own writes can change. */
    KEYS_READ(Severity.NOTE),
    /** The load used Java's TLS, because the native library could not be used. */
    TLS_FALLBACK(Severity.NOTE),
    /** A built-in driver's own work per request is a large part of the mean latency. */
    GENERATOR_OVERHEAD(Severity.NOTE),
    /** A built-in driver's own work per request is most of the mean latency. */
    GENERATOR_DOMINATES(Severity.INVALID),
    /** Says how many of the load's periodic compactions started during the measurement. */
    COMPACTED(Severity.NOTE),
    /** None of the load's periodic compactions started during the measurement. */
    NOT_COMPACTED(Severity.NOTE),
    /** Says how often STM transactions started again after a conflict. */
    STM_RETRIES(Severity.NOTE),
    /** A compaction or stall left a backlog at the end of a window of a load that was served. */
    PASSING_BACKLOG(Severity.NOTE),
    /** Custom code did not wait, and the members received a request for half of its calls. */
    REQUESTS_NOT_AWAITED(Severity.INVALID),
    /** Custom code did not wait, and the members received no request from it. */
    CODE_SENT_NOTHING(Severity.NOTE);

    private final Severity severity;

    Code(Severity severity) {
      this.severity = severity;
    }

    public Severity severity() {
      return severity;
    }
  }
}
