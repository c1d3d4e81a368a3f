package org.etcdbench.core.profile;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.KeyWatches;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.scenario.internal.PerMemberServers;
import org.jspecify.annotations.Nullable;

/**
 * Expands a valid, merged layer into the Cartesian product of its lists. The order is operation,
 * consistency, limit, target, load, key size, value size, key space, ttl, watchers, database,
 * driver, members. Members vary fastest, so the cluster sizes of one row are adjacent.
 */
final class Expansion {
  private final Layer layer;
  private final long seed;
  private final int learners;
  private final List<Scenario> scenarios = new ArrayList<>();

  private Expansion(Layer layer, long seed, int learners) {
    this.layer = layer;
    this.seed = seed;
    this.learners = learners;
  }

  static List<Scenario> of(Layer layer, long seed, int learners) {
    Expansion self = new Expansion(layer, seed, learners);
    if (layer.mix().calls().given()) {
      self.targets(Operation.MIX, null, null);
    }
    self.layer.operation().plain().forEach(self::operation);
    return self.scenarios;
  }

  /** Returns an upper bound on the number of scenarios, as a double to avoid overflow. */
  static double size(Layer layer) {
    return Stream.of(
            layer.operation().orDefault(Operation.MIX),
            layer.nodes().orDefault(1),
            layer.watch().watchers().orDefault(0),
            layer.stm().isolation().orDefault(Stm.DEFAULT.isolation()),
            layer.stm().locker().orDefault(Stm.DEFAULT.locker()),
            layer.consistency().orDefault(Defaults.CONSISTENCY),
            layer.limit().orDefault(Scenario.DEFAULT_LIMIT),
            layer.ttl().orDefault(Scenario.DEFAULT_TTL),
            layer.target().orDefault(Target.ALL),
            layer.keySize().orDefault(Defaults.KEY_SIZE),
            layer.valueSize().orDefault(Defaults.VALUE_SIZE),
            layer.keySpace().orDefault(Defaults.KEY_SPACE),
            layer.driver().orDefault(Defaults.DRIVER),
            layer.members().orDefault(Defaults.MEMBERS))
        .mapToDouble(axis -> axis.values().size())
        .reduce(layer.load().loads().size() * layer.database().count(), (a, b) -> a * b);
  }

  private void operation(Operation operation) {
    if (operation.usesUpKeys() || operation.needsDeletions()) {
      turnovers(operation);
    } else if (operation.hasConsistency()) {
      for (Consistency consistency : layer.consistency().orDefault(Defaults.CONSISTENCY).plain()) {
        limits(operation, consistency);
      }
    } else {
      targets(operation, null, null);
    }
  }

  private void limits(Operation operation, Consistency consistency) {
    boolean unlimited =
        layer.existingKeys().given() && !layer.limit().given() && !operation.coversAllKeys();
    if (operation.hasLimit() && !unlimited) {
      layer
          .limit()
          .orDefault(Scenario.DEFAULT_LIMIT)
          .plain()
          .forEach(limit -> targets(operation, consistency, limit));
    } else {
      targets(operation, consistency, null);
    }
  }

  private void targets(
      Operation operation, @Nullable Consistency consistency, @Nullable Integer limit) {
    boolean everyMember = operation == Operation.MIX && layer.watch().serverPerMember();
    Target usual = everyMember ? Target.ALL : Defaults.target(operation);
    for (Target target : layer.target().orDefault(usual).plain()) {
      for (Located<Load> load : layer.load().loads()) {
        for (Data data : data(operation)) {
          if (operation == Operation.MIX) {
            mixes(target, load.value(), data);
          } else if (operation.hasLeases()) {
            for (Duration ttl : layer.ttl().orDefault(Scenario.defaultTtl(operation)).plain()) {
              sizes(new Row(operation, null, null, target, load.value(), data, null, ttl));
            }
          } else {
            Load fitting = fitting(load.value(), data.valueSizeBytes());
            sizes(new Row(operation, consistency, limit, target, fitting, data, null, null));
          }
        }
      }
    }
  }

