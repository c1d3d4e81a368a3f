package org.etcdbench.core.profile;

import java.time.Duration;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.setting.KeySpace;
import org.etcdbench.core.scenario.setting.ValueSize;

/** Default values of profile settings. */
final class Defaults {
  static final int RUNS = 5;
  static final long SEED = 1;
  static final int MEMBERS = 3;
  static final double MAX_ERROR_PCT = 0.1;
  static final Duration GENERATOR_WARMUP = Duration.ofSeconds(5);
  static final Duration ITERATION_LIMIT = Duration.ofMinutes(10);
  static final int WARMUPS = 1;
  static final IterationLength WARMUP_LENGTH = new IterationLength.Time(Duration.ofSeconds(2));
  static final int MEASUREMENTS = 3;
  static final IterationLength MEASUREMENT_LENGTH = new IterationLength.Time(Duration.ofSeconds(5));
  static final DriverKind DRIVER = DriverKind.LEAN;
  static final Arrival ARRIVAL = Arrival.CONSTANT;
  static final Duration TIMEOUT = Duration.ofSeconds(10);
  static final int KEY_SIZE = 8;
  static final ValueSize VALUE_SIZE = new ValueSize(null, 256);
  static final KeySpace.Count KEY_SPACE = new KeySpace.Count(10_000);
  static final int WATCHERS = 10;
  static final Consistency CONSISTENCY = Consistency.LINEARIZABLE;

  static final Data DATA = VALUE_SIZE.data(KEY_SIZE, KEY_SPACE.count(), KeyOrder.SEQUENTIAL, SEED);

  private static final int MAX_IN_FLIGHT = 10_000;

  /** Default memory budget for the values of in-flight requests. */
  private static final int VALUES_BYTES = 64 << 20;

  private Defaults() {}

  /** Allows at least one in-flight request per connection. */
  static int maxInFlight(int conns) {
    return Math.max(conns, MAX_IN_FLIGHT);
  }

  /** Lowers the limit for large values, because each in-flight request holds one. */
  static int maxInFlight(int conns, int valueBytes) {
    int fitting = VALUES_BYTES / Math.max(1, valueBytes);
    return Math.max(conns, Math.min(MAX_IN_FLIGHT, fitting));
  }

  /** Writes and leases are the leader's work; reads can be served by any member. */
  static Target target(Operation operation) {
    return operation.hasConsistency() ? Target.ALL : Target.LEADER;
  }

  /** By default, all clients contend for a single lock. */
  static KeySpace keySpace(Operation operation) {
    return operation.takesTurns() ? new KeySpace.Count(1) : KEY_SPACE;
  }

  static KeyOrder keyOrder(Operation operation) {
    return operation.needsKeys() ? KeyOrder.UNIFORM : KeyOrder.SEQUENTIAL;
  }
}
