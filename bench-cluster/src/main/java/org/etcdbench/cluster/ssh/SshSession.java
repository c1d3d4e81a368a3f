package org.etcdbench.cluster.ssh;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One ssh process, and the lines that the host's script prints. One thread at a time may read. */
final class SshSession {
  private static final Logger log = LoggerFactory.getLogger(SshSession.class);
  private static final int KEPT_LINES = 3;
  private static final int MAX_MESSAGE_CHARS = 400;

  private final Process process;
  private final Path errors;

  /** An empty element marks the end. */
  private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

  private volatile String lastBeforeStart = "";
  private volatile boolean started;

  private SshSession(Process process, Path errors) {
    this.process = process;
    this.errors = errors;
  }

  /**
   * Starts the process.
   *
   * @param errors a file to which its stderr is appended
   */
  static SshSession start(ProcessBuilder ssh, Path errors) throws IOException {
    SshSession session =
        new SshSession(
            ssh.redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile())).start(), errors);
    Thread reader = new Thread(session::read, "ssh-output");
    reader.setDaemon(true);
    reader.start();
    return session;
  }

  private void read() {
    try (BufferedReader in = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (started) {
          lines.add(Optional.of(line));
        } else if (line.equals(HostScript.START)) {
          started = true;
        } else if (!line.isBlank()) {
          lastBeforeStart = line;
        }
      }
    } catch (IOException e) {
      log.debug("cannot read the output of ssh", e);
    } finally {
      lines.add(Optional.empty());
    }
  }

  /** Writes to the script's input. A failure surfaces on the next read. */
  void send(String text) {
    try {
      OutputStream in = process.getOutputStream();
      in.write(text.getBytes(StandardCharsets.UTF_8));
      in.flush();
    } catch (IOException e) {
      log.debug("cannot write to ssh", e);
    }
  }

  /** Writes a file to the script's input. A failure surfaces in the exit code. */
  void send(Path file) {
    try {
      Files.copy(file, process.getOutputStream());
    } catch (IOException e) {
      log.debug("cannot write {} to ssh", file, e);
    }
  }

  void endInput() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      log.debug("cannot close the input of ssh", e);
    }
  }

  /** The next line; empty at the end of the output, or if none arrives in time. */
  Optional<String> line(Duration limit) throws InterruptedException {
    Optional<String> line = lines.poll(limit.toMillis(), TimeUnit.MILLISECONDS);
    if (line != null && line.isEmpty()) {
      lines.add(line);
    }
    return Objects.requireNonNullElse(line, Optional.empty());
  }

  /** Whether the process ended in time. */
  boolean await(Duration limit) throws InterruptedException {
    return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** The exit code; empty while the process runs. */
  OptionalInt exitCode() {
    return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
  }

  /** Whether the host's shell began to run the script. */
  boolean started() {
    return started;
  }

  /** The last lines of stderr, or else what a shell printed instead of running the script. */
  String errorText() {
    List<String> message;
    try {
      message =
          new String(Files.readAllBytes(errors), StandardCharsets.UTF_8)
              .lines()
              .map(String::strip)
              .filter(line -> !line.isEmpty())
              .toList();
    } catch (IOException e) {
      message = List.of();
    }
    String text =
        message.isEmpty() && !started
            ? lastBeforeStart
            : String.join(
                " ", message.subList(Math.max(0, message.size() - KEPT_LINES), message.size()));
    return text.substring(Math.max(0, text.length() - MAX_MESSAGE_CHARS))
        .replaceAll("\\p{Cntrl}", " ")
        .replaceFirst("[.]$", "");
  }

  /** Ends the local process. The host sees the end of its input. */
  void kill() {
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
  }
}
