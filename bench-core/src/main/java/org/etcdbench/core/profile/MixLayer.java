package org.etcdbench.core.profile;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Identifiers;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.ValueSize;
import org.jspecify.annotations.Nullable;

/**
 * Profile settings for a mix.
 *
 * @param calls the calls, with either rates or shares that add up to 100
 */
record MixLayer(Axis<CallLayer> calls, Axis<String> name, Axis<Boolean> inTxn) {
  static final Set<Setting<?>> SETTINGS = Set.of(Settings.MIX_NAME, Settings.IN_TXN);

  private static final double ALL_PCT = 100;
  private static final double ROUNDING_PCT = 0.1;

  static MixLayer read(Section section) {
    section.exclude("operation", "mix");
    Axis<String> name = section.read(Settings.MIX_NAME);
    Axis<Boolean> inTxn = section.read(Settings.IN_TXN);
    if (!section.has("mix")) {
      return new MixLayer(Axis.absent(), name, inTxn);
    }
    List<CallLayer> calls =
        section.node("mix").orElseThrow() instanceof MapNode
            ? shares(section)
            : section.maps("mix", Keys.CALL).stream().map(CallLayer::read).toList();
    boolean broken = calls.isEmpty() || calls.stream().anyMatch(CallLayer::broken);
    MixLayer read =
        new MixLayer(
            new Axis<>(
                true,
                broken,
                calls.stream().map(call -> new Located<>(call, call.place())).toList()),
            name,
            inTxn);
    return broken || read.complete(section)
        ? read
        : new MixLayer(new Axis<>(true, true, List.of()), name, inTxn);
  }

  /** The short form: {@code mix: { range: 70, put: 30 }}. */
  private static List<CallLayer> shares(Section section) {
    Section shares =
        section.inner("mix", Operation.ofRequests().stream().map(Operation::label).toList());
    List<CallLayer> calls = new ArrayList<>();
    for (Operation operation : Operation.ofRequests()) {
      for (Located<Double> share : shares.single(operation.label(), CallLayer::share).values()) {
        calls.add(CallLayer.of(new Located<>(operation, share.place()), share));
      }
    }
    return calls;
  }

  /** Checks that every call has an operation and that shares or rates are consistent. */
  private boolean complete(Section section) {
    long shared = calls.plain().stream().filter(call -> call.share().given()).count();
    long rated = calls.plain().stream().filter(call -> call.rate().given()).count();
    int all = calls.values().size();
    for (CallLayer call : calls.plain()) {
      if (!call.operation().given()) {
        section.reportAt(call.place(), "mix: each call needs an operation");
        return false;
      }
    }
    if (shared != all && rated != all) {
      section.report(
          "mix", "mix: either every call must have a share, or every call must have a rate");
      return false;
    }
    double pct = calls.plain().stream().mapToDouble(call -> call.share().only(0.0)).sum();
    if (shared == all && Math.abs(pct - ALL_PCT) > ROUNDING_PCT) {
      section.report(
          "mix",
          "mix: the shares must add up to 100 percent, got: "
              + BigDecimal.valueOf(pct).stripTrailingZeros().toPlainString());
      return false;
    }
    return true;
  }

  /** Returns whether the calls have their own rates, which makes the load open. */
  boolean rated() {
    return calls.plain().stream().anyMatch(call -> call.rate().given());
  }

  /** Merges two layers. An entry's mix replaces the top-level mix. */
  MixLayer over(MixLayer below) {
    return new MixLayer(calls.over(below.calls), name.over(below.name), inTxn.over(below.inTxn));
  }

  /**
   * Builds the mix for a Kubernetes cluster with the given node count.
   *
   * @param layer supplies the default consistency and limit
   * @param data supplies the default key and value settings
   * @throws IllegalArgumentException if the mix is invalid
   */
  Mix mix(Layer layer, Data data, int nodes) {
    Map<String, Data> ofKeys = new LinkedHashMap<>();
    List<Call> made = new ArrayList<>();
    for (CallLayer call : calls.plain()) {
      Operation operation = call.operation().values().get(0).value();
      String keys = call.keys().given() ? call.keys().only("") : null;
      Data own =
          call.existingKeys().given() && keys == null
              ? withoutKeySet(call, data.seed())
              : ofKeySet(call, keys, ofKeys, data, nodes);
      made.add(
          new Call(
              operation,
              operation.hasConsistency()
                  ? call.consistency()
                      .over(layer.get(Settings.CONSISTENCY))
                      .only(Defaults.CONSISTENCY)
                  : null,
              limit(call, operation, layer),
              own,
              keys,
              rated() ? call.rate().values().get(0).value().of(nodes) : call.share().only(0.0),
              call.phase().given() ? call.phase().only("") : null));
    }
    String called = name.given() ? name.only("") : null;
    if (layer.get(Settings.NODES).given()) {
      // Only the name distinguishes mixes whose calls do not scale with the node count.
      called = Identifiers.mixWithNodes(called, nodes);
    }
    return new Mix(made, called, inTxn.only(false));
  }

  private static @Nullable Integer limit(CallLayer call, Operation operation, Layer layer) {
    Axis<Integer> limit = call.limit().over(layer.get(Settings.LIMIT));
    boolean unlimited = call.existingKeys().given() && !limit.given() && !operation.coversAllKeys();
    return operation.hasLimit() && !unlimited ? limit.only(Scenario.DEFAULT_LIMIT) : null;
  }

  private static Data withoutKeySet(CallLayer call, long seed) {
    if (call.describesKeys()) {
      throw new IllegalArgumentException(
          "key-size, value-size, key-space and key-order do not apply to existing-keys; to prefill such keys, also set keys to a name for them");
    }
    return ExistingKeysReader.data(call.existingKeys().plain().get(0), seed);
  }

  /**
   * Returns the settings of a call that has generated keys.
   *
   * @param sets the settings of the key sets so far, to which a new set is added
   */
  private static Data ofKeySet(
      CallLayer call, @Nullable String keys, Map<String, Data> sets, Data usual, int nodes) {
    Data before = sets.get(String.valueOf(keys));
    Data own = data(call, before == null ? usual : before, call.operation().plain().get(0), nodes);
    if (before != null && !sameKeys(before, own)) {
      throw new IllegalArgumentException(
          "calls that use the same keys"
              + (keys == null ? "" : " (" + keys + ")")
              + " must have the same key-size, value-size and key-space; set these on the first call only");
    }
    sets.putIfAbsent(String.valueOf(keys), own);
    return call.existingKeys().given()
        ? ExistingKeysReader.data(call.existingKeys().plain().get(0), own)
        : own;
  }

  private static boolean sameKeys(Data one, Data other) {
    return one.keySizeBytes() == other.keySizeBytes()
        && one.valueSizes().equals(other.valueSizes())
        && one.keySpace() == other.keySpace();
  }

  private static Data data(CallLayer call, Data otherwise, Operation operation, int nodes) {
    long keySpace =
        call.keySpace().values().stream()
            .findFirst()
            .map(space -> Math.max(1, Math.round(space.value().of(nodes))))
            .orElse(otherwise.keySpace());
    return call.valueSize()
        .only(ValueSize.of(otherwise))
        .data(
            call.keySize().only(otherwise.keySizeBytes()),
            keySpace,
            call.keyOrder().only(Defaults.keyOrder(operation)),
            otherwise.seed());
  }
}
