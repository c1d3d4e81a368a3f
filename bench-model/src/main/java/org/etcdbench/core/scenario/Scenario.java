package org.etcdbench.core.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.util.ParameterText;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * One row of a comparison: workload × load × target × cluster size, and how long it is measured.
 *
 * @param members the cluster size, at least 1
 * @param consistency the read consistency; null for other operations
 * @param target the members that the connections are pinned to
 * @param data the key and value settings
 * @param warmup iterations excluded from the results
 * @param measurement at least one measured iteration; for a phased load, the total time of the
 *     phases, each of which becomes an iteration in the result
 * @param timeout the deadline of every request
 * @param limit number of keys that a list reads; null for other operations, and for a list of
 *     existing keys without a limit
 * @param mix the mix that this scenario sends or is part of; otherwise null
 * @param keys the key set name of a mix call, or the name of a custom test; otherwise null
 * @param ttl the TTL, in whole seconds, of leases that are held or expire during the load; null
 *     without leases
 * @param watching the watchers of the scenario's writes; null for none
 * @param database the members' initial database; null if empty
 * @param variant an extra property that distinguishes a test, such as {@code 16 puts per
 *     transaction}, or the {@link #parameters} of a custom test; otherwise null
 * @param compaction the compactions that accompany the load; null for none
 */
public record Scenario(
    int members,
    DriverKind driver,
    Operation operation,
    @Nullable Consistency consistency,
    Target target,
    Load load,
    Data data,
    Iterations warmup,
    Iterations measurement,
    Duration timeout,
    @Nullable Integer limit,
    @Nullable Mix mix,
    @Nullable String keys,
    @Nullable Duration ttl,
    @Nullable Watching watching,
    @Nullable Database database,
    @Nullable String variant,
    @Nullable PeriodicCompaction compaction) {

  /** Fewer clients do not keep a leader busy. */
  private static final int SATURATING_CLIENTS = 32;

  /** The default number of keys in a list, which is the Kubernetes page size. */
  public static final int DEFAULT_LIMIT = 500;

  /** The largest cluster that etcd-bench starts, measures or predicts. */
  public static final int MAX_MEMBERS = 9;

  /** The largest cluster in an imported result. Larger numbers count Kubernetes nodes. */
  private static final int MAX_IMPORTED_MEMBERS = 99;

  public Scenario {
    Objects.requireNonNull(driver, "driver is null");
    Objects.requireNonNull(operation, "operation is null");
    Objects.requireNonNull(target, "target is null");
    Objects.requireNonNull(load, "load is null");
    Objects.requireNonNull(data, "data is null");
    Objects.requireNonNull(warmup, "warmup is null");
    Objects.requireNonNull(measurement, "measurement is null");
    Require.inRange("members", members, 1, MAX_IMPORTED_MEMBERS);
    if (operation.hasConsistency() != (consistency != null)) {
      throw new IllegalArgumentException(
          "consistency is required for reads and not allowed for other operations, got: "
              + operation.label()
              + " with "
              + (consistency == null ? "none" : consistency.label()));
    }
    if (measurement.count() < 1) {
      throw new IllegalArgumentException("measurement.iterations must be >= 1, got: 0");
    }
    if (operation == Operation.MIX && mix == null) {
      throw new IllegalArgumentException("a mix must list its calls");
    }
    ScenarioRules.checkKeys(operation, data);
    ScenarioRules.checkLimit(operation, data, limit);
    ScenarioRules.checkLeases(operation, load, ttl);
    ScenarioRules.checkLengths(load, warmup, measurement);
    Durations.requirePositive("timeout", timeout);
    if (target.equals(Target.FOLLOWERS) && members == 1) {
      throw new IllegalArgumentException("target followers needs members >= 2, got: 1");
    }
  }

  /** Returns a copy with another load and length. A new load drops phase-specific calls. */
  public Scenario with(Load other, Iterations otherWarmup, Iterations otherMeasurement) {
    return ScenarioBuilder.copyOf(this)
        .load(other)
        .warmup(otherWarmup)
        .measurement(otherMeasurement)
        .mix(mix == null || (!phases().isEmpty() && other.equals(load)) ? mix : mix.ofAllPhases())
        .build();
  }

  /** Returns a copy on an empty database, with each key set cut to about the given size. */
  public Scenario shrunkTo(long bytesPerSet) {
    int longestList = kinds().stream().mapToInt(kind -> kind.listed().orElse(1)).max().orElse(1);
    UnaryOperator<Data> cut = set -> set.cutTo(bytesPerSet, longestList);
    return ScenarioBuilder.copyOf(this)
        .data(cut.apply(data))
        .mix(mix == null ? null : mix.withData(cut))
        .database(null)
        .build();
  }

  /** The database that the members start with; empty if it holds only the test's own keys. */
  public Optional<Database> stored() {
    return Optional.ofNullable(database);
  }

  /** Returns the additional result rows, for mix calls and watch events; may be empty. */
  public List<Scenario> parts() {
    return Parts.of(this);
  }

  /** Returns one scenario per request type, in mix order. */
  public List<Scenario> kinds() {
    return operation == Operation.MIX ? Parts.kinds(this) : List.of(sent());
  }

  /** Returns the distinct operations of this scenario and its parts. */
  public List<Operation> operations() {
    return Stream.concat(Stream.of(this), parts().stream())
        .map(Scenario::operation)
        .distinct()
        .toList();
  }

  /** Returns the watch settings, if any. */
  public Optional<Watching> watched() {
    return Optional.ofNullable(watching);
  }

  /** Returns the simulated Kubernetes API servers, if any. */
  public Optional<ApiServers> apiServers() {
    return watched().map(Watching::apiServers);
  }

  /** Returns the settings of watchers on single keys, if the scenario has such watchers. */
  public Optional<KeyWatches> keyWatches() {
    return watched().map(Watching::keyWatches);
  }

  /** Returns the settings of an STM transaction; empty for other operations. */
  public Optional<Stm> stm() {
    return operation == Operation.STM
        ? Optional.of(Objects.requireNonNullElse(data.stm(), Stm.DEFAULT))
        : Optional.empty();
  }

  /** Returns the number of watchers. */
  public int watchers() {
    return watching == null ? 0 : watching.watchers();
  }

  /** Returns the mean number of watchers that receive a write; an estimate for random keys. */
  public double eventsPerWrite() {
    return keyWatches()
        .map(keys -> keys.eventsPerWrite(watchers(), data.keySpace(), data.keyOrder()))
        .orElse((double) watchers());
  }

  /** Returns the scenario to send: the background writes for an expiry test, else this one. */
  public Scenario sent() {
    return operation.endsLeasesAtOnce() ? Parts.backgroundWrites(this) : this;
  }

  /** Returns whether this is one of another scenario's {@link #parts}. */
  public boolean partOfAnother() {
    return partOfMix() || whileLeasesEnd();
  }

  /** Returns whether this scenario is a part of a mix. */
  public boolean partOfMix() {
    return mix != null && operation != Operation.MIX;
  }

  /** Returns whether this scenario is the background load of a mass lease expiry. */
  public boolean whileLeasesEnd() {
    return ttl != null && !operation.hasLeases();
  }

  /** Returns the mix that this scenario sends or is part of, if any. */
  public Optional<Mix> mixed() {
    return Optional.ofNullable(mix);
  }

  /** Returns whether any request changes data. */
  public boolean writes() {
    return kinds().stream()
        .anyMatch(kind -> kind.operation.writes() && kind.data.keysPerWrite() > 0);
  }

  /** Returns whether requests wait for a quorum, as writes and linearizable reads do. */
  public boolean needsQuorum() {
    return writes()
        || consistency == Consistency.LINEARIZABLE
        || stm().filter(stm -> stm.isolation().readsOneRevision()).isPresent();
  }

  /**
   * What precedes the keys of a mix call, after the run's prefix. Keys that are created and deleted
   * get their own directory, so that they can be cleared separately.
   */
  public String keyDirectory() {
    if (mix == null || !partOfMix()) {
      return "";
    }
    if (keys != null) {
      return keys + "/";
    }
    return mix.calls().stream()
            .anyMatch(call -> call.keys() == null && call.operation().usesUpKeys())
        ? "turnover/"
        : "";
  }

  /** Returns whether the keys must be written before the load. */
  public boolean needsPrefill() {
    return operation.needsKeys() && generatesKeys() && data.txnPuts() == null;
  }

  /** Returns false for a read of existing keys, unless a set of keys is prefilled for it. */
  public boolean generatesKeys() {
    return data.existing() == null || keys != null;
  }

  /** Returns whether each request is the only operation of a transaction without a comparison. */
  public boolean inTxn() {
    return mix != null && mix.inTxn() != null;
  }

  /** Returns whether the test calls a library user's code, whose requests are unknown. */
  public boolean custom() {
    return operation == Operation.CALL;
  }

  /** Returns whether any request changes data, or is custom code, which may do so. */
  public boolean mayWrite() {
    return custom() || writes();
  }

  /** Returns the name of a custom test, or else that of the operation. */
  public String name() {
    return custom() && keys != null ? keys : operation.label();
  }

  /** Returns the parameters of a custom test, in the order of their declaration. */
  public Map<String, String> parameters() {
    return custom() && variant != null ? ParameterText.parse(variant) : Map.of();
  }

  /** Returns the gRPC methods called, as they appear in etcd's metrics. */
  public Set<String> methods() {
    return kinds().stream()
        .map(kind -> (inTxn() ? Operation.TXN : kind.operation).method())
        .collect(Collectors.toSet());
  }

  /** Returns the client count, which all calls of a mix share; empty for an open load. */
  public OptionalInt clients() {
    return load instanceof ClosedLoad closed
        ? OptionalInt.of(closed.clients())
        : OptionalInt.empty();
  }

  /** The phases of an open load that has them; empty for other loads. */
  public List<Phase> phases() {
    return load instanceof OpenLoad open && open.rate() instanceof Rate.Phases phases
        ? phases.phases()
        : List.of();
  }

  /** How many keys a list reads; empty for other operations. */
  public Optional<Integer> listed() {
    return Optional.ofNullable(limit);
  }

  /** Returns the lease TTL; empty if the scenario has no leases. */
  public Optional<Duration> leases() {
    return Optional.ofNullable(ttl);
  }

  /** Returns whether clients mostly wait, for leases to expire or for watches to be synced. */
  public boolean mostlyWaits() {
    return (operation.takesTurns() && operation.waitsForLeases()) || operation.catchesUp();
  }

  /**
   * Whether this is a throughput test: a closed load with enough clients to keep members busy. The
   * latency of such a test is mostly queueing.
   */
  public boolean saturates() {
    return clients().orElse(0) >= SATURATING_CLIENTS && !mostlyWaits();
  }

  /** Returns the request timeout, plus the TTL if the request waits for a lease to expire. */
  public Duration deadline() {
    return ttl != null && operation.waitsForLeases() ? timeout.plus(ttl) : timeout;
  }

  /** The consistency of a range; empty for other operations. */
  public Optional<Consistency> readConsistency() {
    return Optional.ofNullable(consistency);
  }

  /**
   * A short name that is unique among the scenarios of a profile that differ in what {@link
   * ScenarioKey} lists, made of {@code [A-Za-z0-9_.:-]} only: {@code
   * m3-put-leader-c1x1-k8-v256-n10000-lean}.
   */
  public String id() {
    return Identifiers.of(this);
  }
}
