package org.etcdbench.cli.benchmark;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.Units;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.TxnMixed;
import org.etcdbench.report.write.JsonText;

/** Translates the flags that say what {@code txn-mixed} reads, and how often. */
record MixedFlags(Arguments arguments, Setup setup, Consumer<String> notes) {
  /** etcd's {@code rw-benchmark.sh} fills the store with this many keys of this size. */
  private static final int FILLED_KEYS = 65_536;

  private static final int FILLED_KEY_BYTES = 256;

  private static final BigDecimal MIN_RATIO = new BigDecimal("0.000001");
  private static final BigDecimal MAX_RATIO = new BigDecimal("1000000");
  private static final BigDecimal PERCENT = BigDecimal.valueOf(100);

  /** Returns a test without its load and without the settings of the keys that it writes. */
  Map<Setting<?>, Object> test() {
    BigDecimal ratio = ratio();
    BigDecimal readPct =
        PERCENT.multiply(ratio).divide(BigDecimal.ONE.add(ratio), new MathContext(12));
    long limit = arguments.number(Flag.LIMIT, 0, Integer.MAX_VALUE);
    String consistency = RangeFlags.consistency(arguments).label();
    List<String> calls = new ArrayList<>();
    if (ratio.signum() > 0) {
      calls.add(call("list", readPct) + ", consistency: " + consistency + range(limit));
    }
    calls.add(call("put", PERCENT.subtract(readPct)));
    Map<Setting<?>, Object> test = new LinkedHashMap<>();
    test.put(Settings.MIX_NAME, JsonText.quoted(TxnMixed.name(arguments::text)));
    test.put(Settings.IN_TXN, "true");
    test.put(
        NestedSettings.MIX,
        calls.stream().map(call -> "\n      - { " + call + " }").collect(Collectors.joining()));
    return test;
  }

  private static String call(String operation, BigDecimal sharePct) {
    return "operation: " + operation + ", share: " + sharePct.stripTrailingZeros().toPlainString();
  }

  /** The original reads from the first key of the store, whatever its arguments are. */
  private String range(long limit) {
    String range = (limit == 0 ? "" : ", limit: " + limit) + ", existing-keys: { prefix: \"\" }";
    if (setup.existing()) {
      return range;
    }
    notes.accept(
        "New members are empty, so they first get "
            + Units.groupedCount(FILLED_KEYS, "key")
            + " of "
            + FILLED_KEY_BYTES
            + " bytes with values of --val-size, as in rw-benchmark.sh");
    // the written keys are digits, so they precede this set, as in the original
    return range
        + ",\n          keys: filled, key-space: "
        + FILLED_KEYS
        + ", key-size: "
        + FILLED_KEY_BYTES;
  }

  private BigDecimal ratio() {
    String value = arguments.text(Flag.RW_RATIO);
    try {
      BigDecimal ratio = new BigDecimal(value);
      if (ratio.signum() == 0) {
        return BigDecimal.ZERO;
      }
      if (ratio.compareTo(MIN_RATIO) >= 0 && ratio.compareTo(MAX_RATIO) <= 0) {
        return ratio;
      }
    } catch (NumberFormatException e) {
      // reported below, with the range
    }
    throw new UsageException(
        "--rw-ratio must be 0 or a decimal number from "
            + MIN_RATIO.toPlainString()
            + " to "
            + MAX_RATIO.toPlainString()
            + ", such as 0.125 for one read per 8 writes, got: '"
            + value
            + "'");
  }
}
