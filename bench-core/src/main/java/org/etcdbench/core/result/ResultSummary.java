package org.etcdbench.core.result;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.BenchResult.Status;
import org.jspecify.annotations.Nullable;

/**
 * A result without its runs: what it takes to look at thousands of them.
 *
 * @param id names the result and its directory
 * @param status whether all was measured that was asked for
 * @param startedAt when it began
 * @param profile what was asked for
 * @param environment where and with what it was measured
 * @param scenarios one per row of ours, in the profile's order; what another tool measured is not
 *     here
 * @param capacities what searches for the capacity have found; null where there were none, see
 *     {@link #searches()}
 * @param disturbance what was done to the cluster under load; null if nothing was
 */
public record ResultSummary(
    String id,
    Status status,
    Instant startedAt,
    ProfileSource profile,
    Environment environment,
    List<ScenarioSummary> scenarios,
    @Nullable List<CapacityResult> capacities,
    @Nullable DisturbResult disturbance) {

  public ResultSummary {
    Objects.requireNonNull(id, "id is null");
    Objects.requireNonNull(status, "status is null");
    Objects.requireNonNull(startedAt, "startedAt is null");
    Objects.requireNonNull(profile, "profile is null");
    Objects.requireNonNull(environment, "environment is null");
    scenarios = List.copyOf(scenarios);
    capacities = capacities == null || capacities.isEmpty() ? null : List.copyOf(capacities);
  }

  /** Of a run that disturbed no cluster. */
  public ResultSummary(
      String id,
      Status status,
      Instant startedAt,
      ProfileSource profile,
      Environment environment,
      List<ScenarioSummary> scenarios,
      @Nullable List<CapacityResult> capacities) {
    this(id, status, startedAt, profile, environment, scenarios, capacities, null);
  }

  /** Of a run that searched no capacity. */
  public ResultSummary(
      String id,
      Status status,
      Instant startedAt,
      ProfileSource profile,
      Environment environment,
      List<ScenarioSummary> scenarios) {
    this(id, status, startedAt, profile, environment, scenarios, null);
  }

  /** That of a whole result; what another tool measured is left out. */
  public static ResultSummary of(BenchResult result) {
    return new ResultSummary(
        result.id(),
        result.status(),
        result.startedAt(),
        result.profile(),
        result.environment(),
        result.scenarios().stream()
            .filter(row -> row.importedRow().isEmpty())
            .map(ScenarioSummary::of)
            .toList(),
        result.searches(),
        result.disturbance());
  }

  /** The id of the result that first held its runs. Results with the same origin share runs. */
  public String originId() {
    return profile.resumedIds().stream().findFirst().orElse(id);
  }

  /** What it measured. */
  public ResultKind kind() {
    return ResultKind.of(searches(), disturbance);
  }

  /** What searches for the capacity have found; empty where there were none. */
  public List<CapacityResult> searches() {
    return capacities == null ? List.of() : capacities;
  }
}
