package org.etcdbench.diagnose.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.HealthPass;
import org.etcdbench.diagnose.status.Observation.Request;
import org.etcdbench.diagnose.status.Observation.Status;
import org.etcdbench.diagnose.status.Timeline.Moment;
import org.etcdbench.diagnose.status.Timeline.Seen;

/**
 * Separates what holds for a member now from what later evidence has replaced.
 *
 * @param statuses the latest ones, worst first; several if their order is unknown
 * @param passes the latest health checks that passed
 * @param failures the failed requests that no success follows
 * @param pastFailures those that a success follows
 * @param refusals the latest requests that a healthy member would have refused too
 */
record MemberCondition(
    Member member,
    List<Seen<Status>> statuses,
    List<Seen<HealthPass>> passes,
    List<Seen<Failure>> failures,
    List<Seen<Failure>> pastFailures,
    List<Seen<Failure>> refusals) {
  /** Errors with which a running member refuses a user. */
  private static final Pattern FORBIDDEN =
      Pattern.compile(
          "permission denied|user name (?:is empty|not found)|authentication failed|invalid auth token");

  private static final Comparator<Seen<Status>> WORST_FIRST =
      Comparator.comparing(
          one -> one.what().state(),
          Comparator.comparing((MemberState state) -> state.errors().isEmpty())
              .thenComparing(MemberState::dbBytes, Comparator.reverseOrder())
              .thenComparing(MemberState::version)
              .thenComparing(MemberState::name));

  static MemberCondition of(Member member) {
    List<Seen<Status>> statuses =
        Timeline.latest(
                member.all(Status.class).stream().sorted(WORST_FIRST).toList(),
                MemberCondition::isBefore)
            .stream()
            .sorted(WORST_FIRST)
            .toList();
    List<Seen<HealthPass>> passes = Timeline.latest(member.all(HealthPass.class));
    List<Seen<Failure>> all =
        member.all(Failure.class).stream()
            // hashing a large database may time out, and an alarm is judged by itself
            .filter(one -> one.what().request() != Request.HASH)
            .filter(one -> !AlarmRules.isNamedIn(one.what().error()))
            .toList();
    Predicate<Moment> learner = Membership.mayBeLearner(member);
    Set<Timeline.Round> silent =
        all.stream()
            .filter(one -> one.what().request() == Request.STATUS)
            .map(one -> one.when().round())
            .collect(Collectors.toSet());
    List<Seen<Failure>> failures = new ArrayList<>();
    List<Seen<Failure>> past = new ArrayList<>();
    List<Seen<Failure>> refusals = new ArrayList<>();
    for (Seen<Failure> failure : all) {
      boolean over =
          passes.stream().anyMatch(pass -> failure.when().isBefore(pass.when()))
              || statuses.stream().anyMatch(status -> ends(status, failure, silent));
      if (!isRefusal(failure, learner)) {
        (over ? past : failures).add(failure);
      } else if (!over) {
        refusals.add(failure);
      }
    }
    return new MemberCondition(
        member, statuses, passes, Timeline.latest(failures), past, Timeline.latest(refusals));
  }

  /** A member's own term and indexes decide, unless a restore has reset them. */
  private static boolean isBefore(Seen<Status> one, Seen<Status> other) {
    int order = MemberState.BY_PROGRESS.compare(one.what().state(), other.what().state());
    Context first = one.when().context();
    Context second = other.when().context();
    boolean comparable = first.restores() == second.restores() && first.isLive() == second.isLive();
    return (order != 0 && comparable) ? order < 0 : one.when().isBefore(other.when());
  }

  /**
   * A member with a stalled disk fails health checks but still reports its status. A status
   * therefore ends a failed check only if the member had not answered at all, or was acted on.
   */
  private static boolean ends(
      Seen<Status> status, Seen<Failure> failure, Set<Timeline.Round> silent) {
    Context before = failure.when().context();
    Context after = status.when().context();
    return failure.when().isBefore(status.when())
        && (silent.contains(failure.when().round())
            || failure.what().error().contains("connection refused")
            || (before.transcript() == after.transcript() && before.actions() < after.actions()));
  }

  /** etcdctl repeats a health check that a learner refuses until its deadline. */
  private static boolean isRefusal(Seen<Failure> failure, Predicate<Moment> learner) {
    Failure what = failure.what();
    return isForbidden(what)
        || isLearnersRefusal(what)
        || (what.request() == Request.HEALTH
            && what.error().contains("deadline exceeded")
            && learner.test(failure.when()));
  }

  static boolean isForbidden(Failure failure) {
    return FORBIDDEN.matcher(failure.error()).find();
  }

  static boolean isLearnersRefusal(Failure failure) {
    return failure.error().contains("not supported for learner");
  }

  String name() {
    return member.name();
  }

  /** The latest status, or the worst of the latest. */
  Optional<Seen<Status>> status() {
    return statuses.stream().findFirst();
  }

  /** The latest status, unless the member has failed since. Only this is compared with others. */
  Optional<Seen<Status>> currentStatus() {
    return status()
        .filter(
            status ->
                failures.stream()
                    .noneMatch(
                        failure ->
                            status.when().isRoundsBefore(failure.when())
                                || (failure.what().request() == Request.STATUS
                                    && !failure.when().isBefore(status.when()))));
  }

  /** Whether its latest status has no leader, and it has passed no health check since. */
  boolean isLeaderless() {
    return currentStatus()
        .filter(status -> status.what().state().lacksLeader())
        .filter(status -> passes.stream().noneMatch(pass -> status.when().isBefore(pass.when())))
        .isPresent();
  }

  /** The latest moments at which it answered. */
  Stream<Moment> answers() {
    return Stream.<Seen<?>>concat(statuses.stream(), passes.stream()).map(Seen::when);
  }

  /** Whether a failure stands only because nothing shows that a success followed it. */
  boolean hasUnorderedFailure() {
    return failures.stream()
        .anyMatch(
            failure ->
                (failure.what().request() == Request.HEALTH ? passes : statuses)
                    .stream()
                        .map(Seen::when)
                        .anyMatch(
                            success ->
                                !success.isBefore(failure.when())
                                    && !failure.when().isBefore(success)));
  }
}
