package org.etcdbench.runner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.result.store.Summaries;
import org.etcdbench.report.export.UsualTest;
import org.etcdbench.report.format.ReportFormat;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.util.Printable;
import org.etcdbench.report.view.detail.PageSeries;

/** Writes and reads the files of a result directory. */
public final class ResultFiles {
  private static final List<String> NAMES = List.of("jmh", "csv", "md", "html");

  /** The name of the HTML report. */
  public static final String PAGE = ReportFormats.byName("html").fileName();

  private ResultFiles() {}

  /**
   * Writes the reports, and then {@code run.json}, from which they can be made again.
   *
   * @return errors for the user if a report could not be written
   * @throws IOException if {@code run.json} could not be written
   */
  public static List<String> write(BenchResult result, ResultStore store, Consumer<String> warnings)
      throws IOException {
    List<String> errors = List.of();
    try {
      writeReports(result, store);
    } catch (IOException e) {
      errors =
          List.of(
              String.valueOf(e.getMessage()),
              "The result itself was saved; use etcd-bench report to regenerate the reports.");
    } finally {
      store.finish(result);
    }
    if (result.status() == BenchResult.Status.COMPLETE && !result.imported()) {
      try {
        new Summaries().load(store.directory());
      } catch (IOException e) {
        warnings.accept("cannot save the summary used by trend: " + e.getMessage());
      }
    }
    return errors;
  }

  /**
   * Saves a result to a new directory in the folder, whose name becomes its ID there.
   *
   * @return the new directory
   * @throws IOException if a file could not be written
   */
  public static Path keep(BenchResult result, Path folder, Consumer<String> warnings)
      throws IOException {
    try (ResultStore store =
        ResultStore.create(folder, result.startedAt(), result.profile().name())) {
      List<String> errors = write(result.withId(store.id()), store, warnings);
      if (!errors.isEmpty()) {
        throw new IOException(String.join(" ", errors));
      }
      return store.directory();
    }
  }

  /** The message for a result that could not be saved. */
  public static String notSaved(IOException cause) {
    return "cannot save the result: " + cause.getMessage();
  }

  /**
   * Reads a result.
   *
   * @throws RunRefusedException if it cannot be read
   */
  public static BenchResult load(Path path) {
    try {
      BenchResult result = ResultStore.load(path);
      // profiles and imports refuse duplicate rows, but a file may have been edited
      if (result.scenarios().stream().map(ScenarioResult::keys).distinct().count()
          < result.scenarios().size()) {
        throw new RunRefusedException(
            path + ": two rows have the same keys; each row must be unique");
      }
      return result;
    } catch (IOException e) {
      throw RunRefusedException.because(e);
    }
  }

  private static void writeReports(BenchResult result, ResultStore store) throws IOException {
    PageSeries series = PageSeries.open(store.directory());
    List<ReportFormat> formats = new ArrayList<>();
    NAMES.forEach(name -> formats.add(ReportFormats.byName(name)));
    if (UsualTest.produced(result)) {
      formats.add(ReportFormats.TABLE);
    }
    Set<String> beside = store.ownFiles();
    formats.forEach(format -> beside.add(format.fileName()));
    for (ReportFormat format : formats) {
      StringBuilder text = new StringBuilder();
      format.write(result, series, beside, text);
      store.writeFile(format.fileName(), Printable.of(text));
    }
  }
}
