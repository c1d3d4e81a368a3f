package org.etcdbench.core.scenario;

import org.jspecify.annotations.Nullable;

/** Valid scenarios that tests vary in one thing at a time. */
public final class Scenarios {

  /** Eight bytes of key, 64 of value, a thousand keys in random order. */
  public static final Data DATA = data(8, 64, 1000, KeyOrder.UNIFORM, 42);

  private Scenarios() {}

  /** Returns new keys with values of one size. */
  public static Data data(int keyBytes, int valueBytes, long keySpace, KeyOrder order, long seed) {
    return new Data(keyBytes, valueBytes, keySpace, order, seed, null, null, null, null);
  }

  /** Puts to the leader, 100 requests without warm-up, over as many connections as clients. */
  public static Scenario put(int members, int clients) {
    return put(members, clients, new IterationLength.Requests(100, false));
  }

  /** Puts to the leader, one iteration of this length without warm-up. */
  public static Scenario put(int members, int clients, IterationLength length) {
    return put(members, Target.LEADER, new ClosedLoad(clients, clients), 0, 1, length);
  }

  /** Puts: warm-up and measured iterations of one length, with a deadline of a second. */
  public static Scenario put(
      int members, Target target, Load load, int warmup, int measured, IterationLength length) {
    return new ScenarioBuilder()
        .members(members)
        .driver(DriverKind.LOOPBACK)
        .target(target)
        .load(load)
        .data(DATA)
        .warmup(new Iterations(warmup, length))
        .measurement(new Iterations(measured, length))
        .build();
  }

  /** Returns a range test that targets all three members. */
  public static Scenario range(Consistency consistency, Data data) {
    return new ScenarioBuilder()
        .members(3)
        .driver(DriverKind.LOOPBACK)
        .operation(Operation.RANGE)
        .consistency(consistency)
        .target(Target.ALL)
        .data(data)
        .warmup(new Iterations(0, new IterationLength.Requests(1, false)))
        .measurement(new Iterations(1, new IterationLength.Requests(100, false)))
        .build();
  }

  /** A test of custom code. */
  public static Scenario custom() {
    return custom(null);
  }

  /** A test of custom code with parameters, as in {@code keys=10, mode=fast}. */
  public static Scenario custom(@Nullable String parameters) {
    Scenario like = put(3, 1);
    return ScenarioBuilder.copyOf(like)
        .driver(DriverKind.OTHER)
        .operation(Operation.CALL)
        .target(Target.ALL)
        .keys("mine")
        .variant(parameters)
        .build();
  }
}
