package org.etcdbench.api;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.MemberCosts;
import org.etcdbench.core.result.RequestError;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.ParameterText;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.ResumedStops;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.DefaultQuota;
import org.etcdbench.report.util.Results;
import org.etcdbench.report.util.Texts;

/**
 * The measurements of one test across all its runs. Latencies are the response times of successful
 * requests.
 *
 * <p>Invalid measurements cannot be read. Their accessors throw a {@link BenchException} if
 * requests or an assertion in custom code failed, that code did not wait for its requests, or etcd
 * violated a correctness guarantee, and an {@link InconclusiveException} if the validity checks of
 * the measurement itself failed. Latencies also throw an {@link InconclusiveException} if they
 * include the pauses of a CPU quota that was not requested, or if delays of the load generator
 * distorted them.
 */
public final class Row {
  /** Findings that a busy machine cannot explain. */
  private static final Set<Finding.Code> FAULTS =
      EnumSet.of(
          Finding.Code.ERRORS,
          Finding.Code.PROMISE_BROKEN,
          Finding.Code.DATA_DIFFERS,
          Finding.Code.CODE_BLOCKED,
          Finding.Code.REQUESTS_NOT_AWAITED,
          Finding.Code.ASSERTION_FAILED);

  /** Findings of a test that was too slow for its load. */
  private static final Set<Finding.Code> TOO_SLOW =
      EnumSet.of(Finding.Code.OVERLOADED, Finding.Code.TIMED_OUT, Finding.Code.NO_ANSWER);

  /** Findings that slowness causes, but a busy machine too. */
  private static final Set<Finding.Code> SIDE_EFFECTS =
      EnumSet.of(Finding.Code.LITTLES_LAW, Finding.Code.NOT_STEADY);

  /** With fewer calls per client, the edges of an iteration are over 5% of it. */
  private static final int MIN_CALLS_PER_CLIENT = 20;

  private final BenchResult result;
  private final ScenarioResult details;
  private final CodeFailures failures;

  Row(BenchResult result, ScenarioResult details) {
    this(result, details, new CodeFailures());
  }

  Row(BenchResult result, ScenarioResult details, CodeFailures failures) {
    this.failures = failures;
    this.result = result;
    this.details = details;
  }

  /** Returns the name of the built-in or custom operation. */
  public String name() {
    return details.scenario().name();
  }

  /** Returns this row's values of the {@linkplain Bench#param parameters}, by name. */
  public Map<String, String> params() {
    return details.scenario().parameters();
  }

  /** The name, with the settings and parameters in which this row differs from the other. */
  String nameBeside(Row other) {
    Map<String, String> differing = differencesFrom(other);
    return differing.isEmpty() ? name() : name() + " (" + ParameterText.format(differing) + ")";
  }

  private Map<String, String> differencesFrom(Row other) {
    Map<String, String> differing = new LinkedHashMap<>();
    for (ScenarioKey key : ScenarioKey.values()) {
      boolean inName =
          key == ScenarioKey.OPERATION
              || (custom() && (key == ScenarioKey.KEY_SET || key == ScenarioKey.VARIANT))
              || (custom() != other.custom()
                  && (key == ScenarioKey.DRIVER || key == ScenarioKey.TARGET));
      Optional<String> theirs = other.details.key(key);
      details
          .key(key)
          .filter(value -> !inName && theirs.isPresent() && !theirs.get().equals(value))
          .ifPresent(value -> differing.put(key.label(), value));
    }
    differing.putAll(
        Maps.filterEntries(
            params(), one -> !one.getValue().equals(other.params().get(one.getKey()))));
    return differing;
  }

  private boolean custom() {
    return details.scenario().custom();
  }

  boolean has(Map<String, ?> keys) {
    return keys.entrySet().stream()
        .allMatch(
            entry -> value(entry.getKey()).equals(Optional.of(String.valueOf(entry.getValue()))));
  }

  private Optional<String> value(String name) {
    return params().containsKey(name) ? Optional.of(params().get(name)) : details.key(key(name));
  }

