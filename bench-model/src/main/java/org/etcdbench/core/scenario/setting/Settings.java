package org.etcdbench.core.scenario.setting;

import static org.etcdbench.core.scenario.setting.RunKind.CAPACITY;
import static org.etcdbench.core.scenario.setting.RunKind.COMPARISON;
import static org.etcdbench.core.scenario.setting.RunKind.CUSTOM_CODE;
import static org.etcdbench.core.scenario.setting.RunKind.EVENTS;
import static org.etcdbench.core.scenario.setting.RunKind.EXISTING_CLUSTER;
import static org.etcdbench.core.scenario.setting.RunKind.HOSTS;
import static org.etcdbench.core.scenario.setting.RunKind.MANAGED_MEMBERS;
import static org.etcdbench.core.scenario.setting.RunKind.NO_SIZE_COMPARISON;
import static org.etcdbench.core.scenario.setting.RunKind.OBSERVATION;
import static org.etcdbench.core.scenario.setting.RunKind.PRECISION;
import static org.etcdbench.core.scenario.setting.RunKind.TIME_LIMIT;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Identifiers;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.KeyWatches;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.Watching;

/**
 * Declares every key of a profile once. The allowed keys, lists of values, variants, fingerprints,
 * the columns of a dry run, {@code compare --by} and the warnings about unused settings follow from
 * this table.
 *
 * <p>The order matters. In a product of lists, a later setting varies faster, so that the cluster
 * sizes of one test are adjacent. Variants and fingerprints list their parts in this order too.
 */
