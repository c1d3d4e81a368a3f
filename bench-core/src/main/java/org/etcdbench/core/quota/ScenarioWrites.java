package org.etcdbench.core.quota;

import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Scenario;

/** How many keys a run of a scenario writes, and by how much each makes members' databases grow. */
public final class ScenarioWrites {
  /**
   * What etcd adds to each version of a key: the revision that is its key in the database, the
   * fields and lengths of the record, the database's own entry.
   */
  private static final long RECORD_BYTES = 100;

  /** Our prefix, at its longest. */
  private static final long PREFIX_BYTES = 100;

  /** Pages are not full, and a page that is changed is written anew before the old one is free. */
  private static final double PAGES = 1.5;

  /** A page; larger values have pages of their own, the last of which is not full. */
  private static final long PAGE_BYTES = 4096;

  /** An API server's first keys, its first leases and their ends, and a compaction. */
  private static final int API_SERVER_START = 10;

  private static final int KEYS_PER_DELETION = 1_000;

  /** Poisson arrivals exceed their mean by this many standard deviations once in 3 million. */
  private static final double CHANCE_SIGMAS = 5;

  private static final double SECONDS_PER_NS = 1e-9;

  private ScenarioWrites() {}

  /** What a request of its load adds on average, and a deletion later, in bytes; 0 for reads. */
  public static double bytesPerRequest(Scenario scenario) {
    return perRequest(scenario, data -> bytesEach(data));
  }

  private static double perRequest(Scenario scenario, ToDoubleFunction<Data> ofWrite) {
    if (alike(scenario)) {
      return scenario.writes() ? ofWrite.applyAsDouble(scenario.data()) : 0;
    }
    Mix mix = scenario.mixed().get();
    return mix.calls().stream()
        .filter(call -> call.operation().writes())
        .mapToDouble(call -> mix.share(call) * ofWrite.applyAsDouble(call.data()))
        .sum();
  }

  private static boolean alike(Scenario scenario) {
    return scenario.mixed().isEmpty() || scenario.partOfMix();
  }

  /** What one write of a key adds, and its deletion later, in bytes. */
  private static double bytesEach(Data data) {
    long key = data.keySizeBytes() + PREFIX_BYTES + RECORD_BYTES;
    long value = data.valueSizeBytes();
    long pages = value > PAGE_BYTES / 2 ? PAGE_BYTES : 0;
    return PAGES * (key + value + pages);
  }

  /** What a run writes before its load and by it, as far as it is foreseen, in bytes. */
  public static double bytes(Scenario scenario) {
    double expiring = expiringLeases(scenario) * 2 * bytesEach(scenario.data());
    return bytesBefore(scenario)
        + expiring
        + sum(scenario, kind -> kind.operation().writes() ? bytesEach(kind.data()) : 0);
  }

  /** What is written before a run's load, in bytes. */
  static double bytesBefore(Scenario scenario) {
    return prefilled(scenario).mapToDouble(data -> data.keySpace() * bytesEach(data)).sum();
  }

  /** The keys that are written before a run's load, set by set. */
  public static Stream<Data> prefilled(Scenario scenario) {
    return alike(scenario)
        ? Stream.of(scenario).filter(one -> one.operation().needsKeys()).map(Scenario::data)
        : scenario.mixed().stream().flatMap(mix -> mix.prefilled().stream()).map(Call::data);
  }

  /** What it adds to delete as many keys as so many writes have made, in bytes. */
  static double deletionBytes(Scenario scenario, long writes) {
    Stream<Data> sets =
        alike(scenario)
            ? Stream.of(scenario.data())
            : scenario.mixed().stream().flatMap(mix -> mix.keySets().stream()).map(Call::data);
    return sets.mapToDouble(
            data ->
                PAGES
                    * (data.keySizeBytes() + PREFIX_BYTES + RECORD_BYTES)
                    * Math.min(writes, data.keySpace()))
        .sum();
  }

  /** How many writes a run makes at the most; infinite if that cannot be foreseen. */
  static double most(Scenario scenario) {
    boolean known = !scenario.writes() || foreseen(scenario);
    return known ? count(scenario) : Double.POSITIVE_INFINITY;
  }

  /** How many keys are written before a run's load. */
  static long before(Scenario scenario) {
    return prefilled(scenario).mapToLong(Data::keySpace).sum();
  }

