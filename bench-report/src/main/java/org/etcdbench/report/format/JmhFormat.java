package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.format.jmh.JmhJson;

/** {@code jmh.json}, for tools that read JMH's results. */
final class JmhFormat implements ReportFormat {
  @Override
  public String name() {
    return "jmh";
  }

  @Override
  public String fileName() {
    return "jmh.json";
  }

  @Override
  public void write(BenchResult result, Appendable out) throws IOException {
    JmhJson.write(result, out);
  }
}
