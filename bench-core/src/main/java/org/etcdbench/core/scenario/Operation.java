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
 * What a request asks a member to do, with all that the other parts must know of it: those that
 * encode a request for the wire, and they alone, ask which operation it is.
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
  /**
   * Reads a page of keys that stand behind each other, as the Kubernetes API server lists objects.
   */
  LIST("Range", "lists", "key", 0, NEEDS_KEYS, PAGED),
  /** Reads a page of keys without their values. */
  KEYS("Range", "listings", "key", 0, NEEDS_KEYS, PAGED, OMITS_VALUES),
  /** Counts all keys, and reads none. */
  COUNT("Range", "counts", "key", 0, NEEDS_KEYS, ALL_KEYS, OMITS_VALUES),
  /**
   * Deletes one key that exists. Where there are deletions there are as many puts, which make the
   * keys that are deleted later.
   */
  DELETE("DeleteRange", "deletions", "key", 1, NEEDS_KEYS, WRITES, USES_UP_KEYS),
  /** Creates a key, in a transaction: this is how the Kubernetes API server creates an object. */
  CREATE("Txn", "creations", "key", 1, WRITES, NEEDS_DELETIONS),
  /**
   * Deletes one key if it exists, and reads it otherwise, in a transaction: this is how the
   * Kubernetes API server deletes an object.
   */
  REMOVE("Txn", "removals", "key", 1, NEEDS_KEYS, WRITES, USES_UP_KEYS),
  /**
   * Would create a key that exists, in a transaction: its comparison fails, as it is meant to, and
   * it reads the key instead.
   */
  CONFLICT("Txn", "conflicts", "key", 1, NEEDS_KEYS, WRITES, MUST_MISS),
  /**
   * Reads all keys, page by page, each at the revision of the first: this is how the Kubernetes API
   * server fills its cache.
   */
  LIST_ALL("Range", "full lists", "key", 0, NEEDS_KEYS, PAGED, ALL_KEYS, SEVERAL_CALLS),
  /** Reads one key at a revision: as it was when the load began. */
  HISTORY("Range", "reads of history", "key", 0, NEEDS_KEYS, PAST_REVISION),
  /** Is told of a write: the rows of events that a load with {@link Watching} has. */
  WATCH("Watch", "events", "key", 0, WATCHES),
  /** Connects, watches from an old revision, and is told of all writes since. */
  CATCH_UP("Watch", "catch-ups", "event", 0, NEEDS_KEYS, WATCHES, ALL_KEYS, PAST_REVISION),
  /** Has a lease granted. */
  GRANT("LeaseGrant", "lease grants", "key", 2, WRITES, LEASES, NO_KEYS, NO_VALUES),
  /** Renews a lease that a client holds on to. */
  KEEP_ALIVE("LeaseKeepAlive", "lease renewals", "key", 0, LEASES, NO_KEYS, NO_VALUES),
  /** Gets a lock that others want too, and lets go of it. */
  LOCK("Lock", "lock handovers", "lock", 2, WRITES, LEASES, TAKES_TURNS, NO_VALUES),
  /** Wins an election that others want to win too, and resigns. */
  ELECTION("Campaign", "elections", "election", 2, WRITES, LEASES, TAKES_TURNS, NO_VALUES),
  /** Gets a lock whose holder has died. */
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
  /** Sees a lease end that nobody renews, one of many at once. */
  EXPIRY("Put", "expired leases", "lease", 4, WRITES, LEASES, WAITS_FOR_LEASES),

  /** Calls code of the program that uses the library; what that asks of members is not known. */
  CALL("*", "calls", "key", 0, SEVERAL_CALLS, NO_KEYS, NO_VALUES),
  /**
   * Several of these in one load, see {@link Mix}: what each of them is, its {@link Call} says, and
   * of all together {@link Scenario}.
   */
  MIX("*", "requests", "key", 1, NEEDS_KEYS, WRITES),

  /**
   * Creates a new key on a shared lease, which deletes it later: this is how the Kubernetes API
   * server stores an event. Only for a mix with {@link ApiServers}, which do not watch these keys.
   */
  CREATE_LEASED("Txn", "leased creations", "key", 1, NEEDS_KEYS, WRITES, SHARES_LEASE);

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

  /** All that a scenario can measure alone. */
  public static List<Operation> alone() {
    return Arrays.stream(values())
        .filter(operation -> operation != MIX && operation != CALL && !operation.sharesLease())
        .toList();
  }

  /** All that a single request can be, and so a part of a mix. */
  public static List<Operation> ofRequests() {
    return Stream.concat(alone().stream(), Stream.of(CREATE_LEASED))
        .filter(operation -> !operation.hasLeases() && !operation.watches())
        .toList();
  }

  /** The name used in profiles, tables and files. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Several of them, for people: {@code writes}. */
  public String noun() {
    return noun;
  }

  /** The method of etcd's that it calls, as members name it in their metrics. */
  public String method() {
    return method;
  }

  /** Whether its keys must exist before. */
  public boolean needsKeys() {
    return has(NEEDS_KEYS);
  }

  /** Whether it changes data: it goes through consensus, and makes databases grow. */
  public boolean writes() {
    return has(WRITES);
  }

  /** Whether it reads several keys, as many as a scenario says. */
  public boolean hasLimit() {
    return has(PAGED);
  }

  /** Whether it begins with the first key, and ends with the last. */
  public boolean coversAllKeys() {
    return has(ALL_KEYS);
  }

  /** Whether answers have the values of the keys that it reads. */
  public boolean readsValues() {
    return hasConsistency() && !has(OMITS_VALUES);
  }

  /** Whether it asks for a revision of the past. */
  public boolean needsRevision() {
    return has(PAST_REVISION);
  }

  /** Whether it is told of writes by a watch. */
  public boolean watches() {
    return has(WATCHES);
  }

  /** Whether it watches writes of the past, so that each key must have a revision of its own. */
  public boolean catchesUp() {
    return watches() && needsRevision();
  }

  /** Whether watchers are told a value when it succeeds. */
  public boolean makesEvent() {
    return carriesValue() && !mustMiss() && !sharesLease();
  }

  /** Whether members count it as one call of its {@link #method}. */
  public boolean singleCall() {
    return !hasLeases() && !watches() && !has(SEVERAL_CALLS);
  }

  /** Whether it reads a range of keys rather than one. */
  public boolean hasRange() {
    return hasLimit() || coversAllKeys();
  }

  /** Whether it carries a value to write. */
  public boolean carriesValue() {
    return writes() && !usesUpKeys() && !hasLeases();
  }

  /** Whether it uses up keys, which other requests of the same load must make. */
  public boolean usesUpKeys() {
    return has(USES_UP_KEYS);
  }

  /** What makes the keys that it uses up. */
  public Operation maker() {
    return this == REMOVE ? CREATE : PUT;
  }

  /** Whether it fails unless somebody else deletes keys that it has made. */
  public boolean needsDeletions() {
    return has(NEEDS_DELETIONS);
  }

  /** Whether an answer may say that it was not done, as a key was missing, or was there. */
  public boolean tellsSuccess() {
    return needsKeys() || needsDeletions();
  }

  /** Whether it has done what it should if a member finds nothing, or a comparison fails. */
  public boolean mustMiss() {
    return has(MUST_MISS);
  }

  /** Whether the member that is asked may answer alone, if a scenario says so. */
  public boolean hasConsistency() {
    return needsKeys() && !writes() && !watches();
  }

  /** Whether it creates keys that a shared lease deletes. */
  public boolean sharesLease() {
    return has(SHARES_LEASE);
  }

  /** Whether its clients hold leases. */
  public boolean hasLeases() {
    return has(LEASES);
  }

  /** Whether it matters which keys there are, and how large they are. */
  public boolean hasKeys() {
    return !has(NO_KEYS);
  }

  /** Whether it matters how large values are. */
  public boolean hasValues() {
    return !has(NO_VALUES);
  }

  /**
   * Whether its clients wait for each other: what counts is then a part of the time that a client
   * spends.
   */
  public boolean takesTurns() {
    return has(TAKES_TURNS);
  }

  /** One of what a scenario has as many of as its key space says: {@code key}, {@code lock}. */
  public String keyNoun() {
    return keyNoun;
  }

  /** Whether it is over when the leases of others have ended, which takes their time. */
  public boolean waitsForLeases() {
    return has(WAITS_FOR_LEASES);
  }

  /** Whether it is measured once for all leases together, while others write. */
  public boolean endsLeasesAtOnce() {
    return waitsForLeases() && !takesTurns();
  }
}
