package org.etcdbench.core.run.benchmark;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Stream;
import org.etcdbench.cluster.PrefixKeys;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.run.guard.WriteBound;
import org.etcdbench.core.run.guard.WriteBound.Restarts;
import org.etcdbench.core.run.load.LoadFiles;
import org.etcdbench.core.run.prefill.PrefillPace;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.util.Units;

/**
 * Upper bounds on the load that a plan puts on an existing cluster.
 *
 * @param peak the highest load at any one time
 * @param prefill the initial writes of all runs
 * @param writes the totals for the plan
 * @param duration the expected time, including the paced prefill and cleanup
 */
public record LoadFootprint(Peak peak, Setup prefill, Writes writes, Duration duration) {

  /** Raft entries for renewing tokens. */
  private static final double ENTRIES_PER_SEC = 0.2;

  /** A trial of a search lasts 10 s, or is followed by a recovery that takes the rest. */
  private static final Duration SHORTEST_TRIAL = Duration.ofSeconds(10);

  /** An observation pauses for at least this long before it connects again. */
  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(10);

  /** An observation looks at the clock five times a second, and then ends its loads in turn. */
  private static final Duration OBSERVATION_OVERRUN = Duration.ofSeconds(1);

  /** etcd looks for expired leases twice a second, and revokes at most this many per second. */
  private static final int EXPIRIES_PER_SEC = 1_000;

  /** Covers the wait for etcd's next look, and the revocation. */
  private static final int EXPIRY_DELAY_SECONDS = 2;

