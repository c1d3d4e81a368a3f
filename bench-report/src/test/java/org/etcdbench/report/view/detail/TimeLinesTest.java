package org.etcdbench.report.view.detail;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.report.chart.Point;
import org.etcdbench.report.chart.TimeChart.Line;
import org.etcdbench.report.chart.TimeChart.Range;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.view.detail.TimeLines.Track;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TimeLinesTest {
  private static final String ID = ResultSamples.put(3).id();
  private static final Instant START = Instant.parse("2026-01-31T12:01:00Z");

  /** Nothing succeeds from second 150 to second 152. */
  private static PageSeries runs(int runs, int seconds) throws IOException {
    List<SeriesEntry> entries = new ArrayList<>();
    for (int run = 1; run <= runs; run++) {
      for (int sec = 0; sec < seconds; sec++) {
        boolean stalled = sec >= 150 && sec < 153;
        Map<SeriesColumn, Double> values =
            Map.of(
                SeriesColumn.OK_PER_SEC, stalled ? 0.0 : 1000.0,
                SeriesColumn.P99_MS, stalled ? 3000.0 : 5.0);
        Instant at = START.plusSeconds(1000L * run + sec);
        SeriesPoint point = new SeriesPoint(at, SeriesPoint.LOAD, values);
        entries.add(new SeriesEntry(ID, run, point));
      }
    }
    return PageSeries.scan(entries::forEach);
  }

  private static TimeLines lines(PageSeries series) throws IOException {
    TimeLines lines = new TimeLines(series.timeline(ID), 60);
    series.replay(Map.of(ID, lines));
    return lines;
  }

  private static Line throughput(TimeLines lines) {
    return lines.of(Track.SUCCEEDED);
  }

  @Test
  void aStallOfThreeSecondsShowsInALongRun() throws IOException {
    TimeLines lines = lines(runs(2, 300));

    Line throughput = throughput(lines);
    Line tail = lines.of(Track.P99);

    assertThat(lines.pointSec()).isEqualTo(10);
    assertThat(throughput.ranges()).filteredOn(range -> range.low() == 0).hasSize(2);
    assertThat(throughput.points()).extracting(Point::y).contains(700.0, 1000.0);
    assertThat(tail.points()).filteredOn(point -> point.y() == 3000).hasSize(2);
  }

  @Test
  void runsAreApart() throws IOException {
    Line throughput = throughput(lines(runs(2, 300)));

    assertThat(throughput.points()).filteredOn(point -> Double.isNaN(point.y())).hasSize(1);
    assertThat(throughput.ranges()).filteredOn(range -> Double.isNaN(range.low())).hasSize(1);
    assertThat(throughput.ranges())
        .extracting(Range::atSec)
        .containsExactlyElementsOf(throughput.points().stream().map(Point::x).toList());
  }

  @Test
  void aShortRunIsDrawnSecondBySecond() throws IOException {
    TimeLines lines = lines(runs(1, 20));

    assertThat(lines.pointSec()).isEqualTo(1);
    assertThat(throughput(lines).points()).hasSize(20);
    assertThat(throughput(lines).ranges()).isEmpty();
  }

  /** A 50 ms slice is too short for a meaningful load or member rate. */
  @ParameterizedTest
  @EnumSource(names = {"P50", "LEADER_CPU"})
  void dropsTheRemainderAfterTheLastFullSecond(Track track) throws IOException {
    List<SeriesEntry> entries = new ArrayList<>();
    for (long atMs : List.of(1000, 2000, 3000, 3050, 4060, 5060, 5560)) {
      Map<SeriesColumn, Double> values =
          Map.of(SeriesColumn.P50_MS, (double) atMs, SeriesColumn.CPU_PCT, (double) atMs);
      for (String each : List.of(SeriesPoint.LOAD, "member:m1")) {
        Map<SeriesColumn, Double> own = new EnumMap<>(values);
        own.put(SeriesColumn.LEADER, each.equals(SeriesPoint.LOAD) ? 0.0 : 1.0);
        SeriesPoint point = new SeriesPoint(START.plusMillis(atMs), each, own);
        entries.add(new SeriesEntry(ID, 1, point));
      }
    }
    TimeLines lines = lines(PageSeries.scan(entries::forEach));

    assertThat(lines.of(track).points())
        .extracting(Point::y)
        .containsExactly(1000.0, 2000.0, 3000.0, 4060.0, 5060.0, 5560.0);
  }

  @Test
  void theTableSaysTheLeastTheMedianAndTheGreatestOfEachRun() throws IOException {
    PageSeries series = runs(2, 300);
    RunSpreads spreads = new RunSpreads(series.timeline(ID));
    series.replay(Map.of(ID, spreads));

    Table table = TimeTables.runs(Map.of("puts", spreads));

    List<Table.Line> lines = table.bodies().get(0).lines();
    assertThat(lines).hasSize(2);
    assertThat(lines.get(1).cells())
        .extracting(Table.Cell::text)
        .containsExactly("2", "300", "0", "1000", "1000", "", "", "", "5.000", "5.000", "3000.000");
  }
}
