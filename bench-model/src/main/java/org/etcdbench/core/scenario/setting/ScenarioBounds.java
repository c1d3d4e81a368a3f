package org.etcdbench.core.scenario.setting;

import java.time.Duration;
import java.util.function.Consumer;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.KeyWatches;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.util.Require;

/**
 * Validates single values by constructing the record that holds them. Each bound is thus defined
 * only once, and several invalid values can be reported together.
 */
public final class ScenarioBounds {
  private static final IterationLength LENGTH = new IterationLength.Time(Duration.ofSeconds(1));
  private static final long LARGE_BYTES = 1L << 40;

  /** Exceeds the node count of any Kubernetes cluster. */
  private static final int MAX_NODES = 1_000_000;

  static final ValueParser<Integer> CONNS = count(v -> new ClosedLoad(v, 1));
  static final ValueParser<Integer> CLIENTS = count(v -> new ClosedLoad(1, v));
  public static final ValueParser<Double> RATE =
      Values.checked(Values::decimal, Rate.Constant::new);
  static final ValueParser<Integer> MAX_IN_FLIGHT =
      count(v -> new OpenLoad(1, new Rate.Constant(1), Arrival.CONSTANT, v));
  static final ValueParser<Integer> KEY_SIZE = Values.checked(Values::bytes, v -> data(v, 0, 1));
  static final ValueParser<Long> KEY_SPACE =
      Values.checked(Values::whole, v -> data(Data.MAX_KEY_BYTES, 0, v));
  static final ValueParser<Integer> MEMBERS =
      count(v -> Require.inRange("members", v, 1, Scenario.MAX_MEMBERS));
  static final ValueParser<Integer> LIMIT = count(v -> list(v, 0));
  static final ValueParser<Duration> TTL =
      Values.checked(
          Values::duration, v -> new ScenarioBuilder().operation(Operation.GRANT).ttl(v).build());
  static final ValueParser<Duration> TIMEOUT =
      Values.checked(Values::duration, v -> new ScenarioBuilder().timeout(v).build());
  static final ValueParser<Integer> WATCHERS = count(Watching::by);
  static final ValueParser<Integer> WATCH_KEYS = count(v -> new KeyWatches(v, 1));
  static final ValueParser<Integer> WATCH_STREAMS = count(v -> new KeyWatches(1, v));
  static final ValueParser<Duration> COMPACT_INTERVAL =
      Values.checked(Values::duration, v -> new PeriodicCompaction(v, 0));
  static final ValueParser<Long> COMPACT_KEEP =
      Values.checked(
          Values::whole, v -> new PeriodicCompaction(PeriodicCompaction.SHORTEST_INTERVAL, v));
  static final ValueParser<Long> DB_SIZE = Values.checked(Values::size, Database::new);
  static final ValueParser<Integer> DB_HISTORY = count(v -> new Database(LARGE_BYTES, v, 0, 0));
  static final ValueParser<Integer> DB_FREE =
      Values.checked(Values::percent, v -> new Database(LARGE_BYTES, 1, v, 0));
  static final ValueParser<Integer> DB_VALUE_SIZE =
      Values.checked(Values::bytes, v -> new Database(LARGE_BYTES, 1, 0, v));
  public static final ValueParser<Integer> WARMUPS = count(v -> new Iterations(v, LENGTH));
  public static final ValueParser<Integer> MEASUREMENTS =
      count(v -> new ScenarioBuilder().measurement(new Iterations(v, LENGTH)).build());

  private ScenarioBounds() {}

  /** Throws if a scenario would reject this list limit and value size. */
  public static void list(int limit, int valueSizeBytes) {
    var unused =
        new ScenarioBuilder()
            .operation(Operation.LIST)
            .consistency(Consistency.SERIALIZABLE)
            .data(data(8, valueSizeBytes, limit))
            .limit(limit)
            .build();
  }

  static int nodes(String name, String text) {
    int nodes = Values.count(name, text);
    if (nodes < 1 || nodes > MAX_NODES) {
      throw new IllegalArgumentException(name + " must be 1.." + MAX_NODES + ", got: " + text);
    }
    return nodes;
  }

  static int stmKeys(String name, String text) {
    int count = Values.count(name, text);
    Require.inRange(name, count, 0, Stm.MAX_KEYS);
    return count;
  }

  private static ValueParser<Integer> count(Consumer<Integer> record) {
    return Values.checked(Values::count, record);
  }

  private static Data data(int keySizeBytes, int valueSizeBytes, long keySpace) {
    return new ValueSize(null, valueSizeBytes).data(keySizeBytes, keySpace, KeyOrder.SEQUENTIAL, 1);
  }
}