  /**
   * Upper bounds on the writes.
   *
   * @param raftEntries empty if custom code, a timed closed load or retries make them unbounded
   * @param growthBytes of each member's database; empty with custom code or a timed closed load
   * @param retriesConflicts whether each conflict adds a raft entry to the bound
   * @param replacesLeases whether each failed renewal adds a lease to the bound
   */
  public record Writes(
      OptionalLong raftEntries,
      OptionalLong growthBytes,
      boolean retriesConflicts,
      boolean replacesLeases) {}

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
    return of(plan, Math::max, Estimate.onExistingCluster(plan), Restarts.NONE);
  }

  /** Computes the footprint of capacity searches, whose trials take at most this long in total. */
  public static LoadFootprint ofSearches(Plan plan, Duration trials) {
    // the idle cluster is measured first, and again after each overload
    long restarts = 2 * (trials.dividedBy(SHORTEST_TRIAL) + 1);
    return of(
        plan,
        Math::max,
        Estimate.onExistingCluster(plan),
        new Restarts(restarts, restarts, Duration.ZERO));
  }

  /** Computes the footprint of tests that run concurrently for the given time. */
  public static LoadFootprint concurrent(Plan plan, Duration length) {
    return of(
        plan,
        Double::sum,
        length.plus(Estimate.ofGeneratorWarmup(plan)),
        new Restarts(length.dividedBy(SHORTEST_PAUSE), 0, OBSERVATION_OVERRUN));
  }

  private static LoadFootprint of(
      Plan plan, DoubleBinaryOperator peaks, Duration loads, Restarts restarts) {
    List<Scenario> tests = plan.scenarios();
    Duration duration =
        tests.stream()
            .map(LoadFootprint::setupTime)
            .reduce(Duration.ZERO, Duration::plus)
            .multipliedBy(plan.runs())
            .plus(loads);
    List<WriteBound> bounds =
        tests.stream().map(test -> new WriteBound(plan, test, restarts)).toList();
    return new LoadFootprint(
        bounds.stream()
            .map(LoadFootprint::peak)
            .reduce((one, other) -> one.merge(other, peaks))
            .orElseThrow(),
        setup(plan),
        writes(plan, bounds, duration),
        duration);
  }

  private static Writes writes(Plan plan, List<WriteBound> bounds, Duration duration) {
    double entries =
        plan.runs() * bounds.stream().mapToDouble(WriteBound::raftEntries).sum()
            + (ENTRIES_PER_SEC + compactionsPerSec(plan.scenarios())) * (duration.toSeconds() + 1);
    double bytes =
        plan.runs() * bounds.stream().mapToDouble(WriteBound::growthBytes).sum()
            + bounds.stream().mapToDouble(WriteBound::copiedBytes).max().orElseThrow();
    return new Writes(
        bounds.stream().allMatch(WriteBound::limitsEntries)
            ? OptionalLong.of(Math.round(entries))
            : OptionalLong.empty(),
        bounds.stream().allMatch(WriteBound::limitsGrowth)
            ? OptionalLong.of(Math.round(bytes))
            : OptionalLong.empty(),
        bounds.stream().anyMatch(WriteBound::retriesConflicts),
        bounds.stream().anyMatch(WriteBound::replacesLeases));
  }

  private static double compactionsPerSec(List<Scenario> tests) {
    return tests.stream()
        .flatMap(test -> Stream.ofNullable(test.compaction()))
        .mapToDouble(compaction -> Units.MS_PER_S / compaction.interval().toMillis())
        .max()
        .orElse(0);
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

  private static Peak peak(WriteBound bound) {
    Scenario test = bound.test();
    double fanOut = test.eventsPerWrite();
    double copies = fanOut * (test.watched().filter(Watching::prevKv).isPresent() ? 2 : 1);
    double events = 0;
    double bytes = 0;
    for (Scenario kind : test.kinds()) {
      double perSec =
          kind.load() instanceof OpenLoad ? perSec(kind) : perSec(test) / test.kinds().size();
      boolean event = kind.operation().makesEvent() || kind.operation().usesUpKeys();
      events += event ? perSec * fanOut : 0;
      events += kind.operation().catchesUp() ? perSec * kind.data().keySpace() : 0;
      bytes += perSec * (bytesPerRequest(kind) + (event ? copies * pairBytes(kind.data()) : 0));
    }
    // each catch-up has a connection and a watcher of its own
    double catchingUp = test.operation().catchesUp() ? inFlight(test) : 0;
    return new Peak(
        test.load() instanceof OpenLoad open ? open.peakPerSec() : 0,
        test.clients().orElse(0),
        LoadFiles.connections(test) + catchingUp,
        Math.max(test.watchers(), test.apiServers().map(ApiServers::count).orElse(0)) + catchingUp,
        events,
        leases(bound),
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

  private static double leases(WriteBound bound) {
    Scenario test = bound.test();
    Operation operation = test.operation();
    if (!WriteBound.holdsLeases(test)) {
      return 0;
    }
    if (operation.endsLeasesAtOnce()) {
      return (double) test.data().keySpace();
    }
    // each connection has its own leases, and at least one
    int conns = test.load().conns();
    if (operation == Operation.GRANT) {
      return conns + Math.ceil(granted(bound));
    }
    double held =
        test.load() instanceof OpenLoad
            ? conns + inFlight(test)
            : conns * Math.ceil(inFlight(test) / conns);
    return (operation.waitsForLeases() ? 2 : 1) * held;
  }

  /** Granted leases last their TTL, unless etcd cannot revoke them as fast as they expire. */
  private static double granted(WriteBound bound) {
    Scenario test = bound.test();
    long seconds = test.leases().orElseThrow().toSeconds() + EXPIRY_DELAY_SECONDS;
    if (!ScenarioWrites.foreseen(test)) {
      Duration load = Estimate.of(test, test.warmup()).plus(Estimate.of(test, test.measurement()));
      return perSec(test) * load.toMillis() / Units.MS_PER_S;
    }
    return test.load() instanceof OpenLoad open && open.peakPerSec() < EXPIRIES_PER_SEC
        ? Math.min(bound.requests(), WriteBound.withChance(open.peakPerSec() * seconds))
        : bound.requests();
  }

  private static double inFlight(Scenario test) {
    return test.load() instanceof OpenLoad open
        ? Math.min(
            open.maxInFlight(),
            Math.ceil(
                WriteBound.withChance(
                    open.peakPerSec() * test.deadline().toMillis() / Units.MS_PER_S)))
        : test.clients().orElseThrow();
  }
}
