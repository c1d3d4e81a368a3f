package org.etcdbench.cli.console;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.util.PprofKind;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.capacity.CapacityChange;
import org.etcdbench.report.capacity.CapacityView;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.format.Views;
import org.etcdbench.report.gate.InterleavedView;
import org.etcdbench.report.gate.SideBySideView;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.summary.Title;
import org.etcdbench.report.view.PprofView;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.report.view.TargetNotes;
import org.etcdbench.report.view.TuningView;
import org.etcdbench.runner.ResultFiles;

/** Prints summaries to the terminal. */
public final class SummaryOutput {
  private final Screen screen;
  private final PrintWriter out;

  public SummaryOutput(Screen screen, PrintWriter out) {
    this.screen = screen;
    this.out = out;
  }

  /** Prints a summary of results that have no directory. */
  public void print(Summary summary) {
    print(summary, List.of(), List.of());
  }

  /** Prints a summary whose suggested command fits these results in these directories. */
  public void print(Summary summary, List<BenchResult> results, List<Path> directories) {
    print(document(summary, results, directories));
  }

  /** The document that {@link #print(Summary, List, List)} prints. */
  public Document document(Summary summary, List<BenchResult> results, List<Path> directories) {
    return SummaryView.of(Invocations.runnable(summary, results, directories, screen.program()));
  }

  /** Prints how the second of two results that alternated compares with the first. */
  public void printInterleaved(InterleavedView view, List<BenchResult> results) {
    Summary summary = Invocations.runnable(view.summary(), results, List.of(), screen.program());
    print(new InterleavedView(summary, view.decision(), view.allUsable()).document());
  }

  /** Prints the decision on two variants that were loaded at the same time. */
  public void print(SideBySideView view) {
    print(view.document());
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

  /** Prints results that differ in the members' settings, given as values by name for each. */
  public void printTuning(List<BenchResult> results, List<Map<String, String>> settings) {
    Comparison comparison = Comparison.by(new ComparedKey.OfResult(), results);
    Summary summary =
        Invocations.runnable(Summary.of(comparison, results), results, List.of(), screen.program());
    TuningView view =
        new TuningView(Title.subject(results, comparison), summary, comparison, settings);
    print(view.document());
    for (int i = 0; i < results.size(); i++) {
      Targets targets = Targets.of(results.get(i));
      if (!targets.objectives().isEmpty()) {
        String title =
            "Targets with " + Joiner.on(", ").withKeyValueSeparator('=').join(settings.get(i));
        out.println();
        print(Document.of(Secrets.UNKNOWN.hidden(title), List.of(TargetNotes.of(targets))));
      }
    }
  }

  /** Prints the summary that suits the kind of the result. */
  public void print(BenchResult result) {
    if (result.searches().isEmpty()) {
      print(Views.of(result));
    } else {
      boolean runnable = Invocations.hasInputs(List.of(result));
      print(CapacityView.of(result, command -> runnable ? command.text(screen.program()) : ""));
    }
  }

  /** Prints the summary of a disturb or storage result. */
  public void printDisturbed(BenchResult result) {
    print(result);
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

  public void printFull(BenchResult result) {
    print(Views.of(result), true);
  }

  /** Prints how capacities differ. */
  public void print(List<CapacityChange> changes) {
    for (CapacityChange change : changes) {
      out.println(change.sentence());
    }
    out.flush();
  }

  /** Prints where the rest of a result is. */
  public void printPlaces(Summary summary, Path directory) {
    printPlaces(directory, summary.notes());
  }

  /** Prints where the rest of a capacity result is. */
  public void printPlaces(Path directory) {
    printPlaces(directory, 0);
  }

  private void printPlaces(Path directory, int notes) {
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
