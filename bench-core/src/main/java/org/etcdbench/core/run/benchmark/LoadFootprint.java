package org.etcdbench.core.run.benchmark;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Stream;
import org.etcdbench.cluster.PrefixKeys;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.run.load.LoadFiles;
import org.etcdbench.core.run.prefill.PrefillPace;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.util.Units;

/**
 * Upper bounds on the load that a plan puts on an existing cluster.
 *
 * @param peak the highest load at any one time
 * @param prefill the initial writes of all runs
 * @param raftEntries the total for the plan; empty if a timed closed load or retries make it
 *     unbounded
 * @param duration the expected time, including the paced prefill and cleanup
 */
public record LoadFootprint(Peak peak, Setup prefill, OptionalLong raftEntries, Duration duration) {

  /** Raft entries for logins, alarm lists, the permission check and the run's lease. */
  private static final int ENTRIES_PER_RUN = 100;

  /** Raft entries for renewing the run's lease and tokens. */
  private static final double ENTRIES_PER_SEC = 0.2;

  /**
   * Load at one time. Rates of closed loads are estimates.
   *
   * @param requestsPerSec of open loads; 0 if there are none
   * @param clients of closed loads; 0 if there are none
   * @param bytesPerSec keys and values in requests, responses and watch events
   */
  public record Peak(
      double requestsPerSec,
      double clients,
      double connections,
      double watchers,
      double eventsPerSec,
      double leases,
      double bytesPerSec) {

    private Peak merge(Peak other, DoubleBinaryOperator how) {
      return new Peak(
          how.applyAsDouble(requestsPerSec, other.requestsPerSec),
          how.applyAsDouble(clients, other.clients),
          how.applyAsDouble(connections, other.connections),
          how.applyAsDouble(watchers, other.watchers),
          how.applyAsDouble(eventsPerSec, other.eventsPerSec),
          how.applyAsDouble(leases, other.leases),
          how.applyAsDouble(bytesPerSec, other.bytesPerSec));
    }
  }

  /**
   * Keys that are written before the loads.
   *
   * @param bytes of keys and values
   * @param largestBytes the most that one run prefills
   * @param keysPerSec the highest pace
   * @param bytesPerSec the highest pace
   */
  public record Setup(
      long keys, long bytes, long largestBytes, double keysPerSec, double bytesPerSec) {}

  /** Computes the footprint of tests that run sequentially. */
  public static LoadFootprint of(Plan plan) {
    return of(plan, Math::max, Estimate.onExistingCluster(plan));
  }

  /** Computes the footprint of tests that run concurrently for the given time. */
  public static LoadFootprint concurrent(Plan plan, Duration length) {
    return of(plan, Double::sum, length.plus(Estimate.ofGeneratorWarmup(plan)));
  }

  private static LoadFootprint of(Plan plan, DoubleBinaryOperator peaks, Duration loads) {
    List<Scenario> tests = plan.scenarios();
    Duration duration =
        tests.stream()
            .map(LoadFootprint::setupTime)
            .reduce(Duration.ZERO, Duration::plus)
            .multipliedBy(plan.runs())
            .plus(loads);
    boolean bounded =
        tests.stream()
            .allMatch(test -> !test.writes() || (ScenarioWrites.foreseen(test) && !retries(test)));
    double entries =
        plan.runs()
                * tests.stream()
                    .mapToDouble(
                        test ->
                            ScenarioWrites.raftEntries(test, plan.iterationLimit())
                                + ENTRIES_PER_RUN)
                    .sum()
            + (ENTRIES_PER_SEC + compactionsPerSec(tests)) * duration.toSeconds();
    return new LoadFootprint(
        tests.stream()
            .map(LoadFootprint::peak)
            .reduce((one, other) -> one.merge(other, peaks))
            .orElseThrow(),
        setup(plan),
        bounded ? OptionalLong.of(Math.round(entries)) : OptionalLong.empty(),
        duration);
  }

  private static double compactionsPerSec(List<Scenario> tests) {
    return tests.stream()
        .flatMap(test -> Stream.ofNullable(test.compaction()))
        .mapToDouble(compaction -> Units.MS_PER_S / compaction.interval().toMillis())
        .max()
        .orElse(0);
  }

  /** A commit that fails is a raft entry too. */
  private static boolean retries(Scenario test) {
    return test.stm().filter(Stm::mayConflict).isPresent() && test.clients().orElse(2) > 1;
  }

