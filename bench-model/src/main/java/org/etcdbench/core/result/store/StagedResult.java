package org.etcdbench.core.result.store;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;

/**
 * A result whose directory appears whole or not at all. Its files are written inside the hidden
 * directory {@code .<ID>.partial}, which only a killed process leaves behind. Thread-safe.
 */
public final class StagedResult implements Closeable {
  private final Path directory;
  private final ResultStore store;

  private StagedResult(Path directory, Instant startedAt) {
    this.directory = directory;
    this.store = new ResultStore(staged(directory), startedAt);
  }

  /** Reserves the directory that {@link ResultStore#create} would create. */
  public static StagedResult create(Path resultsRoot, Instant startedAt, String name)
      throws IOException {
    return new StagedResult(
        ResultStore.claim(resultsRoot, startedAt, name, StagedResult::reserve), startedAt);
  }

  private static boolean reserve(Path directory) throws IOException {
    if (!ResultStore.createDirectory(hidden(directory))) {
      return false;
    }
    // checked second, because another process publishes before it removes its hidden directory
    if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
      Files.delete(hidden(directory));
      return false;
    }
    return ResultStore.createDirectory(staged(directory));
  }

  private static Path hidden(Path directory) {
    return directory.resolveSibling("." + directory.getFileName() + AtomicFile.PARTIAL_SUFFIX);
  }

  /** The extra level keeps readers of the results folder from taking the files for a result. */
  private static Path staged(Path directory) {
    return hidden(directory).resolve(directory.getFileName());
  }

  /** Where the result is once it is published. */
  public Path directory() {
    return directory;
  }

  /** Writes the files that {@link #publish} moves. */
  public ResultStore store() {
    return store;
  }

  /** Moves the finished result to its directory in one step. */
  public synchronized void publish() throws IOException {
    try {
      Files.move(store.directory(), directory);
    } catch (IOException e) {
      throw IoErrors.describe("create", directory, e);
    }
    AtomicFile.syncDirectory(directory.resolveSibling(""));
  }

  /** Waits for any write in progress, refuses further ones, and deletes what is not published. */
  @Override
  public synchronized void close() throws IOException {
    store.close();
    if (Files.exists(hidden(directory))) {
      MoreFiles.deleteRecursively(hidden(directory), RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
