package org.etcdbench.core.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.util.SpillFile;
import org.etcdbench.core.util.SpilledList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunSeriesTest {
  @TempDir private Path directory;

  private static List<SeriesPoint> points(String source, int offsetMs, int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(
            second ->
                new SeriesPoint(
                    Instant.ofEpochSecond(second, 7).plusMillis(offsetMs),
                    source,
                    Map.of(SeriesColumn.CPU_PCT, second / 3.0, SeriesColumn.P99_MS, Double.NaN)))
        .toList();
  }

  private static List<SeriesPoint> observed(int from, int to) {
    return Stream.concat(
            points("member:m1", 200, from, to).stream(),
            points(SeriesPoint.GENERATOR, 100, from, to).stream())
        .toList();
  }

  private static List<SeriesPoint> load(int from, int to) {
    return points(SeriesPoint.LOAD, 0, from, to);
  }

  @Test
  void passesOnEachSecondOnceAndEndsWithAllPointsInOrderOnDisk() {
    RunSeries series = new RunSeries(new SpillFile(directory));
    List<SeriesPoint> passedOn = new ArrayList<>();

    passedOn.addAll(series.release(observed(0, 60), load(0, 45)));
    passedOn.addAll(series.release(observed(60, 90), load(45, 75)));
    series.measured(load(0, 100));
    passedOn.addAll(series.release(observed(90, 100), List.of()));
    series.measured(load(100, 110));
    List<SeriesPoint> all = series.finish(observed(100, 110));

    assertThat(passedOn).hasSize(300).containsAll(load(0, 100)).containsAll(observed(0, 100));
    assertThat(all)
        .isInstanceOf(SpilledList.class)
        .containsExactlyElementsOf(
            Stream.concat(load(0, 110).stream(), observed(0, 110).stream())
                .sorted(Comparator.comparing(SeriesPoint::at))
                .toList());
  }

  @Test
  void writesNoFileForAShortRun() {
    RunSeries series = new RunSeries(new SpillFile(directory));
    series.measured(load(0, 60));

    assertThat(series.finish(observed(0, 60))).hasSize(180).isNotInstanceOf(SpilledList.class);
  }
}
