package org.etcdbench.core.run.guard;

import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.util.Units;

/**
 * Upper bounds on what one run of a test writes to an existing cluster: its prefill, load, leases
 * and cleanup. They cover only requests whose number is {@linkplain ScenarioWrites#foreseen known}.
 */
public record WriteBound(Plan plan, Scenario test, Restarts restarts) {
  /** Raft entries for logins, alarm lists, the permission check and the run's lease. */
  private static final int ENTRIES_PER_START = 100;

  /** A lease is granted and revoked, and may expire just before its revocation. */
  private static final int ENTRIES_PER_LEASE = 3;

  /** A lease's record and its bbolt element, in a half-filled page. */
  private static final int LEASE_BYTES = 128;

  /** Raft entries for an API server's initial keys, lease grants and expiries, and a compaction. */
  private static final int API_SERVER_START = 10;

  /** The largest record that an API server writes for itself. */
  private static final int API_SERVER_RECORD_BYTES = 1024;

  /** The most key bytes that the cleanup deletes at once. */
  private static final int BYTES_PER_DELETION = 1 << 20;

  /** Where keys are sparse, a deletion covers at least this share of the keys that it may. */
  private static final double LEAST_DELETED_SHARE = 0.01;

  /** Poisson arrivals exceed their mean by this many standard deviations once in 3 million. */
  private static final double CHANCE_SIGMAS = 5;

  /** For the copies of branch, freelist and metadata pages that commits make. */
  private static final int COPIED_BYTES = 1 << 20;

  /**
   * A commit copies the last leaf, which has up to four records however large they are. The earlier
   * copies are too short to be used again.
   */
  private static final int COPIED_RECORDS = 16;

  /**
   * How often a run starts its load again.
   *
   * @param connects with new connections and leases
   * @param prefills after writing the keys that the load has changed again
   * @param overrun how long a timed load may continue until it is told to stop
   */
  public record Restarts(long connects, long prefills, Duration overrun) {
    public static final Restarts NONE = new Restarts(0, 0, Duration.ZERO);
  }

  /** Whether the number of key changes is known in advance. */
  public boolean limitsGrowth() {
    return !test.custom() && (!test.writes() || ScenarioWrites.foreseen(test));
  }

  /** Whether the number of raft entries is too. A commit that fails is also an entry. */
  public boolean limitsEntries() {
    boolean stmRetries =
        test.stm().filter(Stm::mayConflict).isPresent() && test.clients().orElse(2) > 1;
    return limitsGrowth() && !stmRetries && !(comparesRevisions() && test.clients().orElse(1) > 1);
  }

  /** Whether overlapping writes to one key are retried, which {@link #raftEntries} leaves out. */
  public boolean retriesConflicts() {
    return comparesRevisions() && test.load() instanceof OpenLoad;
  }

  /**
   * Whether an unknown number of requests can fail and have their lease replaced, which {@link
   * #raftEntries} leaves out.
   */
  public boolean replacesLeases() {
    return holdsLeases(test) && !ScenarioWrites.foreseen(test);
  }

  private boolean comparesRevisions() {
    return test.apiServers().isPresent()
        && test.operations().stream()
            .anyMatch(operation -> operation == Operation.TXN || operation == Operation.REMOVE);
  }

  /** The growth of the raft index, apart from the compactions and logins that follow the clock. */
  public double raftEntries() {
    double load = overRequests(WriteBound::entriesEach);
    // a slow load lasts longer than expected, but each of its compactions needs a new revision
    double compactions = test.compaction() != null && test.load() instanceof ClosedLoad ? load : 0;
    return (1 + restarts.connects()) * ENTRIES_PER_START
        + overPrefill(data -> 1)
        + load
        + compactions
        + ScenarioWrites.expiringLeases(test) * test.operation().raftEntries()
        + sessions() * ENTRIES_PER_LEASE
        + apiServerEntries()
        + deletions();
  }

  /** The growth of each member's database, in bytes, apart from {@link #copiedBytes}. */
  public double growthBytes() {
    return overPrefill(data -> ScenarioWrites.bytesEach(data) + ScenarioWrites.tombstoneBytes(data))
        + overRequests(WriteBound::bytesEach)
        + ScenarioWrites.expiringLeases(test)
            * (LEASE_BYTES + 2 * ScenarioWrites.tombstoneBytes(test.data()))
        + sessions() * LEASE_BYTES
        + apiServerEntries() * API_SERVER_RECORD_BYTES;
  }

  /** The space for the pages that commits copy, in bytes. Later runs use it again. */
  public double copiedBytes() {
    double largest =
        test.kinds().stream()
            .filter(kind -> kind.writes() || kind.needsPrefill())
            .map(Scenario::data)
            .mapToDouble(data -> data.keySizeBytes() + data.valueSizeBytes())
            .max()
            .orElse(0);
    return COPIED_BYTES + COPIED_RECORDS * largest;
  }

  /** The requests of the load. */
  public double requests() {
    return overRequests(kind -> 1);
  }

  /** The most that a random count with this mean reaches. */
  public static double withChance(double mean) {
    return mean == 0 ? 0 : mean + CHANCE_SIGMAS * (Math.sqrt(mean) + 1);
  }

