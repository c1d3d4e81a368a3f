package org.etcdbench.cli.benchmark;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.ProfileNames;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.GoDuration;
import org.etcdbench.core.util.Units;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;
import org.etcdbench.report.export.UsualTest;

/** Translates a subcommand of etcd's {@code benchmark} into a profile. */
final class Translator {
  /** The value size on etcd's performance page. */
  static final int USUAL_VALUE_BYTES = 256;

  /** A comparison of sizes measures for at least this many intervals between compactions. */
  private static final int COMPARED_COMPACTIONS = 2;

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
  static Optional<String> refusal(Subcommand subcommand, String program) {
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
      case PUT, RANGE, TXN_PUT, TXN_MIXED, STM, LEASE_KEEPALIVE, WATCH, WATCH_LATENCY ->
          Optional.empty();
      case WATCH_GET ->
          Optional.of(
              new Alternative(
                  "no load of etcd-bench reads while watchers catch up",
                  "run writes -p operation=catch-up"));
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
  static Translation of(Arguments arguments, Setup setup) {
    Translator self = new Translator(arguments, setup);
    Map<Setting<?>, Object> test =
        switch (arguments.subcommand()) {
          case PUT -> self.put();
          case RANGE -> self.range();
          case TXN_PUT -> self.txnPut();
          case TXN_MIXED -> self.txnMixed();
          case LEASE_KEEPALIVE -> self.leaseKeepalive();
          case STM -> new StmFlags(arguments, self.load, self.notes::add).test();
          case WATCH -> new WatchFlags(arguments, self.load, self.notes::add).watch();
          default -> new WatchFlags(arguments, self.load, self.notes::add).watchLatency();
        };
    return self.finish(
        arguments.subcommand().label(), List.of(test), arguments.isSet(Flag.TARGET_LEADER));
  }

  /** Translates {@link ProfileNames#TABLE}, whose arguments are those of {@code put}. */
  static Translation ofTable(Arguments arguments, Setup setup) {
    Translator self = new Translator(arguments, setup);
    return self.finish(ProfileNames.TABLE, self.table(), true);
  }

  private Translation finish(String name, List<Map<Setting<?>, Object>> tests, boolean allMembers) {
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

  private static Map<Setting<?>, Object> test(String operation) {
    return new LinkedHashMap<>(Map.of(Settings.OPERATION, operation));
  }

  private Map<Setting<?>, Object> put() {
    Map<Setting<?>, Object> test = test("put");
    Optional<Duration> compactInterval = compactInterval();
    load.addTo(
        test,
        compactInterval
            .map(interval -> interval.multipliedBy(COMPARED_COMPACTIONS))
            .orElse(Duration.ZERO));
    compactInterval.ifPresent(
        interval -> {
          test.put(Settings.COMPACT_INTERVAL, Durations.format(interval));
          test.put(
              Settings.COMPACT_KEEP,
              arguments.number(Flag.COMPACT_INDEX_DELTA, 0, LoadFlags.MAX_TOTAL));
        });
    int prefixBytes = arguments.text(Flag.PREFIX).getBytes(StandardCharsets.UTF_8).length;
    if (prefixBytes > 0) {
      notes.add(
          "--prefix only makes each key "
              + Units.count(prefixBytes, "byte")
              + " longer: keys do not start with its text");
    }
    addKeys(test, prefixBytes, valueBytes());
    test.put(Settings.KEY_ORDER, arguments.isSet(Flag.SEQUENTIAL_KEYS) ? "sequential" : "uniform");
    return test;
  }

  /** As in the original, an interval of 0 or less turns compaction off. */
  private Optional<Duration> compactInterval() {
    String text = arguments.text(Flag.COMPACT_INTERVAL);
    Optional<Long> ns = GoDuration.parseNs(text);
    if (text.matches("0+[a-zµ]*") || ns.filter(given -> given <= 0).isPresent()) {
      return Optional.empty();
    }
    if (ns.filter(given -> given >= PeriodicCompaction.SHORTEST_INTERVAL.toNanos()).isEmpty()) {
      throw new UsageException(
          "--compact-interval must be 0, or a duration of at least "
              + Durations.format(PeriodicCompaction.SHORTEST_INTERVAL)
              + " with its unit, such as 10s or 5m, got: '"
              + text
              + "'");
    }
    return ns.map(Duration::ofNanos);
  }

  private long valueBytes() {
    return arguments.number(Flag.VAL_SIZE, 0, Data.MAX_VALUE_BYTES);
  }

  private long keyBytes() {
    return arguments.number(Flag.KEY_SIZE, 1, Data.MAX_KEY_BYTES);
  }

  private long keySpace() {
    return arguments.number(Flag.KEY_SPACE_SIZE, 1, LoadFlags.MAX_TOTAL);
  }

  private void addKeys(Map<Setting<?>, Object> test, int prefixBytes, long valueBytes) {
    test.put(Settings.KEY_SIZE, keyBytes() + prefixBytes);
    test.put(Settings.VALUE_SIZE, valueBytes);
    test.put(Settings.KEY_SPACE, keySpace());
    if (keySpace() == 1) {
      notes.add(
          "All puts write one key, as in the original; add --key-space-size=N to write N keys");
    }
  }

  private Map<Setting<?>, Object> txnPut() {
    long puts = arguments.number(Flag.TXN_OPS, 1, Integer.MAX_VALUE);
    if (puts > keySpace()) {
      throw new UsageException(
          "--txn-ops must not exceed --key-space-size, because a transaction can write each key only once; add --key-space-size="
              + puts
              + " or more");
    }
    Map<Setting<?>, Object> test = test("txn");
    test.put(Settings.TXN_PUTS, puts);
    load.addTo(test);
    addKeys(test, 0, valueBytes());
    return test;
  }

  private Map<Setting<?>, Object> txnMixed() {
    Map<Setting<?>, Object> test = new MixedFlags(arguments, setup, notes::add).test();
    load.addTo(test);
    addKeys(test, 0, valueBytes());
    return test;
  }

  private Map<Setting<?>, Object> range() {
    Map<Setting<?>, Object> test = new RangeFlags(arguments, setup, notes::add).test();
    load.addTo(test);
    return test;
  }

  /**
   * Like the original, jetcd opens a stream for each renewal, whereas the lean driver keeps one.
   */
  private Map<Setting<?>, Object> leaseKeepalive() {
    Map<Setting<?>, Object> test = test("keep-alive");
    test.put(Settings.TTL, Flag.LEASE_SECONDS + "s");
    test.put(Settings.DRIVER, "jetcd");
    load.addTo(test);
    return test;
  }

  private List<Map<Setting<?>, Object>> table() {
    long valueBytes = arguments.has(Flag.VAL_SIZE) ? valueBytes() : USUAL_VALUE_BYTES;
    return UsualTest.ALL.stream().map(usual -> row(usual, valueBytes)).toList();
  }

  private Map<Setting<?>, Object> row(UsualTest usual, long valueBytes) {
    Map<Setting<?>, Object> test = test(usual.operation().label());
    usual.consistency().ifPresent(read -> test.put(Settings.CONSISTENCY, read.label()));
    test.put(Settings.TARGET, usual.target().label());
    load.addClosed(test, usual.clients(), usual.clients(), Duration.ZERO);
    addKeys(test, 0, valueBytes);
    return test;
  }
}
