package org.etcdbench.core.result;

import java.util.Locale;

/** The value columns of {@code timeseries.csv}. */
public enum SeriesColumn {
  /** Successful requests per second. */
  OK_PER_SEC,
  /** Failed requests per second. */
  FAILED_PER_SEC,
  /** Median response time of successful requests, in milliseconds. */
  P50_MS,
  /** 99th percentile response time of successful requests, in milliseconds. */
  P99_MS,
  /** CPU utilization, in percent of one CPU. */
  CPU_PCT,
  /** Resident memory of a member. */
  RSS_BYTES,
  /** Pauses of the generator for garbage collection, in milliseconds. */
  GC_MS,
  /** The longest hiccup of the generator, in milliseconds. */
  HICCUP_MAX_MS,
  /** 1 while a member leads, else 0. */
  LEADER,
  /** Raft proposals that a member saw committed, per second. */
  PROPOSALS_PER_SEC,
  /** Proposals that wait at a member to be committed. */
  PROPOSALS_PENDING,
  /** Proposals that are committed and not yet applied. */
  PROPOSALS_UNAPPLIED,
  /** Syncs of the write-ahead log per second. */
  WAL_SYNCS_PER_SEC,
  /** Mean WAL sync time, in milliseconds. */
  WAL_SYNC_MEAN_MS,
  /** Share of the time that the log was being synced, in percent. */
  WAL_SYNC_BUSY_PCT,
  /** Commits of the backend per second. */
  BACKEND_COMMITS_PER_SEC,
  /** Mean backend commit time, in milliseconds. */
  BACKEND_COMMIT_MEAN_MS,
  /** Share of the time that entries were being applied, in percent; etcd 3.5 on. */
  APPLY_BUSY_PCT,
  /** Applies per second that etcd calls slow. */
  SLOW_APPLIES_PER_SEC,
  /** Bytes per second that a member received from clients. */
  CLIENT_RECEIVED_BYTES_PER_SEC,
  /** Bytes per second that a member sent to clients. */
  CLIENT_SENT_BYTES_PER_SEC,
  /** Bytes per second that a member received from its peers. */
  PEER_RECEIVED_BYTES_PER_SEC,
  /** Bytes per second that a member sent to its peers. */
  PEER_SENT_BYTES_PER_SEC,
  /** Size of a member's database file. */
  DB_BYTES,
  /** In-use size of a member's database. */
  DB_IN_USE_BYTES,
  /** Goroutines of a member. */
  GOROUTINES,
  /** The part of a member's resident memory that the Go runtime holds. */
  HEAP_BYTES,
  /** Compactions that the load requested and etcd accepted. */
  COMPACTIONS;

  /** The column's name in the file. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
