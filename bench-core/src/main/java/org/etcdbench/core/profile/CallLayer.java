package org.etcdbench.core.profile;

import java.util.List;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.ValueSize;
import org.etcdbench.core.scenario.setting.Values;

/** Profile settings for one call of a mix. Only operation and share or rate are required. */
record CallLayer(
    SourceLocation place,
    Axis<Operation> operation,
    Axis<Double> share,
    Axis<PerNode> rate,
    Axis<String> keys,
    Axis<String> phase,
    Axis<Consistency> consistency,
    Axis<Integer> limit,
    Axis<ExistingKeys> existingKeys,
    Axis<Integer> keySize,
    Axis<ValueSize> valueSize,
    Axis<PerNode> keySpace,
    Axis<KeyOrder> keyOrder) {

  static CallLayer read(Section map) {
    map.exclude("share", "rate");
    return new CallLayer(
        map.place(),
        map.single("operation", Values.oneOf(Operation.ofRequests(), Operation::label)),
        map.single("share", CallLayer::share),
        map.single("rate", PerNode::parse),
        map.single("keys", Values.text(Call.NAME, "a name of letters, digits, '-' and '_'")),
        map.single("phase", Values.text(Call.NAME, "the name of a phase")),
        map.single(Settings.CONSISTENCY),
        map.single(Settings.LIMIT),
        ExistingKeysReader.read(map),
        map.single(Settings.KEY_SIZE),
        map.single(Settings.VALUE_SIZE),
        map.single("key-space", PerNode::parse),
        map.single(Settings.KEY_ORDER));
  }

  /** Creates a call from the short form, such as {@code range: 70}. */
  static CallLayer of(Located<Operation> operation, Located<Double> share) {
    return new CallLayer(
        operation.place(),
        new Axis<>(true, false, List.of(operation)),
        new Axis<>(true, false, List.of(share)),
        Axis.absent(),
        Axis.absent(),
        Axis.absent(),
        Axis.absent(),
        Axis.absent(),
        Axis.absent(),
        Axis.absent(),
        Axis.absent(),
        Axis.absent(),
        Axis.absent());
  }

  static double share(String name, String text) {
    double value =
        Values.decimal(name, text.endsWith("%") ? text.replaceFirst("\\s*%$", "") : text);
    if (!(value > 0 && value <= 100)) {
      throw new IllegalArgumentException(name + " must be > 0 and <= 100 percent, got: " + text);
    }
    return value;
  }

  /** Returns whether the call has any setting for generated keys. */
  boolean describesKeys() {
    return keySize.given() || valueSize.given() || keySpace.given() || keyOrder.given();
  }

  /** Returns whether any setting is invalid. */
  boolean broken() {
    return operation.broken()
        || share.broken()
        || rate.broken()
        || keys.broken()
        || phase.broken()
        || consistency.broken()
        || limit.broken()
        || existingKeys.broken()
        || keySize.broken()
        || valueSize.broken()
        || keySpace.broken()
        || keyOrder.broken();
  }
}
