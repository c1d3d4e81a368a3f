package org.etcdbench.core.scenario;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Creates and copies scenarios. It is the only caller of the constructor, so a copy keeps every
 * component that it does not change. A new builder describes one client that writes small values.
 */
public final class ScenarioBuilder {
  private static final IterationLength.Time SECOND =
      new IterationLength.Time(Duration.ofSeconds(1));
  private static final Data SMALL_DATA =
      new Data(8, 0, 1, KeyOrder.SEQUENTIAL, 1, null, null, null, null);

  private int members = 1;
  private DriverKind driver = DriverKind.LEAN;
  private Operation operation = Operation.PUT;
  private @Nullable Consistency consistency;
  private Target target = Target.LEADER;
  private Load load = new ClosedLoad(1, 1);
  private Data data = SMALL_DATA;
  private Iterations warmup = new Iterations(0, SECOND);
  private Iterations measurement = new Iterations(1, SECOND);
  private Duration timeout = SECOND.duration();
  private @Nullable Integer limit;
  private @Nullable Mix mix;
  private @Nullable String keys;
  private @Nullable Duration ttl;
  private @Nullable Watching watching;
  private @Nullable Database database;
  private @Nullable String variant;
  private @Nullable PeriodicCompaction compaction;

  /** Starts from every component of a scenario. */
  public static ScenarioBuilder copyOf(Scenario scenario) {
    return putsLike(scenario)
        .operation(scenario.operation())
        .consistency(scenario.consistency())
        .limit(scenario.limit())
        .mix(scenario.mix())
        .keys(scenario.keys())
        .ttl(scenario.ttl())
        .watching(scenario.watching())
        .variant(scenario.variant())
        .compaction(scenario.compaction());
  }

  /**
   * Starts from plain puts under a scenario's conditions, for another load that accompanies or
   * replaces it. Such a load has no watchers or compactions of its own.
   */
  public static ScenarioBuilder putsLike(Scenario scenario) {
    return new ScenarioBuilder()
        .members(scenario.members())
        .driver(scenario.driver())
        .target(scenario.target())
        .load(scenario.load())
        .data(scenario.data())
        .warmup(scenario.warmup())
        .measurement(scenario.measurement())
        .timeout(scenario.timeout())
        .database(scenario.database());
  }

  public ScenarioBuilder members(int members) {
    this.members = members;
    return this;
  }

  public ScenarioBuilder driver(DriverKind driver) {
    this.driver = driver;
    return this;
  }

  public ScenarioBuilder operation(Operation operation) {
    this.operation = operation;
    return this;
  }

  public ScenarioBuilder consistency(@Nullable Consistency consistency) {
    this.consistency = consistency;
    return this;
  }

  public ScenarioBuilder target(Target target) {
    this.target = target;
    return this;
  }

  public ScenarioBuilder load(Load load) {
    this.load = load;
    return this;
  }

  public ScenarioBuilder data(Data data) {
    this.data = data;
    return this;
  }

  public ScenarioBuilder warmup(Iterations warmup) {
    this.warmup = warmup;
    return this;
  }

  public ScenarioBuilder measurement(Iterations measurement) {
    this.measurement = measurement;
    return this;
  }

  public ScenarioBuilder timeout(Duration timeout) {
    this.timeout = timeout;
    return this;
  }

  public ScenarioBuilder limit(@Nullable Integer limit) {
    this.limit = limit;
    return this;
  }

  public ScenarioBuilder mix(@Nullable Mix mix) {
    this.mix = mix;
    return this;
  }

  public ScenarioBuilder keys(@Nullable String keys) {
    this.keys = keys;
    return this;
  }

  public ScenarioBuilder ttl(@Nullable Duration ttl) {
    this.ttl = ttl;
    return this;
  }

  public ScenarioBuilder watching(@Nullable Watching watching) {
    this.watching = watching;
    return this;
  }

  public ScenarioBuilder database(@Nullable Database database) {
    this.database = database;
    return this;
  }

  public ScenarioBuilder variant(@Nullable String variant) {
    this.variant = variant;
    return this;
  }

  public ScenarioBuilder compaction(@Nullable PeriodicCompaction compaction) {
    this.compaction = compaction;
    return this;
  }

  /**
   * Returns the scenario.
   *
   * @throws IllegalArgumentException if the components contradict each other
   */
  public Scenario build() {
    return new Scenario(
        members,
        driver,
        operation,
        consistency,
        target,
        load,
        data,
        warmup,
        measurement,
        timeout,
        limit,
        mix,
        keys,
        ttl,
        watching,
        database,
        variant,
        compaction);
  }
}
