package org.etcdbench.core.result.store;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.result.InFlight;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.IterationResult.Kind;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.testing.RecordBuilder;
import org.jspecify.annotations.Nullable;

/** Small sample results that cover every field. */
public final class StoreSamples {
  static final Instant STARTED_AT = Instant.parse("2026-01-31T12:00:00.127Z");
  static final String ID = "20260131T120000Z-quick";

  private StoreSamples() {}

  static BenchResult complete() {
    BenchResult before = ofVersion3();
    List<ScenarioResult> rows = new ArrayList<>(before.scenarios());
    rows.add(imported());
    return result(before.id(), before.status(), rows);
  }

  /** Returns {@link #complete} as schema 3 stores it, without imported rows. */
  static BenchResult ofVersion3() {
    return result(
        ID,
        Status.COMPLETE,
        List.of(
            new ScenarioResult(
                put(), List.of(run(1, 1), failedRun(2, 4)), verdict(), cause(), null, null),
            ResultParts.row(open(), List.of(openRun()), new Verdict(List.of())),
            ResultParts.row(range(), List.of(run(1, 2)), new Verdict(List.of()))));
  }

  /** Returns {@link #complete} as schema 1 stores it. */
  static BenchResult ofVersion1() {
    return result(
        ID,
        Status.COMPLETE,
        List.of(
            ResultParts.row(put(), List.of(run1(1, 1), failedRun(2, 4)), verdict()),
            ResultParts.row(range(), List.of(run1(1, 2)), new Verdict(List.of()))));
  }

  /** Returns {@link #complete} as schema 2 stores it. */
  static BenchResult ofVersion2() {
    BenchResult later = ofVersion3();
    return result(
        later.id(),
        later.status(),
        later.scenarios().stream().map(StoreSamples::unobserved).toList());
  }

  /** Violates Little's law: the figures imply 6.5 requests in flight for one client. */
  private static ScenarioResult imported() {
    Scenario scenario =
        new ScenarioBuilder()
            .members(7)
            .driver(DriverKind.OTHER)
            .operation(Operation.RANGE)
            .consistency(Consistency.SERIALIZABLE)
            .data(Scenarios.data(8, 256, 1, KeyOrder.SEQUENTIAL, 0))
            .warmup(new Iterations(0, new IterationLength.Requests(10_000, false)))
            .measurement(new Iterations(1, new IterationLength.Requests(10_000, false)))
            .build();
    ImportedFigures figures =
        new ImportedFigures(
            1, 1443.0, 10_000L, 3L, 4.5e6, 1.25e6, 9e6, Map.of(500, 4e6, 990, 8e6), 1.146);
    ImportedRow row =
        new ImportedRow(
            "table.md, line 9",
            Set.of(ScenarioKey.TARGET, ScenarioKey.KEY_SPACE),
            figures,
            null,
            null);
    Finding law = new Finding(Finding.Code.LITTLES_LAW, "off by 6.5x");
    return ScenarioResult.of(scenario, row, new Verdict(List.of(law)));
  }

  private static ScenarioResult unobserved(ScenarioResult row) {
    return ResultParts.row(
        row.scenario(), row.runs().stream().map(StoreSamples::unobserved).toList(), row.verdict());
  }

  private static RunResult unobserved(RunResult run) {
    return RecordBuilder.copyOf(run)
        .with(RunResult::before, SnapshotSamples.plain(run.before()))
        .with(RunResult::after, SnapshotSamples.plain(run.after()))
        .with(RunResult::observed, null)
        .build();
  }

  /** One row is measured, the other was never begun. */
  static BenchResult partial() {
    return result(
        ID,
        Status.PARTIAL,
        List.of(
            ResultParts.row(put(), List.of(run(1, 1)), new Verdict(List.of())),
            ResultParts.row(range(), List.of(), new Verdict(List.of()))));
  }

