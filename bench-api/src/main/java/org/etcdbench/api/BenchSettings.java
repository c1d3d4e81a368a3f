package org.etcdbench.api;

import com.google.common.collect.Comparators;
import com.google.common.collect.Sets;
import com.google.common.primitives.Doubles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.api.runner.RunProfile;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.run.internal.scenario.CodeWarmup;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.text.BuiltInProfiles;

/**
 * Everything that a {@link Bench} has been told.
 *
 * @param values the profile keys that override the profile, in the order in which they were set
 * @param implied the keys of the values that the user did not name
 * @param goal when to stop adding runs; empty for a fixed number
 */
record BenchSettings(
    Placement placement,
    ProfileSource profile,
    Map<String, List<String>> values,
    Set<String> implied,
    OwnTests own,
    Optional<RunGoal> goal,
    boolean pprof,
    Launch.Check check) {

  static final String GENERATOR_WARMUP = "generator-warmup";

  private static final ProfileSource ONE_TEST =
      source("library", "scenarios:\n  - operation: put\n");

  static BenchSettings at(Placement placement) {
    return new BenchSettings(
        placement,
        ONE_TEST,
        Map.of(),
        Set.of(),
        OwnTests.NONE,
        Optional.empty(),
        false,
        Launch.Check.NONE);
  }

  private static ProfileSource source(String name, String text) {
    return new ProfileSource(name, text, List.of(), null, null, null, null, null, null, null);
  }

  BenchSettings withPlacement(Placement other) {
    return new BenchSettings(other, profile, values, implied, own, goal, pprof, check);
  }

  BenchSettings withProfile(String name, String text) {
    return new BenchSettings(
        placement, source(name, text), values, implied, own, goal, pprof, check);
  }

  /** Sets a key that the user did not name. */
  BenchSettings withValue(String key, List<String> given) {
    return withValues(Bench.with(values, key, given), Sets.union(implied, Set.of(key)));
  }

  /** Like {@link #withValue}, for a key that the user named. */
  BenchSettings withStatedValue(String key, List<String> given) {
    BenchSettings changed =
        withValues(Bench.with(values, key, given), Sets.difference(implied, Set.of(key)));
    return key.equals(GENERATOR_WARMUP)
        ? changed.withOwn(own.withWarmupLimit(duration(given)))
        : changed;
  }

  /** Empty for {@code steady}, and for a wrong value, which the profile's reader reports. */
  private static Optional<Duration> duration(List<String> given) {
    try {
      return given.stream().findFirst().map(text -> Durations.parse(text.strip()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The custom tests of one launch. Their warm-up leaves half of a time limit to the runs. */
  OwnTests ownFor(CodeFailures failures) {
    Optional<Duration> ofGoal =
        goal.map(asked -> Comparators.min(CodeWarmup.LONGEST, asked.maxTime().dividedBy(2)));
    return own.withWarmupLimit(own.warmupLimit().or(() -> ofGoal))
        .forRun(hasBuiltInTests(), failures);
  }

  BenchSettings withDefault(String key, String value) {
    return sets(key) ? this : withValue(key, List.of(value));
  }

  private BenchSettings withValues(Map<String, List<String>> others, Set<String> othersImplied) {
    return new BenchSettings(
        placement, profile, others, Set.copyOf(othersImplied), own, goal, pprof, check);
  }

  BenchSettings withOwn(OwnTests tests) {
    return new BenchSettings(placement, profile, values, implied, tests, goal, pprof, check);
  }

  BenchSettings withGoal(RunGoal other) {
    return new BenchSettings(
        placement, profile, values, implied, own, Optional.of(other), pprof, check);
  }

  BenchSettings withPprof() {
    return new BenchSettings(placement, profile, values, implied, own, goal, true, check);
  }

  /** Adds a check of the plan, which runs before the earlier ones. */
  BenchSettings checkedBy(Launch.Check more) {
    return new BenchSettings(
        placement, profile, values, implied, own, goal, pprof, more.andThen(check));
  }

  boolean sets(String key) {
    return values.containsKey(key);
  }

  boolean hasProfile() {
    return !profile.equals(ONE_TEST);
  }

  boolean hasBuiltInTests() {
    return sets("operation") || hasProfile();
  }

  boolean hasCustomCode() {
    return !own.operations().isEmpty();
  }

  /** Whether the load that was set exceeds that of {@link Bench#gentle}. */
  boolean setsHeavierLoad() {
    return sets("clients")
        || sets("load")
        || values.getOrDefault("rate", List.of()).stream()
            .map(Doubles::tryParse)
            .anyMatch(perSec -> perSec == null || perSec > BuiltInProfiles.GENTLE_REQUESTS_PER_SEC);
  }

  RunProfile runProfile() {
    List<ProfileOverride> overrides = new ArrayList<>();
    values.forEach(
        (key, stated) -> {
          List<String> given =
              key.equals("slo") ? stated.stream().map(own::target).toList() : stated;
          overrides.add(new ProfileOverride(key, given, key + "=" + String.join(",", given)));
        });
    return new RunProfile(profile.name(), profile.text(), overrides, implied);
  }
}
