package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InvalidRowsTest {
  private static final Finding LEADER =
      new Finding(Finding.Code.LEADER_CHANGED, "the leader changed");
  private static final BenchResult SLOWER_AND_INVALID =
      new ResultSamples()
          .row(ResultSamples.put(3), 5, 1.6)
          .row(ResultSamples.put(7), 5, 3.2, LEADER)
          .build();

  @ParameterizedTest
  @ValueSource(strings = {"summary", "text", "md"})
  void anInvalidRowIsMarkedAndHasNoChange(String format) throws IOException {
    assertThat(text(format, SLOWER_AND_INVALID))
        .contains("invalid")
        .doesNotContainPattern("\\d\\.\\d+x|-[45]\\d%");
  }

  @Test
  void anInvalidRowHasNoChangeInANarrowTerminal() throws IOException {
    StringBuilder text = new StringBuilder();
    new TerminalWriter(40, false)
        .writeSummary(SummaryView.of(Summary.of(SLOWER_AND_INVALID)), text);

    assertThat(text.toString()).contains("invalid").doesNotContainPattern("-[45]\\d%");
  }

  @Test
  void anOverloadedWarmUpIsGivenAsTheCauseAndIsNotRepeated() {
    ResultSamples samples = new ResultSamples();
    Finding overloaded =
        new Finding(Finding.Code.OVERLOADED, "during warm-up: 9 requests were unsent");
    Standing standing =
        Summary.of(
                samples
                    .row(ResultSamples.put(3), List.of(samples.run(1, List.of(), overloaded)))
                    .build())
            .standing();

    assertThat(standing.reason())
        .isEqualTo(
            "Nothing was measured, because the cluster was overloaded (during warm-up: 9 requests were unsent). Set a lower rate with -p rate=N.");
    assertThat(standing.command()).isEmpty();
  }

  private static String text(String format, BenchResult result) throws IOException {
    StringBuilder text = new StringBuilder();
    ReportFormats.byName(format).write(result, text);
    return text.toString();
  }
}
