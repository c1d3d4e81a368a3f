package org.etcdbench.core.profile;

import java.time.Duration;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Target;

/**
 * Scenario settings from one YAML map: the top level or a {@code scenarios} entry. All are
 * optional, and an entry's settings override those of the top level.
 */
record Layer(
    Axis<Operation> operation,
    Axis<Consistency> consistency,
    Axis<Target> target,
    LoadLayer load,
    Axis<Boolean> idleConns,
    Axis<Integer> keySize,
    Axis<ValueSize> valueSize,
    Axis<KeySpace> keySpace,
    Axis<KeyOrder> keyOrder,
    Axis<Integer> members,
    LengthLayer warmup,
    LengthLayer measurement,
    Axis<Duration> timeout,
    Axis<DriverKind> driver,
    Axis<Integer> limit,
    Axis<ExistingKeys> existingKeys,
    Axis<Integer> txnPuts,
    MixLayer mix,
    Axis<Integer> nodes,
    Axis<Duration> ttl,
    WatchLayer watch,
    DatabaseLayer database,
    StmLayer stm,
    CompactionLayer compaction) {

  /** Exceeds the node count of any Kubernetes cluster. */
  private static final int MAX_NODES = 1_000_000;

  static Layer read(Section section) {
    MixLayer mix = MixLayer.read(section);
    return new Layer(
        section.axis("operation", Values.oneOf(Operation.alone(), Operation::label)),
        section.axis("consistency", Values.oneOf(Consistency.class, Consistency::label)),
        section.axis("target", (name, text) -> Values.target(text)),
        LoadLayer.read(section, mix.rated()),
        section.single("idle-conns", Values::flag),
        section.axis("key-size", Bounds.KEY_SIZE),
        section.axis("value-size", ValueSize::parse),
        section.axis("key-space", KeySpace::parse),
        section.single("key-order", Values.oneOf(KeyOrder.class, KeyOrder::label)),
        section.axis("members", Bounds.MEMBERS),
        LengthLayer.readWarmup(section.inner("warmup", Keys.WARMUP), Bounds.WARMUPS),
        LengthLayer.read(section.inner("measurement", Keys.LENGTH), Bounds.MEASUREMENTS),
        section.single("timeout", Bounds.TIMEOUT),
        section.axis("driver", (name, text) -> DriverKind.parse(text)),
        section.axis("limit", Bounds.LIMIT),
        ExistingKeysReader.read(section),
        section.single("txn-puts", Values::count),
        mix,
        section.axis("nodes", Layer::nodes),
        section.axis("ttl", Bounds.TTL),
        WatchLayer.read(section),
        DatabaseLayer.read(section),
        StmLayer.read(section),
        CompactionLayer.read(section));
  }

  private static int nodes(String name, String text) {
    int nodes = Values.count(name, text);
    if (nodes < 1 || nodes > MAX_NODES) {
      throw new IllegalArgumentException(name + " must be 1.." + MAX_NODES + ", got: " + text);
    }
    return nodes;
  }

  /** Merges two layers. An entry's operation replaces a top-level mix, and vice versa. */
  Layer over(Layer below) {
    return new Layer(
        mix.calls().given() ? Axis.absent() : operation.over(below.operation),
        consistency.over(below.consistency),
        target.over(below.target),
        load.over(below.load),
        idleConns.over(below.idleConns),
        keySize.over(below.keySize),
        valueSize.over(below.valueSize),
        keySpace.over(below.keySpace),
        keyOrder.over(below.keyOrder),
        members.over(below.members),
        warmup.over(below.warmup),
        measurement.over(below.measurement),
        timeout.over(below.timeout),
        driver.over(below.driver),
        limit.over(below.limit),
        existingKeys.over(below.existingKeys),
        txnPuts.over(below.txnPuts),
        operation.given() ? mix : mix.over(below.mix),
        nodes.over(below.nodes),
        ttl.over(below.ttl),
        watch.over(below.watch),
        database.over(below.database),
        stm.over(below.stm),
        compaction.over(below.compaction));
  }
}
