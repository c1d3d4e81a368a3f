package org.etcdbench.diagnose.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.Hash;
import org.etcdbench.diagnose.status.Observation.Status;
import org.jspecify.annotations.Nullable;

/**
 * Puts outputs in order, as far as the evidence allows.
 *
 * <p>A transcript is divided into rounds, each of which looks at every member at most once. Rounds
 * are ordered by the raft terms and indexes of the members that they share, or else by their place
 * in one transcript, or else by their times. Within a round, the place decides.
 */
final class Timeline {
  /** Bounds the time that it takes to compare the outputs of many files. */
  private static final int MAX_UNORDERED = 50;

  /** An observation with its place. */
  record Seen<T extends Observation>(T what, Moment when) {}

  /**
   * The place of an output.
   *
   * @param number its position among all outputs, in the order in which they were read
   */
  record Moment(Output output, int number, Round round) {
    Context context() {
      return output.context();
    }

    /** Whether the evidence shows that this came first. */
    boolean isBefore(Moment other) {
      return round.equals(other.round)
          ? number < other.number && !context().isLive()
          : round.isBefore(other.round);
    }

    /** Like {@link #isBefore}, but a place counts only with a command or a date in between. */
    boolean isProvablyBefore(Moment other) {
      return isBefore(other)
          && (context().transcript() != other.context().transcript()
              || context().command() < other.context().command());
    }

    /** Whether this came so much earlier that the two do not describe one state. */
    boolean isRoundsBefore(Moment other) {
      return !round.equals(other.round) && round.isBefore(other.round);
    }
  }

  /** Consecutive outputs that describe one state of the cluster. */
  static final class Round {
    private final Context context;
    private final int number;
    private final Set<List<Object>> subjects = new HashSet<>();
    private final Map<String, MemberState> states = new HashMap<>();
    private @Nullable Instant at;

    /** Equal for the rounds whose places show their order. */
    private int run;

    private Round(Context context, int number) {
      this.context = context;
      this.number = number;
    }

    private boolean isBefore(Round other) {
      if (context.isLive() || other.context.isLive()) {
        return !context.isLive();
      }
      if (context.restores() != other.context.restores()) {
        // another file may be from before or after the restore
        return context.transcript() == other.context.transcript()
            ? number < other.number
            : isTimedBefore(other);
      }
      if (run == other.run) {
        return number < other.number;
      }
      int byRaft = compareRaft(other);
      return byRaft == 0 ? isTimedBefore(other) : byRaft < 0;
    }

    /** Whether the members are behind, although a date or a command says that this is later. */
    private boolean suggestsRestoreSince(Round other) {
      boolean afterAction =
          context.transcript() == other.context.transcript()
              && context.actions() > other.context.actions();
      return (afterAction || other.isTimedBefore(this))
          && context.restores() == other.context.restores()
          && compareRaft(other) < 0;
    }

    private boolean isTimedBefore(Round other) {
      return at != null && other.at != null && at.isBefore(other.at);
    }

    /** Returns 0 unless a shared member has moved, and none in the other direction. */
    private int compareRaft(Round other) {
      return Boolean.compare(other.hasMemberBehind(this), hasMemberBehind(other));
    }

    private boolean hasMemberBehind(Round other) {
      return states.entrySet().stream()
          .anyMatch(
              own -> {
                MemberState same = other.states.get(own.getKey());
                return same != null && MemberState.BY_PROGRESS.compare(own.getValue(), same) < 0;
              });
    }
  }

  private final List<Moment> moments = new ArrayList<>();
  private boolean wentBack;

  Timeline(List<Output> outputs) {
    List<Round> rounds = new ArrayList<>();
    for (Output output : outputs) {
      Set<List<Object>> subjects = subjects(output);
      if (rounds.isEmpty()
          || !continues(rounds.get(rounds.size() - 1), output.context(), subjects)) {
        rounds.add(new Round(output.context(), rounds.size()));
      }
      Round round = rounds.get(rounds.size() - 1);
      round.subjects.addAll(subjects);
      round.at = round.at == null ? output.context().at() : round.at;
      output
          .rows(Status.class)
          .forEach(one -> round.states.put(Addresses.key(one.state().id()), one.state()));
      moments.add(new Moment(output, moments.size(), round));
    }
    findRuns(rounds);
  }

  private static boolean continues(Round round, Context next, Set<List<Object>> subjects) {
    return round.context.transcript() == next.transcript()
        && round.context.actions() == next.actions()
        && (next.isLive() || Collections.disjoint(round.subjects, subjects));
  }

  /** The questions that an output answers. A round has one answer to each. */
  private static Set<List<Object>> subjects(Output output) {
    Set<List<Object>> subjects = new HashSet<>();
    String host = output.context().host();
    for (Observation row : output.rows()) {
      if (row instanceof Status status) {
        subjects.add(List.of("id", Addresses.key(status.state().id())));
      } else if (row instanceof Observation.Listed) {
        subjects.add(List.of("list", host));
      }
      if (row instanceof Observation.AtAddress asked && !Addresses.isGeneric(asked.address())) {
        subjects.add(List.of(request(asked), Addresses.plain(asked.address())));
      }
    }
    return subjects;
  }

  static Observation.Request request(Observation.AtAddress row) {
    if (row instanceof Failure failure) {
      return failure.request();
    }
    if (row instanceof Hash) {
      return Observation.Request.HASH;
    }
    return row instanceof Status ? Observation.Request.STATUS : Observation.Request.HEALTH;
  }

  /** Files that were joined in the wrong order show by terms, indexes or times that go back. */
  private void findRuns(List<Round> rounds) {
    Round reached = null;
    Round previous = null;
    for (Round round : rounds) {
      wentBack |= previous != null && round.suggestsRestoreSince(previous);
      previous = round.states.isEmpty() ? previous : round;
      if (reached == null
          || reached.context.transcript() != round.context.transcript()
          || reached.context.restores() != round.context.restores()
          || round.hasMemberBehind(reached)
          || round.isTimedBefore(reached)) {
        reached = new Round(round.context, round.number);
      }
      round.run = reached.number;
      reached.states.putAll(round.states);
      reached.at = round.at == null ? reached.at : round.at;
    }
  }

  /**
   * Whether terms or indexes went back over time, as they do in a restore that no command shows.
   */
  boolean wentBack() {
    return wentBack;
  }

  /** The observations of one kind, in the order in which they were read. */
  <T extends Observation> List<Seen<T>> all(Class<T> kind) {
    return moments.stream()
        .flatMap(moment -> moment.output().rows(kind).map(row -> new Seen<>(row, moment)))
        .toList();
  }

  /** The outputs that have a row of this kind. */
  List<Moment> with(Class<? extends Observation> kind) {
    return moments.stream().filter(one -> one.output().rows(kind).findAny().isPresent()).toList();
  }

  /** The observations that no other follows. There are several if their order is unknown. */
  static <T extends Observation> List<Seen<T>> latest(List<Seen<T>> all) {
    return latest(all, (one, other) -> one.when().isBefore(other.when()));
  }

  /** The items that no other follows, up to a limit. The first items are preferred. */
  static <T> List<T> latest(List<T> all, BiPredicate<T, T> isBefore) {
    List<T> latest = new ArrayList<>();
    for (T item : all) {
      if (latest.stream().noneMatch(kept -> isBefore.test(item, kept))) {
        latest.removeIf(kept -> isBefore.test(kept, item));
        if (latest.size() < MAX_UNORDERED) {
          latest.add(item);
        }
      }
    }
    return latest;
  }
}