  /** Pairs an operation that creates or deletes keys with its counterpart in a mix. */
  private void turnovers(Operation half) {
    Operation user = half.needsDeletions() ? Operation.REMOVE : half;
    for (Target target : layer.target().orDefault(Defaults.target(user)).plain()) {
      for (Located<Load> load : layer.load().loads()) {
        for (Data data : data(user)) {
          List<Call> calls =
              Stream.of(user.maker(), user)
                  .map(one -> new Call(one, null, null, data, null, 1, null))
                  .toList();
          Load fitting = fitting(load.value(), data.valueSizeBytes());
          Mix mix = new Mix(calls, null, null);
          sizes(new Row(Operation.MIX, null, null, target, fitting, data, mix, null));
        }
      }
    }
  }

  private void mixes(Target target, Load load, Data data) {
    for (int nodes : layer.nodes().orDefault(1).plain()) {
      Mix mix = layer.mix().mix(layer, data, nodes);
      int largest =
          mix.calls().stream()
              .filter(call -> call.operation().writes())
              .mapToInt(call -> call.data().valueSizeBytes())
              .max()
              .orElse(0);
      Load asked = layer.load().rated() ? ((OpenLoad) load).ofRates(mix) : load;
      watchers(
          new Row(Operation.MIX, null, null, target, fitting(asked, largest), data, mix, null),
          layer.nodes().given() && layer.load().rated() ? nodes : null);
    }
  }

  /** Settings shared by scenarios that differ in driver and cluster size. */
  private record Row(
      Operation operation,
      @Nullable Consistency consistency,
      @Nullable Integer limit,
      Target target,
      Load load,
      Data data,
      @Nullable Mix mix,
      @Nullable Duration ttl) {

    /** Returns the operation to send. A watch scenario sends puts to generate events. */
    Operation sent() {
      return operation == Operation.WATCH ? Operation.PUT : operation;
    }

    boolean makesEvents() {
      return mix == null
          ? sent().makesEvent()
          : mix.calls().stream().anyMatch(call -> call.operation().makesEvent());
    }

    /** Returns the leases whose expiry the scenario waits for, if any. */
    Optional<AwaitedLeases> leases() {
      return ttl != null && operation.waitsForLeases()
          ? Optional.of(new AwaitedLeases(operation, load, data.keySpace(), ttl))
          : Optional.empty();
    }
  }

  private void sizes(Row row) {
    watchers(row, null);
  }

  private void watchers(Row row, @Nullable Integer nodes) {
    List<Watching> each =
        row.makesEvents() ? layer.watch().each(row.operation(), nodes) : List.of();
    if (each.isEmpty()) {
      sizes(row, null);
    }
    each.forEach(watching -> sizes(row, watching));
  }

  private void sizes(Row row, @Nullable Watching watching) {
    List<Database> each = layer.database().each();
    if (each.isEmpty()) {
      sizes(row, watching, null);
    }
    each.forEach(database -> sizes(row, watching, database));
  }

  private void sizes(Row row, @Nullable Watching watching, @Nullable Database database) {
    for (DriverKind driver : layer.driver().orDefault(Defaults.DRIVER).plain()) {
      for (int members : layer.members().orDefault(Defaults.MEMBERS).plain()) {
        Watching atSize = watching == null ? null : WatchLayer.atSize(watching, members - learners);
        scenarios.add(scenario(members, driver, row, atSize).on(database));
      }
    }
  }

