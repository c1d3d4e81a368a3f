package org.etcdbench.cli.benchmark;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.KeyWatches;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.Units;
import org.etcdbench.imports.benchmark.Flag;

/** Translates the flags of {@code watch} and {@code watch-latency}. */
record WatchFlags(Arguments arguments, LoadFlags load, Consumer<String> notes) {
  /** The original counts its events in 32 bits. */
  private static final long MAX_EVENTS = Integer.MAX_VALUE;

  Map<Setting<?>, Object> watch() {
    long streams = arguments.number(Flag.STREAMS, 1, Watching.MAX_WATCHERS);
    int watchers = watchers(streams, Flag.WATCH_PER_STREAM);
    KeyWatches watches =
        new KeyWatches(
            (int) arguments.number(Flag.WATCHED_KEY_TOTAL, 1, Integer.MAX_VALUE), (int) streams);
    long keySpace = arguments.number(Flag.KEY_SPACE_SIZE, 1, LoadFlags.MAX_TOTAL);
    KeyOrder order = arguments.isSet(Flag.SEQUENTIAL_KEYS) ? KeyOrder.SEQUENTIAL : KeyOrder.UNIFORM;
    requireCountable(watches.eventsPerWrite(watchers, keySpace, order));
    Map<Setting<?>, Object> test = test(watchers);
    test.put(Settings.WATCH_KEYS, watches.keys());
    test.put(Settings.WATCH_STREAMS, streams);
    load.addTo(test);
    test.put(Settings.KEY_SIZE, keyBytes());
    test.put(Settings.VALUE_SIZE, Watching.LEAST_VALUE_BYTES);
    test.put(Settings.KEY_SPACE, keySpace);
    test.put(Settings.KEY_ORDER, order.label());
    if (keySpace == 1 && watches.keys() > 1) {
      notes.accept(
          "All "
              + Units.grouped(watches.keys(), 0)
              + " watched keys are the same key, as in the original; add --key-space-size="
              + watches.keys()
              + " --sequential-keys to make them differ");
    }
    notes.accept(
        "Events are timed from when their put was due, whereas the original starts the clock after they have arrived");
    notes.accept(
        "Values have "
            + Watching.LEAST_VALUE_BYTES
            + " bytes instead of 4, because they carry that time");
    return test;
  }

  private void requireCountable(double eventsPerPut) {
    double events = eventsPerPut * arguments.number(Flag.PUT_TOTAL, 1, LoadFlags.MAX_TOTAL);
    if (events > MAX_EVENTS) {
      throw new UsageException(
          "the watchers would receive "
              + Units.grouped(events, 0)
              + " events, but the limit is "
              + Units.grouped(MAX_EVENTS, 0)
              + ", as in the original; use --put-total="
              + (long) (MAX_EVENTS / eventsPerPut)
              + " or less, or fewer watchers");
    }
  }

  Map<Setting<?>, Object> watchLatency() {
    long streams = arguments.number(Flag.STREAMS, 1, ClosedLoad.MAX);
    // before etcd 3.6, --total was the number of puts
    Flag total =
        arguments.has(Flag.TOTAL) && !arguments.has(Flag.PUT_TOTAL) ? Flag.TOTAL : Flag.PUT_TOTAL;
    Map<Setting<?>, Object> test = test(watchers(streams, Flag.WATCHERS_PER_STREAM));
    test.put(Settings.PREV_KV, arguments.isSet(Flag.PREVKV));
    load.addTarget(test, streams);
    load.addRate(test, total, arguments.number(Flag.PUT_RATE, 1, LoadFlags.MAX_RATE));
    test.put(Settings.CONNS, streams);
    test.put(Settings.KEY_SIZE, keyBytes());
    test.put(
        Settings.VALUE_SIZE,
        arguments.number(Flag.VAL_SIZE, Watching.LEAST_VALUE_BYTES, Data.MAX_VALUE_BYTES));
    test.put(Settings.KEY_SPACE, "1");
    notes.accept(
        "Events are timed from when the put was due, not from its response, until half of the watchers have them; each stream has its own connection");
    return test;
  }

  private int watchers(long streams, Flag perStream) {
    long watchers = streams * arguments.number(perStream, 1, Watching.MAX_WATCHERS);
    if (watchers > Watching.MAX_WATCHERS) {
      throw new UsageException(
          "--streams times "
              + perStream.option()
              + " must be at most "
              + Units.grouped(Watching.MAX_WATCHERS, 0)
              + " watchers, got: "
              + Units.grouped((double) watchers, 0));
    }
    return (int) watchers;
  }

  private static Map<Setting<?>, Object> test(int watchers) {
    Map<Setting<?>, Object> test = new LinkedHashMap<>();
    test.put(Settings.OPERATION, "watch");
    test.put(Settings.WATCHERS, watchers);
    return test;
  }

  private String keyBytes() {
    return Long.toString(arguments.number(Flag.KEY_SIZE, 1, Data.MAX_KEY_BYTES));
  }
}
