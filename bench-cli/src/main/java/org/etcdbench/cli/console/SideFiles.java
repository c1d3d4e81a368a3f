package org.etcdbench.cli.console;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.core.result.store.AtomicFile;
import org.etcdbench.core.result.store.IoErrors;
import org.etcdbench.report.export.OutputKind;
import org.etcdbench.report.util.Printable;
import org.jspecify.annotations.Nullable;

/**
 * Writes a command's optional output files. A write failure, such as a full disk, is reported but
 * affects neither the other files nor the command's main output.
 */
public final class SideFiles {
  // the file types of stat(2)
  private static final int TYPE_BITS = 0xF000;
  private static final int PIPE = 0x1000;
  private static final int CHARACTER_DEVICE = 0x2000;

  /** These are links to a regular file if the shell redirected the descriptor to one. */
  private static final Pattern DESCRIPTOR =
      Pattern.compile("/dev/std(out|err)|/(dev|proc/self)/fd/\\d+");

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
   * @throws UsageException if an output of this kind must not replace what is at the path, or an
   *     ancestor is a file
   */
  public static void checkFile(String option, @Nullable Path file, OutputKind kind) {
    if (file == null) {
      return;
    }
    checkAppendable(option, file);
    Optional<String> refusal = isStream(file) ? Optional.empty() : kind.refusal(file);
    if (refusal.isPresent()) {
      throw new UsageException(option + ": " + refusal.get());
    }
  }

  /**
   * Whether the path is a pipe, a terminal or a file descriptor, where writing replaces nothing.
   */
  private static boolean isStream(Path file) {
    try {
      int type = (Integer) Files.getAttribute(file, "unix:mode") & TYPE_BITS;
      return type == PIPE
          || type == CHARACTER_DEVICE
          || DESCRIPTOR.matcher(file.toAbsolutePath().normalize().toString()).matches();
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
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

  /** Replaces a file atomically, creating its directory if needed, or writes to a stream. */
  public void replace(String option, Path file, OutputKind kind, Content content) {
    tryWrite(
        option,
        () -> {
          byte[] bytes = kind.toSave(text(content)).getBytes(StandardCharsets.UTF_8);
          if (isStream(file)) {
            append(file, bytes);
            return;
          }
          // hours may have passed since the check
          Optional<String> refusal = kind.refusal(file);
          if (refusal.isPresent()) {
            throw new IOException(refusal.get());
          }
          AtomicFile.replace(file, bytes);
        });
  }

  /** Appends to a file, creating the file and its directory if needed. */
  public void append(String option, Path file, Content content) {
    tryWrite(option, () -> append(file, text(content).getBytes(StandardCharsets.UTF_8)));
  }

  private static void append(Path file, byte[] bytes) throws IOException {
    try {
      Optional<OutputStream> standard =
          isStream(file) ? QueuedStreams.PROCESS.streamAt(file) : Optional.empty();
      if (standard.isPresent()) {
        standard.get().write(bytes);
        return;
      }
      Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
      Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw IoErrors.describe("write", file, e);
    }
  }

  /** Returns the given exit code, but changes success to failure if a write failed. */
  public int code(int answer) {
    return failed && answer == ExitCode.OK ? ExitCode.FAILED : answer;
  }

  private static String text(Content content) throws IOException {
    StringBuilder text = new StringBuilder();
    content.write(text);
    return Printable.of(text);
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
