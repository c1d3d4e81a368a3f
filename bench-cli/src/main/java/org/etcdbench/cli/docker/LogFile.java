package org.etcdbench.cli.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.LogContainerCmd;
import com.github.dockerjava.api.model.Frame;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Copies a container's log to a file. */
final class LogFile extends ResultCallback.Adapter<Frame> {
  private static final long LIMIT_SECONDS = 30;

  private final Path path;
  private final OutputStream out;

  /** The file is unbuffered, so that readers see each line immediately. */
  private LogFile(Path path) throws IOException {
    this.path = path;
    this.out = Files.newOutputStream(path);
  }

  /** Streams the log, from its first line, until the container exits. */
  static LogFile follow(DockerClient client, String id, Path file) throws IOException {
    return all(client, id).withFollowStream(true).exec(new LogFile(file));
  }

  /** Replaces the file with the current log. */
  static void write(DockerClient client, String id, Path file) throws IOException {
    try (LogFile copy = all(client, id).exec(new LogFile(file))) {
      if (!copy.awaitCompletion(LIMIT_SECONDS, TimeUnit.SECONDS)) {
        copy.out.write(
            "(log truncated: timed out reading from the container engine)\n".getBytes(UTF_8));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static LogContainerCmd all(DockerClient client, String id) {
    return client.logContainerCmd(id).withStdOut(true).withStdErr(true).withTailAll();
  }

  Path path() {
    return path;
  }

  @Override
  public void onNext(Frame frame) {
    try {
      out.write(frame.getPayload());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    try (out) {
      super.close();
    }
  }
}
