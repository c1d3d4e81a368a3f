package org.etcdbench.core.result;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Slo;
import org.jspecify.annotations.Nullable;

/**
 * All that one invocation measured.
 *
 * @param schemaVersion of the file; this code writes {@link #SCHEMA_VERSION}
 * @param id names the result and its directory: {@code 20260131T120000Z-quick}
 * @param status whether all was measured that was asked for
 * @param startedAt when it began
 * @param endedAt when the last thing in it was measured
 * @param profile what was asked for
 * @param environment where and with what it was measured
 * @param scenarios one per row, in the profile's order
 * @param capacities what searches for the capacity have found; null where there were none, see
 *     {@link #searches()}
 * @param disturbance what was done to the cluster under load; null where nothing was, see {@link
 *     #disturbed()}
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
    capacities = capacities == null || capacities.isEmpty() ? null : List.copyOf(capacities);
  }

  /** Of a run that disturbed no cluster. */
  public BenchResult(
      int schemaVersion,
      String id,
      Status status,
      Instant startedAt,
      Instant endedAt,
      ProfileSource profile,
      Environment environment,
      List<ScenarioResult> scenarios,
      @Nullable List<CapacityResult> capacities) {
    this(
        schemaVersion,
        id,
        status,
        startedAt,
        endedAt,
        profile,
        environment,
        scenarios,
        capacities,
        null);
  }

  /** Of a run that searched no capacity either. */
  public BenchResult(
      int schemaVersion,
      String id,
      Status status,
      Instant startedAt,
      Instant endedAt,
      ProfileSource profile,
      Environment environment,
      List<ScenarioResult> scenarios) {
    this(schemaVersion, id, status, startedAt, endedAt, profile, environment, scenarios, null);
  }

  /** How far the measuring came. */
  public enum Status {
    /** Still running, or killed: what is there was measured, more was asked for. */
    PARTIAL,
    /** Stopped by the user: likewise. */
    INTERRUPTED,
    /** Ended by a failure: likewise. */
    FAILED,
    /** All that was asked for was carried out. */
    COMPLETE
  }

  /**
   * The profile as it was run.
   *
   * @param name its name
   * @param text the file's text
   * @param overrides what the command line changed, as it was given
   * @param slo the user's own targets; null where there are none, see {@link #objectives()}
   * @param events what is to be done to the cluster meanwhile; null if nothing, see {@link
   *     #script()}
   * @param goal when to stop adding runs; null if their number was fixed
   * @param resumes ids of the results that this one continues, oldest first; null if there are none
   * @param invocation the command line; null if the library or an earlier release ran it
   */
  public record ProfileSource(
      String name,
      String text,
      List<String> overrides,
      @Nullable List<Slo> slo,
      @Nullable List<String> events,
      @Nullable RunGoal goal,
      @Nullable List<String> resumes,
      @Nullable Invocation invocation) {
    public ProfileSource {
      Objects.requireNonNull(name, "name is null");
      Objects.requireNonNull(text, "text is null");
      overrides = List.copyOf(overrides);
      slo = slo == null || slo.isEmpty() ? null : List.copyOf(slo);
      events = events == null || events.isEmpty() ? null : List.copyOf(events);
      resumes = resumes == null || resumes.isEmpty() ? null : List.copyOf(resumes);
    }

    /** Without a command line. */
    public ProfileSource(
        String name,
        String text,
        List<String> overrides,
        @Nullable List<Slo> slo,
        @Nullable List<String> events,
        @Nullable RunGoal goal,
        @Nullable List<String> resumes) {
      this(name, text, overrides, slo, events, goal, resumes, null);
    }

    /** With a fixed number of runs, all from one invocation. */
    public ProfileSource(
        String name,
        String text,
        List<String> overrides,
        @Nullable List<Slo> slo,
        @Nullable List<String> events) {
      this(name, text, overrides, slo, events, null, null);
    }

    /** Without events. */
    public ProfileSource(
        String name, String text, List<String> overrides, @Nullable List<Slo> slo) {
      this(name, text, overrides, slo, null);
    }

    /** Without targets. */
    public ProfileSource(String name, String text, List<String> overrides) {
      this(name, text, overrides, null);
    }

    /** What is to be done to the cluster under load, in its order; may be empty. */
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

    /** The user's own targets; may be empty. */
    public List<Slo> objectives() {
      return slo == null ? List.of() : slo;
    }
  }

  /** The same result with other targets, which override those of its profile. */
  public BenchResult withObjectives(List<Slo> objectives) {
    List<String> overrides = new ArrayList<>(profile.overrides());
    overrides.removeIf(override -> override.startsWith("slo="));
    if (!objectives.isEmpty()) {
      overrides.add("slo=" + String.join(",", objectives.stream().map(Slo::text).toList()));
    }
    return with(overrides, objectives, profile.invocation());
  }

  /** The same result with the command line that produced it. */
  public BenchResult withInvocation(Invocation invocation) {
    return with(profile.overrides(), profile.objectives(), invocation);
  }

  /** Its name among results that alternated, such as {@code 3.5.16}; empty if it ran alone. */
  public Optional<String> variant() {
    // a plain number at the end only makes an id unique
    Matcher matcher =
        Pattern.compile("\\w+-" + Pattern.quote(profile.name()) + "-(?!\\d+$)(.+)").matcher(id);
    return kind() == ResultKind.RUN && !imported() && matcher.matches()
        ? Optional.of(matcher.group(1))
        : Optional.empty();
  }

  /** Keeps only the first runs of each test. Everything else, including verdicts, is unchanged. */
  public BenchResult withFirstRuns(int repetitions) {
    List<ScenarioResult> rows =
        scenarios.stream()
            .map(
                row ->
                    new ScenarioResult(
                        row.scenario(),
                        row.runs().stream().filter(run -> run.run() <= repetitions).toList(),
                        row.verdict(),
                        row.cause(),
                        row.imported()))
            .filter(row -> !row.runs().isEmpty() || row.imported() != null)
            .toList();
    return new BenchResult(
        schemaVersion,
        id,
        status,
        startedAt,
        endedAt,
        profile,
        environment,
        rows,
        capacities,
        disturbance);
  }

  /** The id of the result that first held its runs. Results with the same origin share runs. */
  public String originId() {
    return profile.resumedIds().stream().findFirst().orElse(id);
  }

  /** The same result with what searches for the capacity have found. */
  public BenchResult withSearches(List<CapacityResult> found) {
    return with(profile, found, disturbance);
  }

  /** The same result with what was done to the cluster under load. */
  public BenchResult withDisturbance(DisturbResult disturbed) {
    return with(profile, capacities, disturbed);
  }

  private BenchResult with(
      List<String> overrides, List<Slo> objectives, @Nullable Invocation invocation) {
    return with(
        new ProfileSource(
            profile.name(),
            profile.text(),
            overrides,
            objectives,
            profile.events(),
            profile.goal(),
            profile.resumes(),
            invocation),
        capacities,
        disturbance);
  }

  private BenchResult with(
      ProfileSource asked,
      @Nullable List<CapacityResult> found,
      @Nullable DisturbResult disturbed) {
    return new BenchResult(
        schemaVersion,
        id,
        status,
        startedAt,
        endedAt,
        asked,
        environment,
        scenarios,
        found,
        disturbed);
  }

  /** What was done to the cluster under load; empty where nothing was. */
  public Optional<DisturbResult> disturbed() {
    return Optional.ofNullable(disturbance);
  }

  /** What searches for the capacity have found; empty where there were none. */
  public List<CapacityResult> searches() {
    return capacities == null ? List.of() : capacities;
  }

  /** What it measured. */
  public ResultKind kind() {
    return ResultKind.of(searches(), disturbance);
  }

  /** Whether it holds rows that other tools measured, and none that we did. */
  public boolean imported() {
    return !scenarios.isEmpty()
        && scenarios.stream().allMatch(row -> row.importedRow().isPresent());
  }

  /**
   * The version of the members that a row was measured with; empty if it is not known. Rows that
   * other tools measured can have versions of their own.
   */
  public String etcdVersion(ScenarioResult row) {
    boolean own =
        scenarios.stream()
            .flatMap(r -> r.importedRow().stream())
            .anyMatch(r -> r.etcdVersion() != null);
    return own
        ? row.importedRow().map(ImportedRow::etcdVersion).orElse("")
        : environment.etcdVersion();
  }

  /** Whether all was measured and all of it may be used. */
  public boolean valid() {
    return status == Status.COMPLETE && scenarios.stream().allMatch(s -> s.verdict().valid());
  }
}
