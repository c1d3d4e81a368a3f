package org.etcdbench.cli.benchmark;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.report.write.JsonText;

/** Translates the operands and flags that say what {@code range} reads. */
record RangeFlags(Arguments arguments, Setup setup, Consumer<String> notes) {

  static Consistency consistency(Arguments arguments) {
    String value = arguments.text(Flag.CONSISTENCY);
    return switch (value) {
      case "l" -> Consistency.LINEARIZABLE;
      case "s" -> Consistency.SERIALIZABLE;
      default ->
          throw new UsageException(
              "--consistency must be l (linearizable) or s (serializable), got: '" + value + "'");
    };
  }

  /** Returns a test without its load. */
  Map<Setting<?>, Object> test() {
    List<String> operands = arguments.operands();
    boolean prefix = arguments.isSet(Flag.PREFIX);
    String key = operands.isEmpty() ? "" : operands.get(0);
    String end = operands.size() < 2 ? "" : operands.get(1);
    if (operands.size() > 2 || (key.isEmpty() && !prefix) || (prefix && !end.isEmpty())) {
      throw new UsageException(
          "range takes KEY, KEY END or KEY --prefix, as in: benchmark range foo");
    }
    if (arguments.isSet(Flag.STREAM)) {
      throw new UsageException(
          "--stream is not supported; use --paginate to read a large range in parts");
    }
    boolean several = prefix || !end.isEmpty();
    Operation operation = operation(several);
    Map<Setting<?>, Object> test = new LinkedHashMap<>();
    test.put(Settings.OPERATION, operation.label());
    test.put(Settings.CONSISTENCY, consistency(arguments).label());
    if (!setup.existing()) {
      addOwnKey(test, operation, several);
      return test;
    }
    test.put(
        NestedSettings.EXISTING_KEYS,
        (prefix ? "{ prefix: " : "{ key: ")
            + JsonText.quoted(key)
            + (end.isEmpty() ? "" : ", end: " + JsonText.quoted(end))
            + " }");
    long limit = operation == Operation.LIST_ALL ? Flag.PAGE_KEYS : limit(several, operation);
    if (limit > 0) {
      test.put(Settings.LIMIT, limit);
    }
    return test;
  }

  private long limit(boolean several, Operation operation) {
    return several && operation.hasLimit() ? arguments.number(Flag.LIMIT, 0, Integer.MAX_VALUE) : 0;
  }

  private Operation operation(boolean several) {
    boolean keysOnly = arguments.isSet(Flag.KEYS_ONLY);
    if (arguments.isSet(Flag.COUNT_ONLY)) {
      if (keysOnly) {
        throw new UsageException("--count-only and --keys-only are mutually exclusive");
      }
      return Operation.COUNT;
    }
    if (several && arguments.isSet(Flag.PAGINATE)) {
      if (keysOnly || limit(true, Operation.LIST) > 0) {
        throw new UsageException("--paginate cannot be used with --limit or --keys-only");
      }
      return Operation.LIST_ALL;
    }
    if (keysOnly) {
      return Operation.KEYS;
    }
    return several ? Operation.LIST : Operation.RANGE;
  }

  /** etcd's performance page puts the key before it is read. */
  private void addOwnKey(Map<Setting<?>, Object> test, Operation operation, boolean several) {
    if (several) {
      throw new UsageException(
          "members that --members starts have none of your keys; to read a range of generated keys, run: etcd-bench run writes -p operation="
              + operation.label());
    }
    test.put(Settings.VALUE_SIZE, Translator.USUAL_VALUE_BYTES);
    test.put(Settings.KEY_SPACE, "1");
    notes.accept(
        "New members are empty, so the reads get a generated key with a "
            + Translator.USUAL_VALUE_BYTES
            + "-byte value");
  }
}
