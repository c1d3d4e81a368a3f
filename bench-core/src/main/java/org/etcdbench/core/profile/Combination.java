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
import org.etcdbench.core.scenario.setting.Setting;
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
  /** Default memory budget for the values of in-flight requests. */
  private static final int IN_FLIGHT_VALUE_BYTES = 64 << 20;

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
        new ScenarioBuilder().warmup(layer.warmups()).measurement(measurement(operation, load));
    Settings.ALL.forEach(setting -> store(setting, test));
    if (operation == Operation.MIX) {
      return mix(test, load);
    }
    if (operation.usesUpKeys() || operation.needsDeletions()) {
      return turnover(test, operation, load);
    }
    Data data = data(operation);
    test.target(layer.value(Settings.TARGET, operation)).data(data);
    if (operation.hasLeases()) {
      return leases(test, operation, load, data);
    }
    if (operation.hasConsistency()) {
      test.consistency(layer.value(Settings.CONSISTENCY))
          .limit(limit(layer.get(Settings.LIMIT), layer.existingKeys(), operation).orElse(null));
    }
    // a watch test sends puts to generate events
    return test.operation(operation == Operation.WATCH ? Operation.PUT : operation)
        .load(fitting(load, data.valueSizeBytes()))
        .build();
  }

  private <T> void store(Setting<T> setting, ScenarioBuilder test) {
    setting.store(layer.first(setting), test);
  }

  private Scenario mix(ScenarioBuilder test, Load load) {
    Data data = data(Operation.MIX);
    Mix mix = layer.mix().mix(layer, data, layer.value(Settings.NODES));
    int largest =
        mix.calls().stream()
            .filter(call -> call.operation().writes())
            .mapToInt(call -> call.data().valueSizeBytes())
            .max()
            .orElse(0);
    Load asked = layer.load().rated() ? ((OpenLoad) load).ofRates(mix) : load;
    boolean everyMember = WatchLayer.serverPerMember(layer);
    return test.operation(Operation.MIX)
        .target(everyMember ? Target.ALL : layer.value(Settings.TARGET, Operation.MIX))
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
        .target(layer.value(Settings.TARGET, user))
        .load(fitting(load, data.valueSizeBytes()))
        .data(data)
        .mix(new Mix(calls, null, null))
        .build();
  }

  private Scenario leases(ScenarioBuilder test, Operation operation, Load load, Data data) {
    Duration ttl = layer.value(Settings.TTL, operation);
    if (operation.waitsForLeases()) {
      AwaitedLeases awaited = new AwaitedLeases(operation, load, data.keySpace(), ttl);
      test.warmup(awaited.warmup(layer)).measurement(awaited.measurement(layer));
    }
    return test.operation(operation).load(load).ttl(ttl).build();
  }

  /** Existing keys are listed without a limit, unless one is given. */
  static Optional<Integer> limit(Axis<Integer> limit, Axis<?> existingKeys, Operation operation) {
    boolean unlimited = existingKeys.given() && !limit.given() && !operation.coversAllKeys();
    return operation.hasLimit() && !unlimited
        ? Optional.of(limit.only(Settings.LIMIT.defaultValue()))
        : Optional.empty();
  }

  private Iterations measurement(Operation operation, Load load) {
    return load instanceof OpenLoad open && open.rate() instanceof Rate.Phases phases
        ? new Iterations(1, new IterationLength.Time(phases.length()))
        : layer.measurements(operation);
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
                    layer.value(Settings.DB_HISTORY),
                    layer.value(Settings.DB_FREE),
                    layer.value(Settings.DB_VALUE_SIZE)));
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

  /** Lowers the default limit for large values, because each in-flight request holds one. */
  private Load fitting(Load load, int valueSizeBytes) {
    if (!(load instanceof OpenLoad open) || layer.load().maxInFlight().given()) {
      return load;
    }
    int fitting = IN_FLIGHT_VALUE_BYTES / Math.max(1, valueSizeBytes);
    int most = Math.max(open.conns(), Math.min(Settings.MAX_IN_FLIGHT.defaultValue(), fitting));
    return new OpenLoad(open.conns(), open.rate(), open.arrival(), most);
  }

  private Data data(Operation operation) {
    if (layer.existingKeys().given()) {
      return ExistingKeysReader.data(layer.existingKeys().plain().get(0), seed);
    }
    if (!operation.hasKeys()) {
      return ValueSize.NONE.data(Settings.KEY_SIZE.defaultValue(), 1, KeyOrder.SEQUENTIAL, seed);
    }
    int keySize = layer.value(Settings.KEY_SIZE);
    ValueSize valueSize = operation.hasValues() ? layer.value(Settings.VALUE_SIZE) : ValueSize.NONE;
    KeySpace keySpace = layer.value(Settings.KEY_SPACE, operation);
    KeyOrder order = layer.value(Settings.KEY_ORDER, operation);
    Data data = valueSize.data(keySize, keySpace.keys(keySize, valueSize), order, seed);
    if (operation == Operation.STM) {
      Stm stm = StmLayer.settings(layer);
      checkArgument(allows(KeyOrder.UNIFORM), "stm requires the key-order uniform");
      return inTransactions(data, KeyOrder.UNIFORM, null, stm);
    }
    Optional<Integer> puts = layer.first(Settings.TXN_PUTS);
    if (operation == Operation.TXN && puts.isPresent()) {
      checkArgument(
          data.leastValueBytes() == null && allows(KeyOrder.SEQUENTIAL),
          "txn-puts requires a single value-size and the key-order sequential");
      return inTransactions(data, KeyOrder.SEQUENTIAL, puts.get(), null);
    }
    return data;
  }

  /** Whether the profile asks for no other order. */
  private boolean allows(KeyOrder order) {
    return layer.get(Settings.KEY_ORDER).only(order) == order;
  }

  private Data inTransactions(
      Data data, KeyOrder order, @Nullable Integer puts, @Nullable Stm stm) {
    return new Data(
        data.keySizeBytes(),
        data.valueSizeBytes(),
        data.keySpace(),
        order,
        seed,
        data.leastValueBytes(),
        null,
        puts,
        stm);
  }
}
