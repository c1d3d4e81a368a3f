package org.etcdbench.core.profile;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.IterationLength.Steady;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.setting.KeySpace;
import org.etcdbench.core.scenario.setting.ScenarioBounds;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.ValueSize;

/** Finds settings of a scenario that are valid separately but conflict with each other. */
final class ConflictChecker {
  private final Layer layer;
  private final MemberNames names;
  private final Problems problems;

  private ConflictChecker(Layer layer, MemberNames names, Problems problems) {
    this.layer = layer;
    this.names = names;
    this.problems = problems;
  }

  /**
   * Checks a merged layer, using defaults for absent settings.
   *
   * @param own the entry's own settings, without those inherited from the top level
   */
  static void find(
      Layer layer, Layer own, SourceLocation entry, MemberNames names, Problems problems) {
    ConflictChecker self = new ConflictChecker(layer, names, problems);
    self.operation(own, entry);
    self.target();
    self.load();
    self.openLoad(own.load());
    self.lengths(own.measurement());
    self.gate(own.warmup());
    self.keys();
    self.existingKeys(own);
    self.txnPuts(own);
    self.inTxn(own);
    self.stm(own);
    self.dependentKeys(own);
    self.lists();
    self.leases(own, entry);
    self.watchers(own);
    self.serverPerMember();
    self.phasesExist();
  }

  private void operation(Layer own, SourceLocation entry) {
    if (layer.mix().calls().given()) {
      mixes(entry);
      return;
    }
    if (!layer.get(Settings.OPERATION).given()) {
      problems.add(
          entry,
          "operation is missing; set it here or at the top level to one of: "
              + Operation.alone().stream().map(Operation::label).collect(Collectors.joining(", "))
              + ", or set mix");
    }
    requireOperation(
        Operation::hasConsistency,
        own.get(Settings.CONSISTENCY),
        "consistency applies only to reads, and this scenario has none");
    requireOperation(
        Operation::hasLimit,
        own.get(Settings.LIMIT),
        "limit applies only to list, list-all and keys, and this scenario uses none of them");
  }

  /** Builds each mix to find conflicts between its calls. */
  private void mixes(SourceLocation entry) {
    if (layer.mix().calls().broken()) {
      return;
    }
    SourceLocation place = layer.mix().calls().values().get(0).place().orLater(entry);
    for (int nodes : layer.get(Settings.NODES).orDefault(1).plain()) {
      try {
        var unused = layer.mix().mix(layer, Defaults.DATA, nodes);
      } catch (IllegalArgumentException e) {
        problems.add(place, "mix: " + e.getMessage());
        return;
      }
    }
  }

  private void phasesExist() {
    if (layer.load().phases().broken()) {
      return;
    }
    List<String> names =
        layer.load().phases().plain().stream()
            .flatMap(rate -> ((Rate.Phases) rate).phases().stream())
            .flatMap(phase -> phase.named().stream())
            .toList();
    layer.mix().calls().plain().forEach(call -> phaseExists("mix.phase", call.phase(), names));
    phaseExists("rewatch", layer.get(Settings.REWATCH), names);
    phaseExists("housekeeping", layer.get(Settings.HOUSEKEEPING), names);
  }

  private void phaseExists(String key, Axis<String> named, List<String> phases) {
    for (Located<String> phase : named.values()) {
      if (!phases.contains(phase.value())) {
        problems.add(
            phase.place(),
            key
                + ": the load has no phase '"
                + phase.value()
                + "'"
                + (phases.isEmpty() ? "" : "; defined phases: " + String.join(", ", phases)));
      }
    }
  }

