package org.etcdbench.jmh.paired;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.ObserveSettings;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.jmh.Harness;
import org.etcdbench.jmh.Scenarios;

/**
 * The child process of one driver. Runs the measurements requested on stdin and prints their
 * results. Marks each iteration's start and end, so that the parent can read the CPU clock.
 */
record Generator(DriverKind driver, PrintWriter out) {
  /** Printed when the measured iteration begins. */
  static final String BEGINS = "begins";

  /** Printed when the measured iteration ends. */
  static final String ENDS = "ends";

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int ALL_MAY_FAIL_PCT = 100;

  /** The driver's name is the only argument. */
  public static void main(String[] args) throws IOException {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    Generator generator = new Generator(DriverKind.parse(args[0]), out);
    try (BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        generator
            .measure(MeasureRequest.parse(line))
            .forEach(answer -> out.println(answer.toLine()));
      }
    }
    System.exit(0);
  }

  private List<MeasureResponse> measure(MeasureRequest request) throws IOException {
    Scenario scenario =
        Scenarios.of(
            request.endpoints().size(),
            driver,
            request.cell().asked(),
            request.cell().load(),
            TestBed.KEY_SPACE,
            iterations(1, request.lengths().warmup()),
            iterations(request.iterations(), request.lengths().measured()));
    Plan plan =
        new Plan(
            new ProfileSource(
                "paired", "", List.of(), null, null, null, null, null, null, null, null),
            List.of(scenario),
            1,
            "",
            List.of(),
            ALL_MAY_FAIL_PCT,
            Duration.ZERO,
            LIMIT,
            EtcdSecurity.NONE,
            new ObserveSettings(false, List.of()),
            StopRules.NEVER,
            MemberMachine.SHARED,
            FreshMembers.TEST,
            false,
            false,
            Map.of(),
            null,
            null);
    Benchmark.End end =
        Harness.run(plan, "paired", new RunningMembers(request.endpoints()), new WindowMarks(out));
    if (end.failed().isPresent()) {
      throw new IOException(end.failed().get());
    }
    return answers(end.result().scenarios().get(0).runs().get(0));
  }

  private static Iterations iterations(int count, Duration length) {
    return new Iterations(
        length.isZero() ? 0 : count,
        new IterationLength.Time(length.isZero() ? IterationLength.Time.SHORTEST : length));
  }

  private static List<MeasureResponse> answers(RunResult run) throws IOException {
    if (run.findings().stream().anyMatch(finding -> finding.invalidates())) {
      throw new IOException("the run is invalid: " + run.findings());
    }
    return run.measured().stream().map(Generator::answer).toList();
  }

  private static MeasureResponse answer(IterationResult measured) {
    return new MeasureResponse(
        measured.requests(), measured.okPerSec(), measured.ok().meanNs(), measured.errors());
  }
}
