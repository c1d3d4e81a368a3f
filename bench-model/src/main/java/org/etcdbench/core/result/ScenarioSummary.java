package org.etcdbench.core.result;

import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/**
 * A scenario's totals over all runs, as stored in {@code run.json}.
 *
 * @param okPerSec successful requests per second, to three decimals; null if nothing was measured
 * @param requests measured requests, including errors
 * @param latency response time of successful requests
 * @param service their service time; null in older results, and if it was not asked for
 * @param startDelay their start delay; null if it was not recorded, or not asked for
 * @param memberCosts the means over the runs; null if no cost is known
 */
public record ScenarioSummary(
    Scenario scenario,
    @Nullable Double okPerSec,
    long requests,
    long errors,
    LatencySummary latency,
    @Nullable LatencySummary service,
    @Nullable LatencySummary startDelay,
    Verdict verdict,
    @Nullable MemberCosts memberCosts) {

  public ScenarioSummary {
    Objects.requireNonNull(scenario, "scenario is null");
    Objects.requireNonNull(latency, "latency is null");
    Objects.requireNonNull(verdict, "verdict is null");
    if (okPerSec == null && latency.count() > 0) {
      throw new IllegalArgumentException(
          "okPerSec is required because " + latency.count() + " requests succeeded");
    }
    memberCosts = memberCosts != null && memberCosts.any() ? memberCosts : null;
  }

  /** Summarizes a measured scenario. */
  public static ScenarioSummary of(ScenarioResult row) {
    return of(row, true);
  }

  static ScenarioSummary of(ScenarioResult row, boolean withService) {
    double perSec = row.okPerSec();
    return new ScenarioSummary(
        row.scenario(),
        Double.isNaN(perSec) ? null : perSec,
        row.requests(),
        row.errors(),
        LatencySummary.of(row.okOutcomes().map(OutcomeResult::response).toList()),
        withService
            ? LatencySummary.of(row.okOutcomes().map(OutcomeResult::service).toList())
            : null,
        withService ? row.okStartDelay().map(LatencySummary::of).orElse(null) : null,
        row.verdict(),
        MemberCosts.of(row));
  }

  /** Successful requests per second; NaN if nothing was measured. */
  public double successesPerSec() {
    return okPerSec == null ? Double.NaN : okPerSec;
  }

  /** Service time of the successful requests; empty in results of an earlier schema. */
  public Optional<LatencySummary> recordedService() {
    return Optional.ofNullable(service);
  }

  /** The members' costs; empty if none is known. */
  public Optional<MemberCosts> recordedCosts() {
    return Optional.ofNullable(memberCosts);
  }
}