  private void watchers(Layer own) {
    requireOperation(
        operation ->
            operation == Operation.WATCH || operation.makesEvent() || operation.usesUpKeys(),
        own.get(Settings.WATCHERS),
        "watchers requires an operation that writes values, and this scenario has none");
    requireOperation(
        Operation::makesEvent,
        own.get(Settings.API_SERVERS),
        "api-servers requires an operation that updates keys, and this scenario has none");
    if (layer.get(Settings.API_SERVERS).given()) {
      if (!layer.mix().calls().given()) {
        own.get(Settings.API_SERVERS)
            .values()
            .forEach(one -> problems.add(one.place(), WatchLayer.NEEDS_RESOURCES));
      }
      return;
    }
    own.get(Settings.HOUSEKEEPING)
        .values()
        .forEach(
            one ->
                problems.add(
                    one.place(),
                    "housekeeping requires api-servers; set their number, such as api-servers: 3"));
    if (!layer.get(Settings.WATCHERS).given()
        && !layer.get(Settings.OPERATION).plain().contains(Operation.WATCH)) {
      Stream.concat(
              own.get(Settings.PREV_KV).values().stream(),
              own.get(Settings.REWATCH).values().stream())
          .forEach(
              one ->
                  problems.add(
                      one.place(),
                      "prev-kv and rewatch require watchers; set a number of watchers, such as watchers: 3"));
    }
  }

  private void serverPerMember() {
    if (!WatchLayer.serverPerMember(layer) || !layer.mix().calls().given()) {
      return;
    }
    for (Located<Target> target : layer.get(Settings.TARGET).values()) {
      if (!target.value().equals(Target.ALL)) {
        problems.add(
            target.place(),
            PerMemberServers.SETTING
                + " sends load to every member, so target must be all, got: "
                + target.value().label());
      }
    }
    for (Located<Integer> watchers : layer.get(Settings.WATCHERS).values()) {
      if (watchers.value() > 0) {
        problems.add(
            watchers.place(),
            PerMemberServers.SETTING
                + " gives each member one watcher; remove watchers, or set api-servers to a number");
      }
    }
  }

  private void requireOperation(Predicate<Operation> any, Axis<?> key, String message) {
    Axis<Operation> operation = layer.get(Settings.OPERATION);
    boolean known = operation.given() && !operation.broken();
    boolean overridden = operation.values().stream().anyMatch(o -> o.place().overrides());
    if (known && !overridden && operation.plain().stream().noneMatch(any)) {
      key.values().stream().findFirst().ifPresent(one -> problems.add(one.place(), message));
    }
  }

  private void target() {
    for (Located<Target> target : layer.get(Settings.TARGET).values()) {
      for (Located<Integer> members :
          layer.get(Settings.MEMBERS).orDefault(Defaults.MEMBERS).values()) {
        SourceLocation place = target.place().orLater(members.place());
        int size = members.value();
        String label = target.value().label();
        if (target.value().equals(Target.FOLLOWERS) && size == 1) {
          problems.add(place, "target followers needs members >= 2, got: 1");
        }
        if (target.value() instanceof Target.Named && !names.in(size).contains(label)) {
          problems.add(
              place,
              "target "
                  + label
                  + " must be leader, followers, all or one of the "
                  + size
                  + " members: "
                  + String.join(", ", names.in(size)));
        }
      }
    }
  }

  private void load() {
    if (layer.get(Settings.IDLE_CONNS).only(false)) {
      return;
    }
    for (Located<Load> load : layer.load().loads()) {
      if (load.value() instanceof ClosedLoad closed && closed.conns() > closed.clients()) {
        problems.add(
            load.place(),
            "conns "
                + closed.conns()
                + " > clients "
                + closed.clients()
                + ": "
                + (closed.conns() - closed.clients())
                + " of the connections would be idle; set idle-conns: true if this is intended");
      }
    }
  }

  /** Checks settings that require an open load or conflict with one. */
  private void openLoad(LoadLayer own) {
    if (!layer.load().open()) {
      own.arrival().values().forEach(a -> requiresOpenLoad("arrival", a.place()));
      own.maxInFlight().values().forEach(a -> requiresOpenLoad("max-in-flight", a.place()));
      return;
    }
    for (Located<Integer> conns : layer.load().conns().values()) {
      for (Located<Integer> most : layer.load().maxInFlight().values()) {
        if (most.value() < conns.value()) {
          problems.add(
              most.place().orLater(conns.place()),
              "max-in-flight "
                  + most.value()
                  + " < conns "
                  + conns.value()
                  + ": each connection must be able to have one request in flight");
        }
      }
    }
    if (layer.load().rate().given()) {
      layer.measurement().length().values().stream()
          .filter(length -> length.value() instanceof IterationLength.Requests)
          .forEach(
              length ->
                  problems.add(
                      length.place(),
                      (length.value().exact() ? "measurement.total" : "measurement.requests")
                          + " cannot be combined with rate; use measurement.time"));
    }
  }

