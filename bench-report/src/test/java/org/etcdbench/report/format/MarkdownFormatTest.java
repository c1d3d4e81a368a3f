package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.report.view.detail.BottleneckSectionTest;
import org.junit.jupiter.api.Test;

class MarkdownFormatTest {

  @Test
  void showsBottlenecksWithTheirEvidence() throws IOException {
    Resources.assertIsGolden(write(BottleneckSectionTest.twoSizes()), "causes-report.md");
  }

  @Test
  void escapesUntrustedText() throws IOException {
    Finding hostile = new Finding(Finding.Code.ERRORS, "</details><img src=x> | `a` *b*\n# c");

    assertThat(write(new ResultSamples().row(ResultSamples.put(3), 1, 1.6, hostile).build()))
        .contains("ERRORS: &lt;/details&gt;&lt;img src=x&gt; \\| \\`a\\` \\*b\\* # c (")
        .doesNotContain("<img");
  }

  @Test
  void theHeadlineComparesValidRowsOnly() throws IOException {
    assertThat(write(ReportFormatsTest.sample("drivers")))
        .contains("jetcd compared with lean (1 client)\n\n- **Writes:** ");
    assertThat(write(ReportFormatsTest.sample("troubled"))).doesNotContain("- **Writes");
  }

  @Test
  void theHeadlineSaysWhatMayBeChance() throws IOException {
    assertThat(write(ReportFormatsTest.sample("drivers")))
        .containsPattern("(?m)^- \\*\\*Writes:\\*\\* -8%, may be noise; at most 16% worse$");
  }

  @Test
  void theHeadlinePrecedesTheTable() throws IOException {
    assertThat(write(ResultSamples.twoSizes())).containsSubsequence("- **Writes", "| members |");
  }

  private static String write(BenchResult result) throws IOException {
    StringBuilder text = new StringBuilder();
    ReportFormats.byName("md").write(result, text);
    return text.toString();
  }
}
