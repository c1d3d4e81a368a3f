package org.etcdbench.api;

import java.util.Map;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.format.TextSummary;
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.write.TerminalWriter;

/** The summary of a result for a program, which has no command line to run. */
final class ProgramSummary {
  /** The library's counterparts of the options that summaries mention. */
  private static final Map<String, String> METHODS =
      Map.of(
          "--runs", "runs(n)",
          "--full", "as(\"text\")",
          "--precision", "precisionPct(n)",
          "--max-time", "maxTime(limit)",
          "--max-rate", "upTo(rate)",
          "--allow-growth", "allowGrowth()",
          "--stop-if", "set(\"stop-if\", limit)",
          "-p rate=N", "rate(n)");

  private ProgramSummary() {}

  static String of(BenchResult result) {
    String text =
        BenchException.unchecked(
            () -> {
              StringBuilder out = new StringBuilder();
              new TerminalWriter(TextSummary.USUAL_WIDTH, false)
                  .writeSummary(Views.of(result).withoutCommand(), out);
              return out.toString();
            });
    for (Map.Entry<String, String> option : METHODS.entrySet()) {
      text = text.replace(option.getKey(), option.getValue());
    }
    return text;
  }
}
