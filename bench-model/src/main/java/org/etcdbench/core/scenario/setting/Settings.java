package org.etcdbench.core.scenario.setting;

import static org.etcdbench.core.scenario.PeriodicCompaction.SHORTEST_INTERVAL;
import static org.etcdbench.core.scenario.setting.RunKind.CAPACITY;
import static org.etcdbench.core.scenario.setting.RunKind.CUSTOM_CODE;
import static org.etcdbench.core.scenario.setting.RunKind.EVENTS;
import static org.etcdbench.core.scenario.setting.RunKind.EXISTING_CLUSTER;
import static org.etcdbench.core.scenario.setting.RunKind.HOSTS;
import static org.etcdbench.core.scenario.setting.RunKind.MANAGED_MEMBERS;
import static org.etcdbench.core.scenario.setting.RunKind.OBSERVATION;
import static org.etcdbench.core.scenario.setting.RunKind.TIME_LIMIT;
import static org.etcdbench.core.scenario.setting.ValueTypes.DURATION;
import static org.etcdbench.core.scenario.setting.ValueTypes.FLAG;
import static org.etcdbench.core.scenario.setting.ValueTypes.PHASE_NAME;
import static org.etcdbench.core.scenario.setting.ValueTypes.TEXT;
import static org.etcdbench.core.scenario.setting.ValueTypes.atLeast;
import static org.etcdbench.core.scenario.setting.ValueTypes.count;
import static org.etcdbench.core.scenario.setting.ValueTypes.oneOf;
import static org.etcdbench.core.scenario.setting.ValueTypes.orNone;

import com.google.common.collect.Range;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ByteSizes;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Identifiers;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.KeyWatches;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.MemberDelays;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.scenario.setting.ValueType.Syntax;
import org.etcdbench.core.util.Require;

/**
 * Declares every key of a profile once, together with {@link NestedSettings}. The allowed keys,
 * defaults, exclusions, lists of values, variants, fingerprints, the columns of a dry run, {@code
 * compare --by}, the warnings about unused settings, the schema for editors and the manual's list
 * of keys follow from this table.
 *
 * <p>The order matters. In a product of lists, a later setting varies faster, so that the cluster
 * sizes of one test are adjacent. Variants and fingerprints list their parts in this order too.
 */
public final class Settings {
  /** The largest number of runs of a test. */
  public static final int MAX_RUNS = 1000;

  private static final List<Setting<?>> DECLARED = new ArrayList<>();

  /** Exceeds the node count of any Kubernetes cluster. */
  private static final int MAX_NODES = 1_000_000;

  /** Large enough for any history and size of values. */
  private static final long LARGE_BYTES = 1L << 40;

  /** The form of a name that results can be saved under. */
  public static final Pattern PROFILE_NAME = Pattern.compile("[A-Za-z0-9_-]+");

