package org.etcdbench.core.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One row of a comparison: workload × load × target × cluster size, and how long it is measured.
 *
 * @param members cluster size, at least 1
 * @param driver what sends the requests
 * @param operation what is asked
 * @param consistency of a range; null for other operations, see {@link #readConsistency()}
 * @param target which members the connections are pinned to
 * @param load how many requests, over how many connections: closed or open
 * @param data keys and values
 * @param warmup iterations that do not count
 * @param measurement iterations that count, at least 1; of a load in phases it is the time of all
 *     phases, each of which is an iteration of the result
 * @param timeout deadline of every request
 * @param limit how many keys a list reads; null for other operations, see {@link #listed()}
 * @param mix what requests of several kinds are made of, also where this is one of the kinds; null
 *     if all are alike
 * @param keys names the keys that one kind of a mix uses; null for all others
 * @param ttl how long leases last unless they are renewed, in whole seconds; of an operation
 *     without leases, of those that end meanwhile; null where there are none, see {@link #leases()}
 * @param watching who is told of its writes; null if nobody is, see {@link #watchers()}
 * @param database the database that the members start with; null for an empty one, see {@link
 *     #stored()}
 * @param variant what distinguishes an imported test beyond the other keys, such as {@code 16 puts
 *     per transaction}; null for all others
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
    @Nullable String variant) {

  /** Fewer clients do not keep a leader busy. */
  private static final int SATURATING_CLIENTS = 32;

  /** How long a lease lasts unless one says so. */
  public static final Duration DEFAULT_TTL = Duration.ofSeconds(60);

  /** The same where that is waited for. */
  public static final Duration DEFAULT_SHORT_TTL = Duration.ofSeconds(5);

  /** Keys of a list unless one says how many: a page of the Kubernetes API server. */
  public static final int DEFAULT_LIMIT = 500;

  /** The largest cluster that makes sense to ask for. */
  public static final int MAX_MEMBERS = 9;

  /** Checks what the parts cannot check alone. */
  public Scenario {
    Objects.requireNonNull(driver, "driver is null");
    Objects.requireNonNull(operation, "operation is null");
    Objects.requireNonNull(target, "target is null");
    Objects.requireNonNull(load, "load is null");
    Objects.requireNonNull(data, "data is null");
    Objects.requireNonNull(warmup, "warmup is null");
    Objects.requireNonNull(measurement, "measurement is null");
    if (members < 1 || members > MAX_MEMBERS) {
      throw new IllegalArgumentException("members must be 1.." + MAX_MEMBERS + ", got: " + members);
    }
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
    ScenarioRules.checkLimit(operation, data, limit);
    ScenarioRules.checkLeases(operation, load, ttl);
    ScenarioRules.checkLengths(load, warmup, measurement);
    if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(Durations.LONGEST) > 0) {
      throw new IllegalArgumentException(
          "timeout must be > 0 and <= "
              + Durations.format(Durations.LONGEST)
              + ", got: "
              + Durations.format(timeout));
    }
    if (target.equals(Target.FOLLOWERS) && members == 1) {
      throw new IllegalArgumentException("target followers needs members >= 2, got: 1");
    }
  }

  /** Without a variant. */
  public Scenario(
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
      @Nullable Database database) {
    this(
        members,
        driver,
        operation,
        consistency,
        target,
        load,
        data,
        warmup,
        measurement,
        timeout,
        limit,
        mix,
        keys,
        ttl,
        watching,
        database,
        null);
  }

  /** On an empty database. */
  public Scenario(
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
      @Nullable Watching watching) {
    this(
        members,
        driver,
        operation,
        consistency,
        target,
        load,
        data,
        warmup,
        measurement,
        timeout,
        limit,
        mix,
        keys,
        ttl,
        watching,
        null);
  }

  /** Of an operation without a limit, or with the default one. */
  public Scenario(
      int members,
      DriverKind driver,
      Operation operation,
      @Nullable Consistency consistency,
      Target target,
      Load load,
      Data data,
      Iterations warmup,
      Iterations measurement,
      Duration timeout) {
    this(
        members,
        driver,
        operation,
        consistency,
        target,
        load,
        data,
        warmup,
        measurement,
        timeout,
        operation.hasLimit() ? DEFAULT_LIMIT : null);
  }

  /** How long the leases of an operation last unless one says so. */
  public static Duration defaultTtl(Operation operation) {
    return operation.waitsForLeases() ? DEFAULT_SHORT_TTL : DEFAULT_TTL;
  }

  /** Of requests that are all alike. */
  public Scenario(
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
      @Nullable Integer limit) {
    this(
        members,
        driver,
        operation,
        consistency,
        target,
        load,
        data,
        warmup,
        measurement,
        timeout,
        limit,
        null,
        null,
        operation.hasLeases() ? defaultTtl(operation) : null,
        null);
  }

  /** The same under another load, for another time; of a mix, what comes in all phases. */
  public Scenario with(Load other, Iterations otherWarmup, Iterations otherMeasurement) {
    return new Scenario(
        members,
        driver,
        operation,
        consistency,
        target,
        other,
        data,
        otherWarmup,
        otherMeasurement,
        timeout,
        limit,
        mix == null || (!phases().isEmpty() && other.equals(load)) ? mix : mix.ofAllPhases(),
        keys,
        ttl,
        watching,
        database,
        variant);
  }

  /** The same on another database; null for an empty one. */
  public Scenario on(@Nullable Database other) {
    return holding(data, mix, other);
  }

  /** The same on an empty database, with each set of keys cut to about this size. */
  public Scenario shrunkTo(long bytesPerSet) {
    int longestList = kinds().stream().mapToInt(kind -> kind.listed().orElse(1)).max().orElse(1);
    UnaryOperator<Data> cut = set -> set.cutTo(bytesPerSet, longestList);
    return holding(cut.apply(data), mix == null ? null : mix.withData(cut), null);
  }

  private Scenario holding(Data keysAndValues, @Nullable Mix calls, @Nullable Database stored) {
    return new Scenario(
        members,
        driver,
        operation,
        consistency,
        target,
        load,
        keysAndValues,
        warmup,
        measurement,
        timeout,
        limit,
        calls,
        keys,
        ttl,
        watching,
        stored,
        variant);
  }

  /** The database that the members start with; empty if it holds only the test's own keys. */
  public Optional<Database> stored() {
    return Optional.ofNullable(database);
  }

  /**
   * What a run measures in rows of their own beside that of the scenario: each kind of request, and
   * the events of watchers; empty if there is nothing.
   */
  public List<Scenario> parts() {
    return Parts.of(this);
  }

  /** The kinds of request of a mix, in its order; the one that it sends if all are alike. */
  public List<Scenario> kinds() {
    return operation == Operation.MIX ? Parts.kinds(this) : List.of(sent());
  }

  /** The operations that it has rows of. */
  public List<Operation> operations() {
    return Stream.concat(Stream.of(this), parts().stream())
        .map(Scenario::operation)
        .distinct()
        .toList();
  }

  /** Who is told of its writes; empty if a profile says nothing of it. */
  public Optional<Watching> watched() {
    return Optional.ofNullable(watching);
  }

  /** The Kubernetes API servers that it imitates; empty for other loads. */
  public Optional<ApiServers> apiServers() {
    return watched().map(Watching::apiServers);
  }

  /** How many are told of its writes. */
  public int watchers() {
    return watching == null ? 0 : watching.watchers();
  }

  /** What its requests are: where leases end by themselves, those that are sent meanwhile. */
  public Scenario sent() {
    return operation.endsLeasesAtOnce() ? Parts.writesMeanwhile(this) : this;
  }

  /** Whether it is one of the {@link #parts} of another one. */
  public boolean partOfAnother() {
    return partOfMix() || whileLeasesEnd();
  }

  /** Whether it is one kind of a mix. */
  public boolean partOfMix() {
    return mix != null && operation != Operation.MIX;
  }

  /** Whether its requests are sent while many leases end. */
  public boolean whileLeasesEnd() {
    return ttl != null && !operation.hasLeases();
  }

  /** What several kinds of request are made of; empty if all are alike. */
  public Optional<Mix> mixed() {
    return Optional.ofNullable(mix);
  }

  /** Whether any of its requests changes data. */
  public boolean writes() {
    return kinds().stream().anyMatch(kind -> kind.operation.writes());
  }

  /** The methods of etcd's KV service that it calls, as members name them in their metrics. */
  public Set<String> methods() {
    return kinds().stream().map(kind -> kind.operation.method()).collect(Collectors.toSet());
  }

  /**
   * Requests under way at a time, of a closed load; empty for an open one. Kinds of a mix share
   * them.
   */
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

  /** How long leases last unless they are renewed; empty where there are none. */
  public Optional<Duration> leases() {
    return Optional.ofNullable(ttl);
  }

  /**
   * Whether its clients do hardly anything but wait: for leases to end, or for a member to turn to
   * watchers that are behind.
   */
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

  /** After which a request has failed: its timeout, and the time of a lease that it waits for. */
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
    StringBuilder id = new StringBuilder();
    id.append('m').append(members).append('-').append(operation.label());
    readConsistency().ifPresent(c -> id.append('-').append(c.label()));
    id.append('-').append(target.label());
    id.append("-c").append(loadId());
    id.append("-k").append(data.keySizeBytes()).append("-v").append(data.valueSizes());
    id.append("-n").append(data.keySpace());
    if (keys != null) {
      id.append('-').append(keys);
    }
    mixed().ifPresent(of -> id.append("-x").append(Integer.toHexString(of.label().hashCode())));
    listed().ifPresent(keys -> id.append("-l").append(keys));
    leases().ifPresent(lasting -> id.append("-t").append(lasting.toSeconds()));
    watched().ifPresent(by -> id.append("-w").append(by.watchers()));
    watched().map(Watching::watcher).ifPresent(one -> id.append('-').append(one.label()));
    apiServers().ifPresent(servers -> id.append("-a").append(servers.count()));
    stored().ifPresent(state -> id.append('-').append(state.id()));
    if (variant != null) {
      id.append("-y").append(Integer.toHexString(variant.hashCode()));
    }
    id.append('-').append(driver.label());
    return id.toString();
  }

  private String loadId() {
    if (load instanceof OpenLoad open) {
      String rate = ScenarioKey.RATE.of(this).orElseThrow();
      String phases = phases().isEmpty() ? "" : "x" + phases().size();
      return open.conns() + "r" + rate + phases + (open.arrival() == Arrival.POISSON ? "p" : "");
    }
    return load.label().replace('/', 'x');
  }
}
