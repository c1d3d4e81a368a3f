package org.etcdbench.core.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An ordered list of events to apply to a cluster under load.
 *
 * @param events at least one
 */
public record Script(List<DisturbEvent> events) {
  /** Checks that the events are in time order. */
  public Script {
    events = List.copyOf(events);
    if (events.isEmpty()) {
      throw new IllegalArgumentException("at least one event is required, like kill-leader@30s");
    }
    Duration last = Duration.ZERO;
    for (DisturbEvent event : events) {
      if (event.when() instanceof When.At at) {
        if (at.sinceBegin().compareTo(last) < 0) {
          throw new IllegalArgumentException(
              "event "
                  + event.text()
                  + " is scheduled earlier than a preceding event; list events in time order");
        }
        last = at.sinceBegin();
      }
    }
  }

  public static Script parse(List<String> events) {
    return new Script(events.stream().map(DisturbEvent::parse).toList());
  }

  /**
   * When a cluster accepts a new member, which depends on its etcd version and flags.
   *
   * @param maxLearners how many learners it may have at a time
   * @param whileVoterIsDown whether a member may join while a voter is down
   */
  public record JoinRules(int maxLearners, boolean whileVoterIsDown) {}

  /**
   * Validates the script with a dry run, which also checks that each new member could join.
   *
   * @param members the initial cluster size; members are named m1, m2, …
   * @throws IllegalArgumentException for the first invalid event
   */
  public void check(int members, boolean mayLoseQuorum, JoinRules rules) {
    DryRun dryRun = new DryRun(members, rules);
    for (DisturbEvent event : events) {
      dryRun.apply(event);
      if (!mayLoseQuorum && dryRun.running() < dryRun.quorum()) {
        throw new IllegalArgumentException(
            "event "
                + event.text()
                + " would leave "
                + dryRun.running()
                + " of "
                + dryRun.voters()
                + " voters available, so the cluster would lose quorum; restart or resume a member first, or use --allow-quorum-loss");
      }
    }
  }

  /** Whether any event has one of these actions. */
  public boolean has(Action... actions) {
    return events.stream().map(DisturbEvent::action).anyMatch(List.of(actions)::contains);
  }

  /** Simulates the membership. "leader" and "follower" stand for an unknown member. */
  private static final class DryRun {
    private final Set<String> voters = new LinkedHashSet<>();
    private final Set<String> learners = new LinkedHashSet<>();
    private final List<String> down = new ArrayList<>();
    private final List<String> cut = new ArrayList<>();
    private final Set<String> paused = new LinkedHashSet<>();
    private final JoinRules rules;
    private int joined;
    private boolean compacted;

    /** The voters that are unavailable only during the current event. */
    private int stalled;

    DryRun(int members, JoinRules rules) {
      this.rules = rules;
      for (joined = 0; joined < members; joined++) {
        voters.add("m" + (joined + 1));
      }
    }

    int voters() {
      return voters.size();
    }

    int quorum() {
      return voters.size() / 2 + 1;
    }

    int running() {
      return voters.size()
          - stalled
          - (int) down.stream().filter(name -> !learners.contains(name)).count();
    }

    void apply(DisturbEvent asked) {
      DisturbEvent event = asked.who().equals(DisturbEvent.LEARNER) ? ofFirstLearner(asked) : asked;
      boolean unnamed =
          event.who().isEmpty()
              || event.who().equals(DisturbEvent.LEADER)
              || event.who().equals(DisturbEvent.FOLLOWER);
      if (!unnamed
          && event.members().stream()
              .anyMatch(member -> !voters.contains(member) && !learners.contains(member))) {
        throw new IllegalArgumentException(
            "event "
                + event.text()
                + ": there is no member named "
                + event.who()
                + " at that point; the members are "
                + String.join(", ", voters)
                + (learners.isEmpty() ? "" : ", " + String.join(", ", learners)));
      }
      if (event.when() instanceof When.CaughtUp && learners.isEmpty()) {
        throw new IllegalArgumentException(
            "event "
                + event.text()
                + ": caught-up requires a learner; put add-member before this event");
      }
      stalled = 0;
      switch (event.action()) {
        case ADD -> add(event);
        case PROMOTE -> promote(event, unnamed);
        case REMOVE -> remove(event, unnamed);
        case REPLACE -> {
          remove(event, unnamed);
          add(event);
        }
        case STOP, KILL, PAUSE ->
            end(event, unnamed ? event.who() + "#" + down.size() : event.who());
        case CUT_OFF -> cutOff(unnamed ? List.of("#" + down.size()) : event.members());
        case RECONNECT -> {
          down.removeAll(cut);
          cut.clear();
        }
        case RESUME -> back(event, unnamed, true);
        case RESTART -> back(event, unnamed, false);
        case STALL -> stall(event);
        case LAGGING_WATCH -> watch(event);
        case COMPACT -> compacted = true;
        case MOVE_LEADER, UPGRADE, DEFRAGMENT, SNAPSHOT, LIST, PAGED_LIST -> {
          // these actions do not change which members are available
        }
      }
    }

