package org.etcdbench.diagnose.status;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.HealthPass;
import org.etcdbench.diagnose.status.Timeline.Seen;

/** Judges the requests that members failed or served slowly. */
record HealthRules(Conclusions found) {
  /** A check is one connection and one read. The Kubernetes API server allows 2 s for its own. */
  private static final Duration SLOW = Duration.ofSeconds(1);

  /** A rolling restart or a failover makes each member fail once. */
  private static final int REPEATED = 3;

  void check(List<MemberCondition> members) {
    List<MemberCondition> failed =
        members.stream().filter(one -> !one.failures().isEmpty()).toList();
    boolean none =
        failed.size() > 1
            && members.stream()
                .flatMap(MemberCondition::answers)
                .allMatch(answer -> precedesAllFailures(answer, failed));
    boolean mayLackTls = TlsAdvice.appliesTo(members);
    for (MemberCondition member : members) {
      for (Seen<Failure> one : member.failures()) {
        Problem problem = failure(member, one.what().error(), none);
        found.add(mayLackTls ? TlsAdvice.addTo(problem) : problem);
      }
      member.refusals().forEach(one -> refusal(member, one.what()));
      if (member.hasUnorderedFailure()) {
        found.unordered(member.name());
      }
      pastFailures(member);
      slowChecks(member);
    }
    // beside members with an ID, an address without one is a service or another name for them
    Map<Boolean, Long> passes =
        members.stream()
            .filter(one -> !one.passes().isEmpty())
            .collect(
                Collectors.groupingBy(one -> one.member().id().isPresent(), Collectors.counting()));
    long passed = passes.getOrDefault(true, passes.getOrDefault(false, 0L));
    if (passed > 0 && failed.isEmpty()) {
      found.fact(Units.count(passed, "member") + " passed the health check.");
    }
  }

  private static boolean precedesAllFailures(Timeline.Moment answer, List<MemberCondition> failed) {
    return failed.stream()
        .flatMap(member -> member.failures().stream())
        .allMatch(failure -> answer.isRoundsBefore(failure.when()));
  }

  /** The problem that an error of a member shows. */
  static Problem problem(String member, String error) {
    Fault other = error.contains(MemberState.NO_LEADER) ? Fault.NO_LEADER : Fault.MEMBER_DOWN;
    // the error of a discovered endpoint names its member
    String sentence = member + ": " + error.replace("member " + member + ": ", "") + ".";
    return Problem.of(
        Fault.reportedBy(error).orElse(other),
        Source.STATUS.on(member, Signal.ERRORS, 1, sentence));
  }

  private static Problem failure(MemberCondition member, String error, boolean noneServed) {
    Problem problem = problem(member.name(), error);
    return noneServed && problem.fault() == Fault.MEMBER_DOWN
        ? problem.as(Severity.CRITICAL).titled("no member served a request")
        : problem;
  }

  private void refusal(MemberCondition member, Failure failure) {
    if (MemberCondition.isForbidden(failure)) {
      found.missing(
          member.name() + " (" + failure.error() + ")", "Repeat as a user with the root role.");
    } else if (member.statuses().isEmpty()) {
      found.missing(
          "the learner " + member.name() + ", which fails every health check",
          "Read its log if its status is also unavailable.");
    }
  }

  private void pastFailures(MemberCondition member) {
    if (member.pastFailures().isEmpty()) {
      return;
    }
    Set<Integer> failed =
        member.pastFailures().stream().map(one -> one.when().number()).collect(Collectors.toSet());
    long outages = episodes(member.member(), one -> failed.contains(one.when().number()));
    if (outages >= REPEATED) {
      String sentence = member.name() + " failed and recovered " + outages + " times.";
      found.add(
          Problem.of(
              Fault.MEMBER_DOWN,
              Source.STATUS.on(member.name(), Signal.ERRORS, (double) outages, sentence)));
    } else {
      String sentence = member.name() + " failed a request, and answered again later.";
      found.ended(
          Problem.of(
              Fault.MEMBER_DOWN, Source.STATUS.on(member.name(), Signal.ERRORS, 1, sentence)));
    }
  }

  /** The most separate series of bad health checks that one transcript has. */
  private static long episodes(Member member, Predicate<Seen<Observation.AtAddress>> isBad) {
    Multiset<Integer> byTranscript = HashMultiset.create();
    boolean wasBad = false;
    for (Seen<Observation.AtAddress> one : member.all(Observation.AtAddress.class)) {
      if (Timeline.request(one.what()) == Observation.Request.HEALTH) {
        boolean bad = isBad.test(one);
        byTranscript.add(one.when().context().transcript(), bad && !wasBad ? 1 : 0);
        wasBad = bad;
      }
    }
    return byTranscript.entrySet().stream().mapToLong(Multiset.Entry::getCount).max().orElse(0);
  }

  private void slowChecks(MemberCondition member) {
    Optional<Duration> now = slowest(member.passes());
    Optional<Duration> ever = slowest(member.member().all(HealthPass.class));
    if (ever.isEmpty()) {
      return;
    }
    Problem problem = slow(member.name(), now.orElse(ever.get()));
    if (now.isPresent() || episodes(member.member(), one -> isSlow(one.what())) >= REPEATED) {
      found.add(problem);
    } else {
      found.earlier(problem);
    }
    if (now.isPresent() && !member.passes().stream().allMatch(one -> isSlow(one.what()))) {
      found.unordered(member.name());
    }
  }

  private static boolean isSlow(Observation row) {
    return row instanceof HealthPass pass
        && pass.took() != null
        && pass.took().compareTo(SLOW) >= 0;
  }

  private static Optional<Duration> slowest(List<Seen<HealthPass>> passes) {
    return passes.stream()
        .filter(one -> isSlow(one.what()))
        .map(one -> Objects.requireNonNull(one.what().took()))
        .max(Comparator.naturalOrder());
  }

  private static Problem slow(String member, Duration took) {
    double tookMs = took.toNanos() / Units.NS_PER_MS;
    String sentence =
        "The health check took %s on %s; the limit is %s s."
            .formatted(Units.time(tookMs), member, SLOW.toSeconds());
    return Problem.of(
            Fault.SLOW_REQUESTS, Source.STATUS.on(member, Signal.HEALTH_CHECK_MS, tookMs, sentence))
        .titled("a health check was slow")
        .advising(
            "Repeat the check, because an election also delays it. If it stays slow, add that member's log and metrics.");
  }
}
