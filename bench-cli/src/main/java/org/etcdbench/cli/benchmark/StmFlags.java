package org.etcdbench.cli.benchmark;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.Units;
import org.etcdbench.imports.benchmark.Flag;

/** Translates the flags of {@code stm}. */
record StmFlags(Arguments arguments, LoadFlags load, Consumer<String> notes) {
  /** The key size of the original, which has no flag for it. */
  private static final int KEY_BYTES = 16;

  /** The defaults of etcd's {@code --max-txn-ops} and {@code --max-request-bytes}. */
  private static final int MAX_OPERATIONS = 128;

  private static final long MAX_REQUEST_BYTES = 3 << 19;

  /**
   * Among 100 clients that write one key, some lose every conflict for more than the usual 10 s.
   */
  private static final String TIMEOUT = "1m";

  private static final int PERCENT = 100;

  Map<Setting<?>, Object> test() {
    long keySpace = arguments.number(Flag.KEYS, 1, LoadFlags.MAX_TOTAL);
    int keys = (int) arguments.number(Flag.KEYS_PER_TXN, 0, Stm.MAX_KEYS);
    if (keys > keySpace) {
      throw new UsageException(
          "--keys-per-txn must not exceed --keys, because the keys of a transaction differ; add --keys="
              + keys
              + " or more");
    }
    int writePct = (int) arguments.number(Flag.TXN_WR_PERCENT, 0, PERCENT);
    long valueBytes = arguments.number(Flag.VAL_SIZE, 0, Data.MAX_VALUE_BYTES);
    Stm stm = new Stm(keys, keys * writePct / PERCENT, isolation(), locker());
    checkCommit(stm, valueBytes);
    if (stm.writes() == 0) {
      notes.accept(nothingWritten(keys, writePct));
    }
    Map<Setting<?>, Object> test = new LinkedHashMap<>();
    test.put(Settings.OPERATION, "stm");
    test.put(Settings.STM_KEYS, stm.keys());
    test.put(Settings.STM_WRITES, stm.writes());
    test.put(Settings.STM_ISOLATION, stm.isolation().label());
    test.put(Settings.STM_LOCKER, stm.locker().label());
    load.addTo(test);
    test.put(Settings.TIMEOUT, TIMEOUT);
    test.put(Settings.KEY_SIZE, KEY_BYTES);
    test.put(Settings.VALUE_SIZE, valueBytes);
    test.put(Settings.KEY_SPACE, keySpace);
    return test;
  }

  private static String nothingWritten(int keys, int writePct) {
    return "The transactions write nothing, as in the original"
        + (keys == 0 || writePct == 0
            ? ""
            : ": "
                + writePct
                + "% of "
                + Units.count(keys, "key")
                + " is rounded down to 0; add --txn-wr-percent=100 to write");
  }

  /** The members that {@code --members} starts have etcd's default limits; others may not. */
  private void checkCommit(Stm stm, long valueBytes) {
    long bytes = stm.writes() * (KEY_BYTES + valueBytes);
    if (stm.commitOperations() > MAX_OPERATIONS) {
      exceeds(
          "a commit has "
              + stm.commitOperations()
              + " comparisons or writes, but --max-txn-ops of etcd allows "
              + MAX_OPERATIONS
              + " by default; lower --keys-per-txn");
    }
    if (bytes > MAX_REQUEST_BYTES) {
      exceeds(
          "a commit writes "
              + Units.bytes(bytes)
              + ", but --max-request-bytes of etcd allows "
              + Units.bytes(MAX_REQUEST_BYTES)
              + " by default; lower --keys-per-txn or --val-size");
    }
  }

  private void exceeds(String limit) {
    if (!load.setup().existing()) {
      throw new UsageException(limit);
    }
    notes.accept("WARNING: " + limit + ", unless the members allow more");
  }

  private Stm.Isolation isolation() {
    String level = arguments.text(Flag.ISOLATION);
    return switch (level) {
      case "c" -> Stm.Isolation.READ_COMMITTED;
      case "r" -> Stm.Isolation.REPEATABLE_READS;
      case "s" -> Stm.Isolation.SERIALIZABLE;
      case "ss" -> Stm.Isolation.SERIALIZABLE_SNAPSHOT;
      default ->
          throw new UsageException("--isolation must be c, r, s or ss, got: '" + level + "'");
    };
  }

  private Stm.Locker locker() {
    String locker = arguments.text(Flag.STM_LOCKER);
    return switch (locker) {
      case "stm" -> Stm.Locker.NONE;
      case "lock-client" -> Stm.Locker.CLIENT;
      case "lock-rpc" -> Stm.Locker.RPC;
      default ->
          throw new UsageException(
              "--stm-locker must be stm, lock-client or lock-rpc, got: '" + locker + "'");
    };
  }
}
