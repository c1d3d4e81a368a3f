package org.etcdbench.report.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeAxisTest {
  @ParameterizedTest
  @CsvSource({
    "600, 22:45 22:50, 240",
    "21600, 03-02 02:00 04:00, 4740",
    "259200, 03-02 03-03 03-04, 4740"
  })
  void ticksLieAtRoundTimesOfDayWhateverTheOrigin(int lengthSec, String labels, double firstSec) {
    TimeAxis axis = new TimeAxis(Instant.parse("2026-03-01T22:41:00Z"));

    List<Double> ticks = axis.ticks(0, lengthSec, 3);

    assertThat(ticks.get(0)).isEqualTo(firstSec);
    assertThat(ticks).map(axis.labels(ticks)::apply).containsExactly(labels.split(" ", -1));
  }
}
