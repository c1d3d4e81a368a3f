package org.etcdbench.jmh;

import java.time.Duration;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;

/** Creates benchmark scenarios with 8-byte keys and 256-byte values, sent to the leader. */
public final class Scenarios {
  public static final int KEY_BYTES = 8;

  public static final int VALUE_BYTES = 256;

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int SEED = 1;

  private Scenarios() {}

  /** Creates a closed-loop scenario over {@code keySpace} distinct keys. */
  public static Scenario of(
      int members,
      DriverKind driver,
      Asked asked,
      ClosedLoad load,
      long keySpace,
      Iterations warmup,
      Iterations measurement) {
    return new ScenarioBuilder()
        .members(members)
        .driver(driver)
        .operation(asked.operation())
        .consistency(asked.consistency())
        .load(load)
        .data(
            new Data(
                KEY_BYTES, VALUE_BYTES, keySpace, KeyOrder.UNIFORM, SEED, null, null, null, null))
        .warmup(warmup)
        .measurement(measurement)
        .timeout(TIMEOUT)
        .build();
  }

  /** Creates a loopback scenario with placeholder iteration lengths. */
  public static Scenario of(Asked asked, ClosedLoad load, long keySpace) {
    Iterations any = new Iterations(1, new IterationLength.Requests(1, false));
    return of(1, DriverKind.LOOPBACK, asked, load, keySpace, any, any);
  }
}
