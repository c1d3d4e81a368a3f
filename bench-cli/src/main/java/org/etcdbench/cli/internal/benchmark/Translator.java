package org.etcdbench.cli.internal.benchmark;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.report.internal.benchmark.Flag;
import org.etcdbench.report.internal.benchmark.Subcommand;

/** Translates a subcommand of etcd's {@code benchmark} into a profile. */
public final class Translator {
  /** The subcommand that runs the seven tests of a typical hand-made table. */
  public static final String TABLE = "table";

  /** The value size on etcd's performance page. */
  static final int USUAL_VALUE_BYTES = 256;

  /** The size of the mark with which a watcher identifies and times a write. */
  private static final int MIN_WATCHED_VALUE_BYTES = 24;

  private static final int MAX_WATCHERS = 100_000;

  private final Arguments arguments;
  private final Setup setup;
  private final List<String> notes = new ArrayList<>();
  private final LoadFlags load;

  private Translator(Arguments arguments, Setup setup) {
    this.arguments = arguments;
    this.setup = setup;
    this.load = new LoadFlags(arguments, setup, notes::add);
  }

  static boolean supports(Subcommand subcommand) {
    return alternative(subcommand).isEmpty();
  }

  /** Why the subcommand is refused and what to run instead; empty if it is supported. */
  public static Optional<String> refusal(Subcommand subcommand, String program) {
    return alternative(subcommand)
        .map(
            other ->
                "benchmark "
                    + subcommand.label()
                    + " is not supported, because "
                    + other.reason()
                    + ". The nearest command is: "
                    + program
                    + " "
                    + other.command());
  }

  private record Alternative(String reason, String command) {}

  private static Optional<Alternative> alternative(Subcommand subcommand) {
    return switch (subcommand) {
      case PUT, RANGE, TXN_PUT, TXN_MIXED, LEASE_KEEPALIVE, WATCH_LATENCY -> Optional.empty();
      case WATCH ->
          Optional.of(
              new Alternative(
                  "it starts to time an event after the event has arrived",
                  "benchmark watch-latency"));
      case WATCH_GET ->
          Optional.of(
              new Alternative(
                  "no load of etcd-bench reads while watchers catch up",
                  "run writes -p operation=catch-up"));
      case STM ->
          Optional.of(
              new Alternative(
                  "it measures a retry loop of the Go client", "run writes -p operation=txn"));
      case MVCC ->
          Optional.of(
              new Alternative(
                  "it runs etcd's storage code without a server", "benchmark --members=1 put"));
    };
  }

  /**
   * Translates a supported subcommand.
   *
   * @throws UsageException if a flag is invalid or cannot be reproduced
   */
  public static Translation of(Arguments arguments, Setup setup) {
    Translator self = new Translator(arguments, setup);
    Map<String, String> test =
        switch (arguments.subcommand()) {
          case PUT -> self.put();
          case RANGE -> self.range();
          case TXN_PUT -> self.txnPut();
          case TXN_MIXED -> self.txnMixed();
          case LEASE_KEEPALIVE -> self.leaseKeepalive();
          default -> self.watchLatency();
        };
    return self.finish(
        arguments.subcommand().label(), List.of(test), arguments.isSet(Flag.TARGET_LEADER));
  }

  /** Translates {@link #TABLE}, whose arguments are those of {@code put}. */
  public static Translation ofTable(Arguments arguments, Setup setup) {
    Translator self = new Translator(arguments, setup);
    return self.finish(TABLE, self.table(), true);
  }

  private Translation finish(String name, List<Map<String, String>> tests, boolean allMembers) {
    List<String> ignored =
        arguments.subcommand() == Subcommand.RANGE
            ? List.of()
            : arguments.operands().stream().filter(word -> !word.isEmpty()).toList();
    if (!ignored.isEmpty()) {
      notes.add("WARNING: " + name + " takes no argument; ignored: " + String.join(" ", ignored));
    }
    arguments.unread().forEach(flag -> notes.add("WARNING: " + withoutEffect(flag)));
    return new Translation(
        ProfileWriter.write(name, setup, tests), notes.stream().distinct().toList(), allMembers);
  }

  private static String withoutEffect(Flag flag) {
    return flag.option()
        + " has no effect"
        + switch (flag) {
          case DIAL_TIMEOUT -> ": a connection must be established within 10 s";
          case AUTO_SYNC_INTERVAL -> ": each connection stays with one member";
          case END_KEY -> ", as in the original: each read starts at the first key of the store";
          case COMPACT_INDEX_DELTA -> " without --compact-interval";
          case CPUPROFILE, MEMPROFILE -> ": to profile the members, use run --pprof";
          default -> " on this command";
        };
  }

  private static Map<String, String> test(String operation) {
    return new LinkedHashMap<>(Map.of("operation", operation));
  }

