package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.report.export.CsvFormat;
import org.junit.jupiter.api.Test;

class OwnCsvTest {
  private static List<String> exported() throws IOException {
    StringBuilder csv = new StringBuilder();
    CsvFormat.write(new ResultSamples().row(ResultSamples.put(3), 2, 1.6).build(), csv);
    return csv.toString().lines().toList();
  }

  @Test
  void theUnreadColumnsOfResultsCsvCauseNoWarning() throws Exception {
    ImportedFile file = Fixtures.read("results.csv", String.join("\n", exported()));

    assertThat(file.readings().get(0).ignored()).contains("littles_law_pct");
    assertThat(file.warnings()).isEmpty();
    assertThat(file.unknownWords()).isEmpty();
  }

  @Test
  void aColumnAddedToResultsCsvCausesAWarning() throws Exception {
    List<String> lines = exported();
    ImportedFile file =
        Fixtures.read("results.csv", lines.get(0) + ",Tempo\n" + lines.get(1) + ",9950\n");

    assertThat(file.warnings()).hasSize(1);
    assertThat(file.unknownWords())
        .containsExactly(new UnknownWord("Tempo", UnknownWord.Kind.HEADING));
  }
}
