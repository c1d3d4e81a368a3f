package org.etcdbench.cli.console;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.util.PprofKind;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.format.Presenter;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.view.PprofView;
import org.etcdbench.runner.ResultFiles;

/** Prints documents to the terminal, and says where their details are. */
public final class SummaryOutput {
  private final Screen screen;
  private final PrintWriter out;

  public SummaryOutput(Screen screen, PrintWriter out) {
    this.screen = screen;
    this.out = out;
  }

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

  /** Prints the commands that compare each result's profiles with the first's, if both have any. */
  public void printProfileChanges(List<Path> directories) {
    for (Path other : Iterables.skip(directories, 1)) {
      PprofView view =
          new PprofView(
              directories.get(0).resolve(PprofKind.DIRECTORY), other.resolve(PprofKind.DIRECTORY));
      if (Files.isDirectory(view.base()) && Files.isDirectory(view.other())) {
        try {
          Document changes = view.document();
          out.println();
          print(changes);
        } catch (IOException e) {
          throw new FailedException("cannot list the profiles in " + e.getMessage(), e);
        }
      }
    }
  }

  /** Prints where the rest of a result is, and how many notes it has, if any. */
  public void printPlaces(Path directory, int notes) {
    out.println();
    Path page = directory.resolve(ResultFiles.PAGE);
    if (Files.exists(page)) {
      out.println("Report:  " + page);
    }
    out.println(
        "Details: "
            + ShellWords.quoted(screen.program())
            + " report --full "
            + ShellWords.quoted(directory.toString())
            + (notes == 0 ? "" : "  (" + Units.count(notes, "note") + ")"));
    out.flush();
  }
}
