package org.etcdbench.imports;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ScenarioResult;

/** Loads and imports fixture files. */
final class Fixtures {
  private Fixtures() {}

  static String text(String name) {
    try (InputStream in = Fixtures.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ImportedFile read(String name, String content, String... settings) throws ImportException {
    return new Importer(GivenKeys.parse(List.of(settings)), null)
        .read(List.of(Map.entry(name, content)))
        .get(0);
  }

  static ImportedFile fixture(String name, String... settings) throws ImportException {
    return read(name, text(name), settings);
  }

  /** The summary of 10,000 requests from 100 clients, as etcd's benchmark tool prints it. */
  static String output(double perSec) {
    return output(perSec, 100);
  }

  static String output(double perSec, int clients) {
    double mean = clients / perSec;
    return String.format(
        Locale.ROOT,
        """

        Summary:
          Total:\t%.4f secs.
          Slowest:\t%.4f secs.
          Fastest:\t%.4f secs.
          Average:\t%.4f secs.
          Stddev:\t0.0010 secs.
          Requests/sec:\t%.4f

        Latency distribution:
          99%% in %.4f secs.

        """,
        10_000 / perSec,
        4 * mean,
        mean / 2,
        mean,
        perSec,
        2 * mean);
  }

  static BenchResult result(List<ImportedFile> files) {
    return ImportedResult.of(
        "id", Instant.EPOCH, "1", files, List.of(), GivenKeys.parse(List.of()));
  }

  static List<Finding.Code> codes(ScenarioResult row) {
    return row.verdict().findings().stream().map(Finding::code).toList();
  }

  static ImportedFigures figures(ScenarioResult row) {
    return row.importedRow().orElseThrow().figures();
  }
}
