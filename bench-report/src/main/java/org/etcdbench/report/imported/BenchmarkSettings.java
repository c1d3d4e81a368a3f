package org.etcdbench.report.imported;

import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;

/** Maps a command of etcd's {@code benchmark} to scenario keys, using that tool's defaults. */
final class BenchmarkSettings {
  /** The page size of {@code range --paginate}. */
  private static final int PAGE_KEYS = 10_000;

  private static final int MIXED_LIMIT = 1000;

  private final BenchmarkCall call;
  private final ScenarioDraft scenario;

  private BenchmarkSettings(BenchmarkCall call, ScenarioDraft scenario) {
    this.call = call;
    this.scenario = scenario;
  }

  /** Sets the keys for one summary; {@code reads} selects the read half of {@code txn-mixed}. */
  static void apply(BenchmarkCall call, boolean reads, ScenarioDraft scenario) {
    BenchmarkSettings settings = new BenchmarkSettings(call, scenario);
    settings.number(ScenarioKey.CONNS, "conns", 1);
    if (call.isSet("target-leader")) {
      scenario.put(ScenarioKey.TARGET, Target.LEADER.label());
    }
    switch (call.subcommand()) {
      case "put" -> settings.put();
      case "range" -> settings.range();
      case "txn-put" -> settings.txnPut();
      case "txn-mixed" -> settings.txnMixed(reads);
      case "watch-get" -> settings.watchGet();
      default -> settings.watchLatency();
    }
  }

  private void number(ScenarioKey key, String flag, int otherwise) {
    call.number(flag, otherwise).ifPresent(value -> scenario.put(key, Integer.toString(value)));
  }

  private void operation(Operation operation) {
    scenario.put(ScenarioKey.OPERATION, operation.label());
    if (operation.hasConsistency()) {
      call.consistency().ifPresent(read -> scenario.put(ScenarioKey.CONSISTENCY, read));
    }
  }

  /** With a rate, clients wait between requests, so they only bound the number in flight. */
  private void load() {
    if (call.flag("rate", "0").equals("0")) {
      number(ScenarioKey.CLIENTS, "clients", 1);
    } else {
      number(ScenarioKey.RATE, "rate", 0);
      call.number("clients", 1).ifPresent(scenario::maxInFlight);
    }
  }

  private void data() {
    number(ScenarioKey.KEY_SIZE, "key-size", 8);
    number(ScenarioKey.VALUE_SIZE, "val-size", 8);
    number(ScenarioKey.KEY_SPACE, "key-space-size", 1);
  }

  private void put() {
    operation(Operation.PUT);
    load();
    data();
    scenario.keyOrder(call.isSet("sequential-keys") ? KeyOrder.SEQUENTIAL : KeyOrder.UNIFORM);
    String prefix = call.flag("prefix", "");
    if (prefix.contains("$")) {
      scenario.forget(ScenarioKey.KEY_SIZE);
    } else {
      call.number("key-size", 8)
          .ifPresent(
              size ->
                  scenario.put(
                      ScenarioKey.KEY_SIZE,
                      Integer.toString(size + prefix.getBytes(StandardCharsets.UTF_8).length)));
    }
    String interval = call.flag("compact-interval", "0");
    if (!interval.matches("0[a-z]*")) {
      scenario.addVariant(
          "compaction every "
              + interval
              + " to the last "
              + call.flag("compact-index-delta", "1000")
              + " revisions");
    }
  }

  private void range() {
    load();
    boolean several =
        call.isSet("prefix") || (call.arguments().size() > 1 && !call.arguments().get(1).isEmpty());
    boolean pages = several && call.isSet("paginate") && !call.isSet("stream");
    if (!several) {
      operation(Operation.RANGE);
    } else if (call.isSet("count-only")) {
      operation(Operation.COUNT);
    } else if (pages) {
      operation(Operation.LIST_ALL);
      scenario.put(ScenarioKey.LIMIT, Integer.toString(PAGE_KEYS));
    } else {
      operation(call.isSet("keys-only") ? Operation.KEYS : Operation.LIST);
      limit(0);
    }
    if (!several && call.isSet("count-only")) {
      scenario.addVariant("count only");
    }
    if ((!several || pages) && call.isSet("keys-only")) {
      scenario.addVariant("keys only");
    }
    if (call.isSet("stream")) {
      scenario.addVariant("streamed");
    }
  }

  private void limit(int otherwise) {
    if (call.number("limit", otherwise).equals(OptionalInt.of(0))) {
      scenario.addVariant("no limit");
    } else {
      number(ScenarioKey.LIMIT, "limit", otherwise);
    }
  }

  private void txnPut() {
    operation(Operation.TXN);
    load();
    data();
    String puts = call.flag("txn-ops", "1");
    scenario.addVariant(puts + (puts.equals("1") ? " put" : " puts") + " per transaction");
  }

  /** Mixed reads list all keys up to the limit, because the tool overrides {@code --end-key}. */
  private void txnMixed(boolean reads) {
    operation(reads ? Operation.LIST : Operation.PUT);
    data();
    if (reads) {
      limit(MIXED_LIMIT);
    }
    String rate = call.flag("rate", "0");
    String clients = call.flag("clients", "1");
    if (rate.equals("0")) {
      number(ScenarioKey.CLIENTS, "clients", 1);
    }
    // concurrent reads affect the writes, so the name includes the settings of both
    scenario.put(
        ScenarioKey.MIX,
        "txn-mixed, rw-ratio "
            + call.flag("rw-ratio", "1")
            + ", limit "
            + call.flag("limit", Integer.toString(MIXED_LIMIT))
            + (call.flag("consistency", "l").equals("l")
                ? ""
                : ", consistency " + call.flag("consistency", "l"))
            + (rate.equals("0") ? "" : ", rate " + rate + ", clients " + clients));
  }

  /** {@code watch-get} reads with one client, regardless of {@code --clients}. */
  private void watchGet() {
    scenario.put(ScenarioKey.OPERATION, Operation.RANGE.label());
    scenario.put(ScenarioKey.CONSISTENCY, Consistency.SERIALIZABLE.label());
    scenario.addVariant(
        "watch-get, watchers "
            + call.flag("watchers", "10000")
            + ", streams "
            + call.flag("streams", "1")
            + ", events "
            + call.flag("events", "8"));
  }

  private void watchLatency() {
    operation(Operation.PUT);
    number(ScenarioKey.KEY_SIZE, "key-size", 32);
    number(ScenarioKey.VALUE_SIZE, "val-size", 32);
    scenario.addVariant(
        "watch-latency, put-rate "
            + call.flag("put-rate", "100")
            + ", streams "
            + call.flag("streams", "10")
            + ", watchers-per-stream "
            + call.flag("watchers-per-stream", "10")
            + (call.isSet("prevkv") ? ", prevkv" : ""));
  }
}
