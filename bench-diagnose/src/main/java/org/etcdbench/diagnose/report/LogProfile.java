package org.etcdbench.diagnose.report;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.jspecify.annotations.Nullable;

/**
 * A profile with the shapes of the worst requests in an analysis of logs. It contains numbers only,
 * and no text from the logs.
 */
public final class LogProfile {
  private static final int MAX_SHAPES = 3;
  private static final int KEY_BYTES = 48;

  /** Response overhead per key-value pair: revisions, a version and field tags. */
  private static final int PAIR_BYTES = 20;

  /** Below the 128 MiB that a profile allows for one response. */
  private static final long MAX_RESPONSE_BYTES = 100L << 20;

  /** Below etcd's default limit for a request. */
  private static final long MAX_VALUE_BYTES = 1 << 20;

  private static final long MAX_KEYS = 1_000_000;
  private static final int PAGE_KEYS = 500;
  private static final int SMALL_VALUE_BYTES = 512;
  private static final int FEW_KEYS = 100;

  /** One call of a mix; {@code limit} is null for calls that have none. */
  private record Shape(Operation operation, long keys, long valueBytes, @Nullable Long limit) {}

  private LogProfile() {}

  /** The profile; empty if no slow request has a known size. */
  public static Optional<String> of(LogAnalysis logs) {
    List<SlowRequest> worst = logs.requests().worst();
    boolean expensive =
        worst.stream()
            .anyMatch(one -> one.cost() == SlowRequest.Cost.EXPENSIVE && shape(one).isPresent());
    List<Shape> shapes =
        worst.stream()
            .filter(one -> !expensive || one.cost() == SlowRequest.Cost.EXPENSIVE)
            .flatMap(one -> shape(one).stream())
            .distinct()
            .limit(MAX_SHAPES)
            .toList();
    if (shapes.isEmpty()) {
      return Optional.empty();
    }
    StringBuilder text =
        new StringBuilder(
            """
        # The shapes of the slowest requests in an etcd log, for a test cluster. Each test sends one of
        # them once per second, beside small reads and writes that show how long others wait.
        # Key counts and sizes come from the log. The rates and the key size are assumptions, because
        # a log has only the requests that were slow. A transaction is replayed as one write.

        description: The slowest requests of an etcd log
        members: 3
        runs: 1
        measurement: { iterations: 1, time: 20s }

        scenarios:
        """);
    for (int i = 0; i < shapes.size(); i++) {
      Shape shape = shapes.get(i);
      String name = shape.operation().label() + "-" + (i + 1);
      text.append(scenario(name, shape));
      if (shape.operation() == Operation.LIST && shape.keys() > 2 * PAGE_KEYS) {
        text.append("  # The same keys, read in pages.\n");
        text.append(
            scenario(
                name + "-paged",
                new Shape(Operation.LIST_ALL, shape.keys(), shape.valueBytes(), (long) PAGE_KEYS)));
      }
    }
    return Optional.of(text.toString());
  }

  private static Optional<Shape> shape(SlowRequest slow) {
    long keys = Math.min(MAX_KEYS, Objects.requireNonNullElse(slow.keys(), 0L));
    long bytes = Objects.requireNonNullElse(slow.bytes(), 0L);
    long valueBytes =
        keys == 0
            ? 0
            : bounded(
                bytes / Objects.requireNonNullElse(slow.keys(), keys) - KEY_BYTES - PAIR_BYTES);
    long listed = Math.min(keys, MAX_RESPONSE_BYTES / (valueBytes + KEY_BYTES + 2 * PAIR_BYTES));
    Shape shape =
        switch (slow.request().type()) {
          case LIST -> new Shape(Operation.LIST, listed, valueBytes, listed);
          case KEYS -> new Shape(Operation.KEYS, listed, SMALL_VALUE_BYTES, listed);
          case COUNT -> new Shape(Operation.COUNT, keys, SMALL_VALUE_BYTES, null);
          case GET -> new Shape(Operation.RANGE, FEW_KEYS, valueBytes, null);
          case PUT ->
              new Shape(Operation.PUT, FEW_KEYS, bounded(slow.request().valueBytes()), null);
          case TXN ->
              new Shape(Operation.TXN, FEW_KEYS, bounded(slow.request().valueBytes()), null);
          case DELETE, DELETE_RANGE, OTHER -> null;
        };
    return keys == 0 ? Optional.empty() : Optional.ofNullable(shape);
  }

  private static long bounded(long valueBytes) {
    return Math.max(1, Math.min(MAX_VALUE_BYTES, valueBytes));
  }

  private static String scenario(String name, Shape shape) {
    return String.format(
        Locale.ROOT,
        """
          - mix-name: %s
            target: leader
            conns: 4
            arrival: poisson
            timeout: 30s
            key-size: %d
            mix:
              - { operation: %s, keys: logged, rate: 1, key-space: %d, value-size: %d%s }
              - { operation: range, keys: small, rate: 100, key-space: %d, value-size: %d }
              - { operation: txn, keys: small, rate: 50 }
        """,
        name,
        KEY_BYTES,
        shape.operation().label(),
        shape.keys(),
        shape.valueBytes(),
        shape.limit() == null ? "" : ", limit: " + shape.limit(),
        FEW_KEYS,
        SMALL_VALUE_BYTES);
  }
}
