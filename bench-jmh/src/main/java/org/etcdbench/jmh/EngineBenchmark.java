package org.etcdbench.jmh;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the closed loop's cost per request on the loopback driver, including request generation,
 * timestamps and recording. Each invocation sends many requests, so that its overhead of up to 40
 * ms stays below 3% of the time and allocation.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(2)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@State(Scope.Benchmark)
public class EngineBenchmark {
  private static final int REQUESTS = 5_000_000;
  private static final int KEY_SPACE = 10_000;

  @Param({"PUT", "LINEARIZABLE"})
  public Asked asked = Asked.PUT;

  @Param({"C1_1", "C100_100"})
  public LoadParam load = LoadParam.C1_1;

  private Driver driver = Harness.driver(DriverKind.LOOPBACK, Duration.ofSeconds(1));
  private List<Connection> connections = List.of();
  private EngineAccess engine = new EngineAccess(scenario(), connections);

  private Scenario scenario() {
    return Scenarios.of(asked, load.load(), KEY_SPACE);
  }

  @Setup
  public void open() {
    Endpoint nowhere = new Endpoint("m1", URI.create("http://localhost:1"));
    connections =
        IntStream.range(0, load.load().conns()).mapToObj(i -> driver.connect(nowhere)).toList();
    engine = new EngineAccess(scenario(), connections);
  }

  @Benchmark
  @OperationsPerInvocation(REQUESTS)
  public long closedLoop() {
    return engine.iterate(REQUESTS);
  }

  @TearDown
  public void close() {
    connections.forEach(Connection::close);
    driver.close();
  }
}
