package org.etcdbench.cli.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.etcdbench.core.result.store.AtomicFile;
import org.etcdbench.core.result.store.IoErrors;
import org.etcdbench.report.text.internal.Printable;
import org.jspecify.annotations.Nullable;

/**
 * Writes a command's optional output files. A write failure, such as a full disk, is reported but
 * affects neither the other files nor the command's main output.
 */
public final class SideFiles {
  private final PrintWriter err;
  private boolean failed;

  /** Reports write failures to {@code err}. */
  public SideFiles(PrintWriter err) {
    this.err = err;
  }

  /** Produces the text of a file or stream. */
  @FunctionalInterface
  public interface Content {
    void write(Appendable out) throws IOException;
  }

  /**
   * Checks, before the command does any work, that a path is valid for {@link #replace}.
   *
   * @param file null if the option was not given
   * @throws UsageException if the path is a directory or a device, or an ancestor is a file
   */
  public static void checkFile(String option, @Nullable Path file) {
    if (file != null && Files.exists(file) && !Files.isRegularFile(file)) {
      throw new UsageException(option + ": must be a file, but is a directory or device: " + file);
    }
    checkAppendable(option, file);
  }

  /**
   * Checks that a path is valid for {@link #append}. Devices are allowed.
   *
   * @param file null if the option was not given
   * @throws UsageException if the path is a directory, or an ancestor is a file
   */
  public static void checkAppendable(String option, @Nullable Path file) {
    if (file == null) {
      return;
    }
    if (Files.isDirectory(file)) {
      throw new UsageException(option + ": must be a file, but is a directory: " + file);
    }
    checkDirectory(option, file.toAbsolutePath().normalize().getParent());
  }

  /**
   * Checks that a path is a directory or could become one.
   *
   * @param directory null if the option was not given
   * @throws UsageException if the path or an ancestor is a file
   */
  public static void checkDirectory(String option, @Nullable Path directory) {
    Path existing = directory == null ? null : directory.toAbsolutePath().normalize();
    while (existing != null && Files.notExists(existing)) {
      existing = existing.getParent();
    }
    if (existing != null && !Files.isDirectory(existing)) {
      throw new UsageException(option + ": must be a directory, but is a file: " + existing);
    }
  }

  /** Replaces a file atomically, creating its directory if needed. */
  public void replace(String option, Path file, Content content) {
    tryWrite(option, () -> AtomicFile.replace(file, bytes(content)));
  }

  /** Appends to a file, creating the file and its directory if needed. */
  public void append(String option, Path file, Content content) {
    tryWrite(
        option,
        () -> {
          try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            Files.write(file, bytes(content), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
          } catch (IOException e) {
            throw IoErrors.describe("write", file, e);
          }
        });
  }

  /** Returns the given exit code, but changes success to failure if a write failed. */
  public int code(int answer) {
    return failed && answer == ExitCode.OK ? ExitCode.FAILED : answer;
  }

  private static byte[] bytes(Content content) throws IOException {
    StringBuilder text = new StringBuilder();
    content.write(text);
    return Printable.of(text).getBytes(StandardCharsets.UTF_8);
  }

  private interface Writing {
    void run() throws IOException;
  }

  private void tryWrite(String option, Writing writing) {
    try {
      writing.run();
    } catch (IOException e) {
      failed = true;
      err.println(option + ": " + e.getMessage());
    }
  }
}
