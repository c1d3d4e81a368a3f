package org.etcdbench.cli.benchmark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.AtomicFile;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.imports.benchmark.Subcommand;
import org.etcdbench.report.export.PerfdashFormat;

/** Writes the files of {@code --report-perfdash}, with the original's names. */
record PerfdashFiles(Subcommand subcommand, Map<String, String> environment) {

  /** Writes a valid result, and returns the files. */
  List<Path> write(BenchResult result) {
    ScenarioResult first = result.scenarios().get(0);
    Map<String, ScenarioResult> rows = new LinkedHashMap<>();
    switch (subcommand) {
      case TXN_MIXED -> {
        Summaries.part(result, Operation.LIST).ifPresent(row -> rows.put("-read", row));
        Summaries.part(result, Operation.PUT).ifPresent(row -> rows.put("-write", row));
      }
      case WATCH -> {
        Summaries.part(result, Operation.CREATE_WATCH).ifPresent(row -> rows.put("-make", row));
        Summaries.events(result).forEach(row -> rows.put("-put", row));
      }
      case WATCH_LATENCY -> {
        rows.put("-put", first);
        Summaries.events(result).forEach(row -> rows.put("-watch", row));
      }
      default -> rows.put("", first);
    }
    return rows.entrySet().stream()
        .map(row -> write(result, row.getValue(), subcommand.label() + row.getKey()))
        .toList();
  }

  private Path write(BenchResult result, ScenarioResult row, String operation) {
    String artifacts = environment.getOrDefault("ARTIFACTS", "");
    Path directory = Path.of(artifacts.isEmpty() ? "_artifacts" : artifacts);
    try {
      StringBuilder text = new StringBuilder();
      PerfdashFormat.write(row, operation, text);
      Files.createDirectories(directory);
      Path file = createUnused(directory, operation, result.endedAt());
      AtomicFile.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
      return file;
    } catch (IOException e) {
      throw new FailedException(
          "cannot write a perfdash file to " + directory + ": " + e.getMessage(), e);
    }
  }

  /** The file of another run, or of the original, can have the name of the same second. */
  private static Path createUnused(Path directory, String operation, Instant endedAt)
      throws IOException {
    for (Instant at = endedAt.truncatedTo(ChronoUnit.SECONDS); ; at = at.plusSeconds(1)) {
      try {
        return Files.createFile(
            directory.resolve("EtcdAPI_benchmark_" + operation + "_" + at + ".json"));
      } catch (FileAlreadyExistsException e) {
        // Try the next second.
      }
    }
  }
}
