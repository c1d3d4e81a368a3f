package org.etcdbench.core.run.guard;

import java.util.List;
import java.util.OptionalDouble;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.WindowMargins;

/** Estimates a scenario's writes and the resulting database growth. */
public final class ScenarioWrites {
  /** etcd's overhead per key version: the revision key, record fields and bbolt element. */
  private static final long RECORD_BYTES = 100;

  /** The maximum length of the run's key prefix. */
  static final long PREFIX_BYTES = 100;

  /** The overhead factor for partly filled pages and copy-on-write. */
  private static final double PAGE_OVERHEAD = 1.5;

  /** The database page size. Large values occupy whole pages, the last only partly filled. */
  private static final long PAGE_BYTES = 4096;

  /** The most keys that the cleanup deletes at once. */
  public static final int KEYS_PER_DELETION = 1_000;

  private static final double SECONDS_PER_NS = 1e-9;

  private ScenarioWrites() {}

  /** Returns the mean database growth per request, in bytes; 0 for reads. */
  public static double bytesPerRequest(Scenario scenario) {
    return perRequest(scenario, data -> bytesEach(data));
  }

  private static double perRequest(Scenario scenario, ToDoubleFunction<Data> ofWrite) {
    if (singleKind(scenario)) {
      return scenario.writes() ? ofWrite.applyAsDouble(scenario.data()) : 0;
    }
    Mix mix = scenario.mixed().get();
    return mix.calls().stream()
        .filter(call -> call.operation().writes())
        .mapToDouble(call -> mix.share(call) * ofWrite.applyAsDouble(call.data()))
        .sum();
  }

  static boolean singleKind(Scenario scenario) {
    return scenario.mixed().isEmpty() || scenario.partOfMix();
  }

  /** Returns the database growth from writing the keys of one request, in bytes. */
  static double bytesEach(Data data) {
    return recordBytes(data.keySizeBytes(), data.valueSizeBytes()) * data.keysPerWrite();
  }

  private static double recordBytes(long keyBytes, long value) {
    long key = keyBytes + PREFIX_BYTES + RECORD_BYTES;
    long pages = value > PAGE_BYTES / 2 ? PAGE_BYTES : 0;
    // a bbolt leaf has at least two records, which need two pages if each exceeds half of one
    long least = key + value > PAGE_BYTES / 2 ? PAGE_BYTES + RECORD_BYTES : 0;
    return Math.max((double) least, PAGE_OVERHEAD * (key + value + pages));
  }

  /** Returns the predictable database growth from a run's prefill and load, in bytes. */
  public static double bytes(Scenario scenario) {
    double expiring = expiringLeases(scenario) * 2 * bytesEach(scenario.data());
    return bytesBefore(scenario)
        + expiring
        + sum(scenario, kind -> kind.operation().writes() ? bytesEach(kind.data()) : 0);
  }

  /**
   * A lower bound on the history that one run of an open load writes, in bytes: its keys and values
   * alone. It is 0 for a closed load.
   */
  public static double leastBytesAtFixedRate(Scenario scenario) {
    if (!(scenario.load() instanceof OpenLoad)) {
      return 0;
    }
    // a warm-up can end early
    Scenario measured =
        scenario.with(
            scenario.load(), new Iterations(0, scenario.warmup().length()), scenario.measurement());
    return sum(
        measured,
        kind ->
            kind.operation().makesEvent()
                ? kind.data().keysPerWrite()
                    * (kind.data().keySizeBytes() + kind.data().meanValueBytes())
                : 0);
  }

  /** Returns the database growth from the prefill, in bytes. */
  static double bytesBefore(Scenario scenario) {
    return prefilled(scenario).mapToDouble(data -> data.keySpace() * bytesEach(data)).sum();
  }

  /** Returns the key sets that are prefilled before the load. */
  public static Stream<Data> prefilled(Scenario scenario) {
    return singleKind(scenario)
        ? Stream.of(scenario).filter(Scenario::needsPrefill).map(Scenario::data)
        : scenario.mixed().stream().flatMap(mix -> mix.prefilled().stream()).map(Call::data);
  }

