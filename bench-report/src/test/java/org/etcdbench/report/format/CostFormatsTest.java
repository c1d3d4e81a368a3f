package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.etcdbench.report.metric.CostSamples;
import org.etcdbench.report.metric.Metrics;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A format with a fixed schema needs a field for each cost. The signs are names or values. */
class CostFormatsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          csv   | member_cpu_us member_heap_bytes member_resident_bytes 3001.0 2002.0 703.0
          json  | member_cpu_us member_heap_bytes member_resident_bytes 3001.0 2002.0 703.0
          junit | member_cpu_us member_heap_bytes member_resident_bytes 3001.0 2002.0 703.0
          text  | CPU heap resident 3,001 2,002 703
          md    | CPU heap resident 3,001 2,002 703
          jmh   | "cpu" memory.heap memory.resident bytes.disk bytes.wal bytes.peer
          benchmark-action-smaller | cpu" memory.heap memory.resident 3001.0 2002.0 703.0
          """)
  void formatHasEveryCost(String format, String signs) throws IOException {
    StringBuilder out = new StringBuilder();

    ReportFormats.byName(format).write(CostSamples.USUAL.result(1), out);

    assertThat(signs.split(" ", -1)).hasSameSizeAs(Metrics.COSTS);
    assertThat(out).contains(signs.split(" ", -1));
  }
}
