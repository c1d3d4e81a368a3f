package org.etcdbench.report.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.StorageFigure;
import org.etcdbench.report.summary.StorageSamples;
import org.etcdbench.report.summary.Summary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StorageAnswerTest {
  private static final List<StorageRun> GROWING =
      List.of(
          StorageSamples.run(2048, 1, 180),
          StorageSamples.run(256, 1, 20),
          StorageSamples.run(1024, 1, 60));

  private static List<String> sentences(List<StorageRun> runs, String... targets) {
    return StorageAnswer.of(StorageSamples.result(runs, targets)).orElseThrow().sentences();
  }

  @Test
  void namesTheLargestSizeThatMeetsTheTargetOutsideOfMaintenance() {
    assertThat(sentences(GROWING, "p99<100ms"))
        .startsWith(
            "1 GiB is the largest measured size that meets p99<100ms.",
            "2 GiB misses it: 180 ms for writes during compaction.");
    assertThat(Summary.of(StorageSamples.result(GROWING, "p99<200ms", "errors<0.1%")).objectives())
        .hasSize(2)
        .allMatch(Objective::met);
  }

  @Test
  void namesNoSizeIfAnyTargetIsMissedEverywhere() {
    assertThat(sentences(GROWING, "p99<1s", "qps>600").get(0))
        .isEqualTo("No measured size is shown to meet p99<1000ms and qps>600.");
  }

  @ParameterizedTest
  @CsvSource({
    "2000, 1, 20, UNKNOWN",
    "300, 0, 20, MET",
    "300, 0, 60, UNKNOWN",
    "2000, 1, 120, MISSED"
  })
  void neitherFailuresNorTooFewRequestsLetATargetPassUnseen(
      long ok, long failed, double p99Ms, Objective.Verdict verdict) {
    BenchResult result =
        StorageSamples.result(
            List.of(StorageSamples.run(256, 1, StorageSamples.writes(ok, failed, p99Ms))),
            "p99<100ms");

    assertThat(Summary.of(result).objectives().get(0).outcomes())
        .extracting(Objective.Outcome::verdict)
        .containsExactly(verdict);
  }

  @Test
  void aPhaseWithTooFewRequestsMissesATargetThatItsMedianExceeds() {
    BenchResult result =
        StorageSamples.result(
            List.of(StorageSamples.run(256, 1, StorageSamples.writes(300, 0, 60))), "p99<1ms");

    assertThat(Summary.of(result).missed()).isTrue();
  }

  @Test
  void printsNoP99OfFewerThanAThousandRequests() {
    assertThat(
            StorageFigure.COMPACTION_P99.of(
                StorageSamples.run(256, 1, StorageSamples.writes(999, 0, 20))))
        .isEmpty();
  }

  @Test
  void keepsTheEventsOfEachSizeApart() {
    assertThat(DisturbAnswer.of(StorageSamples.result(GROWING)).events())
        .extracting(event -> event.first().event())
        .containsExactly("2GiB: compact@10s", "256MiB: compact@10s", "1GiB: compact@10s");
  }

  @Test
  void fitsAnyNumberOfSizesInEightyColumns() throws IOException {
    StringBuilder text = new StringBuilder();

    ReportFormats.byName("summary")
        .write(
            StorageSamples.result(
                IntStream.rangeClosed(1, 7)
                    .mapToObj(gib -> StorageSamples.run(1024L * gib, 1, 100))
                    .toList()),
            text);

    assertThat(text.toString().lines()).allMatch(line -> line.length() <= 80);
    assertThat(text)
        .contains("1 GiB", "7 GiB", "64 / 7,168", "With 7 GiB, a member uses up to 7.1 GiB");
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "md", "html", "json"})
  void everyFullFormatHasTheFigures(String format) throws IOException {
    StringBuilder text = new StringBuilder();

    ReportFormats.byName(format).write(StorageSamples.result(GROWING), text);

    assertThat(text)
        .containsAnyOf("p99 during compaction (ms)", "\"compaction_p99_ms\"")
        .contains("180");
  }

  private static StorageComparison compare(SplittableRandom random, int runs, double ratio) {
    return new StorageComparison(
        List.of(side("a", random, runs, 100), side("b", random, runs, 100 * ratio)));
  }

  private static DisturbComparison.Side side(
      String name, SplittableRandom random, int runs, double p99Ms) {
    return new DisturbComparison.Side(
        name,
        StorageSamples.result(
            IntStream.rangeClosed(1, runs)
                .mapToObj(
                    run ->
                        StorageSamples.run(
                            256, run, p99Ms * Math.exp(0.25 * random.nextGaussian())))
                .toList()));
  }

  @Test
  void findsAFourfoldChangeInNoisyRunsAndRarelyOneThatIsNotThere() {
    SplittableRandom random = new SplittableRandom(1);

    assertThat(compare(random, 6, 0.25).changes())
        .filteredOn(StorageComparison.Change::differs)
        .extracting(StorageComparison.Change::figure)
        .containsExactly(StorageFigure.COMPACTION_P99);
    assertThat(
            IntStream.range(0, 60)
                .filter(
                    i ->
                        compare(random, 6, 1).changes().stream()
                            .anyMatch(StorageComparison.Change::differs))
                .count())
        .isLessThanOrEqualTo(3);
  }

  @Test
  void claimsNothingFromOnePairOfRuns() {
    assertThat(compare(new SplittableRandom(1), 1, 0.1).sentences().get(0))
        .contains("in 1 pair", "too few");
  }
}