  /** Returns the size in bytes of the tombstones needed to clean up after this many writes. */
  public static double deletionBytes(Scenario scenario, long writes) {
    Stream<Data> sets =
        singleKind(scenario)
            ? Stream.of(scenario.data())
            : scenario.mixed().stream().flatMap(mix -> mix.keySets().stream()).map(Call::data);
    return sets.mapToDouble(
            data ->
                tombstoneBytes(data)
                    * Math.min((double) writes * data.keysPerWrite(), (double) data.keySpace()))
        .sum();
  }

  /** Returns the maximum number of writes in a run; infinite if unpredictable. */
  static double maxWrites(Scenario scenario) {
    boolean known = !scenario.writes() || foreseen(scenario);
    return known ? count(scenario) : Double.POSITIVE_INFINITY;
  }

  /** Returns the number of prefilled keys. */
  static long before(Scenario scenario) {
    return prefilled(scenario).mapToLong(Data::keySpace).sum();
  }

  /** Returns the predictable number of writes in a run's prefill and load. */
  public static double count(Scenario scenario) {
    return before(scenario)
        + sum(scenario, kind -> kind.operation().writes() ? kind.data().keysPerWrite() : 0);
  }

  /** A sum over the predictable requests of a run. */
  private static double sum(Scenario scenario, ToDoubleFunction<Scenario> perRequest) {
    return sum(scenario, DoubleUnaryOperator.identity(), perRequest);
  }

  /**
   * Each kind of an open mix has its own phases.
   *
   * @param counted turns the expected number of one kind's requests into the number to sum over
   */
  static double sum(
      Scenario scenario, DoubleUnaryOperator counted, ToDoubleFunction<Scenario> perRequest) {
    List<Scenario> kinds = scenario.kinds();
    double sum = 0;
    for (int i = 0; i < kinds.size(); i++) {
      Mix mix = scenario.mix();
      double share =
          mix == null || singleKind(scenario) || scenario.load() instanceof OpenLoad
              ? 1
              : mix.share(mix.calls().get(i));
      sum +=
          counted.applyAsDouble(share * requests(kinds.get(i)))
              * perRequest.applyAsDouble(kinds.get(i));
    }
    return sum;
  }

  /** Returns the database growth from deleting one key, in bytes. */
  static double tombstoneBytes(Data data) {
    return recordBytes(data.keySizeBytes(), 0);
  }

  static double expiringLeases(Scenario scenario) {
    return scenario.operation().endsLeasesAtOnce()
        ? (double) scenario.data().keySpace() * scenario.measurement().count()
        : 0;
  }

  /** An upper bound on the keys that the predictable writes of a run leave for its cleanup. */
  public static double keysLeft(Scenario scenario) {
    boolean oneSet = singleKind(scenario) && !scenario.operation().hasLeases();
    return Math.min(
        count(scenario), oneSet ? (double) scenario.data().keySpace() : Double.POSITIVE_INFINITY);
  }

  /** Returns the predictable number of requests, including warm-up. */
  private static double requests(Scenario scenario) {
    double measured =
        scenario.phases().isEmpty()
            ? requests(scenario, scenario.measurement())
            : scenario.phases().stream().mapToDouble(ScenarioWrites::requests).sum();
    return requests(scenario, scenario.warmup()) + measured;
  }

  /** The requests that one run measures; empty if they depend on the cluster's speed. */
  public static OptionalDouble measuredRequests(Scenario scenario) {
    Iterations measured = scenario.measurement();
    if (measured.length() instanceof IterationLength.Requests requests) {
      return OptionalDouble.of((double) measured.count() * requests.count());
    }
    return scenario.load() instanceof OpenLoad
        ? OptionalDouble.of(requests(scenario) - requests(scenario, scenario.warmup()))
        : OptionalDouble.empty();
  }

  private static double requests(Scenario scenario, Iterations iterations) {
    if (iterations.length() instanceof IterationLength.Requests requests) {
      long unmeasured =
          requests.exact() ? 0 : WindowMargins.unmeasuredRequests(scenario.clients().orElse(0));
      return (double) iterations.count() * (requests.count() + unmeasured);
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

  /** Whether the number of requests is known in advance. */
  public static boolean foreseen(Scenario scenario) {
    return scenario.load() instanceof OpenLoad
        || (byRequests(scenario.warmup()) && byRequests(scenario.measurement()));
  }

  private static boolean byRequests(Iterations iterations) {
    return iterations.count() == 0 || iterations.length() instanceof IterationLength.Requests;
  }
}
