package org.etcdbench.report.view.detail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.format.ReportFormats;
import org.junit.jupiter.api.Test;

class FindingNotesTest {
  private static final Scenario THREE = ResultSamples.put(3);
  private static final Scenario SEVEN = ResultSamples.put(7);

  @Test
  void printsANoteOfAllScenariosOnce() {
    assertThat(notes(ResultSamples.twoSizes()))
        .extracting(Block.Note::head, Block.Note::scope)
        .containsExactly(tuple("SHARED_HOST", ""));
  }

  @Test
  void saysWhichScenarioANoteBelongsTo() {
    Finding errors = new Finding(Finding.Code.SOME_ERRORS, "3 of 500 requests failed.");
    BenchResult result = new ResultSamples().row(THREE, 1, 1).row(SEVEN, List.of(), errors).build();

    assertThat(notes(result))
        .extracting(Block.Note::head, Block.Note::scope)
        .containsExactly(tuple("SOME_ERRORS", name(7)));
  }

  @Test
  void namesTheRunOfEveryReasonAndKeepsReasonsOfTheRow() {
    ResultSamples samples = new ResultSamples();
    Finding election = new Finding(Finding.Code.LEADER_CHANGED, "m2\n became\tleader.");
    Finding law = new Finding(Finding.Code.LITTLES_LAW, "4 % off.");
    BenchResult result =
        samples
            .row(THREE, 1, 1)
            .row(
                SEVEN,
                List.of(samples.run(SEVEN, 1, 1, 0), samples.run(SEVEN, 2, 1, 0, election)),
                law)
            .build();

    assertThat(notes(result))
        .containsExactlyInAnyOrder(
            FindingNotes.note(true, "LEADER_CHANGED", "m2 became leader.", name(7) + ", run 2"),
            FindingNotes.note(true, "LITTLES_LAW", "4 % off.", name(7)));
  }

  @Test
  void mergesNotesThatDifferOnlyInTheirFigures() throws IOException {
    BenchResult result = twoFindings(Finding.Code.MEMBERS_SHARED_CPU);
    StringBuilder page = new StringBuilder();
    ReportFormats.byName("html").write(result, page);

    assertThat(notes(result)).hasSize(1);
    assertThat(notes(result).get(0).scope()).contains(name(3), "except " + name(5));
    assertThat(page).contains("first message", "second message");
  }

  @Test
  void keepsEveryMessageOfOtherFindings() {
    assertThat(notes(twoFindings(Finding.Code.LEFT_BEHIND))).hasSize(2);
    assertThat(notes(twoFindings(Finding.Code.ERRORS))).hasSize(2);
  }

  @Test
  void statesThatThereAreNoFindings() {
    assertThat(new FindingNotes(new ResultSamples().row(THREE, 1, 1).build()).blocks())
        .containsExactly(new Block.Prose("No findings."));
  }

  private static BenchResult twoFindings(Finding.Code code) {
    return new ResultSamples()
        .row(THREE, 1, 1, new Finding(code, "first message"))
        .row(ResultSamples.put(5), 1, 1)
        .row(SEVEN, 1, 1, new Finding(code, "second message"))
        .build();
  }

  private static String name(int members) {
    return "writes to the leader with 1 client, " + members + " members";
  }

  private static List<Block.Note> notes(BenchResult result) {
    return ((Block.Notes) new FindingNotes(result).findings().get(0)).notes();
  }
}
