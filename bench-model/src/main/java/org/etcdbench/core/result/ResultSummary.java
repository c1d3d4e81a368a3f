package org.etcdbench.core.result;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.BenchResult.Status;
import org.jspecify.annotations.Nullable;

/**
 * A result without detailed run data, small enough to load by the thousand.
 *
 * @param id the result's ID and directory name
 * @param memberIds the sorted IDs of an existing cluster's members; otherwise none
 * @param scenarios the scenarios in profile order, excluding imported rows
 * @param capacities capacity search results, or null; see {@link #searches()}
 * @param disturbance events applied under load, or null
 * @param comparedRuns null unless the result {@linkplain #isSide is a side of a comparison}, and
 *     its runs were read
 */
public record ResultSummary(
    String id,
    Status status,
    Instant startedAt,
    Instant endedAt,
    ProfileSource profile,
    Environment environment,
    List<String> memberIds,
    List<ScenarioSummary> scenarios,
    @Nullable List<CapacityResult> capacities,
    @Nullable DisturbResult disturbance,
    @Nullable ComparedRuns comparedRuns) {

  public ResultSummary {
    Objects.requireNonNull(id, "id is null");
    Objects.requireNonNull(status, "status is null");
    Objects.requireNonNull(startedAt, "startedAt is null");
    Objects.requireNonNull(endedAt, "endedAt is null");
    Objects.requireNonNull(profile, "profile is null");
    Objects.requireNonNull(environment, "environment is null");
    memberIds =
        environment.existingCluster() ? memberIds.stream().distinct().sorted().toList() : List.of();
    scenarios = List.copyOf(scenarios);
    // an import has no runs and no cluster, and the cache must not repeat a stored copy of its
    // input
    profile =
        scenarios.isEmpty() && environment.kindOfCluster().isEmpty()
            ? profile.withoutText()
            : profile;
    capacities = capacities == null || capacities.isEmpty() ? null : List.copyOf(capacities);
  }

  /** Summarizes a result, omitting imported rows. */
  public static ResultSummary of(BenchResult result) {
    return of(result, true);
  }

  /** Like {@link #of(BenchResult)}. Without service times and start delays, it is faster. */
  public static ResultSummary of(BenchResult result, boolean withService) {
    List<ScenarioResult> rows =
        result.scenarios().stream().filter(row -> row.importedRow().isEmpty()).toList();
    return new ResultSummary(
        result.id(),
        result.status(),
        result.startedAt(),
        result.endedAt(),
        result.profile(),
        result.environment(),
        List.copyOf(SetupDifferences.existingMemberIds(result)),
        rows.stream().map(row -> ScenarioSummary.of(row, withService)).toList(),
        result.searches(),
        result.disturbance(),
        !rows.isEmpty() && isSide(result.kind(), result.id(), result.profile())
            ? ComparedRuns.of(rows, withService)
            : null);
  }

  /** Whether the result was measured together with another build or setting. */
  public boolean isSide() {
    return !scenarios.isEmpty() && isSide(kind(), id, profile);
  }

  /** A result without a recorded partner shows it only by the suffix of its ID. */
  private static boolean isSide(ResultKind kind, String id, ProfileSource profile) {
    return kind == ResultKind.RUN
        && (profile.pairSide().isPresent() || BenchResult.variant(id, profile).isPresent());
  }

  /** The result's name among those that were measured together, such as {@code a}, if any. */
  public Optional<String> variant() {
    return isSide() ? BenchResult.variant(id, profile) : Optional.empty();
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
