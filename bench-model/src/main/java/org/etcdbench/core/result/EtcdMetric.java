package org.etcdbench.core.result;

import static org.etcdbench.core.result.EtcdMetric.Scrape.COUNTER;
import static org.etcdbench.core.result.EtcdMetric.Scrape.DERIVED;
import static org.etcdbench.core.result.EtcdMetric.Scrape.GAUGE;
import static org.etcdbench.core.result.EtcdMetric.Scrape.HISTOGRAM;
import static org.etcdbench.core.result.EtcdMetric.Scrape.IGNORED;
import static org.etcdbench.core.result.EtcdMetric.Scrape.SPARSE_COUNTER;

import com.google.common.collect.ImmutableList;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The metrics of etcd 3.4 to 3.7 that a run stores or a diagnosis reads; no version has all. Names
 * and labels are those of etcd's and gRPC's source.
 */
public enum EtcdMetric {
  WAL_SYNC("etcd_disk_wal_fsync_duration_seconds", HISTOGRAM),
  WAL_WRITE("etcd_disk_wal_write_duration_seconds", HISTOGRAM),
  WAL_BYTES("etcd_disk_wal_write_bytes_total", COUNTER),
  BACKEND_COMMIT("etcd_disk_backend_commit_duration_seconds", HISTOGRAM),
  BACKEND_DEFRAG("etcd_disk_backend_defrag_duration_seconds", HISTOGRAM),
  BACKEND_SNAPSHOT("etcd_disk_backend_snapshot_duration_seconds", HISTOGRAM),
  DEFRAGMENTING("etcd_disk_defrag_inflight", GAUGE),
  SNAPSHOT_SYNC("etcd_snap_fsync_duration_seconds", HISTOGRAM),

  SERVER_ID("etcd_server_id", IGNORED),
  SERVER_VERSION("etcd_server_version", IGNORED),
  HAS_LEADER("etcd_server_has_leader", GAUGE),
  IS_LEADER("etcd_server_is_leader", GAUGE),
  IS_LEARNER("etcd_server_is_learner", GAUGE),
  LEADER_CHANGES("etcd_server_leader_changes_seen_total", COUNTER),
  LATE_HEARTBEATS("etcd_server_heartbeat_send_failures_total", COUNTER),
  COMMITTED("etcd_server_proposals_committed_total", COUNTER),
  APPLIED("etcd_server_proposals_applied_total", COUNTER),
  /** Committed minus applied proposals. etcd rejects requests above 5000. */
  UNAPPLIED("proposals_unapplied", DERIVED),
  PENDING_PROPOSALS("etcd_server_proposals_pending", GAUGE),
  FAILED_PROPOSALS("etcd_server_proposals_failed_total", COUNTER),
  /** Exists from etcd 3.5 on. */
  APPLY("etcd_server_apply_duration_seconds", HISTOGRAM, "op", "success"),
  RANGE("etcd_server_range_duration_seconds", HISTOGRAM, "success"),
  REQUEST("etcd_server_request_duration_seconds", HISTOGRAM, "success", "type"),
  SLOW_APPLIES("etcd_server_slow_apply_total", COUNTER),
  SLOW_READ_INDEXES("etcd_server_slow_read_indexes_total", COUNTER),
  FAILED_READ_INDEXES("etcd_server_read_indexes_failed_total", COUNTER),
  QUOTA_BYTES("etcd_server_quota_backend_bytes", GAUGE),

  PUTS("etcd_mvcc_put_total", COUNTER),
  RANGES("etcd_mvcc_range_total", COUNTER),
  TXNS("etcd_mvcc_txn_total", COUNTER),
  DELETES("etcd_mvcc_delete_total", COUNTER),
  PUTS_BEFORE_3_4("etcd_debugging_mvcc_put_total", IGNORED),
  DELETES_BEFORE_3_4("etcd_debugging_mvcc_delete_total", IGNORED),
  DB_BYTES("etcd_mvcc_db_total_size_in_bytes", GAUGE),
  IN_USE_BYTES("etcd_mvcc_db_total_size_in_use_in_bytes", GAUGE),
  OPEN_READS("etcd_mvcc_db_open_read_transactions", GAUGE),
  KEYS("etcd_debugging_mvcc_keys_total", GAUGE),
  REVISION("etcd_debugging_mvcc_current_revision", GAUGE),
  COMPACT_REVISION("etcd_debugging_mvcc_compact_revision", GAUGE),
  COMPACTED_KEYS("etcd_debugging_mvcc_db_compaction_keys_total", COUNTER),
  COMPACTION_PAUSE("etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds", HISTOGRAM),
  COMPACTION("etcd_debugging_mvcc_db_compaction_total_duration_milliseconds", HISTOGRAM),

