package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.chart.CurveChart;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.QuotaBoundary;
import org.etcdbench.report.compare.SweptSetting;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.format.Presenter;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientSweepTest {
  private final BenchResult limited = SweepSamples.of(SizeSamples.QUOTA);
  private final Comparison byClients = Comparison.by(ScenarioKey.CLIENTS, limited);

  @ParameterizedTest
  @CsvSource({"1, 16", "64, 128"})
  void hasRatiosOnlyOnTheBaselinesSideOfTheQuota(String base, String other) {
    Comparison comparison = byClients.withBase(base);

    assertThat(valuesWithRatio(comparison)).containsOnly(other);
    assertThat(Summary.of(comparison, List.of(limited)).headline().changes())
        .extracting(change -> change.other().value())
        .containsOnly(other);
  }

  @Test
  void hasAllRatiosIfTheBoundaryIsIgnored() {
    assertThat(valuesWithRatio(QuotaBoundary.ignore(byClients))).containsOnly("16", "64", "128");
  }

  @Test
  void hasAllRatiosIfOneLimitAppliesToAllTests() {
    for (MemberCpus cpus :
        List.of(
            SizeSamples.UNAVAILABLE, new MemberCpus(0.5, "", MemberCpus.Method.REQUESTED_QUOTA))) {
      assertThat(valuesWithRatio(Comparison.by(ScenarioKey.CLIENTS, SweepSamples.of(cpus))))
          .containsOnly("16", "64", "128");
    }
  }

  @Test
  void hasAllRatiosIfTheLimitItselfIsCompared() {
    Comparison comparison =
        Comparison.by(
            ComparedKey.parse("member_cpus"),
            List.of(limited, SweepSamples.of(MemberCpus.SHARED_ON_REQUEST)));

    assertThat(valuesWithRatio(comparison)).hasSize(8);
  }

  @Test
  void marksOnlyTheFiguresUnderTheQuota() throws IOException {
    Summary summary = Summary.of(byClients, List.of(limited));
    StringBuilder text = new StringBuilder();
    TerminalWriter.PLAIN.writeSummary(SummaryView.of(summary), text);

    assertThat(summary.tests().get(0).figures())
        .extracting(Figures::throttled)
        .containsExactly(false, false, true, true);
    assertThat(text).containsPattern(" 2\\.\\d+ +3\\d[.\\d]* +1\\d\\d \\(q\\) +2\\d\\d \\(q\\)\n");
  }

  @Test
  void beginsItsPageWithCurvesThatEndAtTheQuota() throws IOException {
    List<CurveChart> charts = curves(limited);

    assertThat(charts).extracting(CurveChart::unit).containsExactly(Unit.PER_SEC, Unit.MS);
    assertThat(charts.get(1).lines())
        .hasSize(2)
        .allSatisfy(
            line -> {
              assertThat(line.segments()).map(List::size).containsExactly(2, 2);
              assertThat(line.values())
                  .allSatisfy(
                      point ->
                          assertThat(point.figure() / point.setting()).isCloseTo(2, within(0.2)));
            });
  }

  @Test
  void drawsWholeCurvesWithoutAQuota() throws IOException {
    assertThat(curves(SweepSamples.of(SizeSamples.UNAVAILABLE)).get(0).lines().get(0).segments())
        .map(List::size)
        .containsExactly(4);
  }

  @Test
  void isNotFoundInTheUsualPairOfLoads() {
    assertThat(
            SweptSetting.of(
                Comparison.by(ScenarioKey.MEMBERS, SizeSamples.of(SizeSamples.QUOTA, 1))))
        .isEmpty();
  }

  private static List<CurveChart> curves(BenchResult result) throws IOException {
    Document page = Presenter.of(result).pageAnswer();
    Block.Graphic first = (Block.Graphic) ((Block.Answer) page.summary().get(0)).evidence().get(0);
    return ((Block.Plots) first.page().get().get(0))
        .figures().stream().map(figure -> (CurveChart) figure.chart()).toList();
  }

  private static List<String> valuesWithRatio(Comparison comparison) {
    Differences differences = Differences.of(comparison);
    return ComparedRows.of(comparison)
        .filter(row -> differences.of(row).stream().anyMatch(one -> one.estimate().isPresent()))
        .map(Comparison.Row::value)
        .toList();
  }
}