  private void requiresOpenLoad(String key, SourceLocation place) {
    problems.add(place, requiresOpenLoad(key));
  }

  static String requiresOpenLoad(String key) {
    return key + " applies only to an open load (a scenario with rate or phases)";
  }

  private void lengths(LengthLayer own) {
    if (layer.load().phases().given()) {
      own.length().values().forEach(length -> reportPhaseConflict("measurement", length.place()));
      own.iterations()
          .values()
          .forEach(count -> reportPhaseConflict("measurement.iterations", count.place()));
      overridden(layer.measurement().length(), "measurement");
      overridden(layer.measurement().iterations(), "measurement.iterations");
      return;
    }
    boolean gated =
        layer.warmup().length().values().stream()
            .anyMatch(length -> length.value() instanceof Steady);
    if (gated) {
      layer
          .measurement()
          .length()
          .orDefault(Defaults.MEASUREMENT_LENGTH)
          .values()
          .forEach(this::checkSteadyStateLength);
    }
  }

  private void checkSteadyStateLength(Located<IterationLength> measured) {
    Duration least = Steady.SHORTEST_WINDOW;
    boolean enough =
        measured.value() instanceof IterationLength.Time time
            && time.duration().compareTo(least) >= 0;
    if (!enough) {
      SourceLocation gate =
          layer.warmup().length().values().stream()
              .map(Located::place)
              .findFirst()
              .orElse(SourceLocation.DEFAULT);
      problems.add(
          measured.place().orLater(gate),
          "warmup.gate steady needs measurement.time >= "
              + Durations.format(least)
              + ", got: "
              + measured.value());
    }
  }

  /** Checked after merging, as gate and iteration count may be set in different maps. */
  private void gate(LengthLayer own) {
    boolean gated = layer.warmup().length().plain().stream().anyMatch(Steady.class::isInstance);
    own.iterations().values().stream()
        .filter(count -> gated && count.value() != LengthLayer.ONE_WARMUP)
        .forEach(count -> problems.add(count.place(), LengthLayer.notOneWarmup(count.value())));
  }

  /** Rejects command-line overrides only; top-level values may be meant for other entries. */
  private void overridden(Axis<?> axis, String key) {
    axis.values().stream()
        .map(Located::place)
        .filter(SourceLocation::overrides)
        .forEach(place -> reportPhaseConflict(key, place));
  }

  private void reportPhaseConflict(String key, SourceLocation place) {
    problems.add(
        place,
        key + " cannot be combined with phases, which define the measurement time; remove it");
  }

  private void keys() {
    for (Located<Integer> size :
        layer.get(Settings.KEY_SIZE).orDefault(Defaults.KEY_SIZE).values()) {
      for (Located<KeySpace> space :
          layer.get(Settings.KEY_SPACE).orDefault(Defaults.KEY_SPACE).values()) {
        try {
          for (ValueSize values :
              layer.get(Settings.VALUE_SIZE).orDefault(Defaults.VALUE_SIZE).plain()) {
            var unused =
                values.data(
                    size.value(), space.value().keys(size.value(), values), KeyOrder.SEQUENTIAL, 1);
          }
        } catch (IllegalArgumentException e) {
          problems.add(size.place().orLater(space.place()), String.valueOf(e.getMessage()));
        }
      }
    }
  }

  private void existingKeys(Layer own) {
    for (Located<ExistingKeys> keys : layer.existingKeys().values()) {
      if (layer.mix().calls().given()) {
        problems.add(keys.place(), "in a mix, set existing-keys on each call that reads them");
      }
      Stream.of(
              own.get(Settings.KEY_SIZE),
              own.get(Settings.VALUE_SIZE),
              own.get(Settings.KEY_SPACE),
              own.get(Settings.KEY_ORDER))
          .flatMap(axis -> axis.values().stream())
          .forEach(
              one ->
                  problems.add(
                      one.place(),
                      "key-size, value-size, key-space and key-order do not apply to existing-keys"));
    }
  }

