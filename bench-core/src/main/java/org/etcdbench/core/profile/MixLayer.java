package org.etcdbench.core.profile;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Identifiers;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.ValueSize;
import org.jspecify.annotations.Nullable;

/**
 * Profile settings for a mix.
 *
 * @param calls the calls, with either rates or shares that add up to 100
 */
record MixLayer(Axis<CallLayer> calls) {
  private static final double ALL_PCT = 100;
  private static final double ROUNDING_PCT = 0.1;

  static MixLayer read(Section section) {
    if (!section.has(NestedSettings.MIX)) {
      return new MixLayer(Axis.absent());
    }
    List<CallLayer> calls =
        section.node(NestedSettings.MIX).orElseThrow() instanceof MapNode
            ? shares(section)
            : section.maps(NestedSettings.MIX).stream().map(CallLayer::read).toList();
    boolean broken = calls.isEmpty() || calls.stream().anyMatch(CallLayer::broken);
    MixLayer read =
        new MixLayer(
            new Axis<>(
                true,
                broken,
                calls.stream().map(call -> new Located<>(call, call.place())).toList()));
    return broken || read.complete(section) ? read : new MixLayer(Axis.invalid());
  }

  /** The short form: {@code mix: { range: 70, put: 30 }}. */
  private static List<CallLayer> shares(Section section) {
    Section shares =
        section.inner(
            NestedSettings.MIX, Operation.ofRequests().stream().map(Operation::label).toList());
    List<CallLayer> calls = new ArrayList<>();
    for (Operation operation : Operation.ofRequests()) {
      for (Located<Double> share :
          shares.single(operation.label(), NestedSettings.CALL_SHARE.type().parser()).values()) {
        calls.add(CallLayer.of(operation, share));
      }
    }
    return calls;
  }

  /** Checks that every call has an operation and that shares or rates are consistent. */
  private boolean complete(Section section) {
    long shared =
        calls.plain().stream().filter(call -> call.get(NestedSettings.CALL_SHARE).given()).count();
    long rated =
        calls.plain().stream().filter(call -> call.get(NestedSettings.CALL_RATE).given()).count();
    int all = calls.values().size();
    for (CallLayer call : calls.plain()) {
      if (!call.get(NestedSettings.CALL_OPERATION).given()) {
        section.reportAt(call.place(), "mix: each call needs an operation");
        return false;
      }
    }
    if (shared != all && rated != all) {
      section.report(
          NestedSettings.MIX,
          "mix: either every call must have a share, or every call must have a rate");
      return false;
    }
    double pct =
        calls.plain().stream()
            .mapToDouble(call -> call.get(NestedSettings.CALL_SHARE).only(0.0))
            .sum();
    if (shared == all && Math.abs(pct - ALL_PCT) > ROUNDING_PCT) {
      section.report(
          NestedSettings.MIX,
          "mix: the shares must add up to 100 percent, got: "
              + BigDecimal.valueOf(pct).stripTrailingZeros().toPlainString());
      return false;
    }
    return true;
  }

  /** Returns whether the calls have their own rates, which makes the load open. */
  boolean rated() {
    return calls.plain().stream().anyMatch(call -> call.get(NestedSettings.CALL_RATE).given());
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
      Operation operation = call.get(NestedSettings.CALL_OPERATION).first().orElseThrow();
      String keys = call.get(NestedSettings.CALL_KEYS).first().orElse(null);
      Data own =
          call.existingKeys().given() && keys == null
              ? withoutKeySet(call, data.seed())
              : ofKeySet(call, keys, ofKeys, data, nodes);
      made.add(
          new Call(
              operation,
              operation.hasConsistency()
                  ? call.get(NestedSettings.CALL_CONSISTENCY)
                      .only(layer.value(Settings.CONSISTENCY))
                  : null,
              Combination.limit(
                      call.get(NestedSettings.CALL_LIMIT).over(layer.get(Settings.LIMIT)),
                      call.existingKeys(),
                      operation)
                  .orElse(null),
              own,
              keys,
              rated()
                  ? call.get(NestedSettings.CALL_RATE).first().orElseThrow().of(nodes)
                  : call.get(NestedSettings.CALL_SHARE).only(0.0),
              call.get(NestedSettings.CALL_PHASE).first().orElse(null)));
    }
    String called = layer.first(Settings.MIX_NAME).orElse(null);
    if (layer.get(Settings.NODES).given()) {
      // Only the name distinguishes mixes whose calls do not scale with the node count.
      called = Identifiers.mixWithNodes(called, nodes);
    }
    return new Mix(made, called, layer.value(Settings.IN_TXN));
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
    Data own =
        data(
            call,
            before == null ? usual : before,
            call.get(NestedSettings.CALL_OPERATION).plain().get(0),
            nodes);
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
        call.get(NestedSettings.CALL_KEY_SPACE)
            .first()
            .map(space -> Math.max(1, Math.round(space.of(nodes))))
            .orElse(otherwise.keySpace());
    return call.get(NestedSettings.CALL_VALUE_SIZE)
        .only(ValueSize.of(otherwise))
        .data(
            call.get(NestedSettings.CALL_KEY_SIZE).only(otherwise.keySizeBytes()),
            keySpace,
            call.get(NestedSettings.CALL_KEY_ORDER).only(Settings.KEY_ORDER.defaultFor(operation)),
            otherwise.seed());
  }
}
