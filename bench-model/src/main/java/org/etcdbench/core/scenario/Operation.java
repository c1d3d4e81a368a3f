package org.etcdbench.core.scenario;

import static org.etcdbench.core.scenario.Trait.ALL_KEYS;
import static org.etcdbench.core.scenario.Trait.LEASES;
import static org.etcdbench.core.scenario.Trait.MUST_MISS;
import static org.etcdbench.core.scenario.Trait.NEEDS_DELETIONS;
import static org.etcdbench.core.scenario.Trait.NEEDS_KEYS;
import static org.etcdbench.core.scenario.Trait.NO_KEYS;
import static org.etcdbench.core.scenario.Trait.NO_VALUES;
import static org.etcdbench.core.scenario.Trait.OMITS_VALUES;
import static org.etcdbench.core.scenario.Trait.PAGED;
import static org.etcdbench.core.scenario.Trait.PAST_REVISION;
import static org.etcdbench.core.scenario.Trait.SEVERAL_CALLS;
import static org.etcdbench.core.scenario.Trait.SHARES_LEASE;
import static org.etcdbench.core.scenario.Trait.TAKES_TURNS;
import static org.etcdbench.core.scenario.Trait.USES_UP_KEYS;
import static org.etcdbench.core.scenario.Trait.WAITS_FOR_LEASES;
import static org.etcdbench.core.scenario.Trait.WATCHES;
import static org.etcdbench.core.scenario.Trait.WRITES;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The operations that can be benchmarked. Only request encoders should switch on the constant;
 * other code uses the predicates.
 */
@SuppressWarnings("EnumOrdinal") // ordinals of traits are bit positions, and are never stored
public enum Operation {
  /** Writes one key; goes through consensus whichever member receives it. */
  PUT("Put", "writes", "key", 1, WRITES),
  /** Reads one key that exists. */
  RANGE("Range", "reads", "key", 0, NEEDS_KEYS),
  /**
   * Writes one key if it exists, and reads it otherwise, in a transaction: this is how the
   * Kubernetes API server changes an object.
   */
  TXN("Txn", "transactions", "key", 1, NEEDS_KEYS, WRITES),
  /** Reads a page of consecutive keys, as the Kubernetes API server does to list objects. */
  LIST("Range", "lists", "key", 0, NEEDS_KEYS, PAGED),
  /** Reads a page of keys without their values. */
  KEYS("Range", "listings", "key", 0, NEEDS_KEYS, PAGED, OMITS_VALUES),
  /** Counts all keys, and reads none. */
  COUNT("Range", "counts", "key", 0, NEEDS_KEYS, ALL_KEYS, OMITS_VALUES),
  /** Deletes an existing key. Paired with an equal number of puts that replenish the keys. */
  DELETE("DeleteRange", "deletions", "key", 1, NEEDS_KEYS, WRITES, USES_UP_KEYS),
  /** Creates a key, in a transaction: this is how the Kubernetes API server creates an object. */
  CREATE("Txn", "creations", "key", 1, WRITES, NEEDS_DELETIONS),
  /**
   * Deletes one key if it exists, and reads it otherwise, in a transaction: this is how the
   * Kubernetes API server deletes an object.
   */
  REMOVE("Txn", "removals", "key", 1, NEEDS_KEYS, WRITES, USES_UP_KEYS),
  /** Tries to create an existing key in a transaction, which fails by design and reads it. */
  CONFLICT("Txn", "conflicts", "key", 1, NEEDS_KEYS, WRITES, MUST_MISS),
  /**
   * Reads all keys, page by page, each at the revision of the first: this is how the Kubernetes API
   * server fills its cache.
   */
  LIST_ALL("Range", "full lists", "key", 0, NEEDS_KEYS, PAGED, ALL_KEYS, SEVERAL_CALLS),
  /** Reads one key at the revision at which the load began. */
  HISTORY("Range", "reads of history", "key", 0, NEEDS_KEYS, PAST_REVISION),
  /** Receives a watch event. Used for the event rows of a load with {@link Watching}. */
  WATCH("Watch", "events", "key", 0, WATCHES),
  /** Connects, watches from an old revision, and receives all events since then. */
  CATCH_UP("Watch", "catch-ups", "event", 0, NEEDS_KEYS, WATCHES, ALL_KEYS, PAST_REVISION),
  /** Grants a lease. */
  GRANT("LeaseGrant", "lease grants", "key", 2, WRITES, LEASES, NO_KEYS, NO_VALUES),
  /** Renews a client's lease. */
  KEEP_ALIVE("LeaseKeepAlive", "lease renewals", "key", 0, LEASES, NO_KEYS, NO_VALUES),
  /** Acquires and releases a contended lock. */
  LOCK("Lock", "lock handovers", "lock", 2, WRITES, LEASES, TAKES_TURNS, NO_VALUES),
  /** Wins a contested election, then resigns. */
  ELECTION("Campaign", "elections", "election", 2, WRITES, LEASES, TAKES_TURNS, NO_VALUES),
  /** Acquires a lock whose holder has died. */
  TAKEOVER(
      "Lock",
      "takeovers",
      "key",
      6,
      WRITES,
      LEASES,
      TAKES_TURNS,
      WAITS_FOR_LEASES,
      NO_KEYS,
      NO_VALUES),
  /** Observes one of many leases that expire together. */
  EXPIRY("Put", "expired leases", "lease", 4, WRITES, LEASES, WAITS_FOR_LEASES),

