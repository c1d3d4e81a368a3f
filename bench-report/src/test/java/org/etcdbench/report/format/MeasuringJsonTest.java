package org.etcdbench.report.format;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.capacity.CapacityJson;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.disturb.DisturbComparison;
import org.etcdbench.report.disturb.DisturbJson;
import org.etcdbench.report.disturb.StorageComparison;
import org.etcdbench.report.disturb.StorageJson;
import org.etcdbench.report.export.KeptResultJson;
import org.etcdbench.report.gate.Gate;
import org.etcdbench.report.gate.GateAnswer;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.TurnsJson;
import org.etcdbench.report.gate.TurnsTextTest;
import org.etcdbench.report.scaleout.Forecast;
import org.etcdbench.report.scaleout.Forecaster;
import org.etcdbench.report.scaleout.MembershipPlan;
import org.etcdbench.report.scaleout.NewMembers;
import org.etcdbench.report.scaleout.PredictionCheck;
import org.etcdbench.report.summary.CapacitySamples;
import org.etcdbench.report.summary.StorageSamples;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.contract.JsonContract;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The JSON of the commands that measure, from samples that have every optional field. {@code
 * CommandJsonTest} has the commands that need no members.
 */
class MeasuringJsonTest {
  private static final Path STORED =
      Path.of("../bench-model/src/test/resources/org/etcdbench/core/result/store");
  private static final Path REFERENCE =
      Path.of("../results/reference/20270105T195943Z-cluster-size");
  private static final String DISTURB = "disturb and storage as JSON";

  private interface Writer {
    void to(Appendable out) throws IOException;
  }

  private static String text(Writer writer) throws IOException {
    StringBuilder out = new StringBuilder();
    writer.to(out);
    return out.toString();
  }

  private static BenchResult stored(String name) throws IOException {
    return ResultStore.load(STORED.resolve(name));
  }

  private static BenchResult withTarget() throws IOException {
    return StorageSamples.result(List.of(StorageSamples.run(256, 1, 100)), "p99<200ms");
  }

  @Test
  void runKeepsItsFields() throws IOException {
    BenchResult sizes = ResultStore.load(REFERENCE);

    new JsonContract("run", "run and import as JSON")
        .requireMetBy(
            text(out -> KeptResultJson.write(sizes, "dir", out)),
            text(out -> KeptResultJson.write(withTarget(), "dir", out)));
  }

  @Test
  void aRunOfSeveralBuildsKeepsItsFields() throws IOException {
    List<BenchResult> pair =
        List.of(TurnsTextTest.variant("3.5.16", 5, 1.6), TurnsTextTest.variant("3.5.30", 5, 3.2));
    GateReport decision =
        new Gate(pair.get(0), pair.get(1), TurnsTextTest.RULES, List.of())
            .judgeUsableTests()
            .orElseThrow();

    new JsonContract("run-compared", "run and import as JSON")
        .requireMetBy(
            text(
                out ->
                    TurnsJson.write(
                        pair,
                        List.of("a", "b"),
                        List.of(GateAnswer.of(decision, pair.get(1))),
                        out)));
  }

  @Test
  void capacityKeepsItsFields() throws IOException {
    new JsonContract("capacity", "capacity as JSON")
        .requireMetBy(text(out -> CapacityJson.write(stored("e668f1c/capacity"), out)));
  }

  @Test
  void disturbKeepsItsFields() throws IOException {
    new JsonContract("disturb", DISTURB)
        .requireMetBy(
            text(out -> DisturbJson.write(stored("e668f1c/disturb"), out)),
            text(out -> DisturbJson.write(stored("8f97aa79/storage"), out)),
            text(out -> DisturbJson.write(DisturbEffectsTest.kills(1500, 20, 1100), out)),
            text(out -> DisturbJson.write(DisturbEffectsTest.paused(1), out)),
            text(out -> DisturbJson.write(withTarget(), out)));
  }

  @Test
  void aComparisonOfDisturbancesKeepsItsFields() throws IOException {
    DisturbComparison comparison =
        DisturbEffectsTest.compare(
            DisturbEffectsTest.kills(1000, 1010, 1020, 1030, 1040),
            DisturbEffectsTest.kills(3000, 3010, 3020, 3030, 3040));

    new JsonContract("disturb-compared", DISTURB)
        .requireMetBy(text(out -> DisturbJson.write(comparison, out)));
  }

  @Test
  void aComparisonOfStorageRunsKeepsItsFields() throws IOException {
    StorageComparison comparison =
        new StorageComparison(
            List.of(
                new DisturbComparison.Side("a", withTarget()),
                new DisturbComparison.Side("b", withTarget())));

    new JsonContract("storage-compared", DISTURB)
        .requireMetBy(text(out -> StorageJson.write(comparison, out)));
  }

  @Test
  void aCheckedPredictionKeepsItsFields() throws IOException {
    BenchResult sizes = ResultStore.load(REFERENCE);
    Forecast.Test test =
        Forecaster.predict(sizes, MembershipPlan.of(List.of(5), NewMembers.EQUAL)).tests().get(0);
    PredictionCheck check =
        new PredictionCheck(
            "",
            "",
            test.sizes().get(0),
            test.row(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Map.of());
    Comparison comparison = Comparison.by(ScenarioKey.MEMBERS, sizes);

    String json =
        text(
            out ->
                ComparisonJson.write(
                    comparison, List.of(sizes), List.of(check), Integer.MAX_VALUE, out));

    new JsonContract("compare-predictions", "predict as JSON")
        .requireMetBy(new ObjectMapper().readTree(json).required("predictions").toString());
  }

  @Test
  void aSavedSearchKeepsItsFields(@TempDir Path folder) throws IOException {
    new JsonContract("run.json-capacities", "capacities[]")
        .requireMetBy(
            saved(stored("e668f1c/capacity"), "capacities", folder),
            saved(CapacitySamples.result(CapacitySamples.fitted()), "capacities", folder),
            saved(CapacitySamples.result(CapacitySamples.watched()), "capacities", folder),
            saved(
                CapacitySamples.result(CapacitySamples.drifting(900.0, 1000.0)),
                "capacities",
                folder));
  }

  @Test
  void aSavedDisturbanceKeepsItsFields(@TempDir Path folder) throws IOException {
    new JsonContract("run.json-disturbance", "disturbance")
        .requireMetBy(
            saved(stored("e668f1c/disturb"), "disturbance", folder),
            saved(stored("8f97aa79/storage"), "disturbance", folder),
            saved(DisturbEffectsTest.paused(1), "disturbance", folder),
            saved(DisturbEffectsTest.kills(1500, 20), "disturbance", folder));
  }

  private static String saved(BenchResult result, String field, Path folder) throws IOException {
    try (ResultStore store = ResultStore.create(folder, result.startedAt(), "sample")) {
      store.finish(RecordBuilder.copyOf(result).with(BenchResult::id, store.id()).build());
      Path file = store.directory().resolve(ResultStore.RUN_JSON);
      return new ObjectMapper().readTree(file.toFile()).required(field).toString();
    }
  }
}
