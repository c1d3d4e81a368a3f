package org.etcdbench.core.result.derived;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Lets any file of a result's directory stand for the result. */
public final class SavedFiles {
  private static final String RUN_JSON = "run.json";

  /** Only known names, because any other file may be a renamed {@code run.json}. */
  private static final Set<String> BESIDE_RUN_JSON =
      Set.of(
          "report.html",
          "report.md",
          "table.md",
          "results.csv",
          "jmh.json",
          "latency.hlog",
          "timeseries.csv",
          "summary.cache");

  private SavedFiles() {}

  /** The {@code run.json} beside another file of a result, or else the path itself. */
  public static Path runJsonFor(Path path) {
    Path runJson = path.resolveSibling(RUN_JSON);
    return BESIDE_RUN_JSON.contains(String.valueOf(path.getFileName()))
            && Files.isRegularFile(path)
            && Files.exists(runJson)
        ? runJson
        : path;
  }
}
