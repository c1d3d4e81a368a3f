package org.etcdbench.cli.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.etcdbench.api.runner.ResultFiles;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.format.CapacityText;
import org.etcdbench.report.format.DisturbText;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.format.StorageText;
import org.etcdbench.report.format.TextSummary;
import org.etcdbench.report.format.TurnsText;
import org.etcdbench.report.summary.CapacityChange;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.summary.StorageAnswer;
import org.etcdbench.report.summary.Summary;

/** Prints summaries for whoever looks. */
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
    PrintWriter coloured = screen.coloured();
    PrintWriter to = coloured == null ? out : coloured;
    out.flush();
    try {
      new TextSummary(
              Invocations.runnable(summary, results, directories, screen.program()),
              screen.width(),
              coloured != null)
          .write(to);
    } catch (IOException e) {
      throw new FailedException("cannot print: " + e.getMessage(), e);
    }
    to.flush();
  }

  /** Prints how the second of two results that alternated compares with the first. */
  public void print(TurnsText turns, List<BenchResult> results) {
    PrintWriter coloured = screen.coloured();
    PrintWriter to = coloured == null ? out : coloured;
    out.flush();
    Summary summary = Invocations.runnable(turns.summary(), results, List.of(), screen.program());
    try {
      new TurnsText(summary, turns.decision(), turns.allUsable())
          .write(screen.width(), coloured != null, to);
    } catch (IOException e) {
      throw new FailedException("cannot print: " + e.getMessage(), e);
    }
    to.flush();
  }

  /** Prints what searches for the capacity have found. */
  public void print(BenchResult capacities) {
    PrintWriter coloured = screen.coloured();
    PrintWriter to = coloured == null ? out : coloured;
    out.flush();
    try {
      new CapacityText(capacities, screen.width(), coloured != null).write(to);
    } catch (IOException e) {
      throw new FailedException("cannot print: " + e.getMessage(), e);
    }
    to.flush();
  }

  /** Prints what a disturbance came to. */
  public void print(DisturbAnswer disturbed) {
    PrintWriter coloured = screen.coloured();
    PrintWriter to = coloured == null ? out : coloured;
    out.flush();
    try {
      new DisturbText(disturbed, screen.width(), coloured != null).write(to);
    } catch (IOException e) {
      throw new FailedException("cannot print: " + e.getMessage(), e);
    }
    to.flush();
  }

  /** Prints the summary of a result with events: by database size if it has that, else by event. */
  public void printDisturbed(BenchResult result) {
    Optional<StorageAnswer> storage = StorageAnswer.of(result);
    if (storage.isEmpty()) {
      print(DisturbAnswer.of(result).orElseThrow());
      return;
    }
    PrintWriter coloured = screen.coloured();
    PrintWriter to = coloured == null ? out : coloured;
    out.flush();
    try {
      StorageText.write(storage.get(), screen.width(), coloured != null, to);
    } catch (IOException e) {
      throw new FailedException("cannot print: " + e.getMessage(), e);
    }
    to.flush();
  }

  /** Prints the full text report. */
  public void printFull(BenchResult result) {
    try {
      ReportFormats.byName("text").write(result, out);
    } catch (IOException e) {
      throw new FailedException("cannot print: " + e.getMessage(), e);
    }
    out.flush();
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
    out.println();
    Path page = directory.resolve(ResultFiles.PAGE);
    if (Files.exists(page)) {
      out.println("Report:  " + page);
    }
    out.println(
        "Details: "
            + ResultCommand.quoted(screen.program())
            + " report --full "
            + ResultCommand.quoted(directory.toString())
            + (summary.notes() == 0 ? "" : "  (" + Units.count(summary.notes(), "note") + ")"));
    out.flush();
  }
}
