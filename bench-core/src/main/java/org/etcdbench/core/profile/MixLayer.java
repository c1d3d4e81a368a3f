package org.etcdbench.core.profile;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;

/**
 * Profile settings for a mix.
 *
 * @param calls the calls, with either rates or shares that add up to 100
 */
record MixLayer(Axis<CallLayer> calls, Axis<String> name) {
  private static final double ALL_PCT = 100;
  private static final double ROUNDING_PCT = 0.1;

  static MixLayer read(Section section) {
    section.exclude("operation", "mix");
    Axis<String> name =
        section.single("mix-name", Values.text(Call.NAME, "letters, digits, '-' and '_'"));
    if (!section.has("mix")) {
      return new MixLayer(Axis.absent(), name);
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
            name);
    return broken || read.complete(section)
        ? read
        : new MixLayer(new Axis<>(true, true, List.of()), name);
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
    return new MixLayer(calls.over(below.calls), name.over(below.name));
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
      Data before = ofKeys.get(String.valueOf(keys));
      Data own = data(call, before == null ? data : before, operation, nodes);
      if (before != null && !sameKeys(before, own)) {
        throw new IllegalArgumentException(
            "calls that use the same keys"
                + (keys == null ? "" : " (" + keys + ")")
                + " must have the same key-size, value-size and key-space; set these on the first call only");
      }
      ofKeys.putIfAbsent(String.valueOf(keys), own);
      made.add(
          new Call(
              operation,
              operation.hasConsistency()
                  ? call.consistency().over(layer.consistency()).only(Defaults.CONSISTENCY)
                  : null,
              operation.hasLimit()
                  ? call.limit().over(layer.limit()).only(Scenario.DEFAULT_LIMIT)
                  : null,
              own,
              keys,
              rated() ? call.rate().values().get(0).value().of(nodes) : call.share().only(0.0),
              call.phase().given() ? call.phase().only("") : null));
    }
    String called = name.given() ? name.only("") : null;
    if (layer.nodes().given()) {
      // Only the name distinguishes mixes whose calls do not scale with the node count.
      called =
          (called == null ? "" : called + " with ") + nodes + (nodes == 1 ? " node" : " nodes");
    }
    return new Mix(made, called);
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
