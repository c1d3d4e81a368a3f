package org.etcdbench.runner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.AtomicFile;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.report.export.OutputKind;
import org.etcdbench.report.format.ReportFormat;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.scaleout.PredictionCheck;
import org.etcdbench.report.scaleout.SavedForecast;
import org.etcdbench.report.scaleout.SavedPredictions;
import org.etcdbench.report.util.Printable;
import org.etcdbench.report.view.detail.PageSeries;

/**
 * Keeps the predictions for an existing cluster beside its result, to be checked after the change.
 */
public final class PredictionStore {
  private static final String FILE = "predictions.json";
  private static final int MAX_BYTES = 16 << 20;

  private PredictionStore() {}

  /**
   * Saves a forecast from the result in this directory, unless its members were managed. The first
   * one is put before the reports there. Later ones leave those alone, because they may have been
   * passed on already.
   *
   * @return whether the forecast leads the reports
   */
  public static boolean add(
      Path directory, BenchResult result, SavedForecast forecast, Consumer<String> warnings) {
    if (!result.environment().existingCluster()) {
      return false;
    }
    try {
      SavedPredictions earlier = read(directory);
      AtomicFile.replace(
          directory.resolve(FILE), earlier.with(forecast).getBytes(StandardCharsets.UTF_8));
      if (earlier.hasLeading(result.id())) {
        return false;
      }
    } catch (IOException e) {
      warnings.accept("the prediction was not saved for compare: " + e.getMessage());
      return false;
    }
    try {
      updateReports(directory, result, forecast, warnings);
      return true;
    } catch (IOException e) {
      warnings.accept("the prediction was not added to the reports: " + e.getMessage());
      return false;
    }
  }

  private static void updateReports(
      Path directory, BenchResult result, SavedForecast forecast, Consumer<String> warnings)
      throws IOException {
    Set<String> beside;
    try (Stream<Path> files = Files.list(directory)) {
      beside = files.map(file -> String.valueOf(file.getFileName())).collect(Collectors.toSet());
    }
    // a result that was copied under another name does not own the reports beside it
    if (!beside.contains(ResultStore.RUN_JSON)
        || !ResultStore.load(directory).id().equals(result.id())) {
      return;
    }
    PageSeries series = PageSeries.open(directory);
    for (String name : List.of("md", "html")) {
      ReportFormat format = leading(ReportFormats.byName(name), Optional.of(forecast));
      Path file = directory.resolve(format.fileName());
      // run.json may have been copied to a directory with the user's own reports
      Optional<String> refusal = OutputKind.ofFormat(name).refusal(file);
      if (refusal.isPresent()) {
        warnings.accept("the prediction was not added to a report: " + refusal.get());
      } else if (beside.contains(format.fileName())) {
        StringBuilder text = new StringBuilder();
        format.write(result, series, beside, text);
        AtomicFile.replace(file, Printable.of(text).getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  /** The format with the forecast first, if there is one. */
  public static ReportFormat leading(ReportFormat format, Optional<SavedForecast> forecast) {
    return forecast.map(format::leadingWith).orElse(format);
  }

  /** The forecast that leads a result's reports; empty if there is none, or it cannot be read. */
  public static Optional<SavedForecast> first(
      Path directory, BenchResult result, Consumer<String> warnings) {
    try {
      return parse(directory).leading(result);
    } catch (IOException e) {
      warnings.accept("the prediction is not shown: " + unusable(directory, e));
      return Optional.empty();
    }
  }

  /**
   * The saved predictions for the later result; empty if there are none, or they cannot be read.
   */
  public static List<PredictionCheck> check(
      Path directory, BenchResult before, BenchResult after, Consumer<String> warnings) {
    try {
      return read(directory).check(before, after);
    } catch (IOException e) {
      warnings.accept("the earlier prediction is not shown: " + e.getMessage());
      return List.of();
    }
  }

  private static SavedPredictions read(Path directory) throws IOException {
    try {
      return parse(directory);
    } catch (IOException e) {
      throw new IOException(unusable(directory, e), e);
    }
  }

  private static SavedPredictions parse(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    return SavedPredictions.parse(Files.exists(file) ? TextFile.read(file, MAX_BYTES) : "[]");
  }

  private static String unusable(Path directory, IOException cause) {
    return directory.resolve(FILE) + ": " + cause.getMessage() + "; repair or delete that file";
  }
}
