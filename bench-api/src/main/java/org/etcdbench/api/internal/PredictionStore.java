package org.etcdbench.api.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.AtomicFile;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.report.format.SavedPredictions;
import org.etcdbench.report.internal.scaleout.PredictionCheck;
import org.etcdbench.report.scaleout.Forecast;

/**
 * Keeps the predictions for an existing cluster beside its result, to be checked after the change.
 */
public final class PredictionStore {
  private static final String FILE = "predictions.json";
  private static final int MAX_BYTES = 16 << 20;

  private PredictionStore() {}

  /** Saves a forecast from the result in this directory, unless its members were managed. */
  public static void add(
      Path directory, BenchResult result, Forecast forecast, Consumer<String> warnings) {
    if (!result.environment().existingCluster() || !forecast.predictsAnything()) {
      return;
    }
    try {
      AtomicFile.replace(
          directory.resolve(FILE), read(directory).with(forecast).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      warnings.accept("the prediction was not saved for compare: " + e.getMessage());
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
    Path file = directory.resolve(FILE);
    try {
      return SavedPredictions.parse(Files.exists(file) ? TextFile.read(file, MAX_BYTES) : "[]");
    } catch (IOException e) {
      throw new IOException(file + ": " + e.getMessage() + "; repair or delete that file", e);
    }
  }
}
