package org.etcdbench.api;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.BuiltInProfiles;

/** The methods that run a {@link Bench}, and which settings each of them accepts. */
enum RunMethod {
  RUN("run()"),
  PREDICT("predict()"),
  RESUME("resume()"),
  CAPACITY("capacity()"),
  DISTURB("disturb()"),
  OBSERVE("observe()"),
  COMPARE_VERSIONS("compareVersions()"),
  WORKER("runAsWorker()");

  private final String call;

  RunMethod(String call) {
    this.call = call;
  }

  /**
   * Refuses settings that do not apply to this method. The runner refuses some of them too, but in
   * the terms of the command line.
   */
  void requireSupported(BenchSettings settings) {
    requireTests(settings);
    requirePlacement(settings.placement());
    refuseIf(
        settings.sets(NestedSettings.ETCD),
        "set(\"etcd\", ...): use etcdBinary(file) for a binary, or a key such as etcd.version");
    boolean repeats = is(RUN, PREDICT, RESUME);
    refuseIf(
        settings.goal().flatMap(RunGoal::targetPct).isPresent() && !repeats,
        "precisionPct() applies only to run(), predict() and resume()");
    refuseIf(
        settings.goal().isPresent() && !repeats && this != COMPARE_VERSIONS,
        "maxTime() applies only to run(), predict(), resume() and compareVersions()");
    refuseIf(
        settings.pprof()
            && (!(repeats || this == COMPARE_VERSIONS)
                || settings.placement().results().isEmpty()
                || !settings.placement().isManaged()),
        "pprof() requires saveTo() and members from EtcdBench.local or EtcdBench.ssh, and applies only to run(), predict(), resume() and compareVersions()");
    refuseIf(
        settings.placement().safety().gentle()
            && (is(CAPACITY, OBSERVE) || settings.setsHeavierLoad()),
        "gentle() limits run() to "
            + BuiltInProfiles.GENTLE_REQUESTS_PER_SEC
            + " requests/s, so it cannot be combined with clients, load, a higher rate, capacity() or observe(); remove one of them");
    refuseIf(
        this == OBSERVE
            && (settings.sets(Settings.RUNS) || settings.sets(NestedSettings.MEASUREMENT_TIME)),
        "observe() measures once, for the time that you pass to it; remove runs() and time()");
  }

  private void requireTests(BenchSettings settings) {
    refuseIf(
        !settings.hasBuiltInTests() && !settings.hasCustomCode(),
        "no tests specified; call a method such as measure(\"put\") or profile(\"quick\")");
    refuseIf(
        !settings.hasCustomCode() && !settings.own().parameters().isEmpty(),
        "param() applies only to custom code; for built-in operations, use set()");
    refuseIf(
        this == WORKER && settings.hasCustomCode(),
        "runAsWorker() supports only built-in operations; use run() for custom code");
  }

  private void requirePlacement(Placement placement) {
    refuseIf(
        is(OBSERVE, WORKER) && placement.isManaged(),
        call + " requires a running cluster; start from EtcdBench.existing");
    refuseIf(
        is(DISTURB, COMPARE_VERSIONS) && !placement.isManaged(),
        call
            + " starts its own members, so it cannot use an existing cluster; start from EtcdBench.local or EtcdBench.ssh");
    refuseIf(
        this == COMPARE_VERSIONS && placement.hasBinary(),
        "compareVersions() finds a binary for each version; remove etcdBinary()");
  }

  /** Fills in the settings whose usual default does not suit this method. */
  BenchSettings withDefaults(BenchSettings settings) {
    if (settings.hasProfile()) {
      return settings;
    }
    if (is(DISTURB, OBSERVE)) {
      return connectedToEveryMember(settings);
    }
    // a search sends an open load, so the rules of one apply to its connections and its limit
    boolean needsRate =
        Stream.of(Settings.CONNS, Settings.MAX_IN_FLIGHT).anyMatch(settings::sets)
            && Stream.of(Settings.CLIENTS, Settings.RATE, Settings.LOAD).noneMatch(settings::sets);
    return this == CAPACITY && needsRate ? settings.withValue(Settings.RATE, 1.0) : settings;
  }

  /** With a single connection, the loss of its member would look like an outage of the cluster. */
  private static BenchSettings connectedToEveryMember(BenchSettings settings) {
    BenchSettings spread = settings.withDefault(Settings.TARGET, "all");
    Placement placement = settings.placement();
    // the number of an existing cluster's members is not known yet
    String members =
        placement.isManaged()
            ? settings.texts(Settings.MEMBERS).stream().findFirst().orElse("1")
            : String.valueOf(
                placement.allMembers() ? Scenario.MAX_MEMBERS : placement.urls().size());
    return settings.sets(Settings.RATE) ? spread.withDefault(Settings.CONNS, members) : spread;
  }

  private boolean is(RunMethod... methods) {
    return List.of(methods).contains(this);
  }

  private static void refuseIf(boolean refused, String message) {
    if (refused) {
      throw new IllegalArgumentException(message);
    }
  }
}
