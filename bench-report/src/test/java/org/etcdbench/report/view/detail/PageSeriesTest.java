package org.etcdbench.report.view.detail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.chart.Point;
import org.etcdbench.report.chart.TimeChart;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.view.detail.TimeLines.Track;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageSeriesTest {
  private static final Scenario PUT = ResultSamples.put(3);
  private static final BenchResult RESULT = new ResultSamples().row(PUT, 2, 1.6).build();
  private static final Instant START = Instant.parse("2026-01-31T12:01:00Z");
  private static final int MAX_POINTS = 150;

  /**
   * Generates its entries on each reading. In the middle of the last run, one second is slow and
   * has a compaction and the most slow applies, and m2 becomes the leader.
   */
  private record Generated(int runs, int seconds) implements PageSeries.Source {
    @Override
    public void read(Consumer<SeriesEntry> action) {
      Random random = new Random(1);
      for (int run = 1; run <= runs; run++) {
        for (int sec = 0; sec < seconds; sec++) {
          Instant at = START.plusSeconds((long) run * seconds + sec);
          for (SeriesPoint point : points(at, run == runs ? sec - seconds / 2 : -1, random)) {
            action.accept(new SeriesEntry(PUT.id(), run, point));
          }
        }
      }
    }

    private static List<SeriesPoint> points(Instant at, int sinceSpikeSec, Random random) {
      boolean spike = sinceSpikeSec == 0;
      return List.of(
          new SeriesPoint(
              at,
              SeriesPoint.LOAD,
              Map.of(
                  SeriesColumn.OK_PER_SEC, spike ? 7.0 : 990.0 + random.nextInt(21),
                  SeriesColumn.P99_MS, spike ? 900.0 : 3 + random.nextDouble(),
                  SeriesColumn.COMPACTIONS, spike ? 1.0 : 0.0)),
          new SeriesPoint(
              at.plusMillis(5),
              SeriesPoint.member(sinceSpikeSec < 0 ? "m1" : "m2"),
              Map.of(
                  SeriesColumn.LEADER, 1.0,
                  SeriesColumn.CPU_PCT, 40.0,
                  SeriesColumn.SLOW_APPLIES_PER_SEC, spike ? 50.0 : 1.0)));
    }
  }

  private static TimeLines lines(PageSeries.Source source) throws IOException {
    PageSeries series = PageSeries.scan(source);
    TimeLines lines = new TimeLines(series.timeline(PUT.id()), MAX_POINTS);
    series.replay(Map.of(PUT.id(), lines));
    return lines;
  }

  private static String page(PageSeries.Source source) throws IOException {
    StringBuilder html = new StringBuilder();
    ReportFormats.byName("html").write(RESULT, PageSeries.scan(source), Set.of(), html);
    return html.toString();
  }

  @ParameterizedTest
  @CsvSource({"1, 21600", "4, 5400", "360, 60", "1440, 15"})
  @QuickSystemTest
  void keepsASpikeOfOneSecondInBoundedLinesIfTheSeriesIsLong(int runs, int seconds)
      throws IOException {
    TimeLines lines = lines(new Generated(runs, seconds));

    assertThat(lines.of(Track.P99).points()).filteredOn(point -> point.y() == 900).hasSize(1);
    assertThat(lines.of(Track.SUCCEEDED).ranges()).filteredOn(one -> one.low() == 7).hasSize(1);
    for (Track track : List.of(Track.SUCCEEDED, Track.P99, Track.LEADER_CPU)) {
      assertThat(lines.of(track).points()).hasSizeBetween(MAX_POINTS / 2, MAX_POINTS + 5);
    }
  }

  @Test
  void marksTheWorstEventsAndCountsAllIfTheSeriesIsLong() throws IOException {
    PageSeries series = PageSeries.scan(new Generated(2, 2000));
    TimeEvents events = new TimeEvents(RESULT.scenarios().get(0), series.timeline(PUT.id()), 4);
    series.replay(Map.of(PUT.id(), events));

    TimeEvents.Found found = events.found(List.of());

    assertThat(found.events())
        .filteredOn(event -> Math.round(event.atSec()) == 3002)
        .extracting(TimeChart.Event::text)
        .containsExactlyInAnyOrder(
            "from m1 to m2", "50.0 per second on m2", "the load requested 1 compaction");
    assertThat(found.left()).containsExactly(entry("slow applies", 3996L));
  }

  @Test
  void tabulatesEverySecondIfTheSeriesIsLong() throws IOException {
    PageSeries series = PageSeries.scan(new Generated(2, 2000));
    RunSpreads spreads = new RunSpreads(series.timeline(PUT.id()));
    series.replay(Map.of(PUT.id(), spreads));

    assertThat(spreads.parts())
        .extracting(part -> spreads.of(part, SeriesColumn.OK_PER_SEC))
        .containsExactly(
            new RunSpreads.Spread(2000, 990, 1000, 1010),
            new RunSpreads.Spread(2000, 7, 1000, 1010));
  }

  @Test
  void breaksALongLineWhereItHasNoValuesForMinutes() throws IOException {
    PageSeries.Source withHole =
        action ->
            new Generated(1, 7200)
                .read(
                    entry -> {
                      long sec = entry.point().at().getEpochSecond() - START.getEpochSecond();
                      if (sec < 9000 || sec >= 9300) {
                        action.accept(entry);
                      }
                    });

    assertThat(lines(withHole).of(Track.P99).points())
        .filteredOn(point -> Double.isNaN(point.y()))
        .extracting(Point::x)
        .containsExactly(1800.0);
  }

  @Test
  void labelsGroupsOfRunsOnlyIfTheyAreManyAndLong() throws IOException {
    assertThat(PageSeries.scan(new Generated(99, 60)).timeline(PUT.id()).sections())
        .extracting(TimeChart.Section::label)
        .containsExactly("runs 1–33", "runs 34–66", "runs 67–99");
    assertThat(PageSeries.scan(new Generated(99, 5)).timeline(PUT.id()).sections()).hasSize(99);
  }

  @Test
  void saysThatTheChartsAreReducedOnlyIfTheSeriesIsLong() throws IOException {
    assertThat(page(new Generated(1, 9000)))
        .contains("Long series are reduced", "each point is 60 s", "are of points of 60 s");
    assertThat(page(new Generated(1, 100))).doesNotContain("are reduced", "each point is");
  }

  @Test
  void keepsEveryValueIfTheSeriesIsShort() throws IOException {
    List<Double> written = new ArrayList<>();
    Generated series = new Generated(1, MAX_POINTS);
    series.read(entry -> entry.point().value(SeriesColumn.P99_MS).ifPresent(written::add));

    assertThat(lines(series).of(Track.P99).points()).extracting(Point::y).isEqualTo(written);
  }

  @Test
  void writesTheSamePageIfTheLinesAreShuffled() throws IOException {
    List<SeriesEntry> shuffled = new ArrayList<>();
    new Generated(2, 200).read(shuffled::add);
    Collections.shuffle(shuffled, new Random(1));

    assertThat(page(shuffled::forEach)).isEqualTo(page(new Generated(2, 200)));
  }

  @ParameterizedTest
  @CsvSource({"2, 150", "1, 50"})
  void writesAPageIfTheSeriesChangesBetweenTheReadings(int runs, int seconds) throws IOException {
    AtomicInteger readings = new AtomicInteger();
    PageSeries.Source live =
        action ->
            (readings.getAndIncrement() == 0 ? new Generated(1, 100) : new Generated(runs, seconds))
                .read(action);

    assertThat(page(live)).contains("Per-second statistics by run");
    assertThat(readings).hasValue(2);
  }

  @Test
  void failsWithTheCauseIfTheSecondReadingFails() {
    AtomicInteger readings = new AtomicInteger();
    PageSeries.Source failing =
        action -> {
          if (readings.getAndIncrement() > 0) {
            throw new IOException("cannot read");
          }
          new Generated(1, 10).read(action);
        };

    assertThatThrownBy(() -> page(failing))
        .isInstanceOf(IOException.class)
        .hasMessage("cannot read");
  }
}
