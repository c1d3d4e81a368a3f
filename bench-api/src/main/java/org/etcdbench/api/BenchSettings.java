package org.etcdbench.api;

import com.google.common.collect.Comparators;
import com.google.common.primitives.Doubles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.run.scenario.CodeWarmup;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.runner.RunProfile;

/**
 * Everything that a {@link Bench} has been told.
 *
 * @param values the profile keys that override the profile, in the order in which they were set
 * @param goal when to stop adding runs; empty for a fixed number
 * @param afterRun receives each result of {@link Bench#run}
 */
record BenchSettings(
    Placement placement,
    Profile profile,
    Map<String, Value> values,
    OwnTests own,
    Optional<RunGoal> goal,
    boolean pprof,
    Launch.Check check,
    Consumer<Result> afterRun) {

  private static final Profile ONE_TEST =
      new Profile("library", "scenarios:\n  - operation: put\n");

  record Profile(String name, String text) {}

  /**
   * The value of a key, as a profile would spell it.
   *
   * @param method the method with which the user set it, such as {@code clients}; empty if the user
   *     did not name the key
   */
  record Value(List<String> texts, Optional<String> method) {}

  static BenchSettings at(Placement placement) {
    return new BenchSettings(
        placement,
        ONE_TEST,
        Map.of(),
        OwnTests.NONE,
        Optional.empty(),
        false,
        Launch.Check.NONE,
        result -> {});
  }

  BenchSettings withPlacement(Placement other) {
    return new BenchSettings(other, profile, values, own, goal, pprof, check, afterRun);
  }

  BenchSettings withProfile(String name, String text) {
    return new BenchSettings(
        placement, new Profile(name, text), values, own, goal, pprof, check, afterRun);
  }

  /** Sets a key that the user did not name. */
  <T> BenchSettings withValue(Setting<T> setting, T value) {
    return withTexts(setting, ProfileOverride.of(setting, value).values());
  }

  BenchSettings withTexts(Setting<?> setting, List<String> given) {
    return with(setting.key(), new Value(given, Optional.empty()));
  }

  /** Sets a key that the user named with this method. */
  BenchSettings withStatedValue(String method, String key, List<String> given) {
    BenchSettings changed = with(key, new Value(given, Optional.of(method)));
    return key.equals(Settings.GENERATOR_WARMUP.key())
        ? changed.withOwn(own.withWarmupLimit(duration(given)))
        : changed;
  }

  private BenchSettings with(String key, Value value) {
    return new BenchSettings(
        placement, profile, Bench.with(values, key, value), own, goal, pprof, check, afterRun);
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

  BenchSettings withDefault(Setting<?> setting, String text) {
    return sets(setting) ? this : withTexts(setting, List.of(text));
  }

  BenchSettings withOwn(OwnTests tests) {
    return new BenchSettings(placement, profile, values, tests, goal, pprof, check, afterRun);
  }

  BenchSettings withGoal(RunGoal other) {
    return new BenchSettings(
        placement, profile, values, own, Optional.of(other), pprof, check, afterRun);
  }

  BenchSettings withPprof() {
    return new BenchSettings(placement, profile, values, own, goal, true, check, afterRun);
  }

  /** Adds a check of the plan, which runs before the earlier ones. */
  BenchSettings checkedBy(Launch.Check more) {
    return new BenchSettings(
        placement, profile, values, own, goal, pprof, more.andThen(check), afterRun);
  }

  BenchSettings withAfterRun(Consumer<Result> receiver) {
    return new BenchSettings(placement, profile, values, own, goal, pprof, check, receiver);
  }

  boolean sets(Setting<?> setting) {
    return values.containsKey(setting.key());
  }

  /** The values that a key has been given; empty if none. */
  List<String> texts(Setting<?> setting) {
    Value value = values.get(setting.key());
    return value == null ? List.of() : value.texts();
  }

  /** The method with which the user set a key; empty if the user did not name it. */
  Optional<String> method(String key) {
    return Optional.ofNullable(values.get(key)).flatMap(Value::method);
  }

  boolean hasProfile() {
    return !profile.equals(ONE_TEST);
  }

  boolean hasBuiltInTests() {
    return sets(Settings.OPERATION) || hasProfile();
  }

  boolean hasCustomCode() {
    return !own.operations().isEmpty();
  }

  /** Whether the load that was set exceeds that of {@link Bench#gentle}. */
  boolean setsHeavierLoad() {
    return sets(Settings.CLIENTS)
        || sets(Settings.LOAD)
        || texts(Settings.RATE).stream()
            .map(Doubles::tryParse)
            .anyMatch(perSec -> perSec == null || perSec > BuiltInProfiles.GENTLE_REQUESTS_PER_SEC);
  }

  /** The values of a key so far, followed by others. */
  List<String> adding(Setting<?> setting, List<String> more) {
    return Stream.concat(texts(setting).stream(), more.stream()).toList();
  }

  RunProfile runProfile() {
    List<ProfileOverride> overrides = new ArrayList<>();
    Set<String> implied = new HashSet<>();
    values.forEach(
        (key, value) -> {
          List<String> given =
              key.equals(Settings.SLO.key())
                  ? value.texts().stream().map(own::target).toList()
                  : value.texts();
          overrides.add(ProfileOverride.of(key, given));
          if (value.method().isEmpty()) {
            implied.add(key);
          }
        });
    return new RunProfile(profile.name(), profile.text(), overrides, implied);
  }
}