  private Map<String, String> put() {
    if (!arguments.text(Flag.COMPACT_INTERVAL).matches("0+[a-zµ]*")) {
      throw new UsageException(
          "--compact-interval is not supported, because it compacts the history of all keys; remove it, or measure compaction with: etcd-bench run storage");
    }
    Map<String, String> test = test("put");
    load.addTo(test);
    int prefixBytes = arguments.text(Flag.PREFIX).getBytes(StandardCharsets.UTF_8).length;
    if (prefixBytes > 0) {
      notes.add(
          "--prefix only makes each key "
              + Units.count(prefixBytes, "byte")
              + " longer: keys do not start with its text");
    }
    addKeys(test, prefixBytes, valueBytes(0));
    test.put("key-order", arguments.isSet(Flag.SEQUENTIAL_KEYS) ? "sequential" : "uniform");
    return test;
  }

  private long valueBytes(int least) {
    return arguments.number(Flag.VAL_SIZE, least, Data.MAX_VALUE_BYTES);
  }

  private long keyBytes() {
    return arguments.number(Flag.KEY_SIZE, 1, Data.MAX_KEY_BYTES);
  }

  private long keySpace() {
    return arguments.number(Flag.KEY_SPACE_SIZE, 1, LoadFlags.MAX_TOTAL);
  }

  private void addKeys(Map<String, String> test, int prefixBytes, long valueBytes) {
    test.put("key-size", Long.toString(keyBytes() + prefixBytes));
    test.put("value-size", Long.toString(valueBytes));
    test.put("key-space", Long.toString(keySpace()));
    if (keySpace() == 1) {
      notes.add(
          "All puts write one key, as in the original; add --key-space-size=N to write N keys");
    }
  }

  private Map<String, String> txnPut() {
    long puts = arguments.number(Flag.TXN_OPS, 1, Integer.MAX_VALUE);
    if (puts > keySpace()) {
      throw new UsageException(
          "--txn-ops must not exceed --key-space-size, because a transaction can write each key only once; add --key-space-size="
              + puts
              + " or more");
    }
    Map<String, String> test = test("txn");
    test.put("txn-puts", Long.toString(puts));
    load.addTo(test);
    addKeys(test, 0, valueBytes(0));
    return test;
  }

  private Map<String, String> txnMixed() {
    Map<String, String> test = new MixedFlags(arguments, setup, notes::add).test();
    load.addTo(test);
    addKeys(test, 0, valueBytes(0));
    return test;
  }

  private Map<String, String> range() {
    Map<String, String> test = new RangeFlags(arguments, setup, notes::add).test();
    load.addTo(test);
    return test;
  }

  /**
   * Like the original, jetcd opens a stream for each renewal, whereas the lean driver keeps one.
   */
  private Map<String, String> leaseKeepalive() {
    Map<String, String> test = test("keep-alive");
    test.put("ttl", Flag.LEASE_SECONDS + "s");
    test.put("driver", "jetcd");
    load.addTo(test);
    return test;
  }

  private Map<String, String> watchLatency() {
    long streams = arguments.number(Flag.STREAMS, 1, ClosedLoad.MAX);
    long watchers = streams * arguments.number(Flag.WATCHERS_PER_STREAM, 1, MAX_WATCHERS / streams);
    // before etcd 3.6, --total was the number of puts
    Flag total =
        arguments.has(Flag.TOTAL) && !arguments.has(Flag.PUT_TOTAL) ? Flag.TOTAL : Flag.PUT_TOTAL;
    Map<String, String> test = test("watch");
    test.put("watchers", Long.toString(watchers));
    test.put("prev-kv", Boolean.toString(arguments.isSet(Flag.PREVKV)));
    load.addTarget(test, streams);
    load.addRate(test, total, arguments.number(Flag.PUT_RATE, 1, LoadFlags.MAX_RATE));
    test.put("conns", Long.toString(streams));
    test.put("key-size", Long.toString(keyBytes()));
    test.put("value-size", Long.toString(valueBytes(MIN_WATCHED_VALUE_BYTES)));
    test.put("key-space", "1");
    notes.add(
        "Events are timed from when the put was due, not from its response, until half of the watchers have them; each stream has its own connection");
    return test;
  }

  private List<Map<String, String>> table() {
    long valueBytes = arguments.has(Flag.VAL_SIZE) ? valueBytes(0) : USUAL_VALUE_BYTES;
    List<Map<String, String>> tests = new ArrayList<>();
    tests.add(row(test("put"), "leader", 1));
    tests.add(row(test("put"), "leader", 100));
    tests.add(row(test("put"), "all", 100));
    for (String consistency : List.of("linearizable", "serializable")) {
      for (int clients : List.of(1, 100)) {
        Map<String, String> read = test("range");
        read.put("consistency", consistency);
        tests.add(row(read, clients == 1 ? "leader" : "all", clients));
      }
    }
    tests.forEach(test -> addKeys(test, 0, valueBytes));
    return tests;
  }

  private Map<String, String> row(Map<String, String> test, String target, int clients) {
    test.put("target", target);
    load.addClosed(test, clients, clients);
    return test;
  }
}