  private static Duration setupTime(Scenario test) {
    PrefillPace pace = PrefillPace.of(test);
    // the pause that paces deletions precedes the next one, so the last batch has none
    double pacedKeys =
        Math.max(0, ScenarioWrites.keysLeft(test) - ScenarioWrites.KEYS_PER_DELETION);
    return ScenarioWrites.prefilled(test)
        .map(data -> pace.time(data.keySpace(), data))
        .reduce(Duration.ZERO, Duration::plus)
        .plusMillis(Math.round(pacedKeys * 1000 / PrefixKeys.DELETIONS_PER_SEC));
  }

  private static Setup setup(Plan plan) {
    List<Scenario> tests =
        plan.scenarios().stream().filter(test -> prefillBytes(test) > 0).toList();
    return new Setup(
        plan.runs()
            * tests.stream().flatMap(ScenarioWrites::prefilled).mapToLong(Data::keySpace).sum(),
        Math.round(plan.runs() * tests.stream().mapToDouble(LoadFootprint::prefillBytes).sum()),
        Math.round(tests.stream().mapToDouble(LoadFootprint::prefillBytes).max().orElse(0)),
        tests.stream().mapToDouble(test -> PrefillPace.of(test).keysPerSec()).max().orElse(0),
        tests.stream().mapToDouble(test -> PrefillPace.of(test).bytesPerSec()).max().orElse(0));
  }

  private static double prefillBytes(Scenario test) {
    return ScenarioWrites.prefilled(test)
        .mapToDouble(data -> data.keySpace() * pairBytes(data))
        .sum();
  }

  private static double pairBytes(Data data) {
    return data.keySizeBytes() + data.meanValueBytes();
  }

  private static Peak peak(Scenario test) {
    double fanOut = test.eventsPerWrite();
    double copies = fanOut * (test.watched().filter(Watching::prevKv).isPresent() ? 2 : 1);
    double events = 0;
    double bytes = 0;
    for (Scenario kind : test.kinds()) {
      double perSec =
          kind.load() instanceof OpenLoad ? perSec(kind) : perSec(test) / test.kinds().size();
      boolean event = kind.operation().makesEvent() || kind.operation().usesUpKeys();
      events += event ? perSec * fanOut : 0;
      bytes += perSec * (bytesPerRequest(kind) + (event ? copies * pairBytes(kind.data()) : 0));
    }
    return new Peak(
        test.load() instanceof OpenLoad open ? open.peakPerSec() : 0,
        test.clients().orElse(0),
        LoadFiles.connections(test),
        Math.max(test.watchers(), test.apiServers().map(ApiServers::count).orElse(0)),
        events,
        leases(test),
        bytes);
  }

  private static double perSec(Scenario test) {
    return test.load() instanceof OpenLoad open ? open.peakPerSec() : Estimate.assumedPerSec(test);
  }

  private static double bytesPerRequest(Scenario kind) {
    Operation operation = kind.operation();
    boolean values = operation.carriesValue() || operation.readsValues() || operation.catchesUp();
    double pair = values ? pairBytes(kind.data()) : kind.data().keySizeBytes();
    long listed = Math.min(kind.data().keySpace(), kind.listed().orElse(1));
    return pair
        * kind.stm().map(stm -> stm.keys() + stm.writes()).orElse(kind.data().keysPerWrite())
        * (operation.coversAllKeys() && values ? kind.data().keySpace() : listed);
  }

  /** Granted leases last their TTL; all others are held by requests that are in flight. */
  private static double leases(Scenario test) {
    Operation operation = test.operation();
    if (!operation.hasLeases() && test.stm().filter(Stm::locks).isEmpty()) {
      return 0;
    }
    if (operation.endsLeasesAtOnce()) {
      return (double) test.data().keySpace();
    }
    if (operation == Operation.GRANT) {
      Duration load = Estimate.of(test, test.warmup()).plus(Estimate.of(test, test.measurement()));
      return perSec(test) * Math.min(load.toSeconds(), test.leases().orElseThrow().toSeconds());
    }
    double inFlight =
        test.load() instanceof OpenLoad open
            ? Math.min(open.maxInFlight(), open.peakPerSec() * test.deadline().toSeconds())
            : test.clients().orElseThrow();
    return (operation.waitsForLeases() ? 2 : 1) * inFlight;
  }
}
