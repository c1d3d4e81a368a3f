package org.etcdbench.core.scenario;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * What a request asks a member to do, with all that the other parts must know of it: those that
 * encode a request for the wire, and they alone, ask which operation it is.
 */
public enum Operation {
  /** Writes one key; goes through consensus whichever member receives it. */
  PUT("Put", "writes", false, true),
  /** Reads one key that exists. */
  RANGE("Range", "reads", true, false),
  /**
   * Writes one key if it exists, and reads it otherwise, in a transaction: this is how the
   * Kubernetes API server changes an object.
   */
  TXN("Txn", "transactions", true, true),
  /**
   * Reads a page of keys that stand behind each other, as the Kubernetes API server lists objects.
   */
  LIST("Range", "lists", true, false),
  /** Reads a page of keys without their values. */
  KEYS("Range", "listings", true, false),
  /** Counts all keys, and reads none. */
  COUNT("Range", "counts", true, false),
  /**
   * Deletes one key that exists. Where there are deletions there are as many puts, which make the
   * keys that are deleted later.
   */
  DELETE("DeleteRange", "deletions", true, true),
  /** Creates a key, in a transaction: this is how the Kubernetes API server creates an object. */
  CREATE("Txn", "creations", false, true),
  /**
   * Deletes one key if it exists, and reads it otherwise, in a transaction: this is how the
   * Kubernetes API server deletes an object.
   */
  REMOVE("Txn", "removals", true, true),
  /**
   * Would create a key that exists, in a transaction: its comparison fails, as it is meant to, and
   * it reads the key instead.
   */
  CONFLICT("Txn", "conflicts", true, true),
  /**
   * Reads all keys, page by page, each at the revision of the first: this is how the Kubernetes API
   * server fills its cache.
   */
  LIST_ALL("Range", "full lists", true, false),
  /** Reads one key at a revision: as it was when the load began. */
  HISTORY("Range", "reads of history", true, false),
  /** Is told of a write: the rows of events that a load with {@link Watching} has. */
  WATCH("Watch", "events", false, false),
  /** Connects, watches from an old revision, and is told of all writes since. */
  CATCH_UP("Watch", "catch-ups", true, false),
  /** Has a lease granted. */
  GRANT("LeaseGrant", "lease grants", false, true),
  /** Renews a lease that a client holds on to. */
  KEEP_ALIVE("LeaseKeepAlive", "lease renewals", false, false),
  /** Gets a lock that others want too, and lets go of it. */
  LOCK("Lock", "lock handovers", false, true),
  /** Wins an election that others want to win too, and resigns. */
  ELECTION("Campaign", "elections", false, true),
  /** Gets a lock whose holder has died. */
  TAKEOVER("Lock", "takeovers", false, true),
  /** Sees a lease end that nobody renews, one of many at once. */
  EXPIRY("Put", "expired leases", false, true),

  /** Calls code of the program that uses the library; what that asks of members is not known. */
  CALL("*", "calls", false, false),
  /**
   * Several of these in one load, see {@link Mix}: what each of them is, its {@link Call} says, and
   * of all together {@link Scenario}.
   */
  MIX("*", "requests", true, true);

  private final String method;
  private final String noun;
  private final boolean needsKeys;
  private final boolean writes;

  Operation(String method, String noun, boolean needsKeys, boolean writes) {
    this.method = method;
    this.noun = noun;
    this.needsKeys = needsKeys;
    this.writes = writes;
  }

  /** All that a scenario can measure alone. */
  public static List<Operation> alone() {
    return Arrays.stream(values())
        .filter(operation -> operation != MIX && operation != CALL)
        .toList();
  }

  /** All that a single request can be, and so a part of a mix. */
  public static List<Operation> ofRequests() {
    return alone().stream()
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
    return needsKeys;
  }

  /** Whether it changes data: it goes through consensus, and makes databases grow. */
  public boolean writes() {
    return writes;
  }

