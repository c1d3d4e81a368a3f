package org.etcdbench.imports;

import com.google.common.primitives.Longs;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Quantities;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.Watcher;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.report.util.ImportedVariant;
import org.jspecify.annotations.Nullable;

/** Builds a scenario from partially known keys. Not thread-safe. */
final class ScenarioDraft {
  private static final IterationLength ANY_LENGTH = new IterationLength.Time(Duration.ofSeconds(1));
  private static final int ANY_MEMBERS = 3;
  private static final int ANY_KEY_SIZE = 8;
  private static final int MAX_VARIANT_CHARS = 120;

  private final Map<ScenarioKey, String> known = new EnumMap<>(ScenarioKey.class);

  private KeyOrder keyOrder = KeyOrder.SEQUENTIAL;
  private int maxInFlight = OpenLoad.MAX_IN_FLIGHT;
  private boolean presumedRange;
  private boolean oversized;

  /**
   * Sets a key.
   *
   * @throws IllegalArgumentException if the value is invalid
   */
  void put(ScenarioKey key, String value) {
    // members can be configured to accept larger values than a scenario can hold
    Long bytes = key == ScenarioKey.VALUE_SIZE ? Longs.tryParse(value) : null;
    if (bytes != null && bytes > Data.MAX_VALUE_BYTES) {
      oversized = true;
      addVariant(bytes + "-byte values");
    } else {
      known.put(key, checked(key, value));
      presumedRange &= key != ScenarioKey.OPERATION;
    }
  }

  /**
   * Appends to the variant label, which describes settings that have no key. {@link
   * ImportedVariant} must know a text that describes the workload.
   */
  void addVariant(String text) {
    put(
        ScenarioKey.VARIANT,
        get(ScenarioKey.VARIANT).map(before -> before + ", ").orElse("") + text);
  }

  void keyOrder(KeyOrder order) {
    keyOrder = order;
  }

  /** Limits the in-flight requests of a rate-limited load to its client count. */
  void maxInFlight(int clients) {
    maxInFlight = Math.min(clients, OpenLoad.MAX_IN_FLIGHT);
  }

  /** Assumes a single-key read, which the user may override with any other kind of read. */
  void presumeRange() {
    put(ScenarioKey.OPERATION, Operation.RANGE.label());
    presumedRange = true;
  }

  /** Whether the kind of read is still only assumed. */
  boolean presumesRange() {
    return presumedRange;
  }

  void forget(ScenarioKey key) {
    known.remove(key);
  }

  Optional<String> get(ScenarioKey key) {
    return Optional.ofNullable(known.get(key));
  }

  /** Sets a key if it is unset. Returns false if the key has a conflicting value. */
  boolean fill(ScenarioKey key, String value) {
    if (key == ScenarioKey.VALUE_SIZE && oversized) {
      return false;
    }
    boolean ofRange = key == ScenarioKey.CONSISTENCY;
    if (ofRange && !reads(known.get(ScenarioKey.OPERATION))) {
      return true;
    }
    if (key == ScenarioKey.OPERATION && presumedRange && reads(value)) {
      presumedRange = false;
      known.remove(key);
    }
    if (key == ScenarioKey.CLIENTS && maxInFlight != OpenLoad.MAX_IN_FLIGHT) {
      return value.equals(Integer.toString(maxInFlight));
    }
    return known.computeIfAbsent(key, k -> value).equals(value);
  }

  /**
   * Builds the scenario, with valid placeholders for unknown keys.
   *
   * @throws IllegalArgumentException if the known keys contradict each other
   */
  Scenario scenario() {
    Operation operation = constant(ScenarioKey.OPERATION, Operation.values(), Operation.PUT);
    boolean range = operation.hasConsistency() || known.containsKey(ScenarioKey.CONSISTENCY);
    boolean list = operation.hasLimit() || known.containsKey(ScenarioKey.LIMIT);
    return new ScenarioBuilder()
        .members(number(ScenarioKey.MEMBERS, ANY_MEMBERS))
        .driver(constant(ScenarioKey.DRIVER, DriverKind.values(), DriverKind.OTHER))
        .operation(operation)
        .consistency(
            range
                ? constant(ScenarioKey.CONSISTENCY, Consistency.values(), Consistency.LINEARIZABLE)
                : null)
        .target(get(ScenarioKey.TARGET).map(Target::of).orElse(Target.LEADER))
        .load(load())
        .data(
            new Data(
                number(ScenarioKey.KEY_SIZE, ANY_KEY_SIZE),
                number(ScenarioKey.VALUE_SIZE, 0),
                whole(ScenarioKey.KEY_SPACE, 1),
                keyOrder,
                0,
                null,
                null,
                null,
                null))
        .warmup(new Iterations(0, ANY_LENGTH))
        .measurement(new Iterations(1, ANY_LENGTH))
        .timeout(Duration.ofSeconds(1))
        .limit(list ? number(ScenarioKey.LIMIT, Scenario.DEFAULT_LIMIT) : null)
        .mix(
            operation == Operation.MIX
                ? mix(get(ScenarioKey.MIX).orElse(""))
                : get(ScenarioKey.MIX).map(ScenarioDraft::mix).orElse(null))
        .keys(known.get(ScenarioKey.KEY_SET))
        .ttl(ttl(operation))
        .watching(watching())
        .database(database())
        .variant(variant())
        .build();
  }

  private @Nullable String variant() {
    String text = known.get(ScenarioKey.VARIANT);
    if (text != null
        && (text.length() > MAX_VARIANT_CHARS || text.chars().anyMatch(Character::isISOControl))) {
      throw new IllegalArgumentException(
          "a label must be one line of at most " + MAX_VARIANT_CHARS + " characters");
    }
    return text;
  }

