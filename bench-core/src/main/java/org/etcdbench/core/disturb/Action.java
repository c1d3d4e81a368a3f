package org.etcdbench.core.disturb;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/** What can be done to a cluster under load. */
public enum Action {
  /** A new member joins as a learner. */
  ADD("add-member", Of.NOBODY),
  /** A learner becomes a voter. */
  PROMOTE("promote", Of.LEARNER),
  /** A member is taken out of the cluster, and ends. */
  REMOVE("remove", Of.VOTER),
  /** The same, and a new member joins as a learner in its place. */
  REPLACE("replace", Of.VOTER),
  /** Another one leads. */
  MOVE_LEADER("move-leader", Of.NOBODY),
  /** A member is told to end, and does so in order. */
  STOP("stop", Of.VOTER),
  /** A member ends without warning. */
  KILL("kill", Of.VOTER),
  /** A member stands still, as on a host that hangs. */
  PAUSE("pause", Of.VOTER),
  /** A paused member goes on. */
  RESUME("resume", Of.ONE_THAT_IS_DOWN),
  /** A member is started again with its data; one that runs is told to end first. */
  RESTART("restart", Of.ONE_THAT_IS_DOWN),
  /** The network between a member and all others is cut; clients reach it. */
  CUT_OFF("cut-off", Of.VOTER),
  /** All members reach each other again. */
  RECONNECT("reconnect", Of.NOBODY),
  /** Each member in turn is restarted with another version of etcd, the leader last. */
  UPGRADE("upgrade", Of.NOBODY),
  /** A member copies its database without what is free, and serves nothing meanwhile. */
  DEFRAGMENT("defragment", Of.VOTER),
  /** Members drop the history of all keys. */
  COMPACT("compact", Of.NOBODY),
  /** A member sends all of its data, as to a backup. */
  SNAPSHOT("snapshot", Of.VOTER),
  /** A member serves a large list repeatedly, each in one response. */
  LIST("list", Of.VOTER),
  /** The same in pages. */
  PAGED_LIST("paged-list", Of.VOTER);

  /** To whom something is done if nobody is named. */
  enum Of {
    /** It is not done to one member. */
    NOBODY,
    /** To a follower. */
    VOTER,
    /** To the one that joined last. */
    LEARNER,
    /** To the one that went down last. */
    ONE_THAT_IS_DOWN
  }

  private final String label;
  private final Of of;

  Action(String label, Of of) {
    this.label = label;
    this.of = of;
  }

  /** Its name on the command line and in profiles. */
  public String label() {
    return label;
  }

  /** Whether it is done to one member, who may be named. */
  boolean ofOne() {
    return of != Of.NOBODY;
  }

  Of of() {
    return of;
  }

  /** The one that a text begins with, such as {@code kill-leader}; the longest that does. */
  static Optional<Action> beginning(String text) {
    return Arrays.stream(values())
        .filter(action -> text.equals(action.label) || text.startsWith(action.label + "-"))
        .max(Comparator.comparingInt(action -> action.label.length()));
  }
}
