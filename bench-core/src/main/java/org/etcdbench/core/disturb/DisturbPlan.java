package org.etcdbench.core.disturb;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Script;
import org.etcdbench.core.plan.When;
import org.etcdbench.core.run.prefill.DatabaseTimes;
import org.etcdbench.core.run.prefill.KeySet;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.SteadyLoads;
import org.etcdbench.core.scenario.setting.Settings;

/**
 * A plan for applying events to a cluster under load.
 *
 * @param plan the loads, which run concurrently
 * @param binaries etcd binaries for upgrade events, by version
 * @param sizesStorage whether to report figures per database instead of per event
 */
public record DisturbPlan(
    Plan plan, Script script, Map<String, Path> binaries, boolean sizesStorage) {
  /** The load after the last event, which shows how the clients recover. */
  static final Duration CALM = Duration.ofSeconds(20);

  /** For storage costs, only the requests of the last event need to complete. */
  private static final Duration STORAGE_CALM = Duration.ofSeconds(7);

  /** The time for the audit, starting new members, and the warm-up. */
  private static final Duration BETWEEN_RUNS = Duration.ofSeconds(15);

  /** The assumed duration of an event that waits for members. */
  private static final Duration EACH = Duration.ofSeconds(10);

  /** Checks that the loads can continue through member failures. */
  public DisturbPlan {
    Objects.requireNonNull(script, "script is null");
    binaries = Map.copyOf(binaries);
    plan = steady(plan);
    for (Plan one : byDatabase(plan)) {
      requireLoads(one, expected(script));
      if (script.has(Action.STALL, Action.LAGGING_WATCH) && AuditedKeys.of(one).isEmpty()) {
        throw new IllegalArgumentException(
            "stall and lagging-watch act on writes, but the profile has none; add a put test");
      }
      if (sizesStorage && one.scenarios().get(0).stored().isEmpty()) {
        throw new IllegalArgumentException(
            "every test of this profile needs db-size; set it at the top level");
      }
    }
  }

  /** Whether {@code run} takes this plan although it has events. */
  public static boolean sizesStorage(Plan plan) {
    return !plan.source().script().isEmpty()
        && plan.scenarios().stream().anyMatch(test -> test.stored().isPresent());
  }

  /** The loads that run together: those with the same database. */
  public List<Plan> byDatabase() {
    return byDatabase(plan);
  }

  public static List<Plan> byDatabase(Plan plan) {
    return plan.scenarios().stream()
        .collect(Collectors.groupingBy(Scenario::stored, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(plan::with)
        .toList();
  }

  List<KeySet> keys() {
    List<KeySet> sets = new ArrayList<>();
    if (script.has(Action.LIST, Action.PAGED_LIST)) {
      sets.add(LargeList.keys());
    }
    revisions(script).max(Long::compare).map(LaggingWatch::backlog).ifPresent(sets::add);
    return sets;
  }

  private static Stream<Long> revisions(Script script) {
    return script.events().stream().flatMap(event -> Stream.ofNullable(event.revisions()));
  }

  boolean grows() {
    return script.has(Action.ADD, Action.REPLACE);
  }

  /** How long the load continues after the last event. */
  Duration calm() {
    return sizesStorage ? STORAGE_CALM : CALM;
  }

  /**
   * Checks that a plan's loads can run for this long and survive member failures.
   *
   * @throws IllegalArgumentException for the first load that cannot
   */
  static Plan requireLoads(Plan asked, Duration length) {
    Plan plan = steady(asked);
    if (plan.sizes().size() > 1) {
      throw new IllegalArgumentException(
          "disturb needs a single cluster size, but the profile has sizes "
              + plan.sizes()
              + ": choose one, like --cluster local:3");
    }
    double perSec = 0;
    for (Scenario scenario : plan.scenarios()) {
      if (!(scenario.load() instanceof OpenLoad load)) {
        throw new IllegalArgumentException(
            scenario.id()
                + ": clients wait for each response, so they send no requests during an outage; set a rate instead of clients, like rate: 300");
      }
      if (scenario.operations().stream().anyMatch(operation -> needsCalm(operation, scenario))) {
        throw new IllegalArgumentException(
            scenario.id()
                + ": tests that use watchers, history or expiry, or that create and delete keys, cannot continue after a member is lost or a write gets no response; use the run command for them");
      }
      if (scenario.compaction() != null) {
        throw new IllegalArgumentException(
            scenario.id()
                + ": compact-interval applies only to run and capacity; to disturb a load with a compaction, use the event compact");
      }
      if ("leader".equals(scenario.target().label())) {
        throw new IllegalArgumentException(
            scenario.id()
                + ": the test connects only to the leader, so it would lose all connections if the leader stops; set target: all");
      }
      perSec += load.warmupPerSec();
    }
    if (perSec * length.toSeconds() > RequestLog.MOST) {
      throw new IllegalArgumentException(
          "too many requests to record individually: "
              + Math.round(perSec)
              + "/s for "
              + length.toSeconds()
              + " s; the limit is "
              + RequestLog.MOST
              + " requests in total");
    }
    return plan;
  }

  /** The tests of a plan, followed by the audited writes that accompany them. */
  public static List<Scenario> loads(Plan plan) {
    return Stream.concat(plan.scenarios().stream(), AuditedKeys.of(plan).stream()).toList();
  }

  private static Plan steady(Plan plan) {
    return plan.with(plan.scenarios().stream().map(SteadyLoads::firstPhase).distinct().toList());
  }

  /** API servers accept that a key they create already exists, or that one they delete is gone. */
  private static boolean needsCalm(Operation operation, Scenario scenario) {
    return operation.watches()
        || operation.needsRevision()
        || operation.endsLeasesAtOnce()
        || (operation.usesUpKeys() && scenario.apiServers().isEmpty());
  }

  /**
   * How often the script runs. Only an override repeats it, because the number of runs in a profile
   * is meant for tests that take seconds.
   */
  public int runs() {
    return !Settings.RUNS.textsIn(plan.source().overrides()).isEmpty() ? plan.runs() : 1;
  }

  /** About how long it takes from the start of the first load to the end of the last. */
  public Duration expected() {
    Duration all = BETWEEN_RUNS.negated();
    Duration backlog = LaggingWatch.expectedWrite(revisions(script).max(Long::compare).orElse(0L));
    for (Plan one : byDatabase()) {
      DatabaseTimes times = DatabaseTimes.of(one.scenarios());
      Duration run =
          expected(script)
              .minus(CALM)
              .plus(calm())
              .plus(BETWEEN_RUNS)
              .plus(times.restore(grows()))
              .plus(times.events(script));
      all = all.plus(times.build()).plus(backlog).plus(run.multipliedBy(runs()));
    }
    return all;
  }

  /**
   * The earliest time of each event, counted from the start of the load, and then the end of the
   * load.
   */
  public List<Duration> schedule() {
    return schedule(script, Duration.ZERO, calm());
  }

  private static Duration expected(Script script) {
    return revisions(script)
        .map(LaggingWatch::expected)
        .reduce(schedule(script, EACH, CALM).get(script.events().size()), Duration::plus);
  }

  private static List<Duration> schedule(Script script, Duration catchUp, Duration calm) {
    List<Duration> times = new ArrayList<>();
    Duration sum = Duration.ZERO;
    for (DisturbEvent event : script.events()) {
      if (event.when() instanceof When.At at && at.sinceBegin().compareTo(sum) > 0) {
        sum = at.sinceBegin();
      } else if (event.when() instanceof When.After after) {
        sum = sum.plus(after.pause());
      } else {
        sum = sum.plus(catchUp);
      }
      times.add(sum);
      sum = sum.plus(Objects.requireNonNullElse(event.length(), Duration.ZERO));
      if (event.action() == Action.LIST || event.action() == Action.PAGED_LIST) {
        sum = sum.plus(LargeList.LENGTH);
      }
    }
    times.add(sum.plus(calm));
    return times;
  }
}