  /** How many keys are written before a run's load and by it; its keys are deleted once each. */
  public static double count(Scenario scenario) {
    return before(scenario) + sum(scenario, kind -> kind.operation().writes() ? 1 : 0);
  }

  /** A sum over the predictable requests of a run. Each kind of an open mix has its own phases. */
  private static double sum(Scenario scenario, ToDoubleFunction<Scenario> perRequest) {
    List<Scenario> kinds = scenario.kinds();
    double sum = 0;
    for (int i = 0; i < kinds.size(); i++) {
      Mix mix = scenario.mix();
      double share =
          mix == null || alike(scenario) || scenario.load() instanceof OpenLoad
              ? 1
              : mix.share(mix.calls().get(i));
      sum += share * requests(kinds.get(i)) * perRequest.applyAsDouble(kinds.get(i));
    }
    return sum;
  }

  private static double expiringLeases(Scenario scenario) {
    return scenario.operation().endsLeasesAtOnce()
        ? (double) scenario.data().keySpace() * scenario.measurement().count()
        : 0;
  }

  /**
   * An upper bound on the raft entries of one run: its prefill, load, leases and cleanup. It covers
   * only the load that is {@link #foreseen}.
   *
   * @param iterationLimit bounds the writes that continue until a mass expiry is over
   */
  public static double raftEntries(Scenario scenario, Duration iterationLimit) {
    Operation operation = scenario.operation();
    // a request may need a new session, which is granted and revoked
    double load =
        sum(
            scenario,
            kind -> kind.operation().raftEntries() + (kind.operation().hasLeases() ? 2 : 0));
    if (operation.endsLeasesAtOnce() && scenario.load() instanceof OpenLoad open) {
      Duration longest = scenario.leases().orElseThrow().plus(iterationLimit);
      load +=
          expiringLeases(scenario) * operation.raftEntries()
              + scenario.measurement().count() * open.peakPerSec() * longest.toSeconds();
    }
    double sessions = operation.hasLeases() ? 2.0 * scenario.load().conns() : 0;
    double servers = scenario.apiServers().map(ApiServers::count).orElse(0);
    load += servers * (API_SERVER_START + ApiServers.RAFT_ENTRIES_PER_SEC * seconds(scenario));
    double keys = count(scenario);
    // cleanup deletes up to 1,000 keys at once, and at least ten where keys are sparse
    double deletions = keys <= KEYS_PER_DELETION ? 1 : keys / 10;
    return before(scenario) + load + CHANCE_SIGMAS * Math.sqrt(load) + sessions + deletions;
  }

  /** How long its load lasts, as far as that is set by time. */
  private static double seconds(Scenario scenario) {
    return Stream.of(scenario.warmup(), scenario.measurement())
        .mapToDouble(
            all ->
                all.length() instanceof IterationLength.Time each
                    ? all.count() * each.duration().toSeconds()
                    : 0)
        .sum();
  }

  /** How many requests its load has, as far as that is foreseen. */
  private static double requests(Scenario scenario) {
    double measured =
        scenario.phases().isEmpty()
            ? requests(scenario, scenario.measurement())
            : scenario.phases().stream().mapToDouble(ScenarioWrites::requests).sum();
    return requests(scenario, scenario.warmup()) + measured;
  }

  private static double requests(Scenario scenario, Iterations iterations) {
    if (iterations.length() instanceof IterationLength.Requests requests) {
      return (double) iterations.count() * requests.count();
    }
    if (!(scenario.load() instanceof OpenLoad open)) {
      return 0;
    }
    long ns =
        iterations.length() instanceof IterationLength.Steady steady
            ? steady.limit().plus(steady.window()).toNanos()
            : ((IterationLength.Time) iterations.length()).duration().toNanos();
    return iterations.count() * open.warmupPerSec() * ns * SECONDS_PER_NS;
  }

  private static double requests(Phase phase) {
    double meanPerSec = (phase.fromPerSec() + phase.toPerSec()) / 2;
    return meanPerSec * phase.length().toNanos() * SECONDS_PER_NS;
  }

  /** Whether it can be said before how many these are. */
  public static boolean foreseen(Scenario scenario) {
    return scenario.load() instanceof OpenLoad
        || (byRequests(scenario.warmup()) && byRequests(scenario.measurement()));
  }

  private static boolean byRequests(Iterations iterations) {
    return iterations.count() == 0 || iterations.length() instanceof IterationLength.Requests;
  }
}
