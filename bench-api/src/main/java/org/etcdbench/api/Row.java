package org.etcdbench.api;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/**
 * The figures of one test over all its runs; times are response times of successes. Figures that
 * must not be used cannot be had: asking throws a {@link BenchException} if requests failed or etcd
 * broke a promise, and an {@link InconclusiveException} if the measurement's own checks failed.
 */
public final class Row {
  /** A busy machine is no excuse for these. */
  private static final Set<Finding.Code> FAULTS =
      EnumSet.of(Finding.Code.ERRORS, Finding.Code.PROMISE_BROKEN, Finding.Code.DATA_DIFFERS);

  private final BenchResult result;
  private final ScenarioResult details;

  Row(BenchResult result, ScenarioResult details) {
    this.result = result;
    this.details = details;
  }

  /** Its operation, or the name of your own code. */
  public String name() {
    Scenario test = details.scenario();
    return test.operation() == Operation.CALL
        ? String.valueOf(test.keys())
        : test.operation().label();
  }

  boolean has(Map<String, ?> keys) {
    return keys.entrySet().stream()
        .allMatch(
            entry ->
                details
                    .key(key(entry.getKey()))
                    .equals(Optional.of(String.valueOf(entry.getValue()))));
  }

  private static ScenarioKey key(String label) {
    return ScenarioKey.labelled(label)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no key '" + label + "'; there are: " + ScenarioKey.labels()));
  }

  /** Successes per second. */
  public double perSec() {
    return figure(Metrics.QPS);
  }

  /** The median. */
  public Duration p50() {
    return time(Metrics.LATENCY_P50);
  }

  /** The 99th percentile, which takes 1,000 requests. */
  public Duration p99() {
    return time(Metrics.LATENCY_P99);
  }

  /** The longest. */
  public Duration max() {
    return time(Metrics.LATENCY_MAX);
  }

  /** Requests that did not succeed, also where figures must not be used. */
  public long errors() {
    return details.errors();
  }

  /** Whether its figures may be used. */
  public boolean valid() {
    return details.verdict().valid();
  }

  /** Its runs, findings and bottleneck. */
  public ScenarioResult details() {
    return details;
  }

  /**
   * This row divided by another one.
   *
   * @throws IllegalArgumentException if that is of another result: these differ by more than their
   *     runs tell, which {@code gate} takes into account
   */
  public Ratios against(Row base) {
    if (!base.result.equals(result)) {
      throw new IllegalArgumentException(
          "only rows that took turns in one result can be divided; keep both, and ask etcd-bench gate");
    }
    return new Ratios(this, base);
  }

  private Duration time(Metric metric) {
    return Duration.ofNanos(Math.round(figure(metric)));
  }

  private double figure(Metric metric) {
    double value = metric.ifSupported(Measured.of(usable()));
    if (Double.isNaN(value)) {
      throw new InconclusiveException(
          metric.name()
              + " of "
              + name()
              + " takes "
              + metric.leastOk()
              + " requests, and there were "
              + details.requests());
    }
    return value;
  }

  ScenarioResult usable() {
    List<Finding> reasons =
        details.verdict().findings().stream().filter(Finding::invalidates).toList();
    if (reasons.isEmpty()) {
      return details;
    }
    Stream<String> errors =
        details.runs().stream()
            .flatMap(run -> run.measured().stream())
            .flatMap(iteration -> iteration.errorTexts().keySet().stream())
            .limit(1);
    String message =
        Stream.concat(
                reasons.stream().map(reason -> reason.code() + ": " + reason.message()), errors)
            .collect(
                Collectors.joining("; ", "the figures of " + name() + " must not be used: ", ""));
    throw reasons.stream().map(Finding::code).anyMatch(FAULTS::contains)
        ? new BenchException(message, null)
        : new InconclusiveException(message);
  }

  @Override
  public String toString() {
    return details.scenario().id();
  }
}
