package org.etcdbench.report.summary;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.result.StorageRun.Kind;
import org.etcdbench.core.result.StorageRun.Memory;
import org.etcdbench.core.result.StorageRun.Phase;
import org.etcdbench.core.result.StorageRun.Requests;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.RecordBuilder;

/** Synthetic storage results. */
public final class StorageSamples {
  private static final String EVENT = "compact@10s";

  private StorageSamples() {}

  /** A run with a write p99 of 5 ms between events, and the given p99 during compaction. */
  public static StorageRun run(long sizeMib, int run, double compactionP99Ms) {
    return run(sizeMib, run, writes(2000, 0, compactionP99Ms));
  }

  public static StorageRun run(long sizeMib, int run, Requests compacting) {
    long bytes = sizeMib << 20;
    return new StorageRun(
        new Database(bytes),
        run,
        bytes,
        bytes,
        List.of(
            new Phase(Kind.STEADY, 10, 10, null, null, List.of(writes(5000, 0, 5))),
            new Phase(Kind.COMPACTION, 4, sizeMib / 100.0, null, null, List.of(compacting)),
            new Phase(
                Kind.DEFRAGMENTATION, 3, 3, 2.5, bytes / 2, List.of(writes(1500, 100, 3000)))),
        List.of(new Memory("m1", bytes + (64 << 20), 64 << 20, bytes)));
  }

  public static Requests writes(long ok, long failed, double p99Ms) {
    return new Requests(
        Operation.PUT,
        ok,
        failed,
        Map.of(Slo.Figure.P50, 2.0, Slo.Figure.P99, p99Ms, Slo.Figure.MAX, 2 * p99Ms));
  }

  /** A complete result of these runs. */
  public static BenchResult result(List<StorageRun> runs, String... targets) {
    ResultSamples samples = new ResultSamples();
    runs.stream()
        .map(StorageRun::database)
        .distinct()
        .forEach(
            database ->
                samples.row(
                    ScenarioBuilder.copyOf(ResultSamples.put(3)).database(database).build(),
                    1,
                    1.6));
    BenchResult plain = samples.build();
    List<DisturbStep> steps =
        runs.stream()
            .map(
                run ->
                    ResultParts.step(EVENT, "compacted", 10, 4)
                        .with(DisturbStep::run, run.run())
                        .with(DisturbStep::database, run.database())
                        .build())
            .toList();
    return RecordBuilder.copyOf(plain)
        .with(
            BenchResult::profile,
            new BenchResult.ProfileSource(
                "storage",
                "",
                List.of(),
                Stream.of(targets).map(Slo::parse).toList(),
                List.of(EVENT),
                null,
                null,
                null,
                null,
                null,
                null))
        .with(
            BenchResult::disturbance,
            new DisturbResult(
                steps,
                new WriteAudit(10, 0, 0, Map.of(), 0, List.of(), List.of("m1"), null),
                runs,
                null))
        .build();
  }
}