  private ScenarioKey key(String label) {
    return ScenarioKey.labelled(label)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown key '"
                        + label
                        + "'; valid keys: "
                        + ScenarioKey.labels()
                        + params().keySet().stream()
                            .map(", "::concat)
                            .collect(Collectors.joining())));
  }

  /** Returns the number of successful requests per second. */
  public double perSec() {
    return figure(Metrics.QPS);
  }

  /** Returns the mean latency. */
  public Duration mean() {
    return time(Metrics.LATENCY_MEAN);
  }

  /**
   * Returns a percentile of the latency, such as 95 or 99.99. It requires 10 requests on either
   * side of it: 200 in all for the 95th, and 100,000 for the 99.99th.
   *
   * @throws IllegalArgumentException unless the percentile is above 0 and below 100
   */
  public Duration percentile(double percent) {
    LatencyPercentile percentile = new LatencyPercentile(percent);
    percentile.neighbors().forEach(this::usableFor);
    return time(percentile.metric(details));
  }

  /** Returns the median latency. */
  public Duration p50() {
    return time(Metrics.LATENCY_P50);
  }

  /**
   * Returns the 99th percentile latency, which requires at least 1,000 requests. Slow code may not
   * reach that number, so prefer {@link Ratios#p99} in an assertion.
   */
  public Duration p99() {
    return time(Metrics.LATENCY_P99);
  }

  /** Returns the maximum latency. */
  public Duration max() {
    return time(Metrics.LATENCY_MAX);
  }

  /**
   * Returns a resource that the members used, as the mean over the runs, in the unit that its
   * constant states.
   *
   * @throws InconclusiveException if it was not measured, as on an existing cluster
   */
  public double cost(MemberCost cost) {
    double value = MemberCosts.of(usable()).get(cost);
    if (Double.isNaN(value)) {
      throw new InconclusiveException(
          cost.label()
              + " of "
              + name()
              + " was not measured in every run; costs require managed members, and bytes per write require writes");
    }
    return value;
  }

  /** Returns the number of failed requests, even if the row is invalid. */
  public long errors() {
    return details.errors();
  }

  /** Returns whether the measurements are valid. */
  public boolean valid() {
    return details.verdict().valid();
  }

  /** Returns the runs, findings and bottleneck of this test. */
  public ScenarioResult details() {
    return details;
  }

  /**
   * Returns the measured ratios of this row to a baseline row. {@link Result#headline} has the
   * estimate for separate machines, if there is one.
   *
   * @throws IllegalArgumentException if the baseline row belongs to another result. Separate
   *     results vary more than the runs within one result, so compare them with {@code gate}, which
   *     accounts for that.
   */
  public Ratios against(Row base) {
    if (!base.result.equals(result)) {
      throw new IllegalArgumentException(
          "only rows from the same result can be compared; use Result.gate for two results");
    }
    return new Ratios(this, base);
  }

  /** Says why this row cannot decide a target; empty if it can, or is not concerned. */
  Optional<String> whyUnknown(Slo target) {
    if (!target.appliesTo(details.scenario()) || target.figure() == Slo.Figure.ERRORS) {
      return Optional.empty();
    }
    try {
      figure(Metrics.byName(target.figure().metric()));
      return details.verdict().findings().stream()
          .filter(finding -> finding.code() == Finding.Code.CODE_DID_NOT_WAIT)
          .filter(any -> target.figure() != Slo.Figure.QPS)
          .map(Finding::message)
          .findFirst();
    } catch (InconclusiveException e) {
      return Optional.ofNullable(e.getMessage());
    }
  }

  private Duration time(Metric metric) {
    return Duration.ofNanos(Math.round(figure(metric)));
  }

  private double figure(Metric metric) {
    double value = metric.ifSupported(Measured.of(usableFor(metric)));
    if (Double.isNaN(value)) {
      throw new InconclusiveException(
          metric.name()
              + " of "
              + name()
              + (Measured.of(details).okCount() < metric.leastOk()
                  ? " requires "
                      + metric.leastOk()
                      + " requests, got: "
                      + details.requests()
                      + "; measure for longer"
                  : " is not in the imported result"));
    }
    return value;
  }

  private List<Finding> reasons() {
    return details.verdict().findings().stream().filter(Finding::invalidates).toList();
  }

  private boolean hasAny(Set<Finding.Code> codes) {
    return reasons().stream().map(Finding::code).anyMatch(codes::contains);
  }

  /** Whether requests failed, custom code is wrong, or etcd violated a guarantee. */
  boolean faulty() {
    return hasAny(FAULTS);
  }

  /** Whether the test is invalid only because it was too slow for its load or its iterations. */
  boolean tooSlow() {
    return !valid()
        && (hasAny(TOO_SLOW) || hasFewCalls())
        && reasons().stream()
            .map(Finding::code)
            .allMatch(code -> TOO_SLOW.contains(code) || SIDE_EFFECTS.contains(code));
  }

  private boolean hasFewCalls() {
    long iterations = details.runs().stream().mapToLong(run -> run.measured().size()).sum();
    return details.clients().stream()
        .anyMatch(clients -> details.requests() < MIN_CALLS_PER_CLIENT * iterations * clients);
  }

  ScenarioResult usable() {
    List<Finding> reasons = reasons();
    if (reasons.isEmpty()) {
      return details;
    }
    String described =
        reasons.stream()
            .collect(
                Collectors.toMap(
                    Finding::code, Finding::message, (first, later) -> first, LinkedHashMap::new))
            .entrySet()
            .stream()
            .map(reason -> reason.getKey() + ": " + reason.getValue())
            .collect(Collectors.joining("; "));
    String error =
        RequestError.mostFrequent(details)
            .filter(most -> !faulty() && !described.contains(most.text()))
            .map(most -> "; " + most.text())
            .orElse("");
    String message = "the measurements of " + name() + " are invalid: " + described + error;
    throw faulty()
        ? new BenchException(message, failures.of(List.of(details)).orElse(null))
        : new InconclusiveException(
            message
                + (tooSlow()
                    ? "; lower the load, or measure for longer"
                    : "; measure again on an idle machine"));
  }

  /** Returns the details if the metric describes etcd rather than the test setup. */
  ScenarioResult usableFor(Metric metric) {
    return undistorted(usable(), metric);
  }

  /** Like {@link #usableFor}, but accepts a test that was {@link #tooSlow}. */
  ScenarioResult boundingFor(Metric metric) {
    return undistorted(tooSlow() && metric.cost().isEmpty() ? details : usable(), metric);
  }

  private ScenarioResult undistorted(ScenarioResult usable, Metric metric) {
    if (ResumedStops.count(result, usable) > 0) {
      throw new InconclusiveException(
          metric.name()
              + " of "
              + name()
              + " may be too good, because the test was resumed after a stop to protect other clients; measure it again from the start");
    }
    if (metric.withheldBy(usable.verdict())) {
      throw new InconclusiveException(
          metric.name()
              + " of "
              + name()
              + " is withheld, because delays of the load generator distorted it; run again on an idle machine");
    }
    if (metric.unit() == Metric.Unit.NS && DefaultQuota.throttled(result, usable)) {
      throw new InconclusiveException(
          metric.name()
              + " of "
              + name()
              + " includes pauses imposed by the CPU quota; set member-cpus to shared or to a number");
    }
    return usable;
  }

  /** Returns the test's settings with its throughput and latencies, or with why it is invalid. */
  @Override
  public String toString() {
    Measured measured = Measured.of(details);
    if (!valid()) {
      boolean onlyOverloaded = Results.hasUsableLatency(details) && details.measuredAnything();
      return label()
          + ": invalid ("
          + details.verdict().label()
          + ")"
          + (onlyOverloaded
              ? ", " + Units.number(Metrics.QPS.of(measured)) + " requests/s served"
              : "");
    }
    List<String> figures = new ArrayList<>();
    if (Double.isFinite(Metrics.QPS.of(measured))) {
      figures.add(Units.number(Metrics.QPS.of(measured)) + " requests/s");
    }
    for (Metric latency : List.of(Metrics.LATENCY_MEAN, Metrics.LATENCY_P99)) {
      double ns = latency.ifSupported(measured);
      if (Double.isFinite(ns)) {
        figures.add(latency.title() + " " + Units.time(ns / Units.NS_PER_MS));
      }
    }
    return label()
        + ": "
        + (figures.isEmpty() ? "no figures" : String.join(", ", figures))
        + (details.throttled() ? " (slowed by a CPU quota)" : "")
        + (ResumedStops.count(result, details) > 0 ? " (resumed after a protective stop)" : "");
  }

  /** The test in words, with the keys of {@link Result#row} that tell it from its namesakes. */
  String label() {
    Map<String, String> keys = new TreeMap<>();
    for (ScenarioResult other : result.scenarios()) {
      if (other.scenario().name().equals(name())) {
        keys.putAll(differencesFrom(new Row(result, other)));
      }
    }
    keys.putAll(params());
    Stream.of(ScenarioKey.MEMBERS, ScenarioKey.CLIENTS, ScenarioKey.RATE)
        .map(ScenarioKey::label)
        .forEach(keys::remove);
    return Texts.join(
        ", ",
        keys.isEmpty() ? name() : name() + " (" + ParameterText.format(keys) + ")",
        details.key(ScenarioKey.MEMBERS).isPresent()
            ? Units.count(details.scenario().members(), "member")
            : "",
        details.clients().isPresent() ? Units.count(details.clients().getAsInt(), "client") : "",
        details.key(ScenarioKey.RATE).map(rate -> "rate " + rate).orElse(""));
  }

  /** Whether a run of the result was stopped to protect other clients. */
  boolean isOfStoppedResult() {
    return CompletedRuns.wasStopped(result);
  }
}
