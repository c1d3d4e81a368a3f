package org.etcdbench.runner;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.setting.KeySpace;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.BuiltInProfiles;

/** The light load that a built-in profile puts on an existing cluster unless the user sets one. */
final class GentleLoad {

  static final int REQUESTS_PER_SEC = BuiltInProfiles.GENTLE_REQUESTS_PER_SEC;

  /** Long enough for a few hundred requests, the fewest that have a 99th percentile. */
  private static final Duration TIME = Duration.ofSeconds(10);

  /** The profile keys that set a load. */
  static final List<Setting<?>> LOAD_KEYS = List.of(Settings.LOAD, Settings.CLIENTS, Settings.RATE);

  private GentleLoad() {}

  /** Whether the user's overrides set a load. */
  static boolean isStated(RunProfile profile) {
    return LOAD_KEYS.stream().anyMatch(profile::sets);
  }

  /** Whether the overrides are those that {@link #plan} leaves in a result. */
  static boolean isStored(RunProfile profile) {
    return profile
            .overrides()
            .contains(ProfileOverride.of(Settings.RATE, (double) REQUESTS_PER_SEC))
        && Stream.of(Settings.CONNS, NestedSettings.MEASUREMENT_TIME).allMatch(profile::sets)
        && Stream.of(Settings.LOAD, Settings.CLIENTS, NestedSettings.MEASUREMENT_REQUESTS)
            .noneMatch(profile::sets);
  }

  /**
   * The profile's tests under a gentle load. The user's overrides stay in force.
   *
   * @param members each gets one connection
   */
  static Plan plan(RunProfile profile, int members, MemberNames names) {
    Optional<Setting<Long>> counted =
        Stream.of(NestedSettings.MEASUREMENT_REQUESTS, NestedSettings.MEASUREMENT_TOTAL)
            .filter(profile::sets)
            .findFirst();
    if (counted.isPresent()) {
      throw new RunRefusedException(
          "-p "
              + counted.get().key()
              + " cannot be used with the limit of "
              + REQUESTS_PER_SEC
              + " requests/s that applies to built-in profiles on an existing cluster; use -p measurement.time, set the load with -p load or -p rate, or use --saturate");
    }
    RunProfile gentle = limited(profile, members);
    if (gentle.plan(names).scenarios().stream().allMatch(PerMemberServers::in)) {
      // a learner's connection would be rounded up to another one for each voter
      gentle = limited(profile, members - names.learners());
    }
    if (gentle.plan(names).scenarios().stream()
        .anyMatch(test -> test.operation().endsLeasesAtOnce())) {
      // a mass expiry delays all writes, whatever the rate, and its load lasts until it is over
      gentle = gentle.withDefault(Settings.KEY_SPACE, new KeySpace.Count(REQUESTS_PER_SEC));
      gentle =
          profile.sets(NestedSettings.MEASUREMENT_TIME)
              ? gentle
              : gentle.withDefault(Settings.ITERATION_LIMIT, Duration.ofMinutes(1));
    }
    Plan plan = gentle.plan(names);
    return plan.with(plan.scenarios().stream().map(GentleLoad::perRaftEntry).toList());
  }

  private static RunProfile limited(RunProfile profile, int conns) {
    return profile
        .with(Settings.RATE, (double) REQUESTS_PER_SEC)
        .withDefault(Settings.CONNS, conns)
        .withDefault(NestedSettings.MEASUREMENT_TIME, TIME);
  }

  /** An operation that needs several raft entries is sent correspondingly less often. */
  private static Scenario perRaftEntry(Scenario test) {
    int entries = test.sent().operation().raftEntries();
    if (entries <= 1 || !(test.load() instanceof OpenLoad load)) {
      return test;
    }
    Rate rate = new Rate.Constant(Math.floorDiv(REQUESTS_PER_SEC, entries));
    return test.with(
        new OpenLoad(load.conns(), rate, load.arrival(), load.maxInFlight()),
        test.warmup(),
        test.measurement());
  }
}
