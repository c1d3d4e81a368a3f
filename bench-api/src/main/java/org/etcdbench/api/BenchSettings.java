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
import java.util.stream.Stream;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.run.scenario.CodeWarmup;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.runner.RunProfile;

/**
 * Everything that a {@link Bench} has been told.
 *
 * @param values the profile keys that override the profile, in the order in which they were set
 * @param implied the keys of the values that the user did not name
 * @param methods the method with which the user set each key, such as {@code clients}
 * @param goal when to stop adding runs; empty for a fixed number
 */
record BenchSettings(
    Placement placement,
    ProfileSource profile,
    Map<String, List<String>> values,
    Set<String> implied,
    Map<String, String> methods,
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
        Map.of(),
        OwnTests.NONE,
        Optional.empty(),
        false,
        Launch.Check.NONE);
  }

  private static ProfileSource source(String name, String text) {
    return new ProfileSource(name, text, List.of(), null, null, null, null, null, null, null, null);
  }

  BenchSettings withPlacement(Placement other) {
    return new BenchSettings(other, profile, values, implied, methods, own, goal, pprof, check);
  }

  BenchSettings withProfile(String name, String text) {
    return new BenchSettings(
        placement, source(name, text), values, implied, methods, own, goal, pprof, check);
  }

  /** Sets a key that the user did not name. */
  BenchSettings withValue(String key, List<String> given) {
    return new BenchSettings(
        placement,
        profile,
        Bench.with(values, key, given),
        Set.copyOf(Sets.union(implied, Set.of(key))),
        methods,
        own,
        goal,
        pprof,
        check);
  }

  /** Like {@link #withValue}, for a key that the user named with this method. */
  BenchSettings withStatedValue(String method, String key, List<String> given) {
    BenchSettings changed =
        new BenchSettings(
            placement,
            profile,
            Bench.with(values, key, given),
            Set.copyOf(Sets.difference(implied, Set.of(key))),
            Bench.with(methods, key, method),
            own,
            goal,
            pprof,
            check);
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

  BenchSettings withOwn(OwnTests tests) {
    return new BenchSettings(
        placement, profile, values, implied, methods, tests, goal, pprof, check);
  }

  BenchSettings withGoal(RunGoal other) {
    return new BenchSettings(
        placement, profile, values, implied, methods, own, Optional.of(other), pprof, check);
  }

  BenchSettings withPprof() {
    return new BenchSettings(placement, profile, values, implied, methods, own, goal, true, check);
  }

  /** Adds a check of the plan, which runs before the earlier ones. */
  BenchSettings checkedBy(Launch.Check more) {
    return new BenchSettings(
        placement, profile, values, implied, methods, own, goal, pprof, more.andThen(check));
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

  /** The values of a key so far, followed by others. */
  List<String> adding(String key, List<String> more) {
    return Stream.concat(values.getOrDefault(key, List.of()).stream(), more.stream()).toList();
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