  static BenchResult result(String id, Status status, List<ScenarioResult> scenarios) {
    return new BenchResult(
        BenchResult.SCHEMA_VERSION,
        id,
        status,
        STARTED_AT,
        STARTED_AT.plusSeconds(90),
        ResultParts.profile("quick", "name: quick\nsizes: \"3\" # ≥ 1\n", List.of("runs=2")),
        environment(),
        scenarios,
        null,
        null);
  }

  static Scenario put() {
    return scenario(
        Operation.PUT,
        null,
        Target.LEADER,
        new IterationLength.Requests(10_000, false),
        new IterationLength.Time(Duration.ofMillis(1500)));
  }

  private static Scenario range() {
    return scenario(
        Operation.RANGE,
        Consistency.SERIALIZABLE,
        Target.of("m2"),
        new IterationLength.Time(Duration.ofMinutes(2)),
        new IterationLength.Requests(500, false));
  }

  /** A phased Poisson load with a steady-state warm-up. */
  private static Scenario open() {
    Duration half = Duration.ofMillis(750);
    OpenLoad load =
        new OpenLoad(
            2,
            new Rate.Phases(
                List.of(
                    new Phase(Duration.ZERO, half, 100, 500.5, null, null),
                    new Phase(half, half, 500.5, 500.5, null, null))),
            Arrival.POISSON,
            64);
    return scenario(
        Operation.PUT,
        null,
        Target.ALL,
        load,
        new IterationLength.Steady(Duration.ofMinutes(1), Duration.ofMinutes(10)),
        1,
        new IterationLength.Time(Duration.ofMillis(1500)));
  }

  private static Scenario scenario(
      Operation operation,
      @Nullable Consistency consistency,
      Target target,
      IterationLength warmup,
      IterationLength measurement) {
    return scenario(operation, consistency, target, new ClosedLoad(2, 16), warmup, 2, measurement);
  }

  private static Scenario scenario(
      Operation operation,
      @Nullable Consistency consistency,
      Target target,
      Load load,
      IterationLength warmup,
      int iterations,
      IterationLength measurement) {
    return new ScenarioBuilder()
        .members(3)
        .operation(operation)
        .consistency(consistency)
        .target(target)
        .load(load)
        .data(Scenarios.data(8, 256, 100_000, KeyOrder.UNIFORM, 42))
        .warmup(new Iterations(1, warmup))
        .measurement(new Iterations(iterations, measurement))
        .timeout(Duration.ofSeconds(5))
        .build();
  }

  static RunResult run(int run, int position) {
    return run(
        run,
        position,
        List.of(
            iteration(Kind.WARMUP, 1, 0, latency(250, 10), generator(null)),
            iteration(Kind.MEASUREMENT, 1, 0, latency(250, 10), generator(null)),
            iteration(Kind.MEASUREMENT, 2, 3_000_000_000L, latency(250, 10), generator(null))),
        ObservationSamples.observed(STARTED_AT));
  }

  private static RunResult run1(int run, int position) {
    return unobserved(
        run(
            run,
            position,
            List.of(
                iteration(Kind.WARMUP, 1, 0, null, null),
                iteration(Kind.MEASUREMENT, 1, 0, null, null),
                iteration(Kind.MEASUREMENT, 2, 0, null, null)),
            null));
  }

  private static RunResult openRun() {
    ScheduleResult schedule = ResultParts.schedule(255, 254, 3, 3, 7, 5);
    return run(
        1,
        3,
        List.of(
            iteration(Kind.MEASUREMENT, 1, 0, latency(250, 10), generator(schedule)),
            iteration(Kind.MEASUREMENT, 2, 0, latency(250, 10), generator(schedule))),
        null);
  }

  private static RunResult run(
      int run, int position, List<IterationResult> iterations, @Nullable Observations observed) {
    return ResultParts.run(iterations)
        .with(RunResult::run, run)
        .with(RunResult::position, position)
        .with(RunResult::startedAt, STARTED_AT.plusSeconds(position))
        .with(RunResult::pinned, List.of("m1=2"))
        .with(RunResult::before, SnapshotSamples.before())
        .with(RunResult::after, SnapshotSamples.after())
        .with(RunResult::observed, observed)
        .with(
            RunResult::findings,
            List.of(new Finding(Finding.Code.SHARED_HOST, "3 members share the host of m1")))
        .build();
  }

