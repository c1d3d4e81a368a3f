package org.etcdbench.core.result;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.BenchResult.Status;
import org.jspecify.annotations.Nullable;

/**
 * A result without detailed run data, small enough to load by the thousand.
 *
 * @param id the result's ID and directory name
 * @param scenarios the scenarios in profile order, excluding imported rows
 * @param capacities capacity search results, or null; see {@link #searches()}
 * @param disturbance events applied under load, or null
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

  /** Creates a summary without a disturbance. */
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

  /** Creates a summary without a disturbance or capacity search. */
  public ResultSummary(
      String id,
      Status status,
      Instant startedAt,
      ProfileSource profile,
      Environment environment,
      List<ScenarioSummary> scenarios) {
    this(id, status, startedAt, profile, environment, scenarios, null);
  }

  /** Summarizes a result, omitting imported rows. */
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

  /** Returns the first ID in the chain of resumed results. Equal origins imply shared runs. */
  public String originId() {
    return profile.resumedIds().stream().findFirst().orElse(id);
  }

  public ResultKind kind() {
    return ResultKind.of(searches(), disturbance);
  }

  /** Returns the capacity search results; may be empty. */
  public List<CapacityResult> searches() {
    return capacities == null ? List.of() : capacities;
  }
}
