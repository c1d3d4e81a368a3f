package org.etcdbench.core.result;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The impact of a disturbance on one operation. Latencies are measured from the scheduled send
 * time. Percentiles are null if there were too few requests.
 *
 * @param gapMs the longest time without a successful response from any member
 * @param memberGapsMs the longest gap of each member that had clients, by name
 * @param dueInGap requests scheduled during the gap
 * @param failed failures among {@code requests}
 * @param failedWhereDown failures at members that were down, by name; clients pinned to such a
 *     member fail until it returns
 * @param requests requests scheduled from this step until the next
 * @param longestMs the maximum latency, including failed requests
 * @param p50BeforeMs median before the step
 * @param p99BeforeMs 99th percentile before the step
 * @param p99MeanwhileMs 99th percentile from the step until recovery
 * @param p99AfterMs 99th percentile from recovery until the next step
 * @param recoverySeconds time until latency returned to normal; null if it did not before the next
 *     step
 * @param effect the effect attributed to the step; null if the run had too little undisturbed load,
 *     and in older results
 * @param loadPausedSeconds how long the load was paused before the next step, which makes the gaps,
 *     errors and maximum latency lower bounds; null without a pause
 * @param recoveryUnknown true if there is neither a recovery time nor evidence that latency stayed
 *     high; otherwise null
 * @param test the name and parameters of a custom test; null for a built-in operation
 * @param unmeasuredSeconds how long before the next step a quorum served, but none of these clients
 *     was connected to it, which makes {@code gapMs} a lower bound; null if never, and in older
 *     results
 */
public record RequestImpact(
    Operation operation,
    double gapMs,
    Map<String, Double> memberGapsMs,
    long dueInGap,
    long failed,
    Map<String, Long> failedWhereDown,
    long requests,
    double longestMs,
    @Nullable Double p50BeforeMs,
    @Nullable Double p99BeforeMs,
    @Nullable Double p99MeanwhileMs,
    @Nullable Double p99AfterMs,
    @Nullable Double recoverySeconds,
    @Nullable StepEffect effect,
    @Nullable Double loadPausedSeconds,
    @Nullable Boolean recoveryUnknown,
    @Nullable String test,
    @Nullable Double unmeasuredSeconds) {
  public RequestImpact {
    Objects.requireNonNull(operation, "operation is null");
    memberGapsMs = Collections.unmodifiableMap(new LinkedHashMap<>(memberGapsMs));
    failedWhereDown = Collections.unmodifiableMap(new LinkedHashMap<>(failedWhereDown));
  }

  /** Returns a copy with the effect attributed to the step. */
  public RequestImpact with(StepEffect checked) {
    return new RequestImpact(
        operation,
        gapMs,
        memberGapsMs,
        dueInGap,
        failed,
        failedWhereDown,
        requests,
        longestMs,
        p50BeforeMs,
        p99BeforeMs,
        p99MeanwhileMs,
        p99AfterMs,
        recoverySeconds,
        checked,
        loadPausedSeconds,
        recoveryUnknown,
        test,
        unmeasuredSeconds);
  }

  /** Returns the effect attributed to the step, if it was analyzed. */
  public Optional<StepEffect> checked() {
    return Optional.ofNullable(effect);
  }

  /** Returns the number of failures at members that stayed up. */
  public long failedElsewhere() {
    return failed - failedWhereDown.values().stream().mapToLong(count -> count).sum();
  }

  /** Returns the p99 before the step; empty if there were too few requests. */
  public Optional<Double> p99Before() {
    return Optional.ofNullable(p99BeforeMs);
  }

  /** Returns the p99 from the step until recovery; empty if there were too few requests. */
  public Optional<Double> p99Meanwhile() {
    return Optional.ofNullable(p99MeanwhileMs);
  }

  /** Returns the p99 after recovery; empty if there were too few requests. */
  public Optional<Double> p99After() {
    return Optional.ofNullable(p99AfterMs);
  }

  /** Returns the seconds until latency returned to normal, if it did. */
  public Optional<Double> recovery() {
    return Optional.ofNullable(recoverySeconds);
  }
}
