package org.etcdbench.core.observe.log;

import static org.etcdbench.core.observe.log.Versions.ALL;
import static org.etcdbench.core.observe.log.Versions.FROM_3_4;
import static org.etcdbench.core.observe.log.Versions.FROM_3_4_TO_3_5;
import static org.etcdbench.core.observe.log.Versions.FROM_3_4_TO_3_6;
import static org.etcdbench.core.observe.log.Versions.FROM_3_5;
import static org.etcdbench.core.observe.log.Versions.FROM_3_6;
import static org.etcdbench.core.observe.log.Versions.ONLY_3_4;
import static org.etcdbench.core.observe.log.Versions.UNTIL_3_4;
import static org.etcdbench.core.observe.log.Versions.UNTIL_3_5;

/** The messages that mark the events of a member's life, with the versions that print them. */
public enum LogMessage {
  /** Only the etcd program logs these. Programs that embed etcd do not log their shutdown. */
  PROGRAM_STARTS(
      FROM_3_4_TO_3_5.print("server has been already initialized"),
      FROM_3_6.print("server has already been initialized"),
      UNTIL_3_4.print("etcd Version")),
  /** Also logged within a program that embeds etcd. */
  SERVER_STARTS(FROM_3_4.print("configuring peer listeners")),
  DATABASE_OPEN(FROM_3_4.print("recovered v3 backend"), FROM_3_5.print("kvstore restored")),
  DATA_LOADED(FROM_3_4.print("starting etcd server"), UNTIL_3_4.print("starting server...")),
  RAFT_STARTS(ALL.print("newRaft ")),
  /** The JSON log of 3.4 has only the second. */
  READY(ALL.print("ready to serve client requests"), FROM_3_4.print("published local member")),
  SIGNAL(
      FROM_3_4.print("received signal"),
      UNTIL_3_4.compose("received terminated signal", "received interrupt signal")),
  CLOSING(FROM_3_4.print("closing etcd server")),
  REMOVED(
      FROM_3_4.print("data-dir used by this member must be removed"),
      UNTIL_3_4.print("the data-dir used by this member must be removed")),
  /** The process exits after these, although their level is not fatal. */
  EXITS(
      FROM_3_4.print("failed to verify flags", "do not reuse discovery token"),
      FROM_3_4_TO_3_6.print("member has been registered with discovery service"),
      UNTIL_3_4.print("error verifying flags")),
  /** Fatal messages that only wrap the actual error, whatever it is. */
  WRAPS_ERROR(
      FROM_3_4.print("discovery failed"),
      FROM_3_6.compose("panic: execute job failed"),
      FROM_3_6.print("execute job failed")),
  /** Faults that etcd logs at the info level, at least in some versions. */
  SERIOUS_INFO(
      ALL.print("rejected conn"),
      FROM_3_4.print("db file is flocked"),
      Phrases.external("Accept error")),
  /** From 3.6, etcd logs neither that an alarm is raised nor that it is disarmed. */
  ALARM_DISARMED(UNTIL_3_5.print("alarm disarmed")),
  QUOTA_SET(
      FROM_3_4.print("enabled backend quota", "disabled backend quota", "starting an etcd server")),

  /** A member also logs these three when it starts, for the changes that its WAL still has. */
  MEMBER_ADDED(ALL.print("added member")),
  MEMBER_PROMOTED(FROM_3_4.print("promote member")),
  MEMBER_REMOVED(ALL.print("removed member")),
  /** Precedes each change of membership, with the decimal IDs of the voters and the learners. */
  CONFIGURATION(FROM_3_4.print(" switched to configuration ")),
  PEER_ACTIVE(ALL.print("became active")),
  PEER_INACTIVE(ALL.print("became inactive")),
  PEER_REMOVED(FROM_3_4.print("removed remote peer"), UNTIL_3_4.print("removed peer ")),
  PROBE_FAILED(
      FROM_3_4.print("prober detected unhealthy status"), UNTIL_3_4.print("health check for peer")),
  TRANSFER(ALL.print("starts to transfer leadership", "received MsgTimeoutNow")),
  CAMPAIGN(ALL.print(" is starting a new election at term ")),
  QUORUM_INACTIVE(ALL.print("since quorum is not active")),
  LEADER_FOUND(ALL.print(" elected leader ", " changed leader from ")),
  LEADER_LOST(ALL.print("lost leader", "changed leader")),
  DEFRAGMENTED(FROM_3_5.print("finished defragmenting directory"), ONLY_3_4.print("defragmented")),
  /** Text logs have no duration, so it is the time until {@link #DEFRAGMENTATION_ENDS}. */
  DEFRAGMENTATION_BEGINS(UNTIL_3_4.print("starting to defragment the storage backend")),
  DEFRAGMENTATION_ENDS(UNTIL_3_4.print("finished defragmenting the storage backend")),
  /** {@code TextEntries} gives text logs this message too, and {@link #SLOW_SYNC}. */
  SLOW_APPLY(FROM_3_4.print("apply request took too long")),
  SLOW_SYNC(FROM_3_4.print("slow fdatasync")),
  REQUEST_STATS(ALL.print("request stats")),
  LATE_HEARTBEAT(ALL.print("failed to send out heartbeat on time")),
  /** Text logs have this after each late heartbeat. */
  OVERLOADED(UNTIL_3_4.print("server is likely overloaded")),
  MESSAGE_DROPPED(ALL.print("sending buffer is full")),
  SLOW_READ_INDEX(
      ALL.print("timed out waiting for read index response"),
      FROM_3_4.print("waiting for ReadIndex response took too long")),
  COMPACTION_BEGINS(FROM_3_4.print("compact tree index"), UNTIL_3_4.print("store.index: compact")),
  COMPACTION_RESUMED(ALL.print("resume scheduled compaction")),
  COMPACTED(ALL.print("finished scheduled compaction"));

  @SuppressWarnings("ImmutableEnumChecker") // it never changes its arrays
  private final Phrases phrases;

  LogMessage(Phrases... phrases) {
    this.phrases = Phrases.of(phrases);
  }

  public boolean begins(String message) {
    return phrases.begin(message);
  }

  public boolean occursIn(String message) {
    return phrases.occurIn(message);
  }

  public Phrases phrases() {
    return phrases;
  }
}
