package org.etcdbench.core.disturb;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/** An action that an event applies to a cluster under load. */
public enum Action {
  /** A new member joins as a learner. */
  ADD("add-member", Of.NOBODY),
  /** A learner becomes a voter. */
  PROMOTE("promote", Of.LEARNER),
  /** Removes a member from the cluster and stops it. */
  REMOVE("remove", Of.VOTER),
  /** Removes a member and adds a learner in its place. */
  REPLACE("replace", Of.VOTER),
  /** Transfers leadership to another member. */
  MOVE_LEADER("move-leader", Of.NOBODY),
  /** Stops a member gracefully. */
  STOP("stop", Of.VOTER),
  /** Kills a member without a graceful shutdown. */
  KILL("kill", Of.VOTER),
  /** Suspends a member, as if its host had hung. */
  PAUSE("pause", Of.VOTER),
  /** Resumes a paused member. */
  RESUME("resume", Of.ONE_THAT_IS_DOWN),
  /** Restarts a member with its data, stopping it first if it is running. */
  RESTART("restart", Of.ONE_THAT_IS_DOWN),
  /** Partitions a member from its peers; clients can still reach it. */
  CUT_OFF("cut-off", Of.VOTER),
  /** Heals all partitions. */
  RECONNECT("reconnect", Of.NOBODY),
  /** Each member in turn is restarted with another version of etcd, the leader last. */
  UPGRADE("upgrade", Of.NOBODY),
  /** Defragments a member's database, which blocks its requests. */
  DEFRAGMENT("defragment", Of.VOTER),
  /** Members drop the history of all keys. */
  COMPACT("compact", Of.NOBODY),
  /** Downloads a snapshot from a member, as a backup does. */
  SNAPSHOT("snapshot", Of.VOTER),
  /** A member serves a large list repeatedly, each in one response. */
  LIST("list", Of.VOTER),
  /** Like {@link #LIST}, but paginated. */
  PAGED_LIST("paged-list", Of.VOTER);

  /** The member that an action targets if the event names none. */
  enum Of {
    /** The action does not target a single member. */
    NOBODY,
    VOTER,
    LEARNER,
    /** The member that went down most recently. */
    ONE_THAT_IS_DOWN
  }

  private final String label;
  private final Of of;

  Action(String label, Of of) {
    this.label = label;
    this.of = of;
  }

  /** Returns the name used on the command line and in profiles. */
  public String label() {
    return label;
  }

  /** Whether the action targets a specific member. */
  boolean ofOne() {
    return of != Of.NOBODY;
  }

  Of of() {
    return of;
  }

  /** Returns the action with the longest label that prefixes a text like {@code kill-leader}. */
  static Optional<Action> beginning(String text) {
    return Arrays.stream(values())
        .filter(action -> text.equals(action.label) || text.startsWith(action.label + "-"))
        .max(Comparator.comparingInt(action -> action.label.length()));
  }
}