  /** Calls a library user's code, which may send any requests. */
  CALL("*", "calls", "key", 0, SEVERAL_CALLS, NO_KEYS, NO_VALUES),
  /**
   * Several operations in one load; see {@link Mix}. Query each {@link Call} or the {@link
   * Scenario} for the actual traits.
   */
  MIX("*", "requests", "key", 1, NEEDS_KEYS, WRITES),

  /**
   * Creates a new key on a shared lease, which deletes it later: this is how the Kubernetes API
   * server stores an event. Only for a mix with {@link ApiServers}, which do not watch these keys.
   */
  CREATE_LEASED("Txn", "leased creations", "key", 1, NEEDS_KEYS, WRITES, SHARES_LEASE),

  /** Reads keys one by one, commits, and starts again after a conflict; see {@link Stm}. */
  STM("Txn", "STM transactions", "key", 1, WRITES, SEVERAL_CALLS),

  /** Creates a watch on an open stream. Used for a row of a load with {@link KeyWatches}. */
  CREATE_WATCH("Watch", "watch creations", "key", 0, WATCHES);

  private final String method;
  private final String noun;
  private final String keyNoun;
  private final int raftEntries;

  /** One bit per trait, because the request path tests several of them for every request. */
  private final int traits;

  Operation(String method, String noun, String keyNoun, int raftEntries, Trait... traits) {
    this.method = method;
    this.noun = noun;
    this.keyNoun = keyNoun;
    this.raftEntries = raftEntries;
    this.traits = Arrays.stream(traits).mapToInt(trait -> 1 << trait.ordinal()).sum();
  }

  private boolean has(Trait trait) {
    return (traits & 1 << trait.ordinal()) != 0;
  }

  /**
   * Raft entries that one request causes, including those that undo it: a lock is acquired and
   * released, and a lease is granted and revoked.
   */
  public int raftEntries() {
    return raftEntries;
  }

  /** Returns the operations that a scenario can measure on their own. */
  public static List<Operation> alone() {
    return Arrays.stream(values())
        .filter(operation -> operation != MIX && operation != CALL && operation != CREATE_WATCH)
        .filter(operation -> !operation.sharesLease())
        .toList();
  }

  /** Returns the operations that can be part of a mix. */
  public static List<Operation> ofRequests() {
    return Stream.concat(alone().stream(), Stream.of(CREATE_LEASED))
        .filter(operation -> !operation.hasLeases() && !operation.watches() && operation != STM)
        .toList();
  }

