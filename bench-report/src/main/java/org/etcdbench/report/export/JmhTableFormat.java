package org.etcdbench.report.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.jmh.JmhTable;
import org.etcdbench.report.summary.FailedCalls;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;
import org.etcdbench.report.write.Tint;
import org.etcdbench.report.write.Wrap;

/** JMH's text table. It has no validity column, so validity follows in comment lines. */
public final class JmhTableFormat {
  private static final int COMMENT_WIDTH = 78;

  private JmhTableFormat() {}

  public static void write(BenchResult result, Appendable out) throws IOException {
    JmhTable.writeWithLatency(result, out);
    out.append('\n');
    for (String note : notes(result)) {
      for (String line : Wrap.at(Tint.plain(note), COMMENT_WIDTH)) {
        out.append("# ").append(line).append('\n');
      }
    }
  }

  private static List<String> notes(BenchResult result) {
    Summary summary = Summary.of(result);
    List<String> notes = new ArrayList<>();
    notes.add(summary.standing().badge() + ": " + summary.standing().reason());
    for (TestRow test : summary.tests()) {
      for (Figures figures : test.figures()) {
        if (!figures.usable()) {
          String value = summary.key().label() + " = " + figures.value();
          notes.add("Do not use: " + test.label() + ", " + value + " (" + figures.problem() + ").");
        }
      }
    }
    for (Mark mark : summary.marks()) {
      notes.add(
          summary.tests().stream()
              .filter(test -> test.marks().contains(mark))
              .map(TestRow::label)
              .collect(Collectors.joining("; ", mark.footnote() + " Affected: ", ".")));
    }
    notes.addAll(FailedCalls.sentences(List.of(result)));
    notes.addAll(summary.caveats());
    notes.add(
        "Error treats the samples of a run as independent, as JMH does. To compare tests, use the intervals in the summary.");
    return notes;
  }
}
