package org.etcdbench.core.run.benchmark;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.core.plan.ExpectedRate;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.run.load.RangeReadTime;
import org.etcdbench.core.run.prefill.DatabaseTimes;
import org.etcdbench.core.run.prefill.InitialData;
import org.etcdbench.core.run.prefill.PrefillPace;
import org.etcdbench.core.run.scenario.CodeWarmup;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * Estimates a plan's duration. Iterations with a fixed request count assume the throughput of local
 * members on a small machine.
 */
public final class Estimate {
  /** The time to start, connect to and stop a managed cluster; mostly its first election. */
  private static final Duration CLUSTER = Duration.ofMillis(2700);

  /** The time to reconnect and read member status between runs on a shared cluster. */
  private static final Duration BETWEEN = Duration.ofMillis(500);

  /** How much longer throttled members take to connect, to drain and to report their state. */
  private static final Duration THROTTLED = Duration.ofMillis(200);

  /** The typical duration of an adaptive generator warm-up. */
  private static final Duration UNTIL_STEADY = Duration.ofSeconds(7);

  /** The time to check an existing cluster before and after a run, and to save the run. */
  private static final Duration CHECKS = Duration.ofMillis(500);

  /** The time to start the stand-in for the warm-up, to load classes and to write the reports. */
  private static final Duration ONCE = Duration.ofMillis(1200);

  /** The speed of a prefill with one request for each key. */
  private static final PrefillPace SINGLE_WRITES =
      new PrefillPace(5_000, PrefillPace.MANAGED.bytesPerSec());

  /** The sync time that the expected rates include. */
  private static final Duration FAST_SYNC = Duration.ofNanos(500_000);

  /** Each client typically sends two requests before a window, and one after it. */
  private static final int UNMEASURED_ROUNDS = 3;

  /** The handshakes with one member for the checks, the metrics and the probe of a run. */
  private static final Duration TLS_PER_MEMBER = Duration.ofMillis(80);

  /** The time of both sides for one mutual handshake of the load. */
  private static final Duration NATIVE_HANDSHAKE = Duration.ofMillis(4);

  private static final Duration JDK_HANDSHAKE = Duration.ofMillis(40);

  private Estimate() {}

  /** Estimates the duration of the whole plan. */
  public static Duration of(Plan plan) {
    return ofRuns(plan)
        .plus(ofGeneratorWarmup(plan).multipliedBy(plan.forked() ? plan.runs() : 1))
        .plus(ofCodeWarmup(plan))
        .plus(ofDatabases(plan));
  }

  /** Estimates the duration of a plan on an existing cluster, without prefill and cleanup. */
  static Duration onExistingCluster(Plan plan) {
    Duration runs =
        plan.scenarios().stream()
            .map(Estimate::ofRunOnExistingCluster)
            .reduce(Duration.ZERO, Duration::plus)
            .multipliedBy(plan.runs());
    Duration warmup = plan.warmUntilSteady() ? UNTIL_STEADY : plan.generatorWarmup();
    return ONCE.plus(runs).plus(warmup.multipliedBy(plan.drivers().size()));
  }

  /** Estimates the duration of one run on an existing cluster, without prefill and cleanup. */
  public static Duration ofRunOnExistingCluster(Scenario scenario) {
    return CHECKS.plus(of(scenario, scenario.warmup())).plus(of(scenario, scenario.measurement()));
  }

  /**
   * Estimates how much longer one repetition takes on members whose disks need this long for a
   * sync. A write waits for its own sync and, among other writes, for the one in progress.
   */
  public static Duration addedBySyncs(Plan plan, Duration sync) {
    double slowerSeconds = Math.max(0, sync.minus(FAST_SYNC).toNanos() / Units.NS_PER_S);
    double addedSeconds = 0;
    for (Scenario test : plan.scenarios()) {
      int clients = test.writes() ? test.clients().orElse(0) : 0;
      for (Iterations each : List.of(test.warmup(), test.measurement())) {
        double rounds = each.length().exact() ? 0 : UNMEASURED_ROUNDS;
        if (clients > 0 && each.length() instanceof IterationLength.Requests requests) {
          rounds += (double) requests.count() / clients;
        }
        addedSeconds += each.count() * rounds * Math.min(2, clients) * slowerSeconds;
      }
    }
    return Duration.ofMillis(Math.round(addedSeconds * Units.MS_PER_S));
  }

  /**
   * Estimates how much longer one repetition takes on an existing cluster with TLS. Each run opens
   * new connections, and by default, a member serves TLS at about half the rate.
   */
  public static Duration addedByTls(Plan plan, TlsProvider provider) {
    Duration handshake = provider == TlsProvider.JDK ? JDK_HANDSHAKE : NATIVE_HANDSHAKE;
    Duration added = Duration.ZERO;
    for (Scenario test : plan.scenarios()) {
      added =
          added
              .plus(TLS_PER_MEMBER.multipliedBy(test.members()))
              .plus(handshake.multipliedBy(test.load().conns()));
      for (Iterations each : List.of(test.warmup(), test.measurement())) {
        if (test.clients().isPresent() && each.length() instanceof IterationLength.Requests) {
          added = added.plus(of(test, each));
        }
      }
    }
    return added;
  }

  /** Estimates the duration of a comparison in which each variant runs this plan. */
  public static Duration ofVariants(Plan plan, int variants) {
    boolean together = plan.machine().pairing() == Pairing.SIDE_BY_SIDE;
    return together ? of(plan) : of(plan).multipliedBy(variants);
  }