  /** Whether it reads several keys, as many as a scenario says. */
  public boolean hasLimit() {
    return this == LIST || this == KEYS || this == LIST_ALL;
  }

  /** Whether it begins with the first key, and ends with the last. */
  public boolean coversAllKeys() {
    return this == COUNT || this == LIST_ALL || this == CATCH_UP;
  }

  /** Whether answers have the values of the keys that it reads. */
  public boolean readsValues() {
    return hasConsistency() && this != KEYS && this != COUNT;
  }

  /** Whether it asks for a revision of the past. */
  public boolean needsRevision() {
    return this == HISTORY || this == CATCH_UP;
  }

  /** Whether it is told of writes by a watch. */
  public boolean watches() {
    return this == WATCH || this == CATCH_UP;
  }

  /** Whether it watches writes of the past, so that each key must have a revision of its own. */
  public boolean catchesUp() {
    return this == CATCH_UP;
  }

  /** Whether watchers are told a value when it succeeds. */
  public boolean makesEvent() {
    return carriesValue() && !mustMiss();
  }

  /** Whether members count it as one call of its {@link #method}. */
  public boolean singleCall() {
    return !hasLeases() && !watches() && this != LIST_ALL && this != CALL;
  }

  /** Whether it reads a range of keys rather than one. */
  public boolean hasRange() {
    return hasLimit() || coversAllKeys();
  }

  /** Whether it carries a value to write. */
  public boolean carriesValue() {
    return writes && !usesUpKeys() && !hasLeases();
  }

  /** Whether it uses up keys, which other requests of the same load must make. */
  public boolean usesUpKeys() {
    return this == DELETE || this == REMOVE;
  }

  /** What makes the keys that it uses up. */
  public Operation maker() {
    return this == REMOVE ? CREATE : PUT;
  }

  /** Whether it fails unless somebody else deletes keys that it has made. */
  public boolean needsDeletions() {
    return this == CREATE;
  }

  /** Whether an answer may say that it was not done, as a key was missing, or was there. */
  public boolean tellsSuccess() {
    return needsKeys || this == CREATE;
  }

  /** Whether it has done what it should if a member finds nothing, or a comparison fails. */
  public boolean mustMiss() {
    return this == CONFLICT;
  }

  /** Whether the member that is asked may answer alone, if a scenario says so. */
  public boolean hasConsistency() {
    return needsKeys && !writes && !watches();
  }

  /** Whether its clients hold leases. */
  public boolean hasLeases() {
    return switch (this) {
      case GRANT, KEEP_ALIVE, LOCK, ELECTION, TAKEOVER, EXPIRY -> true;
      default -> false;
    };
  }

  /** Whether it matters which keys there are, and how large they are. */
  public boolean hasKeys() {
    return this != GRANT && this != KEEP_ALIVE && this != TAKEOVER && this != CALL;
  }

  /** Whether it matters how large values are. */
  public boolean hasValues() {
    return (!hasLeases() && this != CALL) || this == EXPIRY;
  }

  /**
   * Whether its clients wait for each other: what counts is then a part of the time that a client
   * spends.
   */
  public boolean takesTurns() {
    return this == LOCK || this == ELECTION || this == TAKEOVER;
  }

  /** One of what a scenario has as many of as its key space says: {@code key}, {@code lock}. */
  public String keyNoun() {
    return switch (this) {
      case LOCK -> "lock";
      case ELECTION -> "election";
      case EXPIRY -> "lease";
      case CATCH_UP -> "event";
      default -> "key";
    };
  }

  /** Whether it is over when the leases of others have ended, which takes their time. */
  public boolean waitsForLeases() {
    return this == TAKEOVER || this == EXPIRY;
  }

  /** Whether it is measured once for all leases together, while others write. */
  public boolean endsLeasesAtOnce() {
    return this == EXPIRY;
  }
}
