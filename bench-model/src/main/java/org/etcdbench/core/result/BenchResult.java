package org.etcdbench.core.result;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Slo;
import org.jspecify.annotations.Nullable;

/**
 * The complete result of one benchmark invocation.
 *
 * @param schemaVersion the file format version; {@link #SCHEMA_VERSION} for new results
 * @param id the result's ID and directory name, such as {@code 20260131T120000Z-quick}
 * @param endedAt time of the last measurement
 * @param scenarios one result per scenario, in profile order
 * @param capacities capacity search results, or null; see {@link #searches()}
 * @param disturbance events applied under load, or null; see {@link #disturbed()}
 */
public record BenchResult(
    int schemaVersion,
    String id,
    Status status,
    Instant startedAt,
    Instant endedAt,
    ProfileSource profile,
    Environment environment,
    List<ScenarioResult> scenarios,
    @Nullable List<CapacityResult> capacities,
    @Nullable DisturbResult disturbance) {

  /** The version of {@code run.json} that this code writes. */
  public static final int SCHEMA_VERSION = 4;

  public BenchResult {
    Objects.requireNonNull(id, "id is null");
    Objects.requireNonNull(status, "status is null");
    Objects.requireNonNull(startedAt, "startedAt is null");
    Objects.requireNonNull(endedAt, "endedAt is null");
    Objects.requireNonNull(profile, "profile is null");
    Objects.requireNonNull(environment, "environment is null");
    scenarios = List.copyOf(scenarios);
    // a stored import may hold a copy of its input, with secrets that no pattern finds
    profile = areImported(scenarios) ? profile.withoutText() : profile;
    capacities = capacities == null || capacities.isEmpty() ? null : List.copyOf(capacities);
  }

  /** Whether the benchmark finished. An unfinished result keeps its measurements. */
  public enum Status {
    /** The benchmark is still running or was killed. */
    PARTIAL,
    /** The user stopped the benchmark. */
    INTERRUPTED,
    /** An error stopped the benchmark. */
    FAILED,
    /** All requested measurements were made. */
    COMPLETE
  }

  /**
   * The profile and options that produced a result.
   *
   * @param text the profile file's content; empty for an import
   * @param overrides the command-line overrides, as typed
   * @param slo the service level objectives, or null; see {@link #objectives()}
   * @param events the events to apply under load, or null; see {@link #script()}
   * @param goal when to stop adding runs; null if their number was fixed
   * @param resumes IDs of the results that this one continues, oldest first; null if none
   * @param invocation the command line; null for library runs and older results
   * @param resumedStops the protective stops of the results that this one continues, or null; see
   *     {@link #stops()}
   * @param pair the result's place in a comparison; null if it was measured alone, and in older
   *     results
   * @param droppedRuns the runs that resuming dropped and that no row holds yet, or null; see
   *     {@link #dropped()}
   */
  public record ProfileSource(
      String name,
      String text,
      List<String> overrides,
      @Nullable List<Slo> slo,
      @Nullable List<String> events,
      @Nullable RunGoal goal,
      @Nullable List<String> resumes,
      @Nullable Invocation invocation,
      @Nullable List<ResumedStop> resumedStops,
      @Nullable PairSide pair,
      @Nullable List<DroppedRun> droppedRuns) {
    public ProfileSource {
      Objects.requireNonNull(name, "name is null");
      Objects.requireNonNull(text, "text is null");
      overrides = List.copyOf(overrides);
      slo = slo == null || slo.isEmpty() ? null : List.copyOf(slo);
      events = events == null || events.isEmpty() ? null : List.copyOf(events);
      resumes = resumes == null || resumes.isEmpty() ? null : List.copyOf(resumes);
      resumedStops =
          resumedStops == null || resumedStops.isEmpty() ? null : List.copyOf(resumedStops);
      droppedRuns = droppedRuns == null || droppedRuns.isEmpty() ? null : List.copyOf(droppedRuns);
    }

    /** Returns the events to apply under load, in order; may be empty. */
    public List<String> script() {
      return events == null ? List.of() : events;
    }

    /** When to stop adding runs; empty if their number was fixed. */
    public Optional<RunGoal> runGoal() {
      return Optional.ofNullable(goal);
    }

    /** Ids of the results that this one continues, oldest first; may be empty. */
    public List<String> resumedIds() {
      return resumes == null ? List.of() : resumes;
    }

    /** The protective stops after which this result was resumed, oldest first; may be empty. */
    public List<ResumedStop> stops() {
      return resumedStops == null ? List.of() : resumedStops;
    }

    /** The runs that resuming dropped from tests that have no other run yet; may be empty. */
    public List<DroppedRun> dropped() {
      return droppedRuns == null ? List.of() : droppedRuns;
    }

    ProfileSource withoutText() {
      return new ProfileSource(
          name,
          "",
          overrides,
          slo,
          events,
          goal,
          resumes,
          invocation,
          resumedStops,
          pair,
          droppedRuns);
    }

    /** Returns a copy with these {@link #dropped} runs. */
    public ProfileSource withDropped(List<DroppedRun> runs) {
      return new ProfileSource(
          name, text, overrides, slo, events, goal, resumes, invocation, resumedStops, pair, runs);
    }

    /** The result's place in a comparison; empty if none is recorded. */
    public Optional<PairSide> pairSide() {
      return Optional.ofNullable(pair);
    }

    /** Returns the user's service level objectives; may be empty. */
    public List<Slo> objectives() {
      return slo == null ? List.of() : slo;
    }
  }

  /** Returns a copy whose objectives replace those of the profile. */
  public BenchResult withObjectives(List<Slo> objectives) {
    List<String> overrides = new ArrayList<>(profile.overrides());
    overrides.removeIf(override -> override.startsWith("slo="));
    if (!objectives.isEmpty()) {
      overrides.add("slo=" + String.join(",", objectives.stream().map(Slo::text).toList()));
    }
    return with(overrides, objectives, profile.invocation(), profile.pair());
  }

  /** Returns a copy that records the command line. */
  public BenchResult withInvocation(Invocation invocation) {
    return with(profile.overrides(), profile.objectives(), invocation, profile.pair());
  }

  /** Returns a copy that records its place in a comparison. */
  public BenchResult withPair(PairSide side) {
    return with(profile.overrides(), profile.objectives(), profile.invocation(), side);
  }

  /** Returns a copy that records the commit from which etcd was built. */
  public BenchResult withEtcdGitSha(String gitSha) {
    return in(environment.withEtcdGitSha(gitSha));
  }

  /** Returns a copy that records who started the members, and with what. */
  public BenchResult withSetup(MemberSetup setup) {
    return in(environment.withSetup(setup));
  }

  private BenchResult in(Environment other) {
    return copy(id, profile, other, scenarios, capacities, disturbance);
  }

  /** Returns a copy for another directory. */
  public BenchResult withId(String other) {
    return copy(other, profile, environment, scenarios, capacities, disturbance);
  }

  public BenchResult withScenarios(List<ScenarioResult> rows) {
    return copy(id, profile, environment, rows, capacities, disturbance);
  }

  /** Returns this result's name among interleaved results, such as {@code 3.5.16}, if any. */
  public Optional<String> variant() {
    return kind() == ResultKind.RUN && !imported() ? variant(id, profile) : Optional.empty();
  }

  static Optional<String> variant(String id, ProfileSource profile) {
    // A numeric suffix only makes the ID unique and is not a variant name.
    Matcher matcher =
        Pattern.compile("\\w+-" + Pattern.quote(profile.name()) + "-(?!\\d+$)(.+)").matcher(id);
    return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  /** Keeps only the first runs of each test. Everything else, including verdicts, is unchanged. */
  public BenchResult withFirstRuns(int repetitions) {
    return withScenarios(
        scenarios.stream()
            .map(row -> row.withFirstRuns(repetitions))
            .filter(row -> !row.runs().isEmpty() || row.imported() != null)
            .toList());
  }

  /** Returns the first ID in the chain of resumed results. Equal origins imply shared runs. */
  public String originId() {
    return profile.resumedIds().stream().findFirst().orElse(id);
  }

  public BenchResult withSearches(List<CapacityResult> found) {
    return copy(id, profile, environment, scenarios, found, disturbance);
  }

  public BenchResult withDisturbance(DisturbResult disturbed) {
    return copy(id, profile, environment, scenarios, capacities, disturbed);
  }

  private BenchResult with(
      List<String> overrides,
      List<Slo> objectives,
      @Nullable Invocation invocation,
      @Nullable PairSide pair) {
    ProfileSource asked =
        new ProfileSource(
            profile.name(),
            profile.text(),
            overrides,
            objectives,
            profile.events(),
            profile.goal(),
            profile.resumes(),
            invocation,
            profile.resumedStops(),
            pair,
            profile.droppedRuns());
    return copy(id, asked, environment, scenarios, capacities, disturbance);
  }

  private BenchResult copy(
      String name,
      ProfileSource asked,
      Environment where,
      List<ScenarioResult> rows,
      @Nullable List<CapacityResult> found,
      @Nullable DisturbResult disturbed) {
    return new BenchResult(
        schemaVersion, name, status, startedAt, endedAt, asked, where, rows, found, disturbed);
  }

  /** Returns the events applied under load and their impact, if any. */
  public Optional<DisturbResult> disturbed() {
    return Optional.ofNullable(disturbance);
  }

  /** Returns the figures for each database and run; empty unless this is a storage test. */
  public Optional<List<StorageRun>> storageRuns() {
    return disturbed().map(DisturbResult::storage);
  }

  /** Returns whether an acknowledged write or a renewed lease was lost. */
  public boolean lostData() {
    return disturbance != null && (disturbance.lostWrites() || disturbance.lostLeases());
  }

  /** Returns the capacity search results; may be empty. */
  public List<CapacityResult> searches() {
    return capacities == null ? List.of() : capacities;
  }

  public ResultKind kind() {
    return ResultKind.of(searches(), disturbance);
  }

  /** Returns whether there are rows and all were imported from other tools. */
  public boolean imported() {
    return areImported(scenarios);
  }

  private static boolean areImported(List<ScenarioResult> rows) {
    return !rows.isEmpty() && rows.stream().allMatch(row -> row.importedRow().isPresent());
  }

  /** Returns each row's etcd version, or an empty string. Imported rows may have their own. */
  public Function<ScenarioResult, String> etcdVersions() {
    boolean rowsHaveOwn =
        scenarios.stream()
            .flatMap(row -> row.importedRow().stream())
            .anyMatch(row -> row.etcdVersion() != null);
    String shared = rowsHaveOwn ? "" : environment.etcdVersion();
    return row -> row.importedRow().map(ImportedRow::etcdVersion).orElse(shared);
  }

  /** Returns whether the benchmark finished and every scenario is valid. */
  public boolean valid() {
    return status == Status.COMPLETE && scenarios.stream().allMatch(s -> s.verdict().valid());
  }
}
