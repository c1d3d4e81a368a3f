package org.etcdbench.report.format;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.Comparison;

/** Writes a comparison as JSON, with the same row fields as {@code comparison.json}. */
public final class ComparisonJson {
  private ComparisonJson() {}

  public static void write(Comparison comparison, List<BenchResult> results, Appendable out)
      throws IOException {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("format_version", JsonFormat.VERSION);
    results.stream().map(BenchResult::id).forEach(object.putArray("results")::add);
    JsonFormat.write(object, comparison, out);
  }
}
