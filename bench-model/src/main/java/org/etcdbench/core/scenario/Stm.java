package org.etcdbench.core.scenario;

import java.util.Locale;
import java.util.Objects;
import org.etcdbench.core.util.Require;

/**
 * A transaction of software transactional memory, as etcd's Go client runs it ({@code
 * concurrency/stm.go}). It reads each key in a request of its own, commits in one more, and starts
 * again after a conflict.
 *
 * @param keys the number of distinct keys that it reads
 * @param writes how many of these it writes
 */
public record Stm(int keys, int writes, Isolation isolation, Locker locker) {
  /** Eight times the operations that members accept in one request by default. */
  public static final int MAX_KEYS = 1024;

  /** Updates one key, with the Go client's default isolation. */
  public static final Stm DEFAULT = new Stm(1, 1, Isolation.SERIALIZABLE_SNAPSHOT, Locker.NONE);

  /** The isolation levels, which differ in their reads and in the comparisons of the commit. */
  public enum Isolation {
    /** Serializable reads; compares nothing. */
    READ_COMMITTED,
    /** Serializable reads; compares the revision of each key that was read. */
    REPEATABLE_READS,
    /** Reads at the revision of a first, linearizable read; compares each key's revision. */
    SERIALIZABLE,
    /**
     * Like {@link #SERIALIZABLE}; also compares each written key with the first read's revision.
     */
    SERIALIZABLE_SNAPSHOT;

    /** The name used in profiles and tables. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether all reads of an attempt see one revision. */
    public boolean readsOneRevision() {
      return this == SERIALIZABLE || this == SERIALIZABLE_SNAPSHOT;
    }
  }

  /** How a transaction takes the one lock that all clients share. */
  public enum Locker {
    /** It takes no lock. */
    NONE,
    /** With the requests of the Go client's {@code concurrency.Mutex}. */
    CLIENT,
    /** Through the members' Lock service. */
    RPC;

    /** The name used in profiles and tables. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Stm {
    Objects.requireNonNull(isolation, "isolation is null");
    Objects.requireNonNull(locker, "locker is null");
    Require.inRange("stm-keys", keys, 0, MAX_KEYS);
    Require.inRange("stm-writes", writes, 0, keys);
  }

  /** Returns whether a transaction holds a lock, and its client a lease. */
  public boolean locks() {
    return locker != Locker.NONE;
  }

  /** Returns the key versions that a transaction creates; a lock's key is written and deleted. */
  public int keyChanges() {
    return writes + (locks() ? 2 : 0);
  }

  /** Returns the raft entries of a transaction without conflicts. */
  public int raftEntries() {
    return Math.min(1, writes) + (locks() ? 2 : 0);
  }

  /** Returns whether concurrent transactions can make each other start again. */
  public boolean mayConflict() {
    return writes > 0 && isolation != Isolation.READ_COMMITTED && !locks();
  }

  /** Returns the most comparisons or operations in a commit, which {@code --max-txn-ops} limits. */
  public int commitOperations() {
    return switch (isolation) {
      case READ_COMMITTED -> writes;
      case REPEATABLE_READS, SERIALIZABLE -> keys;
      case SERIALIZABLE_SNAPSHOT -> keys + writes;
    };
  }
}
