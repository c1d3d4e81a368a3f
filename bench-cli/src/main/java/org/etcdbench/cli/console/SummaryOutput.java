package org.etcdbench.cli.console;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.format.Presenter;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.summary.Summary;

/** Prints documents in the width and colors of the terminal. */
public record SummaryOutput(Screen screen, PrintWriter out) {
  /** Adapts the suggested command to this terminal, and to these results in these directories. */
  public Summary runnable(Summary summary, List<BenchResult> results, List<Path> directories) {
    return summary.withCommand(commands(results, directories));
  }

  private Function<ResultCommand, String> commands(
      List<BenchResult> results, List<Path> directories) {
    return command -> Invocations.runnable(command, results, directories, screen.program());
  }

  /** Prints the full report of a result of any kind, or else its first screen. */
  public void print(BenchResult result, Optional<Path> directory, boolean full) {
    Presenter presenter = Presenter.of(result);
    print(
        full
            ? presenter.document()
            : presenter.answer(commands(List.of(result), directory.stream().toList())),
        full);
  }

  /** Prints the first screen of a document. */
  public void print(Document document) {
    PrintWriter colored = screen.coloured();
    PrintWriter to = colored == null ? out : colored;
    out.flush();
    DocumentPrinter.summary(screen.currentWidth(), colored != null).print(document, to);
    to.flush();
  }

  /** Prints a whole document, or else its first screen. */
  public void print(Document document, boolean full) {
    if (full) {
      DocumentPrinter.FULL.print(document, out);
      out.flush();
    } else {
      print(document);
    }
  }
}