    private void stall(DisturbEvent event) {
      requireUp(event);
      stalled = learners.contains(event.who()) ? 0 : 1;
    }

    private void watch(DisturbEvent event) {
      requireUp(event);
      if (learners.contains(event.who())) {
        throw new IllegalArgumentException(
            "event " + event.text() + ": a learner serves no watches; name a voter");
      }
      if (compacted) {
        throw new IllegalArgumentException(
            "event "
                + event.text()
                + ": compact deletes the revisions that it needs; put it before compact");
      }
    }

    private void requireUp(DisturbEvent event) {
      if (down.contains(event.who())) {
        throw new IllegalArgumentException(
            "event " + event.text() + ": the member is down at that point; name another");
      }
    }

    private DisturbEvent ofFirstLearner(DisturbEvent event) {
      String learner =
          learners.stream()
              .findFirst()
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "event "
                              + event.text()
                              + ": there is no learner at that point; add one with add-member"));
      return new DisturbEvent(
          event.action(),
          learner,
          event.version(),
          event.when(),
          event.length(),
          event.revisions());
    }

    private void add(DisturbEvent event) {
      if (learners.size() >= rules.maxLearners()) {
        throw new IllegalArgumentException(
            "event "
                + event.text()
                + ": etcd allows "
                + rules.maxLearners()
                + " learner at a time, and "
                + String.join(", ", learners)
                + " is still a learner; promote or remove it first");
      }
      if (!rules.whileVoterIsDown() && running() < voters()) {
        throw new IllegalArgumentException(
            "event "
                + event.text()
                + ": this etcd version cannot add a member while a voter is down; first restart the voter, or remove it by name");
      }
      learners.add("m" + ++joined);
    }

    private void end(DisturbEvent event, String who) {
      if (!down.contains(who) || cut.contains(who)) {
        down.add(who);
      }
      if (event.action() == Action.PAUSE) {
        paused.add(who);
      } else {
        paused.remove(who);
      }
    }

    /** Marks the smaller side of the partition as down. */
    private void cutOff(List<String> apart) {
      List<String> others = voters.stream().filter(name -> !apart.contains(name)).toList();
      List<String> fewer = apart.size() > others.size() ? others : apart;
      cut.addAll(fewer);
      down.addAll(fewer);
    }

    private void promote(DisturbEvent event, boolean unnamed) {
      if (learners.isEmpty() || (!unnamed && !learners.contains(event.who()))) {
        throw new IllegalArgumentException(
            "event "
                + event.text()
                + ": there is no learner to promote at that point; add one with add-member");
      }
      String who = unnamed ? learners.iterator().next() : event.who();
      learners.remove(who);
      voters.add(who);
    }

    private void remove(DisturbEvent event, boolean unnamed) {
      if (voters.size() + learners.size() == 1) {
        throw new IllegalArgumentException(
            "event " + event.text() + " would remove the last member");
      }
      String who = unnamed ? voters.iterator().next() : event.who();
      voters.remove(who);
      learners.remove(who);
      down.remove(who);
    }

    /** Any member can be restarted, but only a paused one can be resumed. */
    private void back(DisturbEvent event, boolean unnamed, boolean mustBePaused) {
      List<String> ended = new ArrayList<>(down);
      cut.forEach(ended::remove);
      // a named member may be the one that went down as "leader" or "follower"
      Optional<String> who =
          !unnamed && ended.contains(event.who())
              ? Optional.of(event.who())
              : ended.stream()
                  .filter(name -> unnamed || name.contains("#"))
                  .reduce((earlier, later) -> later);
      if (mustBePaused && who.filter(paused::contains).isEmpty()) {
        throw new IllegalArgumentException(
            "event "
                + event.text()
                + ": the member is not paused at that point; use restart after stop or kill");
      }
      who.filter(name -> unnamed || name.equals(event.who()))
          .ifPresent(
              name -> {
                down.remove(name);
                paused.remove(name);
              });
    }
  }
}
