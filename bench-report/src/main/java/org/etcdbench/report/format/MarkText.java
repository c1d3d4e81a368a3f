package org.etcdbench.report.format;

import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;

/** Lists the marked tests in reports whose tables have no column for marks. */
final class MarkText {
  private MarkText() {}

  /** One paragraph for each mark. */
  static List<String> of(Summary summary) {
    return summary.marks().stream()
        .map(
            mark ->
                summary.tests().stream()
                    .filter(test -> test.marks().contains(mark))
                    .map(TestRow::label)
                    .collect(Collectors.joining("; ", mark.footnote() + " Affected: ", ".")))
        .toList();
  }
}
