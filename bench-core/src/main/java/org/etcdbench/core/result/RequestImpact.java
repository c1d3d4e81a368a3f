package org.etcdbench.core.result;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Operation;
import org.jspecify.annotations.Nullable;

/**
 * What the requests of one operation showed of a disturbance. All times are response times, in
 * milliseconds: from when a request was due.
 *
 * @param operation of these requests
 * @param gapMs the longest time in which no member answered any of them with a success
 * @param memberGapsMs the same for each member that had clients, by its name
 * @param dueInGap requests that were due in that time
 * @param failed requests that were due until the next step and did not succeed
 * @param failedWhereDown those of them that failed at members which answered hardly any, by the
 *     members' names: clients that know no other member fail until it is back
 * @param requests all that were due until then
 * @param longestMs the longest of them, successful or not
 * @param p50BeforeMs median before; null if too few requests tell, as all that follow
 * @param p99BeforeMs 99th percentile before
 * @param p99MeanwhileMs the same from the beginning until clients were served as fast as before
 * @param p99AfterMs and from then until the next step
 * @param recoverySeconds until they were; null if they were not before the next step, see {@link
 *     #recovery}
 * @param effect what is attributed to the step; null if the run had too little undisturbed load,
 *     and in results that predate this field
 * @param loadPausedSeconds how long the load was paused before the next step, which makes the gaps,
 *     errors and longest time lower bounds; null without a pause
 * @param recoveryUnknown true if there is neither a recovery time nor evidence that latency stayed
 *     high; otherwise null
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
    @Nullable Boolean recoveryUnknown) {
  public RequestImpact {
    Objects.requireNonNull(operation, "operation is null");
    memberGapsMs = Collections.unmodifiableMap(new LinkedHashMap<>(memberGapsMs));
    failedWhereDown = Collections.unmodifiableMap(new LinkedHashMap<>(failedWhereDown));
  }

  /** An impact that was measured without a pause. */
  public RequestImpact(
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
      @Nullable StepEffect effect) {
    this(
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
        effect,
        null,
        null);
  }

  /** An impact that was not compared with the undisturbed variation. */
  public RequestImpact(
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
      @Nullable Double recoverySeconds) {
    this(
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
        null,
        null,
        null);
  }

  /** The same impact, compared with the undisturbed variation. */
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
        recoveryUnknown);
  }

  /** What is attributed to the step; empty if that was not checked. */
  public Optional<StepEffect> checked() {
    return Optional.ofNullable(effect);
  }

  /** Requests that failed at members which were there. */
  public long failedElsewhere() {
    return failed - failedWhereDown.values().stream().mapToLong(count -> count).sum();
  }

  /** 99th percentile before; empty if too few requests tell. */
  public Optional<Double> p99Before() {
    return Optional.ofNullable(p99BeforeMs);
  }

  /** 99th percentile until clients were served as fast as before; empty if too few tell. */
  public Optional<Double> p99Meanwhile() {
    return Optional.ofNullable(p99MeanwhileMs);
  }

  /** 99th percentile from then until the next step; empty if too few tell. */
  public Optional<Double> p99After() {
    return Optional.ofNullable(p99AfterMs);
  }

  /** Seconds until clients were served as fast as before; empty if they were not. */
  public Optional<Double> recovery() {
    return Optional.ofNullable(recoverySeconds);
  }
}