  private void txnPuts(Layer own) {
    requireOperation(
        Operation.TXN::equals,
        own.get(Settings.TXN_PUTS),
        "txn-puts applies only to txn, and this scenario has none");
    for (Located<Integer> puts : layer.get(Settings.TXN_PUTS).values()) {
      if (layer.mix().calls().given() || layer.get(Settings.WATCHERS).given()) {
        problems.add(puts.place(), "txn-puts cannot be combined with mix or watchers");
      }
    }
  }

  private void stm(Layer own) {
    for (Setting<?> setting : StmLayer.SETTINGS) {
      requireOperation(
          Operation.STM::equals,
          own.get(setting),
          "stm-keys, stm-writes, stm-isolation and stm-locker apply only to stm, and this scenario has none");
    }
  }

  /** Checks the keys that only refine another key. */
  private void dependentKeys(Layer own) {
    boolean watched =
        layer.get(Settings.WATCHERS).given()
            || layer.get(Settings.OPERATION).plain().contains(Operation.WATCH);
    requireKey(
        watched,
        own.get(Settings.WATCH_KEYS),
        "watch-keys requires watchers, such as watchers: 100");
    requireKey(
        layer.get(Settings.WATCH_KEYS).given(),
        own.get(Settings.WATCH_STREAMS),
        "watch-streams requires watch-keys, such as watch-keys: 1");
    requireKey(
        layer.get(Settings.COMPACT_INTERVAL).given(),
        own.get(Settings.COMPACT_KEEP),
        "compact-keep requires compact-interval, such as compact-interval: 10s");
  }

  private void requireKey(boolean given, Axis<?> dependent, String message) {
    if (!given) {
      dependent.values().forEach(one -> problems.add(one.place(), message));
    }
  }

  private void inTxn(Layer own) {
    if (!layer.mix().calls().given()) {
      own.mix().inTxn().values().forEach(one -> problems.add(one.place(), "in-txn requires mix"));
    }
  }

  private void leases(Layer own, SourceLocation entry) {
    requireOperation(
        Operation::hasLeases,
        own.get(Settings.TTL),
        "ttl applies only to grant, keep-alive, lock, election, takeover and expiry; this scenario uses no leases");
    requireOperation(
        Operation::hasKeys,
        own.get(Settings.KEY_SPACE),
        "key-space does not apply to this scenario, which has no configurable keys");
    requireOperation(
        Operation::hasValues,
        own.get(Settings.VALUE_SIZE),
        "value-size does not apply to this scenario, which writes no values");
    List<Operation> held =
        layer.get(Settings.OPERATION).plain().stream().filter(Operation::hasLeases).toList();
    if (held.isEmpty()) {
      return;
    }
    String name = held.get(0).label();
    if (layer.get(Settings.DRIVER).plain().contains(DriverKind.LOOPBACK)) {
      problems.add(
          entry, name + " requires an etcd cluster and cannot run with the loopback driver");
    }
    if (held.stream().anyMatch(Operation::endsLeasesAtOnce)) {
      if (!layer.load().rate().given()) {
        problems.add(
            entry,
            "expiry requires rate, the number of writes per second to send while leases expire");
      }
      own.measurement()
          .length()
          .values()
          .forEach(
              length ->
                  problems.add(
                      length.place(),
                      "expiry is measured until all leases have expired; remove measurement.time"));
    }
  }

  /** Checks that a list fits in one response. */
  private void lists() {
    if (layer.existingKeys().given()
        || layer.get(Settings.OPERATION).plain().stream()
            .noneMatch(one -> one.hasLimit() && one.readsValues())) {
      return;
    }
    for (Located<Integer> limit :
        layer.get(Settings.LIMIT).orDefault(Scenario.DEFAULT_LIMIT).values()) {
      for (Located<ValueSize> size :
          layer.get(Settings.VALUE_SIZE).orDefault(Defaults.VALUE_SIZE).values()) {
        try {
          ScenarioBounds.list(limit.value(), size.value().maxBytes());
        } catch (IllegalArgumentException e) {
          problems.add(limit.place().orLater(size.place()), String.valueOf(e.getMessage()));
        }
      }
    }
  }
}