public final class Settings {
  private static final List<Setting<?>> DECLARED = new ArrayList<>();
  private static final Pattern MIX_NAME_FORM =
      Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.,+ -]{0,199}");
  private static final ValueParser<String> PHASE_NAME =
      Values.text(Call.NAME, "the name of a phase");
  private static final String STM_TESTS = "stm";
  private static final String MIXES = "mixes";
  private static final String OPEN_LOADS = "an open load (a test with rate or phases)";
  private static final String WATCHED_TESTS = "tests with watchers";

  public static final Setting<Operation> OPERATION =
      value("operation", Values.oneOf(Operation.alone(), Operation::label))
          .inColumn(ScenarioKey.OPERATION)
          .usedIf(ScenarioValues::sends)
          .explainedBy("a capacity search needs a target for it");

  public static final Setting<Consistency> CONSISTENCY =
      value("consistency", Values.oneOf(Consistency.class, Consistency::label))
          .inColumn(ScenarioKey.CONSISTENCY)
          .value(Scenario::readConsistency)
          .onlyFor("reads, and a mix uses only the first value");

  public static final Setting<Integer> LIMIT =
      value("limit", ScenarioBounds.LIMIT)
          .inColumn(ScenarioKey.LIMIT)
          .value(Scenario::listed)
          .onlyFor("list, list-all and keys, and a mix uses only the first value");

  public static final Setting<Target> TARGET =
      value("target", (name, text) -> Values.target(text))
          .inColumn(ScenarioKey.TARGET)
          .value(test -> ScenarioValues.builtIn(test).map(Scenario::target))
          .onlyFor("built-in operations");

  public static final Setting<Load> LOAD =
      value("load", Values::load)
          .inColumn(ScenarioKey.CLIENTS)
          .value(test -> Optional.of(test.load()))
          .partlyIgnoredBy("the client count in load", CAPACITY);

  public static final Setting<Integer> CONNS =
      value("conns", ScenarioBounds.CONNS)
          .inColumn(ScenarioKey.CONNS)
          .usedIf(ScenarioValues::connects)
          .onlyFor("built-in operations, and a capacity search uses only the highest value");

  public static final Setting<Integer> CLIENTS =
      value("clients", ScenarioBounds.CLIENTS)
          .inColumn(ScenarioKey.CLIENTS)
          .value(test -> test.clients().stream().boxed().findFirst())
          .ignoredBy(CAPACITY);

  public static final Setting<Rate> RATE =
      Settings.<Rate>value(
              "rate", (name, text) -> new Rate.Constant(ScenarioBounds.RATE.parse(name, text)))
          .inColumn(ScenarioKey.RATE)
          .value(test -> ScenarioValues.openLoad(test).map(OpenLoad::rate))
          .ignoredBy(CAPACITY);

  public static final Setting<Arrival> ARRIVAL =
      value("arrival", Values.oneOf(Arrival.class, Arrival::label))
          .inColumn(ScenarioKey.ARRIVAL)
          .value(test -> ScenarioValues.openLoad(test).map(OpenLoad::arrival))
          .onlyFor(OPEN_LOADS)
          .ignoredBy(CAPACITY);

  public static final Setting<Boolean> IDLE_CONNS = value("idle-conns", Values::flag);

  static {
    map("existing-keys").inColumn(ScenarioKey.KEY_SET);
  }

  public static final Setting<Integer> KEY_SIZE =
      value("key-size", ScenarioBounds.KEY_SIZE)
          .inColumn(ScenarioKey.KEY_SIZE)
          .value(test -> ScenarioValues.generatedKeys(test).map(Data::keySizeBytes))
          .onlyFor("generated keys, and a call of a mix can set its own");

  public static final Setting<ValueSize> VALUE_SIZE =
      value("value-size", ValueSize::parse)
          .inColumn(ScenarioKey.VALUE_SIZE)
          .value(test -> ScenarioValues.generatedValues(test).map(ValueSize::of))
          .onlyFor("generated values, and a call of a mix can set its own");

  public static final Setting<KeySpace> KEY_SPACE =
      value("key-space", KeySpace::parse)
          .inColumn(ScenarioKey.KEY_SPACE)
          .usedIf(ScenarioValues::spans)
          .onlyFor("generated keys, and a call of a mix can set its own");

  public static final Setting<Integer> TXN_PUTS =
      value("txn-puts", Values::count)
          .inVariant(test -> Optional.ofNullable(test.data().txnPuts()), String::valueOf)
          .withPhrase(test -> Optional.ofNullable(test.data().txnPuts()).map(Identifiers::txnPuts))
          .onlyFor("txn");

  public static final Setting<Integer> STM_KEYS =
      value("stm-keys", ScenarioBounds::stmKeys)
          .inVariant(test -> ScenarioValues.stm(test).map(Stm::keys), String::valueOf)
          .withPhrase(test -> ScenarioValues.stm(test).map(Identifiers::of))
          .onlyFor(STM_TESTS);

  public static final Setting<Integer> STM_WRITES =
      value("stm-writes", ScenarioBounds::stmKeys)
          .inVariant(test -> ScenarioValues.stm(test).map(Stm::writes), String::valueOf)
          .refining(STM_KEYS)
          .onlyFor(STM_TESTS);

  public static final Setting<Stm.Isolation> STM_ISOLATION =
      value("stm-isolation", Values.oneOf(Stm.Isolation.class, Stm.Isolation::label))
          .inVariant(test -> ScenarioValues.stm(test).map(Stm::isolation), Stm.Isolation::label)
          .onlyFor(STM_TESTS);

  public static final Setting<Stm.Locker> STM_LOCKER =
      value("stm-locker", Values.oneOf(Stm.Locker.class, Stm.Locker::label))
          .inVariant(test -> ScenarioValues.stm(test).map(Stm::locker), Stm.Locker::label)
          .onlyFor(STM_TESTS);

  public static final Setting<Integer> NODES =
      value("nodes", ScenarioBounds::nodes)
          .inColumn(ScenarioKey.MIX)
          .usedIf((test, nodes) -> test.mixed().map(Mix::name).isPresent())
          .onlyFor(MIXES);

  public static final Setting<String> MIX_NAME =
      value("mix-name", Values.text(MIX_NAME_FORM, "letters, digits, spaces and any of - _ . , +"))
          .usedIf((test, name) -> test.mixed().map(Mix::name).isPresent())
          .onlyFor(MIXES);

  public static final Setting<Boolean> IN_TXN =
      value("in-txn", Values::flag).value(test -> Optional.of(test.inTxn())).onlyFor(MIXES);

  public static final Setting<Duration> TTL =
      value("ttl", ScenarioBounds.TTL)
          .inColumn(ScenarioKey.TTL)
          .value(Scenario::leases)
          .onlyFor("grant, keep-alive, lock, election, takeover and expiry");

  public static final Setting<Integer> WATCHERS =
      value("watchers", ScenarioBounds.WATCHERS)
          .inColumn(ScenarioKey.WATCHERS)
          .value(test -> Optional.of(test.watchers()))
          .onlyFor("tests that write values, and not to a run with events")
          .ignoredBy(CUSTOM_CODE);

  public static final Setting<Integer> WATCH_KEYS =
      value("watch-keys", ScenarioBounds.WATCH_KEYS)
          .inVariant(test -> test.keyWatches().map(KeyWatches::keys), String::valueOf)
          .withPhrase(test -> test.keyWatches().map(Identifiers::of))
          .onlyFor(WATCHED_TESTS);

  public static final Setting<Integer> WATCH_STREAMS =
      value("watch-streams", ScenarioBounds.WATCH_STREAMS)
          .inVariant(test -> test.keyWatches().map(KeyWatches::streams), String::valueOf)
          .refining(WATCH_KEYS)
          .onlyFor("tests with watch-keys");

  public static final Setting<Optional<Duration>> COMPACT_INTERVAL =
      value("compact-interval", Values.orNone(ScenarioBounds.COMPACT_INTERVAL))
          .inVariant(
              test ->
                  Optional.of(ScenarioValues.compaction(test).map(PeriodicCompaction::interval)),
              interval -> interval.map(Durations::format).orElse(Setting.NONE))
          .withPhrase(test -> ScenarioValues.compaction(test).map(Identifiers::of))
          .ignoredBy(CUSTOM_CODE);

  public static final Setting<Long> COMPACT_KEEP =
      value("compact-keep", ScenarioBounds.COMPACT_KEEP)
          .inVariant(
              test -> ScenarioValues.compaction(test).map(PeriodicCompaction::keptRevisions),
              String::valueOf)
          .refining(COMPACT_INTERVAL)
          .onlyFor("tests with compact-interval");

  public static final Setting<Integer> DB_VALUE_SIZE =
      value("db-value-size", ScenarioBounds.DB_VALUE_SIZE)
          .inColumn(ScenarioKey.DB_VALUE_SIZE)
          .value(test -> test.stored().map(Database::valueSizeBytes));

  public static final Setting<Integer> DB_FREE =
      value("db-free", ScenarioBounds.DB_FREE)
          .inColumn(ScenarioKey.DB_FREE)
          .value(test -> test.stored().map(Database::freePct));

  public static final Setting<Integer> DB_HISTORY =
      value("db-history", ScenarioBounds.DB_HISTORY)
          .inColumn(ScenarioKey.DB_HISTORY)
          .value(test -> test.stored().map(Database::history));

  public static final Setting<Long> DB_SIZE =
      value("db-size", ScenarioBounds.DB_SIZE)
          .inColumn(ScenarioKey.DB_SIZE)
          .value(test -> test.stored().map(Database::sizeBytes));

  public static final Setting<DriverKind> DRIVER =
      value("driver", (name, text) -> DriverKind.parse(text))
          .inColumn(ScenarioKey.DRIVER)
          .value(test -> Optional.of(test.driver()))
          .onlyFor("built-in operations");

  public static final Setting<Integer> MEMBERS =
      value("members", ScenarioBounds.MEMBERS)
          .inColumn(ScenarioKey.MEMBERS)
          .value(test -> Optional.of(test.members()))
          .explainedBy("an existing cluster has its own size");

  public static final Setting<KeyOrder> KEY_ORDER =
      value("key-order", Values.oneOf(KeyOrder.class, KeyOrder::label))
          .value(test -> ScenarioValues.generatedKeys(test).map(Data::keyOrder))
          .inFingerprint(test -> Optional.of(test.data().keyOrder().label()))
          .onlyFor("generated keys, and each call of a mix has its own");

  static {
    ofProfile("seed").inFingerprint(test -> Optional.of(Long.toString(test.data().seed())));

    map("warmup")
        .usedIf((test, entry) -> ScenarioValues.warmsUp(test))
        .inFingerprint(test -> Optional.of(Identifiers.of(test.warmup())))
        .onlyFor("tests other than takeover")
        .ignoredBy(CAPACITY, EVENTS, OBSERVATION);

    map("measurement")
        .usedIf(ScenarioValues::measuresBy)
        .inFingerprint(test -> Optional.of(Identifiers.of(test.measurement())))
        .onlyFor("tests whose length is not set by phases or by an expiry")
        .ignoredBy(CAPACITY, EVENTS, OBSERVATION);
  }

  public static final Setting<Duration> TIMEOUT =
      value("timeout", ScenarioBounds.TIMEOUT)
          .value(test -> Optional.of(test.timeout()))
          .inFingerprint(test -> Optional.of(test.timeout().toMillis() + "ms"));

  public static final Setting<Integer> MAX_IN_FLIGHT =
      value("max-in-flight", ScenarioBounds.MAX_IN_FLIGHT)
          .usedIf(ScenarioValues::limitsInFlight)
          .inFingerprint(test -> ScenarioValues.maxInFlight(test).map(String::valueOf))
          .onlyFor(OPEN_LOADS);

  static {
    map("phases")
        .usedIf((test, entry) -> !test.phases().isEmpty())
        .inFingerprint(
            test -> Optional.of(test.phases()).filter(all -> !all.isEmpty()).map(Identifiers::of))
        .partlyIgnoredBy("the sequence of phases", CAPACITY, EVENTS, OBSERVATION);

    map("mix")
        .inColumn(ScenarioKey.MIX)
        .usedIf((test, entry) -> test.mixed().isPresent())
        .inFingerprintAs("mix_shares", test -> test.mixed().map(Identifiers::shares));
  }

  public static final Setting<Boolean> PREV_KV =
      value("prev-kv", Values::flag)
          .value(test -> Optional.of(test.watched().filter(Watching::prevKv).isPresent()))
          .inFingerprint(test -> test.watched().filter(Watching::prevKv).map(by -> "true"))
          .onlyFor(WATCHED_TESTS);

  public static final Setting<ServerCount> API_SERVERS =
      value("api-servers", ServerCount::parse)
          .value(test -> test.apiServers().map(ServerCount::of))
          .inFingerprint(test -> test.apiServers().map(ApiServers::count).map(String::valueOf))
          .onlyFor("mixes that update keys")
          .ignoredBy(CUSTOM_CODE);

  public static final Setting<String> HOUSEKEEPING =
      value("housekeeping", PHASE_NAME)
          .fileOnly()
          .value(ScenarioValues::housekeeping)
          .inFingerprint(ScenarioValues::housekeeping)
          .onlyFor("tests with api-servers")
          .ignoredBy(CAPACITY, EVENTS, OBSERVATION);

  public static final Setting<String> REWATCH =
      value("rewatch", PHASE_NAME)
          .fileOnly()
          .value(ScenarioValues::rewatch)
          .inFingerprint(ScenarioValues::rewatch)
          .onlyFor(WATCHED_TESTS)
          .ignoredBy(CAPACITY, EVENTS, OBSERVATION);

  // These keys describe the whole plan, so the profile's reader parses them.
  static {
    ofProfile("name").fileOnly();
    ofProfile("description").fileOnly();
    ofProfile("runs")
        .ignoredBy(CAPACITY, OBSERVATION, TIME_LIMIT)
        .partlyIgnoredBy("runs in a profile file", EVENTS);
    ofProfile("max-time").ignoredBy(CAPACITY, EVENTS, OBSERVATION);
    ofProfile("forks").ignoredBy(CAPACITY, EVENTS, OBSERVATION);
    mapOfProfile("size-runs")
        .ignoredBy(
            CAPACITY, EVENTS, OBSERVATION, COMPARISON, TIME_LIMIT, PRECISION, NO_SIZE_COMPARISON);
    ofProfile("fresh-members").ignoredBy(CAPACITY, EVENTS, EXISTING_CLUSTER);
    ofProfile("max-error-pct").ignoredBy(EVENTS, OBSERVATION);
    ofProfile("generator-warmup");
    ofProfile("iteration-limit").ignoredBy(EVENTS, OBSERVATION);
    ofProfile("stop-if").ignoredBy(MANAGED_MEMBERS);
    ofProfile("slo");
    ofProfile("events").ignoredBy(CAPACITY, OBSERVATION);
    ofProfile("member-cpus").ignoredBy(HOSTS, EXISTING_CLUSTER);
    ofProfile("pairing").ignoredBy(CAPACITY, EVENTS, HOSTS, EXISTING_CLUSTER);
    ofProfile("peer-delay");
    ofProfile("peer-jitter");
    ofProfile("sync-delay");
    ofProfile("distance");
    ofProfile("leader");
    mapOfProfile("etcd");
    mapOfProfile("access").ignoredBy(MANAGED_MEMBERS);
    mapOfProfile("observe");
  }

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

  private static <T> Setting<T> value(String key, ValueParser<T> parser) {
    return declare(new Setting<>(key, Setting.Form.SCENARIO_VALUE, parser));
  }

  /** The value of a map is the key of one of its entries, so that each can be used or not. */
  private static Setting<String> map(String key) {
    return declare(new Setting<>(key, Setting.Form.SCENARIO_MAP, (name, text) -> name));
  }

  private static Setting<String> ofProfile(String key) {
    return declare(new Setting<>(key, Setting.Form.PROFILE_VALUE, (name, text) -> text));
  }

  private static Setting<String> mapOfProfile(String key) {
    return declare(new Setting<>(key, Setting.Form.PROFILE_MAP, (name, text) -> name));
  }

  private static <T> Setting<T> declare(Setting<T> setting) {
    DECLARED.add(setting);
    return setting;
  }
}