  private static GeneratorResult generator(@Nullable ScheduleResult schedule) {
    return ResultParts.generator(
        1_500_000_123L, 375_000_000, 21.5, 300, new InFlight(750, 15.5, 0.125, 50_000), schedule);
  }

  private static RunResult failedRun(int run, int position) {
    return ResultParts.run(List.of())
        .with(RunResult::run, run)
        .with(RunResult::position, position)
        .with(RunResult::startedAt, STARTED_AT.plusSeconds(position))
        .with(RunResult::keyPrefix, "/etcd-bench/7f/")
        .with(
            RunResult::findings,
            List.of(new Finding(Finding.Code.RUN_FAILED, "m3 did not start: \"no space\"")))
        .build();
  }

  private static Cause cause() {
    return ResultParts.cause(
        Cause.Kind.WAL_FSYNC,
        List.of(Cause.Kind.CPU, Cause.Kind.BACKEND_COMMIT),
        "WAL fsync: the leader was syncing 93 % of the time",
        "of 4.2 ms: WAL fsync 3.1 ms",
        Map.of(
            Indicator.FSYNC_BUSY_PCT, 93.0,
            Indicator.FSYNC_P99_MS, 3.9375,
            Indicator.LEADER_CPU_PCT, 97.5));
  }

  private static Verdict verdict() {
    return new Verdict(
        List.of(
            new Finding(Finding.Code.RUN_FAILED, "run 2: m3 did not start"),
            new Finding(Finding.Code.SHARED_HOST, "3 members share the host of m1")));
  }

  private static IterationResult iteration(
      Kind kind,
      int index,
      long trimmedNs,
      @Nullable Latency startDelay,
      @Nullable GeneratorResult generator) {
    return ResultParts.iteration(
            1_500_000_123L,
            List.of(
                new OutcomeResult(
                    Outcome.OK, latency(250, index * 1_000L), latency(250, 900), startDelay),
                new OutcomeResult(
                    Outcome.TIMEOUT, latency(2, 9_000_000), latency(2, 9_000_000), null),
                new OutcomeResult(Outcome.MISSING_KEY, latency(0, 0), latency(0, 0), null)))
        .with(IterationResult::kind, kind)
        .with(IterationResult::index, index)
        .with(IterationResult::startedAt, STARTED_AT.plusNanos(1_500_000_001L * index))
        .with(IterationResult::errorTexts, Map.of("deadline exceeded", 1L, "canceled: \"x\"", 1L))
        .with(IterationResult::trimmedNs, trimmedNs)
        .with(IterationResult::generator, generator)
        .build();
  }

  static Latency latency(int count, long stepNs) {
    Histogram histogram = histogram(count, stepNs);
    return Latency.of(histogram, stepNs * count * (count + 1) / 2, stepNs, stepNs * count);
  }

  /** Returns a histogram of the first {@code count} multiples of {@code stepNs}. */
  static Histogram histogram(int count, long stepNs) {
    Histogram histogram = Latency.newHistogram();
    for (int i = 1; i <= count; i++) {
      histogram.recordValue(i * stepNs);
    }
    return histogram;
  }

  private static Environment environment() {
    return new Environment(
        "0.1.0",
        "lean",
        "grpc 1.84.0, netty, epoll",
        "local:3",
        "3.6.1",
        "on the path, etcd 3.6.1",
        "Linux",
        "6.1.0",
        "amd64",
        "Example CPU 2.4 GHz",
        2,
        25_769_803_776L,
        "OpenJDK 17.0.15",
        List.of("-Xmx2g"),
        "ext4",
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** Reads the whole time series of a result. */
  public static List<SeriesEntry> loadSeries(Path result) throws IOException {
    List<SeriesEntry> entries = new ArrayList<>();
    ResultStore.readSeries(result, entries::add);
    return entries;
  }
}
