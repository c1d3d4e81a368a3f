package org.etcdbench.core.result.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.etcdbench.core.text.NoTextException;
import org.etcdbench.core.text.TextFile;
import org.jspecify.annotations.Nullable;

/**
 * The content of a {@code run.json}, readable more than once. The size is limited to the maximum
 * heap, because a result must fit in memory.
 */
final class RunJsonSource {
  private final Path file;

  /** Buffered content of a source that can be read only once; null for a regular file. */
  private final byte @Nullable [] buffered;

  private RunJsonSource(Path file, byte @Nullable [] buffered) {
    this.file = file;
    this.buffered = buffered;
  }

  /**
   * Wraps a regular file, or buffers another source such as a pipe.
   *
   * @throws ResultFormatException if the source is missing, too large or not text
   */
  static RunJsonSource of(Path file) throws IOException {
    if (Files.isRegularFile(file)) {
      return new RunJsonSource(file, null);
    }
    try (InputStream in = new RunJsonSource(file, null).bytes()) {
      return new RunJsonSource(file, in.readAllBytes());
    }
  }

  Path file() {
    return file;
  }

  /** Opens the content as UTF-8 bytes. */
  InputStream bytes() throws IOException {
    if (buffered != null) {
      return new ByteArrayInputStream(buffered);
    }
    try {
      return TextFile.open(file, Runtime.getRuntime().maxMemory());
    } catch (NoSuchFileException | NoTextException e) {
      throw new ResultFormatException(file, IoErrors.reason(e), e);
    } catch (IOException e) {
      throw IoErrors.describe("read", file, e);
    }
  }

  /** Opens a reader that throws {@link CharacterCodingException} on invalid UTF-8. */
  Reader text() throws IOException {
    return new InputStreamReader(bytes(), StandardCharsets.UTF_8.newDecoder());
  }
}
