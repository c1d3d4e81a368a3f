package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.result.WatchLag;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.disturb.DisturbComparison;
import org.etcdbench.report.disturb.DisturbComparisonView;
import org.etcdbench.report.disturb.DisturbJson;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.testing.contract.JsonContract;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lagging watches and audited leases in each format. */
class WatchesAndLeasesTest {
  private static final WriteAudit CLEAN =
      new WriteAudit(1500, 0, 0, Map.of(), 0, List.of(), List.of("m1"), null);
  private static final LeaseAudit.Expiry NOT_RENEWED =
      new LeaseAudit.Expiry("m1", 1, 30, 11, false);
  private static final LeaseAudit.Expiry LOST = new LeaseAudit.Expiry("m2", 1, 31, 0.5, true);

  private static List<StorageRun.Requests> writes(double medianMs) {
    return List.of(
        new StorageRun.Requests(
            Operation.PUT, 2000, 0, Map.of(Slo.Figure.P50, medianMs, Slo.Figure.P99, 423.0)),
        new StorageRun.Requests(Operation.RANGE, 2000, 0, Map.of(Slo.Figure.P50, 999.0)));
  }

  /** The runs have median write latencies of this value, 1 ms more, and so on. */
  private static BenchResult result(
      int runs, double medianMs, long remaining, LeaseAudit.Expiry... expired) {
    List<DisturbStep> steps =
        IntStream.range(0, runs)
            .mapToObj(
                i ->
                    ResultParts.step("lagging-watch=215000@20s", "watched", 20, 64)
                        .build()
                        .inRun(i + 1)
                        .with(
                            new WatchLag(
                                "m2",
                                215_000,
                                remaining,
                                64,
                                writes(1.2),
                                writes(medianMs + i),
                                169_000_000L,
                                379_000_000L)))
            .toList();
    return new ResultSamples()
        .row(ResultSamples.put(3), 1, 1.6)
        .build()
        .withDisturbance(
            new DisturbResult(
                steps,
                CLEAN,
                null,
                new LeaseAudit(8, 11, 5, 280, 3, List.of(expired), 11.0, 4L, 2.0)));
  }

  private static JsonNode json(BenchResult result) throws IOException {
    StringBuilder out = new StringBuilder();
    DisturbJson.write(result, out);
    return new ObjectMapper().readTree(out.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"summary", "text", "md", "html"})
  void everyFormatHasTheCostOfTheWatchAndBothKindsOfExpiry(String format) throws IOException {
    StringBuilder out = new StringBuilder();
    ReportFormats.byName(format).write(result(1, 139, 0, NOT_RENEWED, LOST), out);

    assertThat(out.toString().replaceAll("[\\s\\h]+", " "))
        .contains("LOST", "139 ms", "379 MB", "64.0 s", "m2, at 0:31", "m1, at 0:30", "4 listings");
  }

  @Test
  void onlyALeaseThatWasRenewedInTimeMakesTheResultLost() throws IOException {
    assertThat(json(result(1, 139, 0, NOT_RENEWED)).at("/standing").asText()).isEqualTo("result");
    assertThat(json(result(1, 139, 0, LOST)).at("/standing").asText()).isEqualTo("lost");
  }

  @Test
  void aWatchThatNeverCaughtUpHasNoCatchUpTime() throws IOException {
    JsonNode watch = json(result(1, 139, 4000)).at("/steps/0/watch");

    assertThat(watch.required("catch_up_seconds").isNull()).isTrue();
    assertThat(watch.required("write_median_ms").asDouble()).isEqualTo(139);
  }

  @ParameterizedTest
  @CsvSource({"5, 10, 1", "5, 137, 0", "4, 10, 0"})
  void buildsDifferOnlyWithEnoughRunsAndSeparateRanges(int runs, double medianMs, int differences) {
    assertThat(
            DisturbEffectsTest.compare(result(runs, 139, 0), result(runs, medianMs, 0))
                .watchDifferences())
        .hasSize(differences)
        .allMatch(
            one ->
                one.figure().equals("write_median_ms")
                    && one.value() == 12
                    && one.baselineValue() == 141);
  }

  @Test
  void threeValuesOfASettingShareOneTable() throws IOException {
    DisturbComparison comparison =
        new DisturbComparison(
            Stream.of(1000, 2500, 5000)
                .map(
                    ms ->
                        new DisturbComparison.Side(
                            "election-timeout_" + ms, result(1, 139, 0, NOT_RENEWED)))
                .toList());
    StringBuilder out = new StringBuilder();

    new TerminalWriter(80, false).writeSummary(DisturbComparisonView.of(comparison), out);

    assertThat(out.toString())
        .containsPattern("election-timeout +1000 +2500 +5000")
        .containsPattern("139 +139 +139");
  }

  @Test
  void aComparisonCountsLostLeasesOnlyWhereTheStallOutlastedTheTtl() throws IOException {
    BenchResult shortTtl = result(1, 139, 0);
    BenchResult longTtl =
        shortTtl.withDisturbance(
            new DisturbResult(
                shortTtl.disturbed().orElseThrow().steps(),
                CLEAN,
                null,
                new LeaseAudit(15, 11, 3, 280, 3, List.of(), 11.0, 0L, 0.5)));
    StringBuilder out = new StringBuilder();

    new TerminalWriter(80, false)
        .writeSummary(DisturbComparisonView.of(DisturbEffectsTest.compare(shortTtl, longTtl)), out);

    assertThat(out.toString()).containsPattern("renewed +0 +not tested");
  }

  /** Without the first value, the result is an older one, which has only the description. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "11 | stalled | true",
        "3 | stalled | false",
        "0 | stalled | false",
        " | the disk of m1, the leader, stalled for 11 s | true",
        " | the disk of m2 stalled for 11 s | false"
      })
  void onlyALongStallOfTheLeaderTestsLeases(
      @Nullable Double leaderSeconds, String what, boolean tested) throws IOException {
    DisturbStep stall = ResultParts.step("stall=11s", what, 20, 11).build();
    LeaseAudit audit = new LeaseAudit(8, 11, 3, 280, 0, List.of(), leaderSeconds, null, null);

    JsonNode json =
        json(
            result(1, 139, 0)
                .withDisturbance(new DisturbResult(List.of(stall), CLEAN, null, audit)));

    assertThat(json.get("answer").toString().contains("No renewed lease was lost"))
        .isEqualTo(tested);
    assertThat(json.at("/lease_audit/leader_stall_seconds").asDouble() >= 8).isEqualTo(tested);
  }

  @Test
  void theJsonFieldsAreListedAndDocumented() throws IOException {
    JsonNode single = json(result(1, 139, 0, LOST));
    StringBuilder compared = new StringBuilder();
    DisturbJson.write(DisturbEffectsTest.compare(result(5, 139, 0), result(5, 10, 0)), compared);
    ObjectMapper mapper = new ObjectMapper();

    new JsonContract("disturb-watches-and-leases", "Lagging watches and leases")
        .requireMetBy(
            mapper.writeValueAsString(
                Map.of(
                    "watch",
                    single.at("/steps/0/watch"),
                    "lease_audit",
                    single.at("/lease_audit"),
                    "watch_differences",
                    mapper.readTree(compared.toString()).at("/watch_differences"))));
  }
}
