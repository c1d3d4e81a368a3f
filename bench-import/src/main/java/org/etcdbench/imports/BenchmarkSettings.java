package org.etcdbench.imports;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.OptionalInt;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.util.GoDuration;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.TxnMixed;
import org.etcdbench.report.util.StatedKeys;

/** Maps a command of etcd's {@code benchmark} to scenario keys, using that tool's defaults. */
final class BenchmarkSettings {
  private final BenchmarkCall call;
  private final ScenarioDraft scenario;

  private BenchmarkSettings(BenchmarkCall call, ScenarioDraft scenario) {
    this.call = call;
    this.scenario = scenario;
  }

  /** Sets the keys for one summary; {@code reads} selects the read half of {@code txn-mixed}. */
  static void apply(BenchmarkCall call, boolean reads, ScenarioDraft scenario) {
    BenchmarkSettings settings = new BenchmarkSettings(call, scenario);
    settings.number(ScenarioKey.CONNS, Flag.CONNS);
    if (call.isSet(Flag.TARGET_LEADER)) {
      scenario.put(ScenarioKey.TARGET, Target.LEADER.label());
    }
    switch (call.subcommand()) {
      case PUT -> settings.put();
      case RANGE -> settings.range();
      case TXN_PUT -> settings.txnPut();
      case TXN_MIXED -> settings.txnMixed(reads);
      case LEASE_KEEPALIVE -> settings.leaseKeepalive();
      case WATCH_GET -> settings.watchGet();
      default -> settings.watchLatency();
    }
  }

  private void number(ScenarioKey key, Flag flag) {
    call.number(flag).ifPresent(value -> scenario.put(key, Integer.toString(value)));
  }

  private void operation(Operation operation) {
    scenario.put(ScenarioKey.OPERATION, operation.label());
    if (operation.hasConsistency()) {
      call.consistency().ifPresent(read -> scenario.put(ScenarioKey.CONSISTENCY, read));
    }
  }

  /** With a rate, clients wait between requests, so they only bound the number in flight. */
  private void load() {
    if (call.flag(Flag.RATE).equals("0")) {
      number(ScenarioKey.CLIENTS, Flag.CLIENTS);
    } else {
      number(ScenarioKey.RATE, Flag.RATE);
      call.number(Flag.CLIENTS).ifPresent(scenario::maxInFlight);
    }
  }

  private void data() {
    number(ScenarioKey.KEY_SIZE, Flag.KEY_SIZE);
    number(ScenarioKey.VALUE_SIZE, Flag.VAL_SIZE);
    number(ScenarioKey.KEY_SPACE, Flag.KEY_SPACE_SIZE);
  }

  private void put() {
    operation(Operation.PUT);
    load();
    data();
    scenario.keyOrder(call.isSet(Flag.SEQUENTIAL_KEYS) ? KeyOrder.SEQUENTIAL : KeyOrder.UNIFORM);
    String prefix = call.flag(Flag.PREFIX);
    if (prefix.contains("$")) {
      scenario.forget(ScenarioKey.KEY_SIZE);
    } else {
      call.number(Flag.KEY_SIZE)
          .ifPresent(
              size ->
                  scenario.put(
                      ScenarioKey.KEY_SIZE,
                      Integer.toString(size + prefix.getBytes(StandardCharsets.UTF_8).length)));
    }
    String interval = call.flag(Flag.COMPACT_INTERVAL);
    if (!interval.matches("0[a-z]*")) {
      scenario.addVariant(
          "compaction every "
              + GoDuration.parseNs(interval)
                  .map(Duration::ofNanos)
                  .map(Durations::format)
                  .orElse(interval)
              + " to the last "
              + call.flag(Flag.COMPACT_INDEX_DELTA)
              + " revisions");
    }
  }

  private void range() {
    load();
    boolean several =
        call.isSet(Flag.PREFIX)
            || (call.arguments().size() > 1 && !call.arguments().get(1).isEmpty());
    boolean pages = several && call.isSet(Flag.PAGINATE) && !call.isSet(Flag.STREAM);
    if (!several) {
      operation(Operation.RANGE);
    } else if (call.isSet(Flag.COUNT_ONLY)) {
      operation(Operation.COUNT);
    } else if (pages) {
      operation(Operation.LIST_ALL);
      scenario.put(ScenarioKey.LIMIT, Integer.toString(Flag.PAGE_KEYS));
    } else {
      operation(call.isSet(Flag.KEYS_ONLY) ? Operation.KEYS : Operation.LIST);
      limit();
    }
    if (!several && call.isSet(Flag.COUNT_ONLY)) {
      scenario.addVariant("count only");
    }
    if ((!several || pages) && call.isSet(Flag.KEYS_ONLY)) {
      scenario.addVariant("keys only");
    }
    if (call.isSet(Flag.STREAM)) {
      scenario.addVariant("streamed");
    }
  }

  private void limit() {
    if (call.number(Flag.LIMIT).equals(OptionalInt.of(0))) {
      scenario.addVariant(StatedKeys.NO_LIMIT);
    } else {
      number(ScenarioKey.LIMIT, Flag.LIMIT);
    }
  }

  private void txnPut() {
    operation(Operation.TXN);
    load();
    data();
    String puts = call.flag(Flag.TXN_OPS);
    scenario.addVariant(puts + (puts.equals("1") ? " put" : " puts") + " per transaction");
  }

  private void leaseKeepalive() {
    operation(Operation.KEEP_ALIVE);
    load();
    scenario.put(ScenarioKey.TTL, Integer.toString(Flag.LEASE_SECONDS));
  }

  /** Mixed reads list all keys up to the limit, because the tool overrides {@code --end-key}. */
  private void txnMixed(boolean reads) {
    operation(reads ? Operation.LIST : Operation.PUT);
    data();
    if (reads) {
      limit();
    }
    if (call.flag(Flag.RATE).equals("0")) {
      number(ScenarioKey.CLIENTS, Flag.CLIENTS);
    }
    scenario.put(ScenarioKey.MIX, TxnMixed.name(call::flag));
  }

  /** {@code watch-get} reads with one client, regardless of {@code --clients}. */
  private void watchGet() {
    scenario.put(ScenarioKey.OPERATION, Operation.RANGE.label());
    scenario.put(ScenarioKey.CONSISTENCY, Consistency.SERIALIZABLE.label());
    scenario.addVariant(
        "watch-get, watchers "
            + call.flag(Flag.WATCHERS)
            + ", streams "
            + call.flag(Flag.STREAMS)
            + ", events "
            + call.flag(Flag.EVENTS));
  }

  /** {@code watch-latency} paces its puts with one client, regardless of {@code --clients}. */
  private void watchLatency() {
    operation(Operation.PUT);
    number(ScenarioKey.KEY_SIZE, Flag.KEY_SIZE);
    number(ScenarioKey.VALUE_SIZE, Flag.VAL_SIZE);
    if (!call.flag(Flag.PUT_RATE).equals("0")) {
      number(ScenarioKey.RATE, Flag.PUT_RATE);
      scenario.maxInFlight(1);
    }
    scenario.addVariant(
        "watch-latency, streams "
            + call.flag(Flag.STREAMS)
            + ", watchers-per-stream "
            + call.flag(Flag.WATCHERS_PER_STREAM)
            + (call.isSet(Flag.PREVKV) ? ", prevkv" : ""));
  }
}
