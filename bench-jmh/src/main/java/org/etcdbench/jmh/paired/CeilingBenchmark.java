package org.etcdbench.jmh.paired;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.jmh.Asked;
import org.etcdbench.jmh.EngineAccess;
import org.etcdbench.jmh.Harness;
import org.etcdbench.jmh.LoadParam;
import org.etcdbench.jmh.Scenarios;

/**
 * Measures the generator's maximum rate by number of event loops, with the loopback driver.
 * Contention shows as CPU time per request that grows with the number of loops.
 */
public final class CeilingBenchmark {
  private static final int ROUNDS = 7;
  private static final int KEY_SPACE = 10_000;
  private static final IterationLength LENGTH = new IterationLength.Time(Duration.ofSeconds(2));
  private static final Endpoint NOWHERE = new Endpoint("m1", URI.create("http://localhost:1"));

  private CeilingBenchmark() {}

  public static void main(String[] args) {
    int cpus = Runtime.getRuntime().availableProcessors();
    measure(cpus);
    Map<Integer, List<GeneratorResult>> byLoops = new TreeMap<>();
    for (int round = 0; round < ROUNDS; round++) {
      for (int loops = 1; loops <= cpus; loops *= 2) {
        byLoops.computeIfAbsent(loops, first -> new ArrayList<>()).add(measure(loops));
      }
    }
    System.out.println(
        "loops    requests/s  CPU ns each   (puts at 100/100, medians of " + ROUNDS + " rounds)");
    byLoops.forEach(
        (loops, rounds) ->
            System.out.printf(
                Locale.ROOT,
                "%5d  %,12.0f  %11.0f%n",
                loops,
                median(rounds, one -> 1e9 * one.requests() / one.elapsedNs()),
                median(rounds, one -> 1e3 * one.cpuUsPerRequest())));
  }

  private static double median(
      List<GeneratorResult> rounds, ToDoubleFunction<GeneratorResult> value) {
    return Samples.median(rounds.stream().mapToDouble(value).toArray());
  }

  private static GeneratorResult measure(int loops) {
    Scenario scenario = Scenarios.of(Asked.PUT, LoadParam.C100_100.load(), KEY_SPACE);
    List<Driver> drivers =
        Stream.generate(() -> Harness.driver(DriverKind.LOOPBACK, scenario.timeout()))
            .limit(loops)
            .toList();
    try {
      List<Connection> connections =
          IntStream.range(0, scenario.load().conns())
              .mapToObj(i -> drivers.get(i % loops).connect(NOWHERE))
              .toList();
      return new EngineAccess(scenario, connections).iterate(LENGTH).generator();
    } finally {
      drivers.forEach(Driver::close);
    }
  }
}
