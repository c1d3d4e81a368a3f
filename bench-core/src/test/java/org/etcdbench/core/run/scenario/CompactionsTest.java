package org.etcdbench.core.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.run.load.LoadSeries;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.junit.jupiter.api.Test;

class CompactionsTest {
  private static final PeriodicCompaction SETTINGS =
      new PeriodicCompaction(Duration.ofSeconds(1), 1000);

  /** Its last 0.1 s have no point of their own. */
  private static final IterationResult MEASURED =
      ResultParts.iteration(3_100_000_000L, List.of())
          .with(IterationResult::startedAt, Instant.ofEpochSecond(10))
          .build();

  private static Compactions at(long... epochMs) {
    return new Compactions(LongStream.of(epochMs).mapToObj(Instant::ofEpochMilli).toList());
  }

  @Test
  void marksEachCompactionOfTheWindowInItsSecond() {
    Compactions compactions = at(9_900, 10_100, 10_900, 12_000, 13_050, 13_200);

    assertThat(compactions.markedIn(LoadSeries.of(MEASURED, List.of()), MEASURED))
        .extracting(point -> point.value(SeriesColumn.COMPACTIONS))
        .containsExactly(Optional.of(2.0), Optional.empty(), Optional.of(2.0));
    Finding finding = compactions.finding(SETTINGS, List.of(MEASURED)).orElseThrow();
    assertThat(finding.code()).isEqualTo(Finding.Code.COMPACTED);
    assertThat(finding.message()).startsWith("4 ");
  }

  @Test
  void warnsIfAllCompactionsWereOutsideTheMeasurement() {
    assertThat(at(9_900, 13_200).finding(SETTINGS, List.of(MEASURED)))
        .map(Finding::code)
        .contains(Finding.Code.NOT_COMPACTED);
  }
}