  WATCHERS("etcd_debugging_mvcc_watcher_total", GAUGE),
  WATCH_STREAMS("etcd_debugging_mvcc_watch_stream_total", GAUGE),
  SLOW_WATCHERS("etcd_debugging_mvcc_slow_watcher_total", GAUGE),
  /** 1 with any slow watcher, else 0. Its mean is a share of the scrapes. */
  HAS_SLOW_WATCHERS("has_slow_watchers", DERIVED),
  EVENTS("etcd_debugging_mvcc_events_total", COUNTER),
  PENDING_EVENTS("etcd_debugging_mvcc_pending_events_total", GAUGE),
  LEASES_GRANTED("etcd_debugging_lease_granted_total", COUNTER),
  LEASES_RENEWED("etcd_debugging_lease_renewed_total", COUNTER),
  LEASES_REVOKED("etcd_debugging_lease_revoked_total", COUNTER),
  LEASES_EXPIRED("etcd_debugging_server_lease_expired_total", COUNTER),

  ACTIVE_PEERS("etcd_network_active_peers", IGNORED),
  DISCONNECTED_PEERS("etcd_network_disconnected_peers_total", COUNTER, "Remote"),
  PEER_ROUND_TRIP("etcd_network_peer_round_trip_time_seconds", HISTOGRAM, "To"),
  PEER_SENT_BYTES("etcd_network_peer_sent_bytes_total", COUNTER, "To"),
  PEER_RECEIVED_BYTES("etcd_network_peer_received_bytes_total", COUNTER, "From"),
  PEER_SEND_FAILURES("etcd_network_peer_sent_failures_total", COUNTER, "To"),
  PEER_RECEIVE_FAILURES("etcd_network_peer_received_failures_total", COUNTER, "From"),
  SNAPSHOTS_SENT("etcd_network_snapshot_send_success", COUNTER, "To"),
  SNAPSHOT_SEND_FAILURES("etcd_network_snapshot_send_failures", COUNTER, "To"),
  SNAPSHOTS_RECEIVED("etcd_network_snapshot_receive_success", COUNTER, "From"),
  SNAPSHOT_RECEIVE_FAILURES("etcd_network_snapshot_receive_failures", COUNTER, "From"),
  CLIENT_SENT_BYTES("etcd_network_client_grpc_sent_bytes_total", COUNTER),
  CLIENT_RECEIVED_BYTES("etcd_network_client_grpc_received_bytes_total", COUNTER),

  GRPC_STARTED("grpc_server_started_total", SPARSE_COUNTER, "grpc_method"),
  GRPC_HANDLED("grpc_server_handled_total", SPARSE_COUNTER, "grpc_code", "grpc_method"),
  GRPC_HANDLING("grpc_server_handling_seconds", HISTOGRAM, "grpc_method"),
  GRPC_SENT("grpc_server_msg_sent_total", SPARSE_COUNTER, "grpc_method"),
  GRPC_RECEIVED("grpc_server_msg_received_total", SPARSE_COUNTER, "grpc_method"),

  START_TIME("process_start_time_seconds", GAUGE),
  CPU_SECONDS("process_cpu_seconds_total", COUNTER),
  RESIDENT_BYTES("process_resident_memory_bytes", GAUGE),
  OPEN_FILES("process_open_fds", GAUGE),
  MAX_FILES("process_max_fds", GAUGE),
  OS_OPEN_FILES("os_fd_used", GAUGE),
  OS_MAX_FILES("os_fd_limit", GAUGE),
  GOROUTINES("go_goroutines", GAUGE),
  GO_OBTAINED_BYTES("go_memstats_sys_bytes", GAUGE),
  GO_RELEASED_BYTES("go_memstats_heap_released_bytes", GAUGE),
  GC_SECONDS("go_gc_duration_seconds_sum", COUNTER),
  GC_CYCLES("go_gc_duration_seconds_count", COUNTER),
  LAST_GC_TIME("go_memstats_last_gc_time_seconds", IGNORED),
  /** Exists from etcd 3.6 on. */
  GO_MAX_PROCS("go_sched_gomaxprocs_threads", GAUGE);

  /** How a run stores a metric. This is its actual behavior: etcd declares some counters gauges. */
  public enum Scrape {
    COUNTER,
    /** A counter with a series for every combination of labels, whose zero series are dropped. */
    SPARSE_COUNTER,
    GAUGE,
    HISTOGRAM,
    /** A gauge that etcd does not export, computed from other metrics at each scrape. */
    DERIVED,
    IGNORED
  }

  private final String id;
  private final Scrape scrape;

  /** The labels that distinguish the stored series, sorted by name. */
  private final ImmutableList<String> labels;

  EtcdMetric(String id, Scrape scrape, String... labels) {
    this.id = id;
    this.scrape = scrape;
    this.labels = ImmutableList.copyOf(labels);
  }

  /** The name without histogram suffixes, which is also the key of a series without labels. */
  public String id() {
    return id;
  }

  public Scrape scrape() {
    return scrape;
  }

  /** The key in {@link MemberMetrics} of the series with these labels. */
  public String key(Map<String, String> values) {
    if (labels.isEmpty()) {
      return id;
    }
    return labels.stream()
        .filter(values::containsKey)
        .map(label -> label + "=" + values.get(label))
        .collect(Collectors.joining(",", id + "{", "}"));
  }

  /** Whether this is the key of one of the metric's series. */
  public boolean hasKey(String key) {
    return key.startsWith(id) && (key.length() == id.length() || key.charAt(id.length()) == '{');
  }

  @Override
  public String toString() {
    return id;
  }
}
