package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulationTest {
  private static BenchResult result(String settings, int... sizes) {
    ResultSamples samples = new ResultSamples().environment(ResultSamples.withWhatIf(settings));
    for (int members : sizes) {
      samples.row(ResultSamples.put(members), 5, members);
    }
    return samples.build();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sync-delay=2ms,m4-m7=28ms leader=m1 | 7 | slow disks on m4 to m7",
        "sync-delay=2ms,m4-m7=28ms | 5 | slow disks on m4 and m5",
        "sync-delay=2ms,m4-m7=28ms | 3 | slow disks on all members",
        "sync-delay=m1=5ms distance=m2=0.5ms,m3=1ms | 3 | slow disks on m1 and network delay to m2 and m3",
        "distance=m4-m7=20ms | 3 |",
        "leader=m1 | 3 |",
        "sync-delay=unknown | 3 |"
      })
  void namesTheDelayedMembersOfTheLargestCluster(String settings, int members, String expected) {
    assertThat(Simulation.of(result(settings, members)).orElse(null)).isEqualTo(expected);
  }

  @Test
  void theAnswerBeginsWithTheSimulationForOneSizeOrSeveral() {
    for (BenchResult result :
        List.of(result("sync-delay=m3=28ms", 3), result("sync-delay=m4-m7=28ms", 3, 7))) {
      Summary summary = Summary.of(result);

      assertThat(summary.answer()).startsWith(Simulation.sentences(List.of(result)).get(0));
      assertThat(summary.title()).contains("simulated");
    }
  }

  @Test
  void onlyTheSimulatedResultOfAComparisonGetsASentence() {
    assertThat(Simulation.sentences(List.of(result("leader=m1", 3), result("sync-delay=2ms", 3))))
        .singleElement()
        .asString()
        .contains("#2");
  }
}
