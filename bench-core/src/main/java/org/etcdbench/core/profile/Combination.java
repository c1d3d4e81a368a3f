package org.etcdbench.core.profile;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.scenario.setting.KeySpace;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.ValueSize;
import org.jspecify.annotations.Nullable;

/**
 * Turns one value of each setting into a scenario. It applies the defaults, and omits the settings
 * that the operation does not use.
 *
 * @param learners how many of the members do not vote
 */
record Combination(Layer layer, long seed, int learners) {

  /**
   * Returns the scenario.
   *
   * @throws IllegalArgumentException if the values contradict each other
   */
  Scenario scenario() {
    Operation operation = layer.get(Settings.OPERATION).only(Operation.MIX);
    Scenario requests = requests(operation);
    Watching watching = watching(operation, requests).orElse(null);
    Scenario whole =
        ScenarioBuilder.copyOf(requests)
            .load(spread(requests.load(), watching))
            .watching(watching)
            .database(database().orElse(null))
            .compaction(CompactionLayer.settings(layer).orElse(null))
            .build();
    return ScenarioBuilder.copyOf(whole).variant(Settings.variant(whole).orElse(null)).build();
  }

  private Scenario requests(Operation operation) {
    Load load = layer.first(Settings.LOAD).orElseThrow();
    ScenarioBuilder test =
        new ScenarioBuilder()
            .members(layer.get(Settings.MEMBERS).only(Defaults.MEMBERS))
            .driver(layer.get(Settings.DRIVER).only(Defaults.DRIVER))
            .timeout(layer.get(Settings.TIMEOUT).only(Defaults.TIMEOUT))
            .warmup(layer.warmup().orDefault(Defaults.WARMUPS, Defaults.WARMUP_LENGTH))
            .measurement(measurement(load));
    if (operation == Operation.MIX) {
      return mix(test, load);
    }
    if (operation.usesUpKeys() || operation.needsDeletions()) {
      return turnover(test, operation, load);
    }
    Data data = data(operation);
    test.target(target(Defaults.target(operation))).data(data);
    if (operation.hasLeases()) {
      return leases(test, operation, load, data);
    }
    if (operation.hasConsistency()) {
      test.consistency(layer.get(Settings.CONSISTENCY).only(Defaults.CONSISTENCY))
          .limit(limit(operation).orElse(null));
    }
    // a watch test sends puts to generate events
    return test.operation(operation == Operation.WATCH ? Operation.PUT : operation)
        .load(fitting(load, data.valueSizeBytes()))
        .build();
  }

  private Scenario mix(ScenarioBuilder test, Load load) {
    Data data = data(Operation.MIX);
    Mix mix = layer.mix().mix(layer, data, layer.get(Settings.NODES).only(1));
    int largest =
        mix.calls().stream()
            .filter(call -> call.operation().writes())
            .mapToInt(call -> call.data().valueSizeBytes())
            .max()
            .orElse(0);
    Load asked = layer.load().rated() ? ((OpenLoad) load).ofRates(mix) : load;
    boolean everyMember = WatchLayer.serverPerMember(layer);
    return test.operation(Operation.MIX)
        .target(target(everyMember ? Target.ALL : Defaults.target(Operation.MIX)))
        .load(fitting(asked, largest))
        .data(data)
        .mix(mix)
        .build();
  }

  /** Pairs an operation that creates or deletes keys with its counterpart in a mix. */
  private Scenario turnover(ScenarioBuilder test, Operation half, Load load) {
    Operation user = half.needsDeletions() ? Operation.REMOVE : half;
    Data data = data(user);
    List<Call> calls =
        Stream.of(user.maker(), user)
            .map(one -> new Call(one, null, null, data, null, 1, null))
            .toList();
    return test.operation(Operation.MIX)
        .target(target(Defaults.target(user)))
        .load(fitting(load, data.valueSizeBytes()))
        .data(data)
        .mix(new Mix(calls, null, null))
        .build();
  }

  private Scenario leases(ScenarioBuilder test, Operation operation, Load load, Data data) {
    Duration ttl = layer.get(Settings.TTL).only(Scenario.defaultTtl(operation));
    if (operation.waitsForLeases()) {
      AwaitedLeases awaited = new AwaitedLeases(operation, load, data.keySpace(), ttl);
      test.warmup(awaited.warmup(layer)).measurement(awaited.measurement(layer));
    }
    return test.operation(operation).load(load).ttl(ttl).build();
  }

  private Target target(Target usual) {
    return layer.get(Settings.TARGET).only(usual);
  }

  private Optional<Integer> limit(Operation operation) {
    Axis<Integer> limit = layer.get(Settings.LIMIT);
    boolean unlimited =
        layer.existingKeys().given() && !limit.given() && !operation.coversAllKeys();
    return operation.hasLimit() && !unlimited
        ? Optional.of(limit.only(Scenario.DEFAULT_LIMIT))
        : Optional.empty();
  }

