package org.etcdbench.core.profile;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Data;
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
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.setting.KeySpace;
import org.etcdbench.core.scenario.setting.NestedSettings;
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
    for (int nodes : layer.values(Settings.NODES).plain()) {
      try {
        var unused = layer.mix().mix(layer, defaultData(), nodes);
      } catch (IllegalArgumentException e) {
        problems.add(place, "mix: " + e.getMessage());
        return;
      }
    }
  }

  private static Data defaultData() {
    int keySize = Settings.KEY_SIZE.defaultValue();
    ValueSize values = Settings.VALUE_SIZE.defaultValue();
    return values.data(
        keySize, Settings.KEY_SPACE.defaultValue().keys(keySize, values), KeyOrder.SEQUENTIAL, 1);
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
    for (CallLayer call : layer.mix().calls().plain()) {
      phaseExists(NestedSettings.CALL_PHASE, call.get(NestedSettings.CALL_PHASE), names);
    }
    phaseExists(Settings.REWATCH, layer.get(Settings.REWATCH), names);
    phaseExists(Settings.HOUSEKEEPING, layer.get(Settings.HOUSEKEEPING), names);
  }

  private void phaseExists(Setting<?> setting, Axis<String> named, List<String> phases) {
    for (Located<String> phase : named.values()) {
      if (!phases.contains(phase.value())) {
        problems.add(
            phase.place(),
            setting.key()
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
      requireKey(
          layer.mix().calls().given(), own.get(Settings.API_SERVERS), WatchLayer.NEEDS_RESOURCES);
      return;
    }
    reportEach(
        own.get(Settings.HOUSEKEEPING),
        "housekeeping requires api-servers; set their number, such as api-servers: 3");
    for (Setting<?> setting : List.of(Settings.PREV_KV, Settings.REWATCH)) {
      requireKey(
          isWatched(),
          own.get(setting),
          "prev-kv and rewatch require watchers; set a number of watchers, such as watchers: 3");
    }
  }

  private boolean isWatched() {
    return layer.get(Settings.WATCHERS).given()
        || layer.get(Settings.OPERATION).plain().contains(Operation.WATCH);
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
      for (Located<Integer> members : layer.values(Settings.MEMBERS).values()) {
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
    if (layer.value(Settings.IDLE_CONNS)) {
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
      reportEach(own.arrival(), requiresOpenLoad(Settings.ARRIVAL));
      reportEach(own.maxInFlight(), requiresOpenLoad(Settings.MAX_IN_FLIGHT));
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

  static String requiresOpenLoad(Setting<?> setting) {
    return setting.key() + " applies only to an open load (a scenario with rate or phases)";
  }

  private void lengths(LengthLayer own) {
    if (layer.load().phases().given()) {
      reportPhaseConflict(NestedSettings.MEASUREMENT, own.length(), layer.measurement().length());
      reportPhaseConflict(
          NestedSettings.MEASUREMENT_ITERATIONS,
          own.iterations(),
          layer.measurement().iterations());
      return;
    }
    boolean gated =
        layer.warmup().length().values().stream()
            .anyMatch(length -> length.value() instanceof Steady);
    if (gated) {
      layer
          .measurement()
          .length()
          .orDefault(new IterationLength.Time(NestedSettings.MEASUREMENT_TIME.defaultValue()))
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

  /** Of inherited values, rejects only overrides; top-level ones may be meant for other entries. */
  private void reportPhaseConflict(Setting<?> setting, Axis<?> own, Axis<?> merged) {
    String message =
        setting.key()
            + " cannot be combined with phases, which define the measurement time; remove it";
    reportEach(own, message);
    if (merged.values().stream().anyMatch(one -> one.place().overrides())) {
      reportEach(merged, message);
    }
  }

  private void keys() {
    for (Located<Integer> size : layer.values(Settings.KEY_SIZE).values()) {
      for (Located<KeySpace> space : layer.values(Settings.KEY_SPACE).values()) {
        try {
          for (ValueSize values : layer.values(Settings.VALUE_SIZE).plain()) {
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
      for (Setting<?> setting :
          List.of(Settings.KEY_SIZE, Settings.VALUE_SIZE, Settings.KEY_SPACE, Settings.KEY_ORDER)) {
        reportEach(
            own.get(setting),
            "key-size, value-size, key-space and key-order do not apply to existing-keys");
      }
    }
  }

  private void txnPuts(Layer own) {
    requireOperation(
        Operation.TXN::equals,
        own.get(Settings.TXN_PUTS),
        "txn-puts applies only to txn, and this scenario has none");
    if (layer.mix().calls().given() || layer.get(Settings.WATCHERS).given()) {
      reportEach(layer.get(Settings.TXN_PUTS), "txn-puts cannot be combined with mix or watchers");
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
    requireKey(
        isWatched(),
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
    requireKey(layer.mix().calls().given(), own.get(Settings.IN_TXN), "in-txn requires mix");
  }

  private void requireKey(boolean given, Axis<?> dependent, String message) {
    if (!given) {
      reportEach(dependent, message);
    }
  }

  private void reportEach(Axis<?> key, String message) {
    key.values().forEach(one -> problems.add(one.place(), message));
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
      reportEach(
          own.measurement().length(),
          "expiry is measured until all leases have expired; remove measurement.time");
    }
  }

  /** Checks that a list fits in one response. */
  private void lists() {
    if (layer.existingKeys().given()
        || layer.get(Settings.OPERATION).plain().stream()
            .noneMatch(one -> one.hasLimit() && one.readsValues())) {
      return;
    }
    for (Located<Integer> limit : layer.values(Settings.LIMIT).values()) {
      for (Located<ValueSize> size : layer.values(Settings.VALUE_SIZE).values()) {
        try {
          size.value().checkList(limit.value());
        } catch (IllegalArgumentException e) {
          problems.add(limit.place().orLater(size.place()), String.valueOf(e.getMessage()));
        }
      }
    }
  }
}
