package org.etcdbench.cli.help;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cli.help.HelpSection.Row;
import org.etcdbench.core.plan.Action;

/** The table of events in the help of {@code disturb}. */
public final class EventHelp {
  private EventHelp() {}

  public static HelpSection section() {
    return new HelpSection(
        "Events",
        Stream.of(Action.values()).map(EventHelp::row).toList(),
        List.of(
            "MEMBER is leader, follower, learner or a name such as m2. The default is a follower, except for promote (the first learner), and for resume and restart (the member that went down last).",
            "End an event with its time, as in stall-leader=5s@30s. @30s counts from the start of the load, @+10s counts from the end of the previous event, and @caught-up waits until the learner has all data. The default is @+20s."));
  }

  private static Row row(Action action) {
    String name = action.label();
    return switch (action) {
      case ADD -> new Row(name, "Add a learner");
      case PROMOTE -> new Row(name + "[-MEMBER]", "Make a learner a voter");
      case REMOVE -> new Row(name + "[-MEMBER]", "Remove a member from the cluster");
      case REPLACE -> new Row(name + "[-MEMBER]", "Remove a member, and add a learner");
      case MOVE_LEADER -> new Row(name, "Transfer the leadership");
      case STOP -> new Row(name + "[-MEMBER]", "Stop a member with SIGTERM");
      case KILL -> new Row(name + "[-MEMBER]", "Kill a member with SIGKILL");
      case PAUSE -> new Row(name + "[-MEMBER]", "Suspend a member's process");
      case RESUME -> new Row(name + "[-MEMBER]", "Resume a paused member");
      case RESTART -> new Row(name + "[-MEMBER]", "Restart a member with its data");
      case CUT_OFF -> new Row(name + "[-MEMBER[+MEMBER]]", "Partition members from their peers");
      case RECONNECT -> new Row(name, "Heal all partitions");
      case UPGRADE -> new Row(name + "=VERSION", "Restart each member with this version of etcd");
      case DEFRAGMENT -> new Row(name + "[-MEMBER]", "Defragment a member's database");
      case COMPACT -> new Row(name, "Compact the history of all keys");
      case SNAPSHOT -> new Row(name + "[-MEMBER]", "Download a snapshot from a member");
      case LIST -> new Row(name + "[-MEMBER]", "Read a large range repeatedly");
      case PAGED_LIST -> new Row(name + "[-MEMBER]", "Read a large range repeatedly, in pages");
      case STALL -> new Row(name + "[-MEMBER]=DURATION", "Hold a member's disk syncs");
      case LAGGING_WATCH -> new Row(name + "[-MEMBER]=N", "Watch from N revisions back");
    };
  }
}
