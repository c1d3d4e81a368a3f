package org.etcdbench.cli.console;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.core.util.PprofKind;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.view.PprofView;
import org.etcdbench.runner.ResultFiles;

/** Points to the files of saved results. */
public record ResultPlaces(Screen screen, PrintWriter out) {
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
          new SummaryOutput(screen, out).print(changes);
        } catch (IOException e) {
          throw new FailedException("cannot list the profiles in " + e.getMessage(), e);
        }
      }
    }
  }

  /** Prints where the rest of a result is, and how many notes it has, if any. */
  public void print(Path directory, int notes) {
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