  /** Gives every member's API server an equal share of the connections. */
  private Load spread(Load load, @Nullable Watching watching) {
    ApiServers all = watching == null ? null : watching.apiServers();
    if (all == null || !layer.watch().serverPerMember()) {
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

  private List<Data> data(Operation operation) {
    if (layer.existingKeys().given()) {
      return layer.existingKeys().plain().stream()
          .map(keys -> ExistingKeysReader.data(keys, seed))
          .toList();
    }
    if (!operation.hasKeys()) {
      return List.of(ValueSize.NONE.data(Defaults.KEY_SIZE, 1, KeyOrder.SEQUENTIAL, seed));
    }
    List<Data> all = new ArrayList<>();
    var keyOrder = layer.keyOrder().only(Defaults.keyOrder(operation));
    Axis<ValueSize> valueSizes =
        operation.hasValues()
            ? layer.valueSize().orDefault(Defaults.VALUE_SIZE)
            : Axis.of(ValueSize.NONE);
    for (int keySize : layer.keySize().orDefault(Defaults.KEY_SIZE).plain()) {
      for (ValueSize valueSize : valueSizes.plain()) {
        for (KeySpace keySpace : layer.keySpace().orDefault(Defaults.keySpace(operation)).plain()) {
          all.add(valueSize.data(keySize, keySpace.keys(keySize, valueSize), keyOrder, seed));
        }
      }
    }
    if (operation == Operation.STM) {
      return all.stream()
          .flatMap(data -> layer.stm().each().stream().map(stm -> inStm(data, stm)))
          .toList();
    }
    return operation == Operation.TXN && layer.txnPuts().given()
        ? all.stream().map(this::inBatches).toList()
        : all;
  }

  private Data inStm(Data data, Stm stm) {
    if (layer.keyOrder().only(KeyOrder.UNIFORM) != KeyOrder.UNIFORM) {
      throw new IllegalArgumentException("stm requires the key-order uniform");
    }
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
    if (data.leastValueBytes() != null
        || layer.keyOrder().only(KeyOrder.SEQUENTIAL) != KeyOrder.SEQUENTIAL) {
      throw new IllegalArgumentException(
          "txn-puts requires a single value-size and the key-order sequential");
    }
    return new Data(
        data.keySizeBytes(),
        data.valueSizeBytes(),
        data.keySpace(),
        KeyOrder.SEQUENTIAL,
        seed,
        null,
        null,
        layer.txnPuts().only(1),
        null);
  }

  private Scenario scenario(int members, DriverKind driver, Row row, @Nullable Watching watching) {
    return new Scenario(
        members,
        driver,
        row.sent(),
        row.consistency(),
        row.target(),
        spread(row.load(), watching),
        row.data(),
        row.leases().map(leases -> leases.warmup(layer)).orElseGet(this::warmup),
        row.leases()
            .map(leases -> leases.measurement(layer))
            .orElseGet(() -> measurement(row.load())),
        layer.timeout().only(Defaults.TIMEOUT),
        row.limit(),
        row.mix(),
        null,
        row.ttl(),
        watching,
        null,
        variant(row.data(), watching).orElse(null),
        layer.compaction().settings().orElse(null));
  }

  /** Names the settings that distinguish tests, but have no column of their own. */
  private Optional<String> variant(Data data, @Nullable Watching watching) {
    return Stream.of(
            Optional.ofNullable(data.txnPuts())
                .map(puts -> Units.count(puts, "put") + " per transaction"),
            Optional.ofNullable(data.stm()).map(Stm::label),
            Optional.ofNullable(watching).map(Watching::keyWatches).map(KeyWatches::label),
            layer.compaction().settings().map(PeriodicCompaction::label))
        .flatMap(Optional::stream)
        .reduce((first, second) -> first + ", " + second);
  }

  private Iterations warmup() {
    return layer.warmup().orDefault(Defaults.WARMUPS, Defaults.WARMUP_LENGTH);
  }

  private Iterations measurement(Load load) {
    return load instanceof OpenLoad open && open.rate() instanceof Rate.Phases phases
        ? new Iterations(1, new IterationLength.Time(phases.length()))
        : layer.measurement().orDefault(Defaults.MEASUREMENTS, Defaults.MEASUREMENT_LENGTH);
  }
}
