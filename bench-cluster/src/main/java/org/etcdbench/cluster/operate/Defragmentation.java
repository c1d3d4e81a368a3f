package org.etcdbench.cluster.operate;

import io.etcd.jetcd.api.DefragmentResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.etcdbench.cluster.Answer;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.MemberLinks;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.DefragReport;
import org.etcdbench.core.result.member.DefragStep;
import org.etcdbench.core.result.member.DefragStep.Outcome;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Alike;

/**
 * Defragments members one at a time with the leader last, so that at most one is unavailable and at
 * most one election results. Stops if any member is unhealthy before a step.
 */
final class Defragmentation {
  private static final Duration RECOVERY = Duration.ofSeconds(30);
  private static final Duration RECOVERY_POLL = Duration.ofMillis(100);
  private static final Duration PROBE_PAUSE = Duration.ofMillis(1);

  private final MemberLinks members;
  private final DefragGuard guard;
  private final DefragListener listener;
  private final Time time;
  private final List<MemberLink> waiting;
  private final List<DefragStep> steps = new ArrayList<>();

  Defragmentation(MemberLinks members, DefragGuard guard, DefragListener listener, Time time) {
    this.members = members;
    this.guard = guard;
    this.listener = listener;
    this.time = time;
    this.waiting = new ArrayList<>(members.links());
  }

  DefragReport run() throws InterruptedException {
    Optional<String> trouble = trouble();
    List<DefragStep> learners = leaveOutLearners();
    while (trouble.isEmpty() && !waiting.isEmpty()) {
      trouble = next();
    }
    String reason = trouble.orElse("");
    for (MemberLink link : waiting) {
      steps.add(DefragStep.notDone(link.url(), "stopped before reaching this member"));
    }
    steps.addAll(learners);
    return new DefragReport(steps, reason);
  }

  /** Removes learners from the queue and returns them as skipped steps. */
  private List<DefragStep> leaveOutLearners() throws InterruptedException {
    List<DefragStep> learners = new ArrayList<>();
    for (MemberStatus status : statuses()) {
      if (status.learner()) {
        waiting.remove(link(status.endpoint()));
        learners.add(DefragStep.learner(status.endpoint()));
      }
    }
    return learners;
  }

  /** Defragments the next member. Returns the reason to stop, if any. */
  private Optional<String> next() throws InterruptedException {
    Optional<String> objection = guard.objection();
    if (objection.isPresent()) {
      return objection;
    }
    List<MemberStatus> statuses = statuses();
    List<MemberStatus> candidates =
        statuses.stream().filter(status -> isWaiting(status.endpoint())).toList();
    MemberStatus chosen =
        candidates.stream()
            .filter(Predicate.not(MemberStatus::leader))
            .findFirst()
            .orElseGet(() -> candidates.get(0));
    if (!chosen.answered()) {
      return Optional.of(silent(chosen));
    }
    MemberLink link = link(chosen.endpoint());
    waiting.remove(link);
    listener.begins(chosen.endpoint(), chosen.leader(), chosen.dbSizeBytes());
    DefragStep step = defragment(link, chosen);
    steps.add(step);
    listener.ended(step);
    return step.outcome() == Outcome.DONE
        ? awaitRecovery()
        : Optional.of(step.endpoint() + " failed: " + step.error());
  }

  private boolean isWaiting(String endpoint) {
    return waiting.stream().anyMatch(link -> link.url().equals(endpoint));
  }

  private MemberLink link(String endpoint) {
    return waiting.stream().filter(l -> l.url().equals(endpoint)).findFirst().orElseThrow();
  }

  private DefragStep defragment(MemberLink link, MemberStatus before) throws InterruptedException {
    // warm up the connection, so that its setup does not count as blocked time
    MemberLinks.await(link.readHere());
    CompletableFuture<Answer<DefragmentResponse>> call = link.defragment();
    OptionalLong blockedNs = longestRead(link, call);
    Answer<DefragmentResponse> answer = MemberLinks.await(call);
    String error = answer.reason();
    Optional<MemberStatus> after = status(link).filter(MemberStatus::answered);
    return new DefragStep(
        link.url(),
        error.isEmpty() ? Outcome.DONE : Outcome.FAILED,
        before.leader(),
        before.dbSizeBytes(),
        after.map(MemberStatus::dbSizeBytes).orElse(null),
        answer.tookNs(),
        blockedNs.isPresent() ? blockedNs.getAsLong() : null,
        error);
  }

  /**
   * Estimates the blocked time as the longest of serializable reads sent 1 ms apart during the
   * call. Empty if a read fails, for example for lack of permission.
   */
  private OptionalLong longestRead(MemberLink link, CompletableFuture<?> call)
      throws InterruptedException {
    long longestNs = 0;
    while (!call.isDone()) {
      var read = MemberLinks.await(link.readHere());
      if (read instanceof Answer.Refused) {
        return OptionalLong.empty();
      }
      longestNs = Math.max(longestNs, read.tookNs());
      time.sleep(PROBE_PAUSE);
    }
    return longestNs > 0 ? OptionalLong.of(longestNs) : OptionalLong.empty();
  }

  /** Waits for all members to become healthy. Returns the problem on timeout. */
  private Optional<String> awaitRecovery() throws InterruptedException {
    long startedNs = time.nanoTime();
    while (true) {
      Optional<String> trouble = trouble();
      if (trouble.isEmpty() || time.nanoTime() - startedNs > RECOVERY.toNanos()) {
        return trouble;
      }
      time.sleep(RECOVERY_POLL);
    }
  }

  /**
   * Returns why it is unsafe to take a member offline, if it is. Ignores alarms, because
   * defragmenting is the cure for NOSPACE, and learners, which reject linearizable reads.
   */
  private Optional<String> trouble() throws InterruptedException {
    List<Map.Entry<String, String>> errors =
        members.all(
            MemberLink::readThroughLeader,
            (link, read) ->
                Map.entry(
                    link.url(),
                    read instanceof Answer.Refused<?> no && !no.forbidden() && !no.ofLearner()
                        ? " not healthy (" + no.reason() + ")"
                        : ""));
    String unhealthy =
        Alike.groups(errors, Map.Entry::getValue).stream()
            .filter(same -> !same.state().isEmpty())
            .map(same -> same.names(Map.Entry::getKey) + same.form(" is", " are") + same.state())
            .collect(Collectors.joining("; "));
    return Optional.of(unhealthy).filter(Predicate.not(String::isEmpty));
  }

  private List<MemberStatus> statuses() throws InterruptedException {
    return members.all(MemberLink::status, Operator::status);
  }

  private static Optional<MemberStatus> status(MemberLink link) throws InterruptedException {
    return Optional.of(Operator.status(link, MemberLinks.await(link.status())));
  }

  private static String silent(MemberStatus status) {
    return status.endpoint() + " does not respond (" + String.join("; ", status.errors()) + ")";
  }
}