  private Iterations measurement(Load load) {
    return load instanceof OpenLoad open && open.rate() instanceof Rate.Phases phases
        ? new Iterations(1, new IterationLength.Time(phases.length()))
        : layer.measurement().orDefault(Defaults.MEASUREMENTS, Defaults.MEASUREMENT_LENGTH);
  }

  private Optional<Watching> watching(Operation asked, Scenario requests) {
    boolean makesEvents =
        requests
            .mixed()
            .map(mix -> mix.calls().stream().anyMatch(call -> call.operation().makesEvent()))
            .orElse(requests.operation().makesEvent());
    if (!makesEvents) {
      return Optional.empty();
    }
    boolean scales = asked == Operation.MIX && layer.load().rated();
    return WatchLayer.settings(
        layer,
        requests.operation() == Operation.MIX ? Operation.MIX : asked,
        scales ? layer.first(Settings.NODES).orElse(null) : null,
        requests.members() - learners);
  }

  private Optional<Database> database() {
    boolean described =
        Stream.of(Settings.DB_HISTORY, Settings.DB_FREE, Settings.DB_VALUE_SIZE)
            .anyMatch(setting -> layer.get(setting).given());
    checkArgument(
        !described || layer.get(Settings.DB_SIZE).given(),
        "db-history, db-free and db-value-size require db-size; set it, as in -p db-size=1GiB");
    return layer
        .first(Settings.DB_SIZE)
        .map(
            bytes ->
                new Database(
                    bytes,
                    layer.get(Settings.DB_HISTORY).only(1),
                    layer.get(Settings.DB_FREE).only(0),
                    layer.get(Settings.DB_VALUE_SIZE).only(Database.DEFAULT_VALUE_BYTES)));
  }

  /** Gives every member's API server an equal share of the connections. */
  private Load spread(Load load, @Nullable Watching watching) {
    ApiServers all = watching == null ? null : watching.apiServers();
    if (all == null || all.perMember() == null) {
      return load;
    }
    int servers = all.count();
    if (!(load instanceof OpenLoad open)) {
      checkArgument(
          load.conns() >= servers,
          "%s requires a connection to each member; set conns to at least %s, got: %s",
          PerMemberServers.SETTING,
          servers,
          load.conns());
      return load;
    }
    int conns = PerMemberServers.roundConns(open.conns(), servers);
    int inFlight = layer.load().maxInFlight().only(Math.max(conns, open.maxInFlight()));
    return new OpenLoad(conns, open.rate(), open.arrival(), inFlight);
  }

  private Load fitting(Load load, int valueSizeBytes) {
    if (!(load instanceof OpenLoad open) || layer.load().maxInFlight().given()) {
      return load;
    }
    int most = Defaults.maxInFlight(open.conns(), valueSizeBytes);
    return new OpenLoad(open.conns(), open.rate(), open.arrival(), most);
  }

  private Data data(Operation operation) {
    if (layer.existingKeys().given()) {
      return ExistingKeysReader.data(layer.existingKeys().plain().get(0), seed);
    }
    if (!operation.hasKeys()) {
      return ValueSize.NONE.data(Defaults.KEY_SIZE, 1, KeyOrder.SEQUENTIAL, seed);
    }
    int keySize = layer.get(Settings.KEY_SIZE).only(Defaults.KEY_SIZE);
    ValueSize valueSize =
        operation.hasValues()
            ? layer.get(Settings.VALUE_SIZE).only(Defaults.VALUE_SIZE)
            : ValueSize.NONE;
    KeySpace keySpace = layer.get(Settings.KEY_SPACE).only(Defaults.keySpace(operation));
    KeyOrder order = layer.get(Settings.KEY_ORDER).only(Defaults.keyOrder(operation));
    Data data = valueSize.data(keySize, keySpace.keys(keySize, valueSize), order, seed);
    if (operation == Operation.STM) {
      return inStm(data);
    }
    return operation == Operation.TXN && layer.get(Settings.TXN_PUTS).given()
        ? inBatches(data)
        : data;
  }

  private Data inStm(Data data) {
    Stm stm = StmLayer.settings(layer);
    checkArgument(
        layer.get(Settings.KEY_ORDER).only(KeyOrder.UNIFORM) == KeyOrder.UNIFORM,
        "stm requires the key-order uniform");
    return new Data(
        data.keySizeBytes(),
        data.valueSizeBytes(),
        data.keySpace(),
        KeyOrder.UNIFORM,
        seed,
        data.leastValueBytes(),
        null,
        null,
        stm);
  }

  private Data inBatches(Data data) {
    checkArgument(
        data.leastValueBytes() == null
            && layer.get(Settings.KEY_ORDER).only(KeyOrder.SEQUENTIAL) == KeyOrder.SEQUENTIAL,
        "txn-puts requires a single value-size and the key-order sequential");
    return new Data(
        data.keySizeBytes(),
        data.valueSizeBytes(),
        data.keySpace(),
        KeyOrder.SEQUENTIAL,
        seed,
        null,
        null,
        layer.get(Settings.TXN_PUTS).only(1),
        null);
  }
}
