package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;

class SummaryLayoutTest {
  @Test
  void twoSizesUnderFiveLoadsShowEveryPairInEightyColumns() throws IOException {
    Summary summary =
        summary(
            List.of(3, 7),
            List.of(
                new ClosedLoad(1, 1),
                new ClosedLoad(10, 100),
                new ClosedLoad(100, 100),
                new ClosedLoad(100, 1000),
                new ClosedLoad(1000, 1000)));

    List<String> lines = lines(summary);

    assertThat(lines)
        .hasSizeLessThanOrEqualTo(TerminalWriter.MAX_LINES)
        .allMatch(line -> line.length() <= 80);
    assertThat(summary.tests()).hasSize(5);
    for (TestRow test : summary.tests()) {
      String rates =
          test.figures().stream().map(test::rateText).collect(Collectors.joining(" +", " ", " "));
      assertThat(lines)
          .filteredOn(Pattern.compile(rates).asPredicate())
          .singleElement()
          .satisfies(
              line -> {
                String[] cells = line.split(" +", -1);
                assertThat(
                        Stream.of(cells)
                            .skip(cells.length - 2L)
                            .mapToDouble(Double::valueOf)
                            .toArray())
                    .containsExactly(
                        test.figures().stream().mapToDouble(Figures::latencyMs).toArray(),
                        within(0.05));
              });
    }
  }

  @Test
  void aShortenedTableKeepsAllSizesOfATestTogether() throws IOException {
    List<Load> loads =
        IntStream.rangeClosed(1, 6).<Load>mapToObj(i -> new ClosedLoad(i, i)).toList();

    List<String> sizes =
        lines(summary(List.of(1, 3, 5, 7, 9), loads)).stream()
            .flatMap(line -> Pattern.compile("  ([13579])  ").matcher(line).results())
            .map(match -> match.group(1))
            .toList();

    assertThat(String.join("", sizes)).matches("(13579){1,5}");
  }

  private static Summary summary(List<Integer> sizes, List<Load> loads) {
    ResultSamples samples = new ResultSamples();
    for (Load load : loads) {
      for (int members : sizes) {
        Scenario put = ResultSamples.put(members);
        samples.row(
            put.with(load, put.warmup(), put.measurement()),
            2,
            5.0 * (members + loads.indexOf(load)),
            ResultSamples.SHARED_HOST);
      }
    }
    return Summary.of(samples.build());
  }

  private static List<String> lines(Summary summary) throws IOException {
    StringBuilder text = new StringBuilder();
    TerminalWriter.USUAL.writeSummary(SummaryView.of(summary), text);
    return text.toString().lines().toList();
  }
}