  private double overRequests(ToDoubleFunction<Scenario> each) {
    if (!(test.load() instanceof OpenLoad open)) {
      return ScenarioWrites.sum(
          test, mean -> ScenarioWrites.singleKind(test) ? mean : withChance(mean), each);
    }
    // the writes beside a mass expiry continue until it is over
    double moreSeconds =
        test.operation().endsLeasesAtOnce()
            ? test.measurement().count() * seconds(plan.iterationLimit())
            : seconds(restarts.overrun());
    // each iteration starts with a request, however short it is
    double more = iterations() + restarts.connects() + open.peakPerSec() * moreSeconds;
    return ScenarioWrites.sum(test, mean -> withChance(mean + more), each);
  }

  private int iterations() {
    return test.warmup().count() + test.measurement().count();
  }

  /** A request may need a new lease, because all others are in use or a failure ended one. */
  private static double entriesEach(Scenario kind) {
    Operation operation = kind.operation();
    return kind.stm().map(Stm::raftEntries).orElse(operation.raftEntries())
        + (holdsLeases(kind) ? ENTRIES_PER_LEASE : 0)
        // far fewer than one new lease for each key
        + (operation.sharesLease() ? 1 : 0);
  }

  private static double bytesEach(Scenario kind) {
    Operation operation = kind.operation();
    Data data = kind.data();
    double lease = holdsLeases(kind) ? LEASE_BYTES : 0;
    if (operation.hasLeases()) {
      // a lock's key has no value, and each raft entry writes or deletes at most one
      return lease
          + (operation.takesTurns() ? operation.raftEntries() : 0)
              * ScenarioWrites.tombstoneBytes(data);
    }
    return operation.writes()
        ? lease
            + ScenarioWrites.bytesEach(data)
            + data.keysPerWrite() * ScenarioWrites.tombstoneBytes(data)
        : 0;
  }

  /** Whether the clients or connections of a test hold leases. */
  public static boolean holdsLeases(Scenario test) {
    return test.operation().hasLeases() || test.stm().filter(Stm::locks).isPresent();
  }

  /** The leases that clients and connections take whatever the number of requests. */
  private double sessions() {
    // the load connects again after a leader change
    long connects = 1 + restarts.connects() + (plan.stopRules().leaderChange() ? 0 : iterations());
    return holdsLeases(test) ? connects * (test.load().conns() + test.clients().orElse(0)) : 0;
  }

  private double apiServerEntries() {
    double seconds = longestSeconds(test.warmup()) + longestSeconds(test.measurement());
    return test.apiServers().map(ApiServers::count).orElse(0)
        * ((1 + restarts.connects()) * API_SERVER_START
            + ApiServers.RAFT_ENTRIES_PER_SEC * seconds);
  }

  private double longestSeconds(Iterations all) {
    Duration each =
        test.load() instanceof OpenLoad && all.length() instanceof IterationLength.Time time
            ? time.duration().plus(test.deadline())
            : plan.iterationLimit();
    return all.length() instanceof IterationLength.Steady steady
        ? seconds(steady.limit().plus(each))
        : all.count() * seconds(each);
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / Units.MS_PER_S;
  }

  private double overPrefill(ToDoubleFunction<Data> each) {
    ToDoubleFunction<Data> ofSet = data -> data.keySpace() * each.applyAsDouble(data);
    return ScenarioWrites.prefilled(test).mapToDouble(ofSet).sum()
        + restarts.prefills() * changedSets(test).mapToDouble(ofSet).sum();
  }

  /** The key sets that are prefilled again whenever the load is repeated on one cluster. */
  public static Stream<Data> changedSets(Scenario test) {
    if (ScenarioWrites.singleKind(test)) {
      return test.operation().catchesUp() ? Stream.of(test.data()) : Stream.empty();
    }
    Mix mix = test.mixed().orElseThrow();
    return mix.prefilled().stream()
        .filter(set -> mix.calls().stream().anyMatch(call -> changes(call, set)))
        .map(Call::data);
  }

  private static boolean changes(Call call, Call set) {
    Operation operation = call.operation();
    return call.namedKeys().equals(set.namedKeys())
        && (operation.usesUpKeys()
            || (operation.writes() && !shape(call.data()).equals(shape(set.data()))));
  }

  private static List<Object> shape(Data data) {
    return List.of(data.keySpace(), data.keySizeBytes(), data.valueSizes());
  }

  private double deletions() {
    double written =
        overPrefill(data -> 1)
            + overRequests(kind -> kind.writes() ? kind.data().keysPerWrite() : 0);
    boolean oneSet = ScenarioWrites.singleKind(test) && restarts.prefills() == 0;
    double keys = oneSet ? Math.min(written, (double) test.data().keySpace()) : written;
    double keyBytes =
        test.kinds().stream().mapToDouble(kind -> kind.data().keySizeBytes()).max().orElseThrow()
            + ScenarioWrites.PREFIX_BYTES;
    double atOnce = Math.min(ScenarioWrites.KEYS_PER_DELETION, BYTES_PER_DELETION / keyBytes);
    return keys <= atOnce ? 1 : keys / Math.max(1, atOnce * LEAST_DELETED_SHARE);
  }
}