  /** The name used in profiles, tables and files. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns a plural noun for messages, such as {@code writes}. */
  public String noun() {
    return noun;
  }

  /** Returns the gRPC method name, as it appears in etcd's metrics. */
  public String method() {
    return method;
  }

  /** Returns whether the keys must be prefilled. */
  public boolean needsKeys() {
    return has(NEEDS_KEYS);
  }

  /** Returns whether the operation writes, which requires consensus and grows the database. */
  public boolean writes() {
    return has(WRITES);
  }

  /** Returns whether the operation reads pages of keys, sized by the scenario's limit. */
  public boolean hasLimit() {
    return has(PAGED);
  }

  /** Returns whether each request covers the whole key space. */
  public boolean coversAllKeys() {
    return has(ALL_KEYS);
  }

  /** Returns whether the operation is a read whose responses include values. */
  public boolean readsValues() {
    return hasConsistency() && !has(OMITS_VALUES);
  }

  /** Returns whether requests refer to a past revision. */
  public boolean needsRevision() {
    return has(PAST_REVISION);
  }

  /** Returns whether the operation receives watch events. */
  public boolean watches() {
    return has(WATCHES);
  }

  /** Returns whether the operation replays past events, which needs one revision per key. */
  public boolean catchesUp() {
    return watches() && needsRevision();
  }

  /** Returns whether a successful request sends watchers exactly one event with a value. */
  public boolean makesEvent() {
    return carriesValue() && !mustMiss() && !sharesLease() && !has(SEVERAL_CALLS);
  }

  /** Returns whether members count a request as one call of {@link #method}. */
  public boolean singleCall() {
    return !hasLeases() && !watches() && !has(SEVERAL_CALLS);
  }

  /** Returns whether the operation reads a range of keys rather than one. */
  public boolean hasRange() {
    return hasLimit() || coversAllKeys();
  }

  /** Returns whether requests contain a value to write. */
  public boolean carriesValue() {
    return writes() && !usesUpKeys() && !hasLeases();
  }

  /** Returns whether the operation deletes keys, which the same load must replenish. */
  public boolean usesUpKeys() {
    return has(USES_UP_KEYS);
  }

  /** Returns the operation that creates the keys that this one deletes. */
  public Operation maker() {
    return this == REMOVE ? CREATE : PUT;
  }

  /** Returns whether the operation needs a paired deletion to free the keys it creates. */
  public boolean needsDeletions() {
    return has(NEEDS_DELETIONS);
  }

  /** Returns whether a response can indicate that a key was unexpectedly absent or present. */
  public boolean tellsSuccess() {
    return needsKeys() || needsDeletions();
  }

  /** Returns whether a missing key or failed comparison is the expected outcome. */
  public boolean mustMiss() {
    return has(MUST_MISS);
  }

  /** Returns whether the operation is a read that can be linearizable or serializable. */
  public boolean hasConsistency() {
    return needsKeys() && !writes() && !watches();
  }

  /** Returns whether the operation creates keys that expire with a shared lease. */
  public boolean sharesLease() {
    return has(SHARES_LEASE);
  }

  /** Returns whether the operation's clients hold leases. */
  public boolean hasLeases() {
    return has(LEASES);
  }

  /** Returns whether the key size and key space settings apply. */
  public boolean hasKeys() {
    return !has(NO_KEYS);
  }

  /** Returns whether the value size setting applies. */
  public boolean hasValues() {
    return !has(NO_VALUES);
  }

  /** Returns whether clients wait for each other, so only part of their time is measured. */
  public boolean takesTurns() {
    return has(TAKES_TURNS);
  }

  /** Returns the noun for what the key space counts, such as {@code key} or {@code lock}. */
  public String keyNoun() {
    return keyNoun;
  }

  /** Returns whether the operation completes only when a lease expires. */
  public boolean waitsForLeases() {
    return has(WAITS_FOR_LEASES);
  }

  /** Returns whether the operation measures one mass lease expiry during a write load. */
  public boolean endsLeasesAtOnce() {
    return waitsForLeases() && !takesTurns();
  }
}