  private @Nullable Database database() {
    String size = known.get(ScenarioKey.DB_SIZE);
    if (size == null) {
      return null;
    }
    return new Database(
        Quantities.bytes(size)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "db_size must be a size like 256MiB, got: '" + size + "'")),
        number(ScenarioKey.DB_HISTORY, 1),
        number(ScenarioKey.DB_FREE, 0),
        number(ScenarioKey.DB_VALUE_SIZE, Database.DEFAULT_VALUE_BYTES));
  }

  private @Nullable Watching watching() {
    Watcher one =
        known.containsKey(ScenarioKey.WATCHER)
            ? constant(ScenarioKey.WATCHER, Watcher.values(), Watcher.LAST)
            : null;
    return one == null && !known.containsKey(ScenarioKey.WATCHERS)
        ? null
        : new Watching(number(ScenarioKey.WATCHERS, 1), false, null, one, null, null);
  }

  private @Nullable Duration ttl(Operation operation) {
    return operation.hasLeases() || known.containsKey(ScenarioKey.TTL)
        ? Duration.ofSeconds(whole(ScenarioKey.TTL, Settings.TTL.defaultFor(operation).toSeconds()))
        : null;
  }

  /** Creates a placeholder mix: a table gives only the name, and lists the calls as rows. */
  private static Mix mix(String name) {
    Data any = new Data(ANY_KEY_SIZE, 0, 1, KeyOrder.SEQUENTIAL, 0, null, null, null, null);
    return new Mix(List.of(new Call(Operation.PUT, null, null, any, null, 1, null)), name, null);
  }

  /** Whether both operations are reads or both are writes. */
  boolean hasOperationLike(Operation other) {
    Operation own = constant(ScenarioKey.OPERATION, Operation.values(), other);
    return own != Operation.MIX && (other.writes() ? own.writes() : own.hasConsistency());
  }

  private static boolean reads(@Nullable String operation) {
    return Stream.of(Operation.values())
        .anyMatch(one -> one.hasConsistency() && one.label().equals(operation));
  }

  private Load load() {
    int conns = number(ScenarioKey.CONNS, 1);
    Optional<String> rate = get(ScenarioKey.RATE);
    if (rate.isEmpty()) {
      return new ClosedLoad(conns, number(ScenarioKey.CLIENTS, 1));
    }
    if (known.containsKey(ScenarioKey.CLIENTS)) {
      throw new IllegalArgumentException(
          "clients and rate are mutually exclusive; remove one of them from -p, or skip its column, as in --as clients=ignore");
    }
    return new OpenLoad(
        conns,
        new Rate.Constant(decimal(rate.get())),
        constant(ScenarioKey.ARRIVAL, Arrival.values(), Arrival.CONSTANT),
        maxInFlight);
  }

  Map<ScenarioKey, String> known() {
    return Map.copyOf(known);
  }

  /** Returns the keys that apply to this scenario but have no known value. */
  Set<ScenarioKey> unknown() {
    Scenario scenario = scenario();
    return Arrays.stream(ScenarioKey.values())
        .filter(key -> key != ScenarioKey.DRIVER && key.of(scenario).isPresent())
        .filter(key -> !known.containsKey(key))
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(ScenarioKey.class)));
  }

  /**
   * Validates and normalizes a key's value.
   *
   * @throws IllegalArgumentException if the value is invalid
   */
  static String checked(ScenarioKey key, String value) {
    ScenarioDraft alone = new ScenarioDraft();
    alone.known.put(key, value);
    if (key == ScenarioKey.CONSISTENCY) {
      alone.known.put(ScenarioKey.OPERATION, Operation.RANGE.label());
    } else if (key == ScenarioKey.LIMIT) {
      alone.known.put(ScenarioKey.OPERATION, Operation.LIST.label());
    } else if (key == ScenarioKey.ARRIVAL
        || (key == ScenarioKey.OPERATION && value.equals(Operation.EXPIRY.label()))) {
      alone.known.put(ScenarioKey.RATE, "1");
    } else if (Set.of(ScenarioKey.DB_HISTORY, ScenarioKey.DB_FREE, ScenarioKey.DB_VALUE_SIZE)
        .contains(key)) {
      alone.known.put(ScenarioKey.DB_SIZE, "1024GiB");
    } else if (key == ScenarioKey.KEY_SPACE) {
      alone.known.put(ScenarioKey.KEY_SIZE, Integer.toString(Data.MAX_KEY_BYTES));
    }
    return key.of(alone.scenario()).orElseThrow();
  }

  private int number(ScenarioKey key, int otherwise) {
    long number = whole(key, otherwise);
    if (number > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(key.label() + " is too large: " + number);
    }
    return (int) number;
  }

  private long whole(ScenarioKey key, long otherwise) {
    String text = known.get(key);
    if (text == null) {
      return otherwise;
    }
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          key.label() + " must be a whole number, got: '" + text + "'", e);
    }
  }

  private static double decimal(String text) {
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "rate must be a single number (a multi-phase load cannot be imported), got: '"
              + text
              + "'",
          e);
    }
  }

  private <E extends Enum<E>> E constant(ScenarioKey key, E[] constants, E otherwise) {
    String text = known.get(key);
    if (text == null) {
      return otherwise;
    }
    return Arrays.stream(constants)
        .filter(constant -> label(constant).equals(text))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    key.label()
                        + " must be one of "
                        + labels(constants)
                        + ", got: '"
                        + text
                        + "'"));
  }

  private static String labels(Enum<?>[] constants) {
    return Arrays.stream(constants).map(ScenarioDraft::label).collect(Collectors.joining(", "));
  }

  private static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