  private static final ValueParser<String> MIX_NAMES =
      Values.text(
          Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.,+ -]{0,199}"),
          "letters, digits, spaces and any of - _ . , +");
  private static final ValueParser<String> LEADER_NAMES =
      Values.text(Pattern.compile("(?i)any|m[1-9]"), "a member such as m1, or any");
  private static final ValueType<DriverKind> DRIVERS =
      oneOf(DriverKind.ours(), DriverKind::label).parsedBy((name, text) -> DriverKind.parse(text));
  private static final ValueType<Optional<Integer>> SERVER_COUNT =
      new ValueType<Integer>(
              Syntax.CUSTOM,
              Range.closed(1L, (long) ApiServers.MAX_COUNT),
              List.of(),
              Values::serverCount,
              String::valueOf)
          .or(PerMemberServers.VALUE);
  private static final ValueType<Duration> DELAY =
      DURATION.parsedBy(Values.named(PeerDelay::parseTime)).formattedBy(PeerDelay::formatTime);
  private static final ValueType<MemberDelays.Entry> MEMBER_DELAY =
      TEXT.parsedBy(Values.named(MemberDelays.Entry::parse));

  private static final String STM_TESTS = "stm";
  private static final String MIXES = "mixes";
  private static final String OPEN_LOADS = "an open load (a test with rate or phases)";
  private static final String WATCHED_TESTS = "tests with watchers";

  public static final Setting<Operation> OPERATION =
      value("operation", oneOf(Operation.alone(), Operation::label))
          .describedAs(
              "Operation to measure. Key-value operations: `put`, `range`, `txn`, `list`, `keys`, `count`, `delete`, `create`, `remove`, `conflict`, `list-all`, `history`, `stm`. Watches: `watch`, `catch-up`. Leases and locks: `grant`, `keep-alive`, `lock`, `election`, `takeover`, `expiry`. Cannot be combined with `mix`. Example: `operation: [put, range]`.")
          .ifAbsent("none (required unless `mix` is set)")
          .excludes("mix")
          .displaces("in-txn", "api-servers", "housekeeping")
          .inColumn(ScenarioKey.OPERATION)
          .usedIf(ScenarioValues::sends)
          .explainedBy("a capacity search needs a target for it");

  public static final Setting<Consistency> CONSISTENCY =
      value("consistency", ValueTypes.READ_CONSISTENCY)
          .describedAs("Consistency of reads: {keywords}. Applies only to reads.")
          .byDefault("linearizable")
          .inColumn(ScenarioKey.CONSISTENCY)
          .value(Scenario::readConsistency)
          .onlyFor("reads, and a mix uses only the first value");

  public static final Setting<Integer> LIMIT =
      value("limit", ValueTypes.LIST_LIMIT)
          .describedAs(
              "Maximum number of keys in one response, at least 1. Applies only to `list`, `list-all` and `keys`. A response must fit in 128 MiB. Example: `limit: [100, 500]`.")
          .byDefault(Scenario.DEFAULT_LIMIT)
          .orByDefault("no limit for `list` and `keys` with `existing-keys`")
          .inColumn(ScenarioKey.LIMIT)
          .value(Scenario::listed)
          .onlyFor("list, list-all and keys, and a mix uses only the first value");

  public static final Setting<Target> TARGET =
      value(
              "target",
              Syntax.CUSTOM
                  .parsedBy((name, text) -> Values.target(text))
                  .formattedBy(Target::label))
          .describedAs(
              "Members to connect to: `leader`, `followers` (requires at least 2 members), `all`, or a member name. Managed members are named `m1`, `m2` and so on. With `--endpoints`, use the member names of that cluster. A learner receives load only if you specify its name. Example: `target: [leader, m2]`.")
          .byDefault("leader")
          // Writes and leases are the leader's work; reads can be served by any member.
          .orByDefault("all", Operation::hasConsistency, "for read operations outside a mix")
          .inColumn(ScenarioKey.TARGET)
          .value(test -> ScenarioValues.builtIn(test).map(Scenario::target))
          .onlyFor("built-in operations");

  public static final Setting<Load> LOAD =
      value("load", Syntax.CUSTOM.parsedBy(Values::load))
          .describedAs(
              "Closed load in the form `conns/clients`: the number of gRPC connections and the number of concurrent requests, each 1..100000. Cannot be combined with `conns`, `clients`, `rate` or `phases` in the same map. The choice made in a scenario overrides the one at the top level. Example: `load: [\"1/1\", \"100/1000\"]`.")
          .ifAbsent("`1/1`")
          .excludes("conns", "clients", "rate", "phases")
          .displaces("arrival", "max-in-flight", "rewatch", "housekeeping")
          .inColumn(ScenarioKey.CLIENTS)
          .value(test -> Optional.of(test.load()))
          .partlyIgnoredBy("the client count in load", CAPACITY);

  public static final Setting<Integer> CONNS =
      value("conns", count(1, Load.MAX_CONNS))
          .describedAs(
              "Number of gRPC connections, {range}. Accepts a list. If `clients` is also a list, every combination is measured. Example: `conns: [1, 100]`.")
          .byDefault(1)
          .excludes("load")
          .inColumn(ScenarioKey.CONNS)
          .usedIf(ScenarioValues::connects)
          .onlyFor("built-in operations, and a capacity search uses only the highest value");

  public static final Setting<Integer> CLIENTS =
      value("clients", count(1, ClosedLoad.MAX))
          .describedAs(
              "Number of clients in a closed load, {range}. Each client has one request in flight at a time. Cannot be combined with `rate` or `phases`. Example: `clients: [100, 1000]`.")
          .byDefault(1)
          .excludes("load", "rate", "phases")
          .displaces("arrival", "max-in-flight", "rewatch", "housekeeping")
          .inColumn(ScenarioKey.CLIENTS)
          .value(test -> test.clients().stream().boxed().findFirst())
          .ignoredBy(CAPACITY);

  public static final Setting<Double> RATE =
      value("rate", ValueTypes.REQUEST_RATE)
          .describedAs(
              "Requests per second, greater than 0 and at most 10000000. Makes the load open: requests are sent on schedule, regardless of how fast the cluster responds. Cannot be combined with `clients`, `phases` or `measurement.requests`. Example: `rate: [1000, 2000]`.")
          .ifAbsent("none (the load is closed)")
          .excludes("load", "clients", "phases")
          .displaces("rewatch", "housekeeping")
          .inColumn(ScenarioKey.RATE)
          .usedIf(ScenarioValues::sendsAt)
          .ignoredBy(CAPACITY);

  public static final Setting<Arrival> ARRIVAL =
      value("arrival", oneOf(Arrival.class, Arrival::label))
          .describedAs(
              "Spacing of requests in an open load. `constant` spaces them evenly, which varies least between runs. `poisson` sends them at random times, as many independent users would.")
          .byDefault("constant")
          .inColumn(ScenarioKey.ARRIVAL)
          .value(test -> ScenarioValues.openLoad(test).map(OpenLoad::arrival))
          .onlyFor(OPEN_LOADS)
          .ignoredBy(CAPACITY);

  public static final Setting<Boolean> IDLE_CONNS =
      value("idle-conns", FLAG)
          .describedAs(
              "If `true`, `conns` may exceed `clients`, which leaves some connections idle.")
          .byDefault(false);

  static {
    declare(NestedSettings.EXISTING_KEYS);
  }

  public static final Setting<Integer> KEY_SIZE =
      value("key-size", ValueTypes.KEY_BYTES)
          .describedAs(
              "Size of each key in bytes, 1..32768. On an existing cluster, the run's prefix adds about 45 bytes.")
          .byDefault(8)
          .inColumn(ScenarioKey.KEY_SIZE)
          .value(test -> ScenarioValues.generatedKeys(test).map(Data::keySizeBytes))
          .onlyFor("generated keys, and a call of a mix can set its own");

  public static final Setting<ValueSize> VALUE_SIZE =
      value("value-size", ValueTypes.VALUE_BYTES)
          .describedAs(
              "Size of each value, 0..1500000 bytes, or a range of sizes such as `1KiB..64KiB`. Sizes in a range are distributed logarithmically: there are as many values from 1 to 2 KiB as from 32 to 64 KiB. Example: `value-size: [256, 4KiB]`.")
          .byDefault(256)
          .inColumn(ScenarioKey.VALUE_SIZE)
          .value(test -> ScenarioValues.generatedValues(test).map(ValueSize::of))
          .onlyFor("generated values, and a call of a mix can set its own");

  public static final Setting<KeySpace> KEY_SPACE =
      value("key-space", Syntax.SIZE.parsedBy(KeySpace::parse))
          .describedAs(
              "Number of distinct keys, at least 1. A size such as `500MB` or `2GiB` selects the number of keys that, with their values, add up to that size. A `key-size` of n bytes allows at most 62ⁿ keys. For `lock`, `election`, `expiry` and `catch-up`, this is the number of locks, elections, leases and events, respectively. Example: `key-space: 1_000_000`.")
          .byDefault(10_000)
          // All clients contend for a single lock.
          .orByDefault(1, Operation::takesTurns, "for `lock` and `election`")
          .inColumn(ScenarioKey.KEY_SPACE)
          .usedIf(ScenarioValues::spans)
          .onlyFor("generated keys, and a call of a mix can set its own");

  public static final Setting<Integer> TXN_PUTS =
      value("txn-puts", atLeast(1).parsedBy(Values::count))
          .describedAs(
              "Makes each `txn` write this many consecutive keys without a comparison, from 1 to `key-space`. Members accept at most 128 by default. Cannot be combined with `mix` or `watchers`. Example: `txn-puts: 16`.")
          .inVariant(test -> Optional.ofNullable(test.data().txnPuts()))
          .withPhrase(test -> Optional.ofNullable(test.data().txnPuts()).map(Identifiers::txnPuts))
          .onlyFor("txn");

  public static final Setting<Integer> STM_KEYS =
      value("stm-keys", count(0, Stm.MAX_KEYS))
          .describedAs(
              "Number of distinct keys that an `stm` transaction reads, {range} and at most `key-space`. Members accept at most 128 comparisons in a commit by default. `stm` requires the `lean` driver. Example: `stm-keys: 4`.")
          .byDefault(Stm.DEFAULT.keys())
          .inVariant(test -> ScenarioValues.stm(test).map(Stm::keys))
          .withPhrase(test -> ScenarioValues.stm(test).map(Identifiers::of))
          .onlyFor(STM_TESTS);

  public static final Setting<Integer> STM_WRITES =
      value("stm-writes", count(0, Stm.MAX_KEYS))
          .describedAs("How many of these keys the transaction writes. Example: `stm-writes: 0`.")
          .ifAbsent("all of `stm-keys`")
          .inVariant(test -> ScenarioValues.stm(test).map(Stm::writes))
          .refining(STM_KEYS)
          .onlyFor(STM_TESTS);

  public static final Setting<Stm.Isolation> STM_ISOLATION =
      value("stm-isolation", oneOf(Stm.Isolation.class, Stm.Isolation::label))
          .describedAs("Isolation level of `stm`: {keywords}.")
          .byDefault(Stm.DEFAULT.isolation().label())
          .inVariant(test -> ScenarioValues.stm(test).map(Stm::isolation))
          .onlyFor(STM_TESTS);

  public static final Setting<Stm.Locker> STM_LOCKER =
      value("stm-locker", oneOf(Stm.Locker.class, Stm.Locker::label))
          .describedAs(
              "How each `stm` transaction takes one lock that all clients share. `none` takes no lock, `client` sends the requests of the Go client's mutex, and `rpc` uses the members' Lock service.")
          .byDefault(Stm.DEFAULT.locker().label())
          .inVariant(test -> ScenarioValues.stm(test).map(Stm::locker))
          .onlyFor(STM_TESTS);

  public static final Setting<Integer> NODES =
      value("nodes", count(1, MAX_NODES))
          .describedAs(
              "Number of Kubernetes nodes, {range}. Multiplies the rates and key spaces of mix calls that are specified per node, such as `0.1/node`. Example: `nodes: [100, 1000]`.")
          .byDefault(1)
          .inColumn(ScenarioKey.MIX)
          .usedIf((test, nodes) -> test.mixed().map(Mix::name).isPresent())
          .onlyFor(MIXES);

  public static final Setting<String> MIX_NAME =
      value("mix-name", Syntax.CUSTOM.parsedBy(MIX_NAMES))
          .describedAs(
              "Name of the mix in results. May contain letters, digits, spaces, `_`, `-`, `+`, `.` and `,`. Example: `mix-name: shop`.")
          .ifAbsent("the calls and their shares")
          .usedIf((test, name) -> test.mixed().map(Mix::name).isPresent())
          .onlyFor(MIXES);

  public static final Setting<Boolean> IN_TXN =
      value("in-txn", FLAG)
          .describedAs(
              "Sends each request of a mix as the only operation of a transaction without a comparison, as `benchmark txn-mixed` does. The calls must be `put`, or `list` with `existing-keys`. Cannot be combined with `watchers`.")
          .byDefault(false)
          .value(test -> Optional.of(test.inTxn()))
          .onlyFor(MIXES);

  public static final Setting<Duration> TTL =
      value("ttl", DURATION.checkedBy(ttl -> new ScenarioBuilder().ttl(ttl).build()))
          .describedAs(
              "Time to live of leases, as a duration in whole seconds. Must be at least 1.5 times the election timeout. Applies only to `grant`, `keep-alive`, `lock`, `election`, `takeover` and `expiry`.")
          .byDefault("60s")
          .orByDefault("5s", Operation::waitsForLeases, "for `takeover` and `expiry`")
          .inColumn(ScenarioKey.TTL)
          .value(Scenario::leases)
          .onlyFor("grant, keep-alive, lock, election, takeover and expiry");

  public static final Setting<Integer> WATCHERS =
      value("watchers", count(0, Watching.MAX_WATCHERS))
          .describedAs(
              "Number of clients that watch the keys of the load, {range}. Applies only to loads that write values, and requires a `value-size` of at least 24 bytes. Example: `watchers: [0, 100]`.")
          .orByDefault(10, Operation.WATCH::equals, "for the `watch` operation")
          .inColumn(ScenarioKey.WATCHERS)
          .value(test -> Optional.of(test.watchers()))
          .onlyFor("tests that write values, and not to a run with events")
          .ignoredBy(CUSTOM_CODE);

  public static final Setting<Integer> WATCH_KEYS =
      value("watch-keys", atLeast(1))
          .describedAs(
              "Makes each watcher watch one key. This many keys are drawn from `key-space` in the `key-order`, and both the watchers and the writes go through them in turn. Requires `watchers` and the `lean` driver. Cannot be combined with `mix` or `phases`. Example: `watch-keys: 100`.")
          .inVariant(test -> test.keyWatches().map(KeyWatches::keys))
          .withPhrase(test -> test.keyWatches().map(Identifiers::of))
          .onlyFor(WATCHED_TESTS);

  public static final Setting<Integer> WATCH_STREAMS =
      value("watch-streams", count(1, Watching.MAX_WATCHERS))
          .describedAs(
              "Number of streams that carry these watchers, at most `watchers`. Requires `watch-keys`. Example: `watch-streams: 10`.")
          .byDefault(1)
          .inVariant(test -> test.keyWatches().map(KeyWatches::streams))
          .refining(WATCH_KEYS)
          .onlyFor("tests with watch-keys");

  public static final Setting<Optional<Duration>> COMPACT_INTERVAL =
      value("compact-interval", orNone(DURATION.checkedBy(v -> new PeriodicCompaction(v, 0))))
          .describedAs(
              "Compacts the history of all keys during the load, with this pause of at least `10ms` before each compaction, or `none`. An existing cluster needs `--allow-compact`. Cannot be combined with `api-servers`, `history`, `catch-up` or the `disturb` command. Example: `compact-interval: [none, 10s]`.")
          .inVariant(
              test ->
                  Optional.of(ScenarioValues.compaction(test).map(PeriodicCompaction::interval)))
          .withPhrase(test -> ScenarioValues.compaction(test).map(Identifiers::of))
          .ignoredBy(CUSTOM_CODE);

  public static final Setting<Long> COMPACT_KEEP =
      value(
              "compact-keep",
              atLeast(0)
                  .parsedBy(Values::whole)
                  .checkedBy(v -> new PeriodicCompaction(SHORTEST_INTERVAL, v)))
          .describedAs(
              "Number of revisions that each compaction keeps. Requires `compact-interval`. Example: `compact-keep: 100`.")
          .byDefault(1000) // as in etcd's benchmark
          .inVariant(test -> ScenarioValues.compaction(test).map(PeriodicCompaction::keptRevisions))
          .refining(COMPACT_INTERVAL)
          .onlyFor("tests with compact-interval");

  public static final Setting<Integer> DB_VALUE_SIZE =
      value("db-value-size", database(Values::bytes, v -> new Database(LARGE_BYTES, 1, 0, v)))
          .describedAs(
              "With `db-size`: size of each stored value. Smaller values mean more keys, a larger index and slower compaction.")
          .byDefault(ByteSizes.exact(Database.DEFAULT_VALUE_BYTES))
          .inColumn(ScenarioKey.DB_VALUE_SIZE)
          .value(test -> test.stored().map(Database::valueSizeBytes));

  public static final Setting<Integer> DB_FREE =
      value("db-free", database(Values::percent, v -> new Database(LARGE_BYTES, 1, v, 0)))
          .describedAs("With `db-size`: the share of the database that is free pages, 0%..90%.")
          .byDefault("0%")
          .inColumn(ScenarioKey.DB_FREE)
          .value(test -> test.stored().map(Database::freePct));

  public static final Setting<Integer> DB_HISTORY =
      value("db-history", database(Values::count, v -> new Database(LARGE_BYTES, v, 0, 0)))
          .describedAs(
              "With `db-size`: revisions of each stored key that have not been compacted, 1..10000.")
          .byDefault(1)
          .inColumn(ScenarioKey.DB_HISTORY)
          .value(test -> test.stored().map(Database::history));

  public static final Setting<Long> DB_SIZE =
      value("db-size", database(Values::size, Database::new))
          .describedAs(
              "Size of the database that managed members start with, 8MiB..1024GiB, including free space and the test's own keys. Example: `db-size: [256MiB, 2GiB]`.")
          .ifAbsent("only the test's own keys")
          .inColumn(ScenarioKey.DB_SIZE)
          .value(test -> test.stored().map(Database::sizeBytes));

  public static final Setting<DriverKind> DRIVER =
      value("driver", DRIVERS)
          .describedAs(
              "Client that sends the requests. `lean` uses the least CPU. `jetcd` is the client library that Java applications use. `loopback` sends nothing and measures the limit of the load generator itself, so it cannot be combined with other drivers. Example: `driver: [lean, jetcd]`.")
          .byDefault("lean")
          .storedBy(ScenarioBuilder::driver)
          .inColumn(ScenarioKey.DRIVER)
          .value(test -> Optional.of(test.driver()))
          .onlyFor("built-in operations");

  public static final Setting<Integer> MEMBERS =
      value("members", count(1, Scenario.MAX_MEMBERS))
          .describedAs("Number of members in the cluster, {range}. Example: `members: [3, 5, 7]`.")
          .byDefault(3)
          .storedBy(ScenarioBuilder::members)
          .inColumn(ScenarioKey.MEMBERS)
          .value(test -> Optional.of(test.members()))
          .explainedBy("an existing cluster has its own size");

  public static final Setting<KeyOrder> KEY_ORDER =
      value("key-order", ValueTypes.ORDER)
          .describedAs(
              "How the key of each request is chosen. `sequential` uses the keys in order. `uniform` picks keys at random with equal probability. `zipfian` favors a few popular keys: as in YCSB, the k-th key gets 1 ÷ k^0.99 times as many requests as the first. `latest` is like `zipfian`, but the most recently written keys are the popular ones. `hot` sends 80% of the requests to 20% of the keys.")
          .byDefault("sequential")
          .orByDefault(
              "uniform",
              Operation::needsKeys,
              "for operations on existing keys, such as `range` and `txn`")
          .value(test -> ScenarioValues.generatedKeys(test).map(Data::keyOrder))
          .inFingerprint(test -> Optional.of(test.data().keyOrder().label()))
          .onlyFor("generated keys, and each call of a mix has its own");

  public static final Setting<Long> SEED =
      ofProfile("seed", Syntax.INTEGER_OR_TEXT.parsedBy(Values::whole))
          .describedAs(
              "Seed for all random choices, as a signed 64-bit integer. The same seed produces the same requests.")
          .byDefault(1)
          .inFingerprint(test -> Optional.of(Long.toString(test.data().seed())));

  static {
    declare(NestedSettings.WARMUP);

    declare(NestedSettings.MEASUREMENT);
  }

  public static final Setting<Duration> TIMEOUT =
      value("timeout", DURATION.checkedBy(v -> Durations.requirePositive("timeout", v)))
          .describedAs(
              "Timeout of each request, greater than `0s`. Opening a connection may take up to 10 s even if this timeout is shorter.")
          .byDefault("10s")
          .storedBy(ScenarioBuilder::timeout)
          .value(test -> Optional.of(test.timeout()))
          .inFingerprint(test -> Optional.of(test.timeout().toMillis() + "ms"));

  public static final Setting<Integer> MAX_IN_FLIGHT =
      value("max-in-flight", count(1, OpenLoad.MAX_IN_FLIGHT))
          .describedAs(
              "Maximum number of requests in flight in an open load, from `conns` to 1000000. The limit is divided among the connections. Further requests wait, and their latency is still measured from their scheduled time. A capacity search also applies it if the load is closed, and has a default of 2000.")
          .byDefault(10_000)
          .orByDefault("fewer if values are larger than 6710 bytes")
          .usedIf(ScenarioValues::limitsInFlight)
          .inFingerprint(test -> ScenarioValues.maxInFlight(test).map(String::valueOf))
          .onlyFor(OPEN_LOADS);

  static {
    declare(NestedSettings.PHASES);

    declare(NestedSettings.MIX);
  }

  public static final Setting<Boolean> PREV_KV =
      value("prev-kv", FLAG)
          .describedAs(
              "If `true`, watch events include the previous value of the key. Requires `watchers`.")
          .byDefault(false)
          .value(test -> Optional.of(test.watched().filter(Watching::prevKv).isPresent()))
          .inFingerprint(test -> test.watched().filter(Watching::prevKv).map(by -> "true"))
          .onlyFor(WATCHED_TESTS);

  /** Empty for one server on each voting member. */
  public static final Setting<Optional<Integer>> API_SERVERS =
      value("api-servers", SERVER_COUNT)
          .describedAs(
              "Number of Kubernetes API servers to imitate: {range}, or `members` for one on each voting member, as with kubeadm. Transactions then compare each key's real revision, and each server sends its watches, polls, leases and lists. Requires a mix whose calls all set `keys`. Changes the default of `watchers` to this number, and of `prev-kv` to `true`. With `members`, `target` is `all`, `watchers` can only be set to 0, and an open load has one value of `conns`, which is rounded up to a multiple of the API servers. Example: `api-servers: 3`.")
          .usedIf(ScenarioValues::hasServers)
          .inFingerprint(test -> test.apiServers().map(ApiServers::count).map(String::valueOf))
          .onlyFor("mixes that update keys")
          .ignoredBy(CUSTOM_CODE);

  public static final Setting<String> HOUSEKEEPING =
      value("housekeeping", PHASE_NAME)
          .describedAs(
              "Name of a phase. When that phase starts, the API servers compact the history and list all their keys. Without it, they do so every five minutes. Requires `api-servers`. Example: `housekeeping: compaction`.")
          .fileOnly()
          .value(ScenarioValues::housekeeping)
          .inFingerprint(ScenarioValues::housekeeping)
          .onlyFor("tests with api-servers")
          .ignoredBy(CAPACITY, EVENTS, OBSERVATION);

  public static final Setting<String> REWATCH =
      value("rewatch", PHASE_NAME)
          .describedAs(
              "Name of a phase. When that phase starts, all watchers reconnect and resume from their last revision, and API servers list all their keys. Requires `watchers` or `api-servers`. Example: `rewatch: restart`.")
          .fileOnly()
          .value(ScenarioValues::rewatch)
          .inFingerprint(ScenarioValues::rewatch)
          .onlyFor(WATCHED_TESTS)
          .ignoredBy(CAPACITY, EVENTS, OBSERVATION);

  public static final Setting<String> NAME =
      ofProfile(
              "name",
              Syntax.NAME.parsedBy(Values.text(PROFILE_NAME, "letters, digits, '_' and '-'")))
          .describedAs(
              "Name of the profile, used in the names of saved results. May contain letters, digits, `_` and `-`. Example: `name: nightly`.")
          .ifAbsent("the file name without its extension")
          .fileOnly();

  public static final Setting<String> DESCRIPTION =
      ofProfile("description", TEXT)
          .describedAs(
              "Free text that describes the profile. Example: `description: before the upgrade`.")
          .fileOnly();

  public static final Setting<Integer> RUNS =
      ofProfile("runs", count(1, MAX_RUNS))
          .describedAs(
              "Number of repetitions of each test, {range}. Use at least 5 for results that you base decisions on. Cannot be combined with `forks`.")
          .byDefault(5)
          .excludes("forks")
          .displaces("size-runs", "max-time")
          .ignoredBy(CAPACITY, OBSERVATION, TIME_LIMIT)
          .partlyIgnoredBy("runs in a profile file", EVENTS);

  public static final Setting<Duration> MAX_TIME =
      ofProfile("max-time", DURATION)
          .describedAs(
              "Makes `run` add repetitions for as long as they fit this time, like `--max-time`, instead of making `runs` of them. In a comparison of builds or settings, it is the time for all of them together. Setting `runs` or `forks` on the command line removes it. Example: `max-time: 5m`.")
          .ignoredBy(CAPACITY, EVENTS, OBSERVATION);

  public static final Setting<Integer> FORKS =
      ofProfile("forks", count(1, MAX_RUNS))
          .describedAs(
              "Number of repetitions, {range}, as an alternative to `runs`. Each repetition runs in its own newly warmed-up process, as in JMH. Use it to compare drivers or the CPU time per request. `--driver lean,jetcd` forks automatically unless the command line sets `runs`. Example: `forks: 5`.")
          .excludes("runs", "max-time", "size-runs")
          .ignoredBy(CAPACITY, EVENTS, OBSERVATION);

  static {
    declare(NestedSettings.SIZE_RUNS);
  }

  public static final Setting<String> FRESH_MEMBERS =
      ofProfile("fresh-members", oneOf(List.of("test", "repetition"), word -> word))
          .describedAs(
              "When to start new managed members: for each `test`, or for each `repetition`. With `repetition`, all tests with the same cluster size share one cluster.")
          .byDefault("test")
          .ignoredBy(CAPACITY, EVENTS, EXISTING_CLUSTER);

  public static final Setting<Double> MAX_ERROR_PCT =
      ofProfile(
              "max-error-pct",
              Syntax.CUSTOM
                  .parsedBy(Values::decimal)
                  .checkedBy(v -> Require.percentage("max-error-pct", v)))
          .describedAs(
              "Maximum percentage of failed requests, 0..100. A test with more failures is invalid.")
          .byDefault(0.1)
          .ignoredBy(EVENTS, OBSERVATION);

  /** Empty for a warm-up until the load generator is steady. */
  public static final Setting<Optional<Duration>> GENERATOR_WARMUP =
      ofProfile(
              "generator-warmup",
              DURATION
                  .checkedBy(v -> Durations.requireNotNegative("generator-warmup", v))
                  .or("steady"))
          .describedAs(
              "How long to warm up the load generator, once before the first run: a duration of `0s` or more, or `steady`. With `steady`, the warm-up ends when compilation has subsided, or after 20 s.")
          .byDefault("5s");

  public static final Setting<Duration> ITERATION_LIMIT =
      ofProfile(
              "iteration-limit",
              DURATION.checkedBy(v -> Durations.requirePositive("iteration-limit", v)))
          .describedAs(
              "Maximum duration of one iteration. An iteration that takes longer is stopped. Must be greater than `0s` and longer than the longest timed iteration.")
          .byDefault("10m")
          .ignoredBy(EVENTS, OBSERVATION);

  public static final Setting<String> STOP_IF =
      ofProfile("stop-if", TEXT)
          .describedAs(
              "Latency limits that protect the other clients of an existing cluster (`--endpoints`). The run stops when the probe, a separate read, exceeds a limit, or when the leader changes. Each limit combines `p1`..`p99` or `max` with a duration of `1ms`..`1m`. `never` disables these checks. Example: `stop-if: [\"p99>50ms\", \"max>1s\"]`.")
          .asList()
          .byDefault("p99>100ms")
          .ignoredBy(MANAGED_MEMBERS);

  public static final Setting<Slo> SLO =
      ofProfile("slo", TEXT.parsedBy(Values.named(Slo::parse)).formattedBy(Slo::text))
          .describedAs(
              "List of performance targets, each in the form `[OPERATION.]METRIC<TIME`, `[OPERATION.]qps>NUMBER` or `[OPERATION.]errors<PERCENT`. The latency metrics are `mean`, `p50`, `p90`, `p99`, `p99.9` and `max`. A target without an operation applies to all operations. Example: `slo: [\"put.p99<50ms\", \"range.qps>1000\", \"errors<0.1%\"]`.")
          .asList();

  public static final Setting<String> SCRIPT =
      ofProfile("events", TEXT)
          .describedAs(
              "List of events for the `disturb` command, or for `run` if the profile sets `db-size`. Each event specifies an action and when to perform it. Example: `events: [kill-leader@30s]`.")
          .asList()
          .ignoredBy(CAPACITY, OBSERVATION);

  public static final Setting<CpuShare> MEMBER_CPUS =
      ofProfile(
              "member-cpus",
              Syntax.CUSTOM
                  .parsedBy((name, text) -> CpuShare.parse(text))
                  .formattedBy(CpuShare::label))
          .describedAs(
              "CPU limit for each managed member: a number of CPUs such as `0.5` or `500m` (from 0.05 to the CPU count of the machine), `equal` or `shared`. A number applies to every test. `equal` gives members the same share at every cluster size: dedicated CPUs if there are enough, or else a quota that applies only to tests with 32 or more clients. `shared` sets no limit and is the only value allowed with `--endpoints`. Example: `member-cpus: 0.5`.")
          .byDefault("shared")
          .orByDefault("`equal` if the profile has several cluster sizes")
          .ignoredBy(HOSTS, EXISTING_CLUSTER);

  public static final Setting<Pairing> PAIRING =
      ofProfile("pairing", oneOf(Pairing.class, Pairing::label))
          .describedAs(
              "How the throughput tests of different cluster sizes are arranged when `member-cpus: equal` uses CPU quotas. `simultaneous` loads all sizes at the same time, so that noise affects them equally. `alternating` loads one size after the other, which needs less memory. `side-by-side` instead loads the compared builds or settings at the same time, and compares their CPU time per request.")
          .byDefault("simultaneous")
          .ignoredBy(CAPACITY, EVENTS, HOSTS, EXISTING_CLUSTER);

  public static final Setting<Duration> PEER_DELAY =
      ofProfile("peer-delay", DELAY)
          .describedAs(
              "Delay added to the round trip between managed members, to simulate multiple zones. Accepts fractions and the units `us`, `ms` and `s`. `peer-delay` + 3 × `peer-jitter` must not exceed one tenth of the election timeout, so the maximum is `100ms` unless `etcd.args` sets `--election-timeout`. Requires `--cluster local`. `0ms` disables the delay. Example: `peer-delay: 1ms`.")
          .byDefault("0ms");

  public static final Setting<Duration> PEER_JITTER =
      ofProfile("peer-jitter", DELAY)
          .describedAs(
              "Maximum random delay added on top of `peer-delay`, in the same units. Requires `peer-delay`. Example: `peer-jitter: 0.2ms`.")
          .byDefault("0ms");

  public static final Setting<MemberDelays.Entry> SYNC_DELAY =
      ofProfile("sync-delay", MEMBER_DELAY)
          .describedAs(
              "Delay added to every disk sync of local members, to simulate slower disks; at most `500ms`. An entry applies to all members, to one or to a range. Requires `strace`. Example: `sync-delay: [2ms, m4-m7=28ms]`.")
          .asList()
          .ifAbsent("`0ms`");

  public static final Setting<MemberDelays.Entry> DISTANCE =
      ofProfile("distance", MEMBER_DELAY)
          .describedAs(
              "Delay added to the round trip between the named local members and every other member, to simulate a distant site. Between two named members, both delays add up. Together with `peer-delay`, it has the same limit. Example: `distance: m4-m7=20ms`.")
          .asList()
          .ifAbsent("`0ms`");

  public static final Setting<String> LEADER =
      ofProfile("leader", Syntax.CUSTOM.parsedBy(LEADER_NAMES))
          .describedAs(
              "Local member that is made the leader before each run, or `any`. Example: `leader: m1`.")
          .byDefault("any");

  static {
    declare(NestedSettings.ETCD);
    declare(NestedSettings.ACCESS);
    declare(NestedSettings.OBSERVE);
  }

  public static final Setting<String> SCENARIOS =
      ofProfile("scenarios", ValueTypes.CUSTOM_MAP)
          .describedAs(
              "List of at least one map of scenario keys. An entry whose keys have lists of values expands to one scenario for each combination, up to 10000 scenarios. Example: `scenarios: [{ operation: put }]`.")
          .ifAbsent("none (required)")
          .fileOnly();

  /** Every setting, in the order of declaration. */
  public static final List<Setting<?>> ALL = List.copyOf(DECLARED);

  private Settings() {}

  /**
   * Finds the setting of a key. The key of a map's entry, such as {@code warmup.time}, finds the
   * map.
   */
  public static Optional<Setting<?>> of(String key) {
    String outer = key.split("\\.", 2)[0];
    return ALL.stream().filter(setting -> setting.key().equals(outer)).findFirst();
  }

  /** The settings that {@code -p} can set: single keys, and then the entries of maps. */
  public static List<Setting<?>> overridable() {
    List<Setting<?>> outer = ALL.stream().filter(Setting::overridable).toList();
    return Stream.concat(
            outer.stream().filter(setting -> setting.entries().isEmpty()),
            outer.stream().flatMap(setting -> setting.entries().stream()))
        .toList();
  }

  /** The labels of the settings that results store in the variant. */
  public static List<String> variantLabels() {
    return ALL.stream().filter(Setting::isInVariant).map(Setting::label).toList();
  }

  /** Names the settings that distinguish a test, but have no column of their own. */
  public static Optional<String> variant(Scenario test) {
    return ALL.stream()
        .flatMap(setting -> setting.phraseIn(test).stream())
        .reduce((first, second) -> first + ", " + second);
  }

  /** Returns the settings that are not in a test's ID, but must match for rows to be comparable. */
  public static Map<String, String> fingerprint(Scenario test) {
    Map<String, String> items = new LinkedHashMap<>();
    for (Setting<?> setting : ALL) {
      setting.fingerprintOf(test).ifPresent(item -> items.put(item.getKey(), item.getValue()));
    }
    return items;
  }

  /**
   * Whether tests of the same operation differ in a setting. A detail that only follows the setting
   * that it refines does not count, such as one {@code compact-keep} in all tests that compact.
   */
  public static boolean distinguishes(Setting<?> setting, List<Scenario> tests) {
    return tests.stream().collect(Collectors.groupingBy(Scenario::operation)).values().stream()
        .anyMatch(alike -> varies(setting, alike));
  }

  private static boolean varies(Setting<?> setting, List<Scenario> tests) {
    if (setting.refined().isEmpty()) {
      return tests.stream().map(setting::valueIn).distinct().count() > 1;
    }
    Setting<?> refined = setting.refined().get();
    return tests.stream().flatMap(test -> setting.valueIn(test).stream()).distinct().count() > 1
        && !tests.stream().allMatch(test -> setting.valueIn(test).equals(refined.valueIn(test)));
  }

  private static <T> Setting<T> value(String key, ValueType<T> type) {
    return declare(new Setting<>(key, Setting.Scope.SCENARIO, type));
  }

  private static <T> Setting<T> ofProfile(String key, ValueType<T> type) {
    return declare(new Setting<>(key, Setting.Scope.PROFILE, type));
  }

  private static <T> ValueType<T> database(ValueParser<T> parser, Consumer<T> check) {
    return Syntax.INTEGER_OR_TEXT.parsedBy(parser).checkedBy(check);
  }

  private static <T> Setting<T> declare(Setting<T> setting) {
    DECLARED.add(setting);
    return setting;
  }
}
