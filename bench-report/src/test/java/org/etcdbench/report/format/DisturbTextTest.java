package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.report.disturb.DisturbAnswer;
import org.etcdbench.report.disturb.DisturbAnswer.Standing;
import org.etcdbench.report.disturb.DisturbJson;
import org.etcdbench.report.disturb.DisturbView;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

/** The reports of a disturb result in each format. */
class DisturbTextTest {
  private static final WriteAudit CLEAN =
      new WriteAudit(1500, 12, 0, Map.of(), 0, List.of(), List.of("m1", "m2", "m3"), null);

  private static DisturbStep killed() {
    RequestImpact writes =
        new RequestImpact(
            Operation.PUT,
            1180,
            Map.of("m1", 15_000.0, "m2", 1180.0),
            390,
            1930,
            Map.of("m1", 1650L),
            4950,
            7004,
            1.9,
            4.2,
            604.0,
            5.1,
            2.0,
            null,
            null,
            null,
            null,
            null);
    return ResultParts.step("kill-leader@20s", "m1, the leader, was killed", 20.04, 0.02)
        .with(DisturbStep::impacts, List.of(writes))
        .with(
            DisturbStep::seen, List.of(new SeenChange(21.31, "m3 leads instead of m1", null, null)))
        .build();
  }

  private static BenchResult result(WriteAudit audit, DisturbStep... steps) {
    BenchResult rows = new ResultSamples().row(ResultSamples.put(3), 1, 1.6).build();
    return RecordBuilder.copyOf(rows)
        .with(BenchResult::disturbance, new DisturbResult(List.of(steps), audit, null, null))
        .build();
  }

  private static String text(BenchResult result) throws IOException {
    StringBuilder out = new StringBuilder();
    TerminalWriter.USUAL.writeSummary(DisturbView.of(DisturbAnswer.of(result), false), out);
    return out.toString();
  }

  @Test
  void theFullReportHasEveryFigureOfEachEvent() throws IOException {
    StringBuilder full = new StringBuilder();
    new TerminalWriter(160, false)
        .writeFull(DisturbView.of(DisturbAnswer.of(result(CLEAN, killed())), true), full);

    assertThat(full.toString())
        .contains("0:21.3  m3")
        .containsPattern(
            " +writes +1\\.2 s +1,930 \\(1,650 on m1\\) +7\\.0 s +4\\.2 ms +604 ms +5\\.1 ms +2 s");
  }

  @Test
  void aSingleRunIsPreliminaryUnlessItWasAnObservation() {
    DisturbAnswer answer = DisturbAnswer.of(result(CLEAN, killed()));

    assertThat(List.of(true, false))
        .map(repeatable -> (Block.Fitted) DisturbView.of(answer, repeatable).summary().get(0))
        .map(summary -> ((Block.Answer) summary.full().get(0)).word())
        .containsExactly("PRELIMINARY", "RESULT");
  }

  @Test
  void theSummaryHasOneRowForEachEvent() throws IOException {
    String summary = text(result(CLEAN, killed()));

    assertThat(summary)
        .containsPattern("\n0:20  m1, the leader, was killed +1\\.2 s +1,930 +7\\.0 s +2 s\n");
    assertThat(summary.replace('\n', ' '))
        .contains(
            "4.2 ms before the first event and up to 604 ms during an event",
            "account for 1,650 of the errors");
  }

  @Test
  void namesWritesThatAreGone() throws IOException {
    WriteAudit lost =
        new WriteAudit(
            1500,
            0,
            0,
            Map.of("m2", 25L),
            0,
            List.of("write 40 is not at m2"),
            List.of("m1", "m2"),
            null);
    BenchResult result = result(lost, killed());

    assertThat(DisturbAnswer.of(result).standing()).isEqualTo(Standing.LOST);
    assertThat(text(result).replaceAll("\\s+", " "))
        .contains(
            "LOST Acknowledged writes are missing: 25 on m2 (1,500 checked on 2 members). Examples: write 40 is"
                + " not at m2.");
  }

  @Test
  void saysWhatCouldNotBeDone() throws IOException {
    DisturbStep failed =
        ResultParts.step("add-member@20s", "add-member", 20, 120)
            .with(DisturbStep::failure, "unhealthy cluster")
            .build();

    assertThat(text(result(CLEAN, failed)))
        .contains("PARTIAL", "add-member@20s failed: unhealthy cluster");
  }

  @Test
  void saysTheSameInEveryFormat() throws IOException {
    BenchResult result = result(CLEAN, killed());
    for (String name : List.of("summary", "text", "md", "html")) {
      StringBuilder out = new StringBuilder();
      ReportFormats.byName(name).write(result, out);

      assertThat(out.toString())
          .as(name)
          .contains("No acknowledged write was lost", "m1, the leader, was killed", "604 ms");
    }
    StringBuilder json = new StringBuilder();
    DisturbJson.write(result, json);
    assertThat(json.toString())
        .contains("\"standing\": \"result\"", "\"gap_ms\": 1180.0", "\"acknowledged\": 1500");
  }
}