  /** Estimates the time to build each large database, assuming that none is cached. */
  public static Duration ofDatabases(Plan plan) {
    return plan.scenarios().stream()
        .collect(
            Collectors.toMap(
                test -> List.of(test.stored(), ScenarioWrites.prefilled(test).toList()),
                test -> DatabaseTimes.of(List.of(test)).build(),
                (one, same) -> one))
        .values()
        .stream()
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Estimates the time to restore a cluster's initial data. */
  public static Duration ofRestore(Scenario scenario) {
    return DatabaseTimes.of(List.of(scenario)).restore(false);
  }

  /** The warm-up of the generator, which each process needs once. */
  public static Duration ofGeneratorWarmup(Plan plan) {
    if (plan.generatorWarmup().isZero()) {
      return Duration.ZERO;
    }
    return plan.warmUntilSteady()
        ? UNTIL_STEADY.multipliedBy(plan.drivers().size())
        : plan.generatorWarmup().multipliedBy(plan.drivers().size()).plus(CLUSTER);
  }

  /** The longest warm-up of custom code on managed members. */
  public static Duration ofCodeWarmup(Plan plan) {
    return CodeWarmup.limit(plan, ofRuns(plan));
  }

  /** Estimates the total duration of a plan's runs. */
  public static Duration ofRuns(Plan plan) {
    return ofTests(plan, plan.scenarios())
        .multipliedBy(plan.fullRepetitions())
        .plus(
            ofTests(plan, plan.scenariosOf(plan.repetitions()))
                .multipliedBy((long) plan.repetitions() - plan.fullRepetitions()));
  }

  private static Duration ofTests(Plan plan, List<Scenario> tests) {
    return tests.stream().map(ofEachRun(plan)).reduce(Duration.ZERO, Duration::plus);
  }

  /** Estimates the duration of one run on a dedicated cluster. */
  public static Duration ofRun(Scenario scenario) {
    return CLUSTER.plus(ofRestore(scenario)).plus(ofLoad(scenario));
  }

  /**
   * Returns a function that estimates one run of a test in constant time, with its share of common
   * overhead. Assumes that CPU quotas are available, so that cluster sizes can run simultaneously.
   */
  public static Function<Scenario, Duration> ofEachRun(Plan plan) {
    return ofEachRun(plan, plan.cpuDemand().asked() == CpuShare.Rule.EQUAL);
  }

  /** Like {@link #ofEachRun(Plan)}, on a machine where cluster sizes must take turns. */
  public static Function<Scenario, Duration> ofEachRunWithoutQuota(Plan plan) {
    return ofEachRun(plan, false);
  }

  private static Function<Scenario, Duration> ofEachRun(Plan plan, boolean quota) {
    CpuDemand demand = plan.cpuDemand();
    boolean split = quota && demand.saturates();
    Function<Scenario, ClusterKey> cluster =
        test -> new ClusterKey(test.members(), test.stored(), split && test.saturates());
    Multiset<ClusterKey> sharing =
        plan.scenarios().stream().map(cluster).collect(ImmutableMultiset.toImmutableMultiset());
    return test -> {
      Duration own =
          plan.freshMembers() == FreshMembers.REPETITION
              ? ofRunOnSharedCluster(test, sharing.count(cluster.apply(test)))
              : ofRun(test);
      boolean simultaneous = split && test.saturates() && demand.pairing() == Pairing.SIMULTANEOUS;
      return simultaneous ? own.plus(THROTTLED).dividedBy(demand.sizes().size()) : own;
    };
  }

  /** Equal for the tests of a repetition that share a cluster. */
  private record ClusterKey(int members, Optional<Database> database, boolean underQuota) {}

  private static Duration ofRunOnSharedCluster(Scenario scenario, int sharingTests) {
    return CLUSTER
        .plus(ofRestore(scenario))
        .minus(BETWEEN)
        .dividedBy(Math.max(1, sharingTests))
        .plus(BETWEEN)
        .plus(ofLoad(scenario));
  }

  private static Duration ofLoad(Scenario scenario) {
    return of(scenario, scenario.warmup())
        .plus(of(scenario, scenario.measurement()))
        .plus(ofPrefill(scenario))
        .plus(ofPrefilledRanges(scenario));
  }

  /** On managed members, a read of existing keys finds the set that was prefilled for it. */
  private static Duration ofPrefilledRanges(Scenario scenario) {
    Duration all = Duration.ZERO;
    for (Scenario read : scenario.kinds()) {
      Data set = read.data();
      if (set.existing() != null && read.generatesKeys()) {
        long listed = Math.min(set.keySpace(), read.listed().orElse(Integer.MAX_VALUE));
        all =
            all.plus(
                RangeReadTime.of(
                    scenario,
                    read,
                    set.keySpace(),
                    listed * (set.keySizeBytes() + set.meanValueBytes())));
      }
    }
    return all;
  }

  /**
   * In whole seconds: a shorter prefill is part of {@link #CLUSTER}, and a large one is restored.
   */
  private static Duration ofPrefill(Scenario scenario) {
    return ScenarioWrites.prefilled(scenario)
        .filter(
            data ->
                scenario.operation().catchesUp()
                    || data.existing() != null
                    || data.keySpace() * (data.keySizeBytes() + data.meanValueBytes())
                        < InitialData.LARGE_BYTES)
        .map(
            data ->
                (data.existing() == null ? PrefillPace.MANAGED : SINGLE_WRITES)
                    .time(data.keySpace(), data))
        .reduce(Duration.ZERO, Duration::plus)
        .truncatedTo(ChronoUnit.SECONDS);
  }

  /** The rate, in requests per second, that is assumed of a scenario. */
  public static double assumedPerSec(Scenario scenario) {
    return ExpectedRate.perSec(scenario);
  }

  static Duration of(Scenario scenario, Iterations iterations) {
    double seconds = ExpectedRate.seconds(scenario, iterations.length());
    return Duration.ofMillis(Math.round(iterations.count() * seconds * 1000));
  }
}
