package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads golden files, or rewrites them when run with {@code -Dgolden.write}. */
public final class Resources {
  private static final Path SOURCES =
      Path.of("../bench-report/src/test/resources/org/etcdbench/report/format");

  private Resources() {}

  /** Asserts that the text equals the golden file. */
  public static void assertIsGolden(String actual, String name) {
    if (System.getProperty("golden.write") != null) {
      try {
        Files.writeString(SOURCES.resolve(name), actual);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return;
    }
    assertThat(actual).isEqualTo(read(name));
  }

  public static String read(String name) {
    try (InputStream in = Resources.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalArgumentException("no golden file " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
