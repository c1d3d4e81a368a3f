package org.etcdbench.report.format;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;

/** An import as it is stored, for tests of reports that do not need the parsers. */
public final class StoredImport {
  /** Relative to any module. */
  private static final Path DIRECTORY =
      Path.of("../bench-report/src/test/resources/org/etcdbench/report/format/imported");

  private StoredImport() {}

  /** Two cluster sizes with one run each: valid, inconsistent, failed and mostly empty rows. */
  public static BenchResult twoSizes() {
    try {
      return ResultStore.load(DIRECTORY);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
