package org.etcdbench.core.plan;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/** An action that an event applies to a cluster under load. */
public enum Action {
  /** A new member joins as a learner. */
  ADD("add-member", DefaultTarget.NONE),
  /** A learner becomes a voter. */
  PROMOTE("promote", DefaultTarget.LEARNER),
  /** Removes a member from the cluster and stops it. */
  REMOVE("remove", DefaultTarget.VOTER),
  /** Removes a member and adds a learner in its place. */
  REPLACE("replace", DefaultTarget.VOTER),
  /** Transfers leadership to another member. */
  MOVE_LEADER("move-leader", DefaultTarget.NONE),
  /** Stops a member gracefully. */
  STOP("stop", DefaultTarget.VOTER),
  /** Kills a member without a graceful shutdown. */
  KILL("kill", DefaultTarget.VOTER),
  /** Suspends a member, as if its host had hung. */
  PAUSE("pause", DefaultTarget.VOTER),
  /** Resumes a paused member. */
  RESUME("resume", DefaultTarget.LAST_DOWN),
  /** Restarts a member with its data, stopping it first if it is running. */
  RESTART("restart", DefaultTarget.LAST_DOWN),
  /** Partitions a member from its peers; clients can still reach it. */
  CUT_OFF("cut-off", DefaultTarget.VOTER),
  /** Heals all partitions. */
  RECONNECT("reconnect", DefaultTarget.NONE),
  /** Each member in turn is restarted with another version of etcd, the leader last. */
  UPGRADE("upgrade", DefaultTarget.NONE),
  /** Defragments a member's database, which blocks its requests. */
  DEFRAGMENT("defragment", DefaultTarget.VOTER),
  /** Members drop the history of all keys. */
  COMPACT("compact", DefaultTarget.NONE),
  /** Downloads a snapshot from a member, as a backup does. */
  SNAPSHOT("snapshot", DefaultTarget.VOTER),
  /** A member serves a large list repeatedly, each in one response. */
  LIST("list", DefaultTarget.VOTER),
  /** Like {@link #LIST}, but paginated. */
  PAGED_LIST("paged-list", DefaultTarget.VOTER),
  /** Holds a member's disk syncs for a time, while its process keeps running. */
  STALL("stall", DefaultTarget.VOTER),
  /** A client watches a member from an old revision until it has caught up. */
  LAGGING_WATCH("lagging-watch", DefaultTarget.VOTER);

  /** The member that an action targets if the event names none. */
  enum DefaultTarget {
    /** The action does not target a single member. */
    NONE,
    VOTER,
    LEARNER,
    /** The member that went down most recently. */
    LAST_DOWN
  }

  private final String label;
  private final DefaultTarget of;

  Action(String label, DefaultTarget of) {
    this.label = label;
    this.of = of;
  }

  /** Returns the name used on the command line and in profiles. */
  public String label() {
    return label;
  }

  boolean targetsMember() {
    return of != DefaultTarget.NONE;
  }

  /** Returns the action with the longest label that prefixes a text like {@code kill-leader}. */
  static Optional<Action> byPrefix(String text) {
    return Arrays.stream(values())
        .filter(action -> text.equals(action.label) || text.startsWith(action.label + "-"))
        .max(Comparator.comparingInt(action -> action.label.length()));
  }
}
